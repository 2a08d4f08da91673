#include "config.h"

#include "judge/compare/compare.h"

#include "base/codec/doc.h"
#include "judge/compare/parts.h"
#include "judge/jq/program.h"

/* Return the expression's value, or {"error": ...}. */
static struct doc *evaluate(
	const struct compare_input *in, const char *text, const struct doc *input)
{
	const struct program_vars vars = compare_vars(in);
	struct program *p = program_new(compare_prelude, text);
	struct doc *out = NULL;
	struct err e = {0};

	if (program_run(p, input, &vars, &out, &e)) {
		out = doc_new_map();
		doc_set_str(out, "error", e.msg);
	}
	program_free(p);
	return out;
}

static struct doc *explain_rule(
	const struct compare_input *in, const struct doc *rule, const struct doc *facts)
{
	const char *when = doc_get_str(rule, "when", "null");
	struct doc *d = doc_new_map(), *value = evaluate(in, when, facts);
	bool holds = doc_type(value) != DOC_NULL &&
		     (doc_type(value) != DOC_BOOL || doc_bool(value)) && !doc_get(value, "error");

	doc_set_str(d, "when", when);
	doc_set_str(d, "state", doc_get_str(rule, "state", ""));
	doc_set(d, "value", value);
	if (holds)
		doc_set(d, "say", evaluate(in, doc_get_str(rule, "say", "null"), facts));
	return d;
}

/* Copy a document, reducing each secret file entry to its path. */
static struct doc *without_secret_files(const struct doc *d)
{
	bool is_list = doc_type(d) == DOC_LIST;
	bool secret = doc_get(d, "sha256") && doc_get_bool(d, "secret", false);
	struct doc *out;

	if (!is_list && doc_type(d) != DOC_MAP)
		return doc_copy(d);
	out = is_list ? doc_new_list() : doc_new_map();
	for (size_t i = 0; i < doc_len(d); i++)
		if (is_list)
			doc_push(out, without_secret_files(doc_at(d, i)));
		else if (!secret || str_eq(doc_key(d, i), "path"))
			doc_set(out, doc_key(d, i), without_secret_files(doc_value(d, i)));
	return out;
}

struct doc *compare_explain(const struct compare_input *in)
{
	const struct doc *rules = doc_get(in->check, "rules");
	struct doc *d = doc_new_map(), *list = doc_new_list();
	CLEANUP(doc_freep) struct doc *input = compare_program_input(in);
	struct doc *facts = evaluate(in, doc_get_str(in->check, "facts", "null"), input);

	for (size_t i = 0; i < doc_len(rules); i++)
		doc_push(list, explain_rule(in, doc_at(rules, i), facts));
	doc_set(d, "read", without_secret_files(input));
	doc_set(d, "facts", facts);
	doc_set(d, "rules", list);
	return d;
}

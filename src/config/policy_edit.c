/* Edit the text of policy.yml, and keep its comments and layout. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "config/policy.h"

/* Lines count from 1. */
static const char *line_at(const char *text, int line)
{
	while (--line > 0 && *text) {
		text += strcspn(text, "\n");
		text += *text == '\n';
	}
	return text;
}

static int check_edit(const struct buf *text, size_t rule, struct err *e)
{
	struct policy *p;
	bool ok = !policy_read(&p, buf_str(text), text->len, "policy.yml", NULL, NULL, e) &&
		  rule < p->rule_count && p->rules[rule].automatic;

	policy_free(p);
	return ok ? 0
		  : err_set(e, ERR_INPUT,
			    "cannot edit policy.yml: start each of its rules on a new line, with a "
			    "dash");
}

int policy_add_rule(struct buf *out, const char *text, const char *rule, struct err *e)
{
	const char *rest = text + strlen(text), *end = rest;
	const struct doc *rules;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct doc *top;
	int indent = 2;

	if (yaml_read(&top, text, strlen(text), "policy.yml", e))
		return -1;
	rules = doc_get(top, "rules");
	for (size_t i = 0; i < doc_len(top); i++) {
		if (!str_eq(doc_key(top, i), "rules") || doc_key_col(top, i) != 1)
			continue;
		rest = line_at(text, doc_key_line(top, i) + 1);
		end = doc_len(rules) ? rest : line_at(text, doc_key_line(top, i));
	}
	buf_add(out, text, (size_t)(end - text));
	if (end > text && end[-1] != '\n')
		buf_addc(out, '\n');
	if (doc_len(rules))
		indent = (int)strspn(line_at(text, doc_line(rules)), " ");
	else
		buf_adds(out, "rules:\n");
	strs_split(&lines, rule, '\n');
	for (size_t i = 0; i < lines.n; i++)
		buf_addf(out, "%*s%c %s\n", indent, "", i ? ' ' : '-', lines.v[i]);
	buf_adds(out, rest);
	doc_free(top);
	return check_edit(out, 0, e);
}

int policy_set_expiry(
	struct buf *out, const char *text, size_t rule, const char *date, struct err *e)
{
	const struct doc *old;
	const char *at = NULL;
	struct doc *top;

	if (yaml_read(&top, text, strlen(text), "policy.yml", e))
		return -1;
	old = doc_get(doc_at(doc_get(top, "rules"), rule), "expires");
	if (doc_str(old)) {
		at = line_at(text, doc_line(old));
		at = strstr(at + strnlen(at, (size_t)doc_col(old) - 1), doc_str(old));
	}
	if (at)
		buf_addf(out, "%.*s%s%s", (int)(at - text), text, date, at + doc_str_len(old));
	doc_free(top);
	return check_edit(out, rule, e);
}

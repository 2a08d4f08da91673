#include "config.h"

#include "config/runner/load_step_facts.h"

#include "base/mem.h"

#define TEXT_MAX 500
#define SHAPE "facts must be a map like {warn: {CODE: 'a text with {field}'}}"

static int read_level(const struct load *l, const struct doc *texts, enum step_fact_level level,
	struct step_facts *out)
{
	if (doc_type(texts) != DOC_MAP)
		return load_err(l, texts, SHAPE);
	for (size_t i = 0; i < doc_len(texts); i++) {
		const struct load_text wording = {doc_key(texts, i), true, TEXT_MAX,
			.ok = step_fact_is_wording,
			.want = "a text in quotes, with single braces only around the names of "
				"fields"};
		const char *code = wording.key;
		CLEANUP_FREE char *text = NULL;

		if (!step_fact_is_name(code))
			return doc_key_err(l->e, l->name, texts, i,
				"the code of a fact has only small letters, digits and dashes");
		if (step_facts_find(out, code))
			return doc_key_err(l->e, l->name, texts, i,
				"the fact %s is declared already: choose another code", code);
		if (load_text(l, texts, "facts", &wording, &text))
			return -1;
		step_facts_add_text(out, level, code, text);
	}
	return 0;
}

int load_step_facts(const struct load *l, const struct doc *levels, struct step_facts *out)
{
	const char *names[STEP_FACT_LEVEL_COUNT + 1] = {0};

	if (!levels)
		return 0;
	if (doc_type(levels) != DOC_MAP)
		return load_err(l, levels, SHAPE);
	for (enum step_fact_level level = 0; level < STEP_FACT_LEVEL_COUNT; level++)
		names[level] = step_fact_level_name(level);
	if (doc_only_keys(levels, l->name, "facts", names, l->e))
		return -1;
	for (enum step_fact_level level = 0; level < STEP_FACT_LEVEL_COUNT; level++)
		if (doc_get(levels, names[level]) &&
			read_level(l, doc_get(levels, names[level]), level, out))
			return -1;
	return 0;
}

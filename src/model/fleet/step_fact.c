#include "config.h"

#include "model/fleet/step_fact.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/names.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"
#define NAME_MAX_BYTES 40
#define FACT "fact "
#define NO_ROLLBACK "rollback NONE: "

static const char *const levels[STEP_FACT_LEVEL_COUNT] = {
	[STEP_FACT_NOTE] = "note",
	[STEP_FACT_WARN] = "warn",
	[STEP_FACT_ADD] = "add",
	[STEP_FACT_REMOVE] = "remove",
	[STEP_FACT_ESTIMATE] = "estimate",
	[STEP_FACT_ROLLBACK] = "rollback",
	[STEP_FACT_MANUAL_ROLLBACK] = "manual-rollback",
	[STEP_FACT_NO_ROLLBACK] = "no-rollback",
};
NAMES_DEFINE(step_fact_level, levels)

bool step_fact_is_name(const char *s)
{
	return *s && strlen(s) <= NAME_MAX_BYTES && !s[strspn(s, NAME_CHARACTERS)];
}

bool step_fact_is_wording(const char *text)
{
	while ((text = strpbrk(text, "{}"))) {
		size_t n = strspn(text + 1, NAME_CHARACTERS);

		if (*text != '{' || !n || text[n + 1] != '}')
			return false;
		text += n + 2;
	}
	return true;
}

void step_facts_finish(struct step_facts *list)
{
	for (size_t i = 0; i < list->n; i++) {
		free(list->v[i].code);
		free(list->v[i].text);
		strmap_finish(&list->v[i].fields);
	}
	free(list->v);
	*list = (struct step_facts){0};
}

struct step_fact *step_facts_add_text(
	struct step_facts *list, enum step_fact_level level, const char *code, const char *text)
{
	struct step_fact *f = ARR_ADD(list->v, list->n, list->cap);

	*f = (struct step_fact){.level = level, .text = xstrdup(text)};
	str_set(&f->code, code);
	return f;
}

void step_facts_add(struct step_facts *list, const struct step_fact *f)
{
	strmap_copy(&step_facts_add_text(list, f->level, f->code, f->text)->fields, &f->fields);
}

const struct step_fact *step_facts_find(const struct step_facts *list, const char *code)
{
	for (size_t i = 0; i < list->n; i++)
		if (str_eq(list->v[i].code, code))
			return &list->v[i];
	return NULL;
}

/* Return the value of a field, from the words that follow the code, or NULL. */
static const char *field_value(const struct strs *words, const char *name)
{
	for (size_t i = 1; i < words->n; i++)
		if (str_starts(words->v[i], name) && words->v[i][strlen(name)] == '=')
			return words->v[i] + strlen(name) + 1;
	return NULL;
}

static int add_worded(struct step_facts *list, const struct step_fact *declared,
	const struct strs *words, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap fields = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	const char *rest = declared->text;

	for (const char *at; (at = strchr(rest, '{')); rest = strchr(at, '}') + 1) {
		CLEANUP_FREE char *name = xstrndup(at + 1, strcspn(at + 1, "}"));
		const char *value = field_value(words, name);

		if (!value)
			return err_set(e, ERR_FAIL,
				"the step type has a bug: its script gave the fact %s no field %s",
				declared->code, name);
		buf_addf(&text, "%.*s%s", (int)(at - rest), rest, value);
		strmap_set(&fields, name, value);
	}
	buf_adds(&text, rest);
	strmap_copy(
		&step_facts_add_text(list, declared->level, declared->code, buf_str(&text))->fields,
		&fields);
	return 0;
}

static void add_plain(struct step_facts *list, const char *line)
{
	CLEANUP_FREE char *word = xstrndup(line, strcspn(line, " "));
	enum step_fact_level level;

	if (str_starts(line, NO_ROLLBACK))
		step_facts_add_text(list, STEP_FACT_NO_ROLLBACK, NULL, line + strlen(NO_ROLLBACK));
	else if (line[strlen(word)] && step_fact_level_parse(word, &level))
		step_facts_add_text(list, level, NULL, line + strlen(word) + 1);
}

int step_facts_read_line(
	struct step_facts *list, const struct step_facts *declared, const char *line, struct err *e)
{
	CLEANUP(strs_finish) struct strs words = {0};
	const struct step_fact *found;

	if (!str_starts(line, FACT)) {
		add_plain(list, line);
		return 0;
	}
	strs_split(&words, line, '\t');
	found = step_facts_find(declared, words.v[0] + strlen(FACT));
	if (!found)
		return err_set(e, ERR_FAIL,
			"the step type has a bug: its YAML does not declare the %.45s",
			step_fact_is_name(words.v[0] + strlen(FACT)) ? words.v[0] : "fact");
	return add_worded(list, found, &words, e);
}

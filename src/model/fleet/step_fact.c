#include "config.h"

#include "model/fleet/step_fact.h"

#include <string.h>
#include <time.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/names.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789-"
#define NAME_MAX_BYTES 40
#define FACT "fact "
#define NESTED ":fact"
#define TIME ":time"
#define PLURAL ":s"
#define DEPTH_MAX 4
#define DISTRUST FACT "distrust-"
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
	[STEP_FACT_REFUSAL] = "refusal",
	[STEP_FACT_OUTPUT] = "output",
	[STEP_FACT_PART] = "part",
};
NAMES_DEFINE(step_fact_level, levels)

bool step_fact_is_name(const char *s)
{
	return *s && strlen(s) <= NAME_MAX_BYTES && !s[strspn(s, NAME_CHARACTERS)];
}

/* Return the length of the {NAME}, {NAME:KIND}, {{ or }} at `s`, or 0. */
static size_t brace_length(const char *s)
{
	size_t n = strspn(s + 1, NAME_CHARACTERS);

	if (s[1] == *s)
		return 2;
	if (*s != '{' || !n)
		return 0;
	if (str_starts(s + 1 + n, NESTED))
		n += strlen(NESTED);
	else if (str_starts(s + 1 + n, TIME))
		n += strlen(TIME);
	else if (str_starts(s + 1 + n, PLURAL))
		n += strlen(PLURAL);
	return s[n + 1] == '}' ? n + 2 : 0;
}

bool step_fact_is_wording(const char *text)
{
	for (; (text = strpbrk(text, "{}")); text += brace_length(text))
		if (!brace_length(text))
			return false;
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

/* Read each ` NAME="VALUE"` at `s`, and return what follows. %22 is a quote, and %25 a percent
 * sign. */
static const char *read_fields(struct strmap *fields, const char *s)
{
	for (;;) {
		size_t n = *s == ' ' ? strspn(s + 1, NAME_CHARACTERS) : 0;
		const char *end = n && str_starts(s + 1 + n, "=\"") ? strchr(s + n + 3, '"') : NULL;
		CLEANUP(buf_finish) struct buf value = {0};
		CLEANUP_FREE char *name = NULL;

		if (!end)
			return s;
		name = xstrndup(s + 1, n);
		for (s += n + 3; s < end; s++) {
			bool is_escape = str_starts(s, "%22") || str_starts(s, "%25");

			buf_add(&value, str_starts(s, "%22") ? "\"" : s, 1);
			s += is_escape ? 2 : 0;
		}
		strmap_set(fields, name, buf_str(&value));
		s++;
	}
}

/* Word seconds since 1970 in the bastion's zone, or return NULL if the text is something else. */
static char *word_time(const char *seconds)
{
	long long number;
	time_t at;
	struct tm tm;
	char text[64];

	if (!str_int(seconds, 0, INT64_MAX, &number))
		return NULL;
	at = (time_t)number;
	return localtime_r(&at, &tm) && strftime(text, sizeof text, "%F %R %Z", &tm) ? xstrdup(text)
										     : NULL;
}

static char *word_list(const struct step_facts *declared, const char *text, int depth);

/* Add the fact whose code begins at *at to the list, and move *at behind its fields. */
/* NOLINTNEXTLINE(misc-no-recursion): DEPTH_MAX bounds it */
static int add_worded(struct step_facts *list, const struct step_facts *declared, const char **at,
	int depth, struct err *e)
{
	CLEANUP_FREE char *code = xstrndup(*at, strspn(*at, NAME_CHARACTERS));
	const struct step_fact *found = step_facts_find(declared, code);
	CLEANUP(strmap_finish) struct strmap given = {0}, shown = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	const char *rest;

	if (!found)
		return err_set(e, ERR_FAIL,
			"the step type has a bug: its YAML does not declare the fact %.40s", code);
	*at = read_fields(&given, *at + strlen(code));
	rest = found->text;
	for (const char *brace; (brace = strpbrk(rest, "{}")); rest = brace + brace_length(brace)) {
		CLEANUP_FREE char *name = xstrndup(brace + 1, strspn(brace + 1, NAME_CHARACTERS));
		const char *value = strmap_get(&given, name);
		CLEANUP_FREE char *worded = NULL;

		buf_add(&text, rest, (size_t)(brace - rest) + !*name);
		if (!*name)
			continue;
		if (!value)
			return err_set(e, ERR_FAIL,
				"the step type has a bug: its script gave the fact %s no field %s",
				code, name);
		if (str_starts(brace + 1 + strlen(name), PLURAL)) {
			buf_adds(&text, str_eq(value, "1") ? "" : "s");
			continue;
		}
		if (str_starts(brace + 1 + strlen(name), NESTED) && depth < DEPTH_MAX)
			worded = word_list(declared, value, depth + 1);
		else if (str_starts(brace + 1 + strlen(name), TIME))
			worded = word_time(value);
		buf_adds(&text, worded ? worded : value);
		strmap_set(&shown, name, worded ? worded : value);
	}
	buf_adds(&text, rest);
	strmap_copy(&step_facts_add_text(list, found->level, code, buf_str(&text))->fields, &shown);
	return 0;
}

/* Word a text that has only facts, with commas or semicolons between them, or else return NULL. */
/* NOLINTNEXTLINE(misc-no-recursion): DEPTH_MAX bounds it */
static char *word_list(const struct step_facts *declared, const char *text, int depth)
{
	CLEANUP(step_facts_finish) struct step_facts list = {0};
	CLEANUP(buf_finish) struct buf out = {0};
	struct err ignored;

	while (str_starts(text, FACT)) {
		text += strlen(FACT);
		if (add_worded(&list, declared, &text, depth, &ignored) || !strchr(",;", *text))
			return NULL;
		buf_adds(&out, list.v[list.n - 1].text);
		if (!*text)
			return xstrdup(buf_str(&out));
		buf_addf(&out, "%c ", *text++);
	}
	return NULL;
}

/* A step type of the ops repo may put $distrust, which is a fact, into a sentence of its own. */
static char *word_sentence(const struct step_facts *declared, const char *text)
{
	CLEANUP(step_facts_finish) struct step_facts list = {0};
	const char *start = strstr(text, DISTRUST), *end = start ? start + strlen(FACT) : NULL;
	struct err ignored;

	if (!start || (start > text && str_starts(text, FACT)) ||
		add_worded(&list, declared, &end, 0, &ignored))
		return xstrdup(text);
	return xasprintf("%.*s%s%s", (int)(start - text), text, list.v->text, end);
}

char *step_facts_word(const struct step_facts *declared, const char *text)
{
	char *worded = word_list(declared, text, 0);

	return worded ? worded : word_sentence(declared, text);
}

char *step_facts_word_refusal(const struct step_facts *declared, const char *text)
{
	const struct step_fact *bare = step_facts_find(declared, text);
	CLEANUP_FREE char *line = xasprintf(FACT "%s", text);

	return step_facts_word(declared, bare && bare->level == STEP_FACT_REFUSAL ? line : text);
}

static void add_plain(struct step_facts *list, const struct step_facts *declared, const char *plain)
{
	CLEANUP_FREE char *line = word_sentence(declared, plain);
	CLEANUP_FREE char *word = xstrndup(line, strcspn(line, " "));
	enum step_fact_level level;

	if (str_starts(line, NO_ROLLBACK))
		step_facts_add_text(list, STEP_FACT_NO_ROLLBACK, NULL, line + strlen(NO_ROLLBACK));
	else if (line[strlen(word)] && step_fact_level_parse(word, &level) &&
		 level < STEP_FACT_REFUSAL)
		step_facts_add_text(list, level, NULL, line + strlen(word) + 1);
}

int step_facts_read_line(
	struct step_facts *list, const struct step_facts *declared, const char *line, struct err *e)
{
	if (!str_starts(line, FACT)) {
		add_plain(list, declared, line);
		return 0;
	}
	line += strlen(FACT);
	if (add_worded(list, declared, &line, 0, e))
		return -1;
	if (*line || list->v[list->n - 1].level >= STEP_FACT_REFUSAL)
		return err_set(e, ERR_FAIL,
			"the step type has a bug: its fact %s is damaged, or not one for a review",
			list->v[list->n - 1].code);
	return 0;
}

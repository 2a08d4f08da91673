#include "config.h"

#include "config/check/columns.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/json.h"
#include "model/finding/values.h"
#include "model/fleet/check.h"

#define COLUMNS_MAX 16
#define STEPS_MAX 8

const char *const columns_keys[] = {"name", "unit", "help", "value", "view", "position", NULL};

/* True for names that a column cannot have: built-in item keys, columns and placeholders. */
static bool is_reserved(const char *name)
{
	static const char *const words[] = {VALUE_ID, "name", "state", "text", VALUE_IN_SUMMARY,
		"line", "host", "status", "problem", "item", "time", NULL};

	return str_in(name, words) || str_ends(name, "_text"); /* exports add NAME_text columns */
}

static bool has_column(const struct check *c, const char *name)
{
	for (size_t i = 0; i < c->columns.n; i++)
		if (str_eq(c->columns.v[i].name, name))
			return true;
	return false;
}

static int read_column(const struct load *l, const struct doc *d, size_t index, struct check *c)
{
	static const struct load_text help = {
		.key = "help", .required = true, .max = 100, .want = "one line that explains it"};
	static const struct load_text value = {
		.key = "value", .max = 4096, .lines = true, .want = "a jq program"};
	const char *units[UNIT_COUNT + 1] = {0};
	CLEANUP(strs_finish) struct strs views = {0};
	CLEANUP_FREE char *name = NULL, *explained = NULL, *program = NULL;
	int64_t position = 10 * ((int64_t)index + 1);
	int unit = UNIT_TEXT;
	char what[32];

	for (int i = 0; i < UNIT_COUNT; i++)
		units[i] = column_unit_name((enum column_unit)i);
	snprintf(what, sizeof what, "column %zu", index + 1);
	if (doc_only_keys(d, l->name, what, columns_keys, l->e) ||
		load_name(l, d, what, "name", true, &name) ||
		load_choice(l, d, what, "unit", units, &unit) ||
		load_text(l, d, what, &help, &explained) ||
		load_text(l, d, what, &value, &program) ||
		load_names(l, d, what, "view", false, &views) ||
		load_int(l, d, what, "position", 1, 999, &position))
		return -1;
	if (is_reserved(name) || has_column(c, name))
		return load_err(
			l, doc_get(d, "name"), "the column name %s is taken: choose another", name);
	if (!views.n)
		strs_add(&views, c->view);
	for (size_t i = 0; i < views.n; i++)
		*ARR_ADD(c->columns.v, c->columns.n, c->columns.cap) =
			(struct column){.view = xstrdup(views.v[i]),
				.name = xstrdup(name),
				.help = xstrdup(explained),
				.unit = (enum column_unit)unit,
				.position = (int)position,
				.of_host = program};
	return 0;
}

static int read_step_text(const struct load *l, const struct doc *text, const struct check *c)
{
	const char *at = doc_str(text);

	if (!at)
		return load_err(l, text, "the values of a step must be texts, or lists of texts");
	while ((at = strchr(at, '{'))) {
		CLEANUP_FREE char *name = xstrndup(at + 1, strcspn(at + 1, "}"));

		if (!strchr(at++, '}') ||
			(!str_eq(name, "item") && !str_eq(name, "time") && !has_column(c, name) &&
				!str_starts(name, CHECK_HIDDEN_PREFIX)))
			return load_err(l, text,
				"unknown {%.64s}: use {item}, {time} or the name of a column",
				name);
	}
	return 0;
}

/* Check only the form of a step template. The server validates the step when it is proposed. */
static int read_step(const struct load *l, const struct doc *d, const struct check *c)
{
	if (doc_type(d) != DOC_MAP || !doc_len(d) || doc_get(d, "host") || doc_get(d, "hosts"))
		return load_err(l, d,
			"a step must be a map without a host, like {unit: \"{item}\", do: "
			"restart}");
	for (size_t i = 0; i < doc_len(d); i++) {
		const struct doc *value = doc_value(d, i);
		bool is_list = doc_type(value) == DOC_LIST && doc_len(value);

		for (size_t k = 0; k < (is_list ? doc_len(value) : 1); k++)
			if (read_step_text(l, is_list ? doc_at(value, k) : value, c))
				return -1;
	}
	return 0;
}

static bool has_own_view(const struct doc *columns)
{
	for (size_t i = 0; i < doc_len(columns); i++)
		if (!doc_get(doc_at(columns, i), "view"))
			return true;
	return false;
}

int columns_read(const struct load *l, const struct doc *top, struct check *c)
{
	const struct doc *columns, *steps;

	if (load_name(l, top, "the check", "view", false, &c->view) ||
		load_list(l, top, "the check", "columns", &columns) ||
		load_list(l, top, "the check", "steps", &steps))
		return -1;
	if (doc_len(columns) > COLUMNS_MAX || doc_len(steps) > STEPS_MAX)
		return load_err(l, doc_len(steps) > STEPS_MAX ? steps : columns,
			"a check can have at most %d columns and %d steps: remove some",
			COLUMNS_MAX, STEPS_MAX);
	if (!c->view && has_own_view(columns))
		c->view = xstrdup(c->name);
	if (!pane_parse(c->view, &c->pane) || c->pane == PANE_DRIFT)
		c->pane = PANE_NONE;
	for (size_t i = 0; i < doc_len(columns); i++)
		if (read_column(l, doc_at(columns, i), i, c))
			return -1;
	for (size_t i = 0; i < doc_len(steps); i++)
		if (read_step(l, doc_at(steps, i), c))
			return -1;
	c->steps = json_text(steps);
	return 0;
}

#include "config.h"

#include "judge/compare/compare.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "judge/compare/pages.h"
#include "judge/jq/program.h"
#include "judge/updates/plan.h"

const char compare_prelude[] =
#include "judge/rules/prelude.inc"
	;

struct program_vars compare_vars(const struct compare_input *in)
{
	static const struct program_function functions[] = {{"plan_packages", plan_packages},
		{"plan_images", plan_images}, {"compare_pages", pages_damage}, {0}};

	return (struct program_vars){.now_s = in->now_ms / 1000,
		.params = in->params,
		.previous = in->previous,
		.functions = functions};
}

/* Append a jq expression that yields the first result of `text`, or `otherwise` after an error.
 * Brackets limit the scope of `try`, which before jq 1.7 also caught later errors. */
static int add_try(struct buf *out, const char *text, const char *otherwise, const char *where,
	const char *source, struct err *e)
{
	buf_adds(out, "([try (");
	if (program_clean(out, text, e))
		return err_prefix(e, "%s: %s", source, where);
	buf_addf(out, "\n) catch %s][0])", otherwise);
	return 0;
}

/* Append a jq expression whose errors are prefixed with the expression's place in check.yml. */
static int add_expr(
	struct buf *out, const char *text, const char *where, const char *source, struct err *e)
{
	char otherwise[96];

	snprintf(otherwise, sizeof otherwise, "error(\"%s: \\(.)\")", where);
	return add_try(out, text, otherwise, where, source, e);
}

static int add_rule(
	struct buf *out, const struct doc *rule, size_t i, const char *source, struct err *e)
{
	const char *when = doc_get_str(rule, "when", NULL), *say = doc_get_str(rule, "say", NULL);
	char where[48];

	if (!when || !say)
		return doc_err(e, source, rule, "a rule needs `when` and `say`");
	snprintf(where, sizeof where, "rules[%zu].when", i);
	buf_adds(out, "(if ");
	if (add_expr(out, when, where, source, e))
		return -1;
	snprintf(where, sizeof where, "rules[%zu].say", i);
	buf_addf(out, " then {i: %zu, say: ", i);
	if (add_expr(out, say, where, source, e))
		return -1;
	buf_adds(out, "} else empty end)");
	return 0;
}

static int add_rules(struct buf *out, const struct doc *rules, const char *source, struct err *e)
{
	buf_adds(out, ", rules: [");
	for (size_t i = 0; i < doc_len(rules); i++) {
		buf_adds(out, i ? ", " : "");
		if (add_rule(out, doc_at(rules, i), i, source, e))
			return -1;
	}
	buf_addc(out, ']');
	return 0;
}

/* Append the jq code for a check's metrics. A metric that fails becomes null, not an error. */
static int add_metrics(
	struct buf *out, const struct doc *metrics, const char *source, struct err *e)
{
	buf_adds(out, ", metrics: [");
	for (size_t i = 0; i < doc_len(metrics); i++) {
		const struct doc *at = doc_at(metrics, i);
		const char *name = doc_get_str(at, "name", ""), *unit = doc_get_str(at, "unit", "");
		const char *value = doc_get_str(at, "value", NULL);

		if (!value || !*name)
			return doc_err(e, source, at, "a metric needs `name` and `value`");
		buf_adds(out, i ? ", {name: " : "{name: ");
		json_write_str(out, name, strlen(name));
		buf_adds(out, ", unit: ");
		json_write_str(out, unit, strlen(unit));
		buf_addf(out, ", full: %g", doc_real(doc_get(at, "full")));
		buf_adds(out, ", value: ");
		if (add_try(out, value, "null", "metrics", source, e))
			return -1;
		buf_addc(out, '}');
	}
	buf_addc(out, ']');
	return 0;
}

/* Append the jq code for a check's per-host columns. A column that fails becomes null. */
static int add_values(struct buf *out, const struct doc *columns, const char *source, struct err *e)
{
	const char *comma = "";

	buf_adds(out, ", values: {");
	for (size_t i = 0; i < doc_len(columns); i++) {
		const char *name = doc_get_str(doc_at(columns, i), "name", "");
		const char *value = doc_get_str(doc_at(columns, i), "value", NULL);

		if (!value)
			continue;
		buf_adds(out, comma);
		json_write_str(out, name, strlen(name));
		buf_adds(out, ": ");
		if (add_try(out, value, "null", "columns", source, e))
			return -1;
		comma = ", ";
	}
	buf_addc(out, '}');
	return 0;
}

static int add_optional(struct buf *out, const struct doc *map, const char *key, const char *name,
	const char *source, struct err *e)
{
	const char *text = doc_get_str(map, key, NULL);

	if (!text)
		return 0;
	buf_addf(out, ", %s: ", name);
	return add_expr(out, text, key, source, e);
}

/* Append the jq code for the summary that a check shows when all is well. The code also runs when
 * the check fails, so its errors are ignored. */
static int add_ok(struct buf *out, const struct doc *check, const char *source, struct err *e)
{
	buf_adds(out, ", ok: ");
	return add_try(out, doc_get_str(check, "ok", "null"), "null", "ok", source, e);
}

int compare_program(struct buf *out, const struct doc *check, const char *source, struct err *e)
{
	const struct doc *baseline = doc_get(check, "baseline");
	bool lines = str_eq(doc_get_str(baseline, "type", NULL), "lines");
	size_t start = out->len;
	bool moving;

	if (add_expr(out, doc_get_str(check, "facts", "map_values(.value)"), "facts", source, e))
		return -1;
	buf_adds(out, " | if . == null then error(\"facts: gave nothing\") else . end | {facts: .");
	if (add_rules(out, doc_get(check, "rules"), source, e) ||
		add_metrics(out, doc_get(check, "metrics"), source, e) ||
		add_values(out, doc_get(check, "columns"), source, e) ||
		add_ok(out, check, source, e) ||
		add_optional(out, check, "items", "items", source, e) ||
		add_optional(out, check, "valid_until", "until", source, e) ||
		(lines && add_optional(out, baseline, "from", "lines", source, e)))
		return -1;
	/* A check that uses the clock must be judged at every sweep, unless it sets valid_until. */
	moving = program_uses(out->data + start, "now") && !doc_get(check, "valid_until");
	buf_addf(out, ", moving: %s}", moving ? "true" : "false");
	return 0;
}

/* ---- finding the expression that does not compile ---- */

/* Return false if the text does not compile; e then says where and why. */
static bool compiles(const char *where, const char *text, struct err *e)
{
	struct program *p = program_new(compare_prelude, text ? text : "null");
	bool good = !program_compile(p, e);

	if (!good)
		err_prefix(e, "%s", where);
	program_free(p);
	return good;
}

static bool list_compiles(const struct doc *check, const char *list, const char *key, struct err *e)
{
	const struct doc *all = doc_get(check, list);
	char where[64];

	for (size_t i = 0; i < doc_len(all); i++) {
		snprintf(where, sizeof where, "%s[%zu].%s", list, i, key);
		if (!compiles(where, doc_get_str(doc_at(all, i), key, NULL), e))
			return false;
	}
	return true;
}

void compare_find_compile_error(const struct doc *check, struct err *e)
{
	static const char *const keys[] = {"facts", "ok", "items", "valid_until"};
	const char *from = doc_get_str(doc_get(check, "baseline"), "from", NULL);

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (!compiles(keys[i], doc_get_str(check, keys[i], NULL), e))
			return;
	if (list_compiles(check, "rules", "when", e) && list_compiles(check, "rules", "say", e) &&
		list_compiles(check, "metrics", "value", e) &&
		list_compiles(check, "columns", "value", e) && compiles("from", from, e))
		err_set(e, ERR_INPUT,
			"the check's jq expressions are each valid, but do not compile together");
}

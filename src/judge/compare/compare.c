#include "config.h"

#include "judge/compare/compare.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/hide_values.h"
#include "base/codec/redact/private_files.h"
#include "judge/compare/parts.h"
#include "judge/jq/program.h"
#include "model/finding/values.h"
#include "model/fleet/check.h"

/* Size limits for the parts of a finding. */
#define ITEMS_MAX 500
#define TIMES_MAX 32 /* maximum number of timestamps in one table cell */
#define METRICS_MAX 200
#define FACTS_MAX (64 * 1024)

/* ---- plugins ---- */

static void add_plugin_verdict(
	struct verdict_list *l, enum finding_state state, const struct compare_read *r)
{
	const char *text = doc_get_str(r->value, "text", "");
	CLEANUP_FREE char *id = compare_read_label(r);

	verdict_add(l, state, id, "%s%s%s", r->item ? r->item : "", r->item ? ": " : "", text);
}

/* Copy the state and the metrics from the results of Nagios plugins. */
static void judge_plugins(
	struct verdict_list *l, struct finding *out, const struct compare_input *in)
{
	for (size_t i = 0; i < in->read_count; i++) {
		const struct compare_read *r = &in->reads[i];
		const struct doc *perf = doc_get(r->value, "perf");
		const char *name = doc_get_str(r->value, "state", NULL);
		enum finding_state state;

		if (!r->read || !perf || !name)
			continue;
		if (!finding_verdict_parse(name, &state))
			state = FINDING_UNKNOWN;
		if (state != FINDING_OK)
			add_plugin_verdict(l, state, r);
		for (size_t k = 0; k < doc_len(perf) && out->metric_count < METRICS_MAX; k++) {
			const struct doc *at = doc_value(perf, k);
			struct metric *m;

			if (doc_type(doc_get(at, "value")) == DOC_NULL)
				continue;
			m = ARR_ADD(out->metrics, out->metric_count, out->metric_cap);
			*m = (struct metric){r->item ? xasprintf("%s %s", doc_key(perf, k), r->item)
						     : xstrdup(doc_key(perf, k)),
				xstrdup(doc_get_str(at, "unit", "")),
				doc_real(doc_get(at, "value")), 0};
		}
	}
}

/* ---- result of the jq program ---- */

static void judge_rules(struct verdict_list *l, const struct doc *check, const struct doc *result)
{
	const struct doc *fired = doc_get(result, "rules"), *rules = doc_get(check, "rules");

	for (size_t i = 0; i < doc_len(fired) && l->n < ITEMS_MAX; i++) {
		const struct doc *at = doc_at(fired, i);
		int64_t number = doc_get_int(at, "i", 0);
		const struct doc *rule = doc_at(rules, (size_t)number);
		const char *say = doc_get_str(at, "say", NULL);
		enum finding_state state;
		CLEANUP_FREE char *id = NULL, *text = NULL;

		if (!finding_verdict_parse(doc_get_str(rule, "state", "crit"), &state) ||
			state == FINDING_OK)
			state = FINDING_UNKNOWN;
		l->unread |= state == FINDING_UNKNOWN;
		id = xasprintf("rule:%d", (int)number);
		text = compare_one_line(str_empty(say) ? "a rule fired, and has no text" : say);
		verdict_add(l, state, id, "%s", text);
	}
}

/* Add a column value: a number, a text, a list of times, or {value: NUMBER, text: TEXT}. */
static void add_value(struct buf *values, const char *name, const struct doc *d)
{
	bool both = doc_type(d) == DOC_MAP;
	const struct doc *number = both ? doc_get(d, "value") : d;
	CLEANUP_FREE char *line = compare_one_line(doc_str(both ? doc_get(d, "text") : d));
	CLEANUP(buf_finish) struct buf text = {0};

	if (doc_type(d) == DOC_BOOL)
		buf_adds(&text, doc_bool(d) ? "yes" : "no");
	else
		buf_adds(&text, line);
	for (size_t i = 0; doc_type(d) == DOC_LIST && i < doc_len(d) && i < TIMES_MAX; i++)
		buf_addf(&text, "%s%.10g", i ? " " : "", doc_real(doc_at(d, i)));
	values_add(values, name,
		doc_type(number) == DOC_INT || doc_type(number) == DOC_REAL ? doc_real(number)
									    : NAN,
		buf_str(&text));
}

/* True if an item is flagged as part of the summary. Older checks name that flag "told". */
static bool is_in_summary(const struct doc *item)
{
	return doc_get_bool(item, VALUE_IN_SUMMARY, doc_get_bool(item, "told", false));
}

/* Encode an item's ID and its values for the check's columns; NULL if none. Caller frees. */
static char *take_values(const struct doc *check, const struct doc *map, const struct doc *hidden)
{
	const struct doc *columns = doc_get(check, "columns");
	struct buf values = {0};

	add_value(&values, VALUE_ID, doc_get(map, VALUE_ID));
	add_value(&values, VALUE_ENROL, doc_get(map, VALUE_ENROL));
	add_value(&values, VALUE_BROKEN, doc_get(map, VALUE_BROKEN));
	add_value(&values, VALUE_AGED, doc_get(map, VALUE_AGED));
	add_value(&values, VALUE_VIEW, doc_get(map, VALUE_VIEW));
	if (is_in_summary(map))
		values_add(&values, VALUE_IN_SUMMARY, 1, "");
	for (size_t i = 0; i < doc_len(columns); i++) {
		const char *name = doc_get_str(doc_at(columns, i), "name", "");

		add_value(&values, name, doc_get(map, name));
	}
	for (size_t i = 0; doc_type(hidden) == DOC_MAP && i < doc_len(hidden); i++)
		if (!strpbrk(doc_key(hidden, i), "\t\n"))
			add_value(&values, doc_key(hidden, i), doc_value(hidden, i));
	return values.len ? buf_take(&values) : NULL;
}

/* A weakness that was there when the reference was adopted is only a suggestion. */
static enum finding_state item_state(const struct doc *item, enum line_standing standing)
{
	enum finding_state state;

	if (!finding_item_state_parse(doc_get_str(item, "state", "unknown"), &state))
		return FINDING_UNKNOWN;
	return standing == LINE_KNOWN && state == FINDING_WARN ? FINDING_SUGGESTION : state;
}

static void take_items(struct verdict_list *l, struct finding *out, const struct compare_input *in,
	const struct doc *items)
{
	for (size_t i = 0; i < doc_len(items) && i < ITEMS_MAX; i++) {
		const struct doc *at = doc_at(items, i);
		const char *line = doc_get_str(at, "line", NULL);
		enum line_standing standing = line ? compare_lines_standing(in, line) : LINE_NEW;
		struct finding_item *item;
		CLEANUP_FREE char *id = NULL;

		if (standing == LINE_EXCEPTED)
			continue;
		item = ARR_ADD(out->items, out->item_count, out->item_cap);
		item->name = compare_one_line(doc_get_str(at, "name", "?"));
		item->text = compare_one_line(doc_get_str(at, "text", ""));
		item->values = doc_get(in->check, "columns") || doc_get(at, VALUE_ENROL) ||
					       doc_get(at, VALUE_AGED) || doc_get(at, VALUE_VIEW) ||
					       doc_get(at, VALUES_HIDDEN)
				       ? take_values(in->check, at, doc_get(at, VALUES_HIDDEN))
				       : NULL;
		item->state = item_state(at, standing);
		if (!finding_state_is_problem(item->state))
			continue;
		id = xasprintf("item:%s", item->name);
		verdict_add(l, item->state, id, "%s%s%s", item->name, *item->text ? ": " : "",
			item->text)
			->in_summary = is_in_summary(at);
	}
	if (doc_len(items) > ITEMS_MAX)
		verdict_add(l, FINDING_UNKNOWN, "items",
			"more than %d rows: the rest is not judged", ITEMS_MAX);
}

static void add_metric(struct finding *out, const char *name, const char *part, const char *unit,
	const struct doc *value, double full)
{
	struct metric *m;

	if ((doc_type(value) != DOC_INT && doc_type(value) != DOC_REAL) ||
		out->metric_count == METRICS_MAX)
		return;
	m = ARR_ADD(out->metrics, out->metric_count, out->metric_cap);
	*m = (struct metric){part ? xasprintf("%s %s", name, part) : xstrdup(name), xstrdup(unit),
		doc_real(value), full};
}

/* Add the metrics. A map of numbers gives one metric per key: "used /", "used /srv". */
static void take_metrics(struct finding *out, const struct doc *metrics)
{
	for (size_t i = 0; i < doc_len(metrics); i++) {
		const struct doc *at = doc_at(metrics, i), *value = doc_get(at, "value");
		const char *name = doc_get_str(at, "name", "?"),
			   *unit = doc_get_str(at, "unit", "");
		double full = doc_real(doc_get(at, "full"));

		if (doc_type(value) != DOC_MAP)
			add_metric(out, name, NULL, unit, value, full);
		for (size_t k = 0; doc_type(value) == DOC_MAP && k < doc_len(value); k++)
			add_metric(out, name, doc_key(value, k), unit, doc_value(value, k), full);
	}
}

static void take_facts(struct finding *out, const struct doc *facts)
{
	struct buf text = {.max = FACTS_MAX};

	json_write(&text, facts);
	if (text.overflow) {
		buf_finish(&text);
		out->facts = xstrdup("{\"note\":\"the facts are too large to store\"}");
	} else {
		out->facts = buf_take(&text);
	}
}

/* Convert epoch seconds to ms; 0 if the value is not a plausible time. */
static int64_t until_ms(double seconds)
{
	return seconds > 0 && seconds < 1e11 ? (int64_t)(seconds * 1000) : 0;
}

static void take_result(struct verdict_list *l, struct finding *out, const struct compare_input *in,
	const struct doc *result)
{
	const struct doc *until = doc_get(result, "until");
	const char *ok = doc_get_str(result, "ok", NULL);

	take_facts(out, doc_get(result, "facts"));
	judge_rules(l, in->check, result);
	if (doc_get(in->check, "items") && doc_type(doc_get(result, "items")) != DOC_LIST)
		verdict_add(l, FINDING_UNKNOWN, "items", "the check's items are not a list");
	take_items(l, out, in, doc_get(result, "items"));
	out->values = take_values(in->check, doc_get(result, "values"),
		doc_get(doc_get(result, "facts"), VALUES_HIDDEN));
	take_metrics(out, doc_get(result, "metrics"));
	if (doc_type(until) == DOC_INT || doc_type(until) == DOC_REAL)
		out->valid_until_ms = until_ms(doc_real(until));
	if (doc_get_bool(result, "moving", false))
		out->valid_until_ms = in->now_ms;
	if (ok)
		out->summary = compare_one_line(ok);
}

/* Run the check's jq program. An error makes the finding's state unknown. */
static struct doc *run_program(struct verdict_list *l, const struct compare_input *in)
{
	const struct program_vars vars = compare_vars(in);
	CLEANUP(doc_freep) struct doc *input = compare_program_input(in);
	struct doc *result = NULL;
	struct err e = {0};

	if (program_run(in->program, input, &vars, &result, &e)) {
		CLEANUP_FREE char *text = compare_one_line(e.msg);

		if (!l->n)
			verdict_add(l, FINDING_UNKNOWN, "program", "could not be judged: %s", text);
	}
	return result;
}

/* True if the diff only replaces redaction tokens that were made with a lost key. */
static bool differs_by_tokens(const struct diff *d, bool of_files, const char *lost)
{
	CLEANUP_FREE bool *used = xcalloc(d->line_count + 1, sizeof *used);
	size_t file = 0;

	for (size_t i = 0; i < d->line_count; i++) {
		size_t k = file;

		/* A DIFF_NOTE line is real drift too, such as a changed file mode. */
		if (of_files && d->lines[i].type == DIFF_NOTE)
			return false;
		if (d->lines[i].type == DIFF_FILE)
			file = i + 1;
		if (d->lines[i].type != DIFF_REMOVED)
			continue;
		for (; k < d->line_count && d->lines[k].type != DIFF_FILE; k++)
			if (d->lines[k].type == DIFF_ADDED && !used[k] &&
				!str_eq(d->lines[i].text, d->lines[k].text) &&
				redact_equal_but(d->lines[i].text, d->lines[k].text, lost))
				break;
		if (k == d->line_count || d->lines[k].type == DIFF_FILE)
			return false;
		used[k] = true;
	}
	return d->added == d->removed;
}

/* Secrets redacted with a lost key cannot be compared, so report "no reference", not drift. */
static void excuse_lost_tokens(struct verdict_list *l, const struct compare_input *in)
{
	const char *lost = doc_get_str(in->params, "opsdeck_lost", NULL);

	if (!lost || !l->diff || l->hashes_differ || !differs_by_tokens(l->diff, l->of_files, lost))
		return;
	for (struct verdict_line *v = l->v; v && v < l->v + l->n; v++)
		if (str_eq(v->id, "diff")) {
			v->state = FINDING_UNKNOWN;
			str_set(&v->id, "no-reference");
			str_set(&v->text, "the reference was redacted with a key that is lost: "
					  "adopt it again");
		}
	l->condition = CONDITION_NO_REFERENCE;
	diff_free(TAKE(l->diff));
}

static void judge_baseline(
	struct verdict_list *l, const struct compare_input *in, const struct doc *result)
{
	const char *type = doc_get_str(doc_get(in->check, "baseline"), "type", NULL);

	/* Compare lines only if everything was read: otherwise missing lines would look like
	 * drift. */
	if (str_eq(type, "tree"))
		compare_tree(l, in);
	else if (str_eq(type, "lines") && result && !l->unread)
		compare_lines(l, in, doc_get(result, "lines"));
	excuse_lost_tokens(l, in);
}

/* Drop metrics that are 0 from an unknown finding: nothing was counted, and a zero in the history
 * would look like a good day. */
static void drop_zeros(struct finding *out)
{
	size_t kept = 0;

	for (size_t i = 0; i < out->metric_count; i++) {
		struct metric *m = &out->metrics[i];

		if (m->value != 0) {
			out->metrics[kept++] = *m;
			continue;
		}
		free(m->name);
		free(m->unit);
	}
	out->metric_count = kept;
}

static void mark_as_untested(struct finding *out)
{
	CLEANUP_FREE char *summary = out->summary;

	out->summary = xasprintf("%s (this check is untested)", summary);
}

/* A node that dies during a check must stay known as a member of its cluster, with its guests. The
 * checks that say so take this from their previous facts if no command answers. */
static bool identifies_node(const struct doc *facts)
{
	const struct doc *hidden = doc_get(facts, VALUES_HIDDEN);

	return doc_get(hidden, "cluster") || doc_get(hidden, "node_id");
}

struct doc *compare_run(struct finding *out, const struct compare_input *in)
{
	struct verdict_list verdicts = {0};
	struct doc *result = NULL;

	if (in->problem) {
		verdict_add(&verdicts, FINDING_UNKNOWN, "problem", "the check is broken: %s",
			in->problem);
	} else if (compare_reads(&verdicts, in) || identifies_node(in->previous)) {
		judge_plugins(&verdicts, out, in);
		result = run_program(&verdicts, in);
		if (result)
			take_result(&verdicts, out, in, result);
		judge_baseline(&verdicts, in, result);
	} else if (in->previous) {
		/* A run in which no command answered must not erase what the check remembers. */
		take_facts(out, in->previous);
	}
	verdict_conclude(out, &verdicts, in->name);
	if (str_eq(doc_get_str(in->check, "source", ""), CHECK_UNTESTED))
		mark_as_untested(out);
	if (out->state == FINDING_UNKNOWN)
		drop_zeros(out);
	verdict_list_finish(&verdicts);
	return result;
}

void compare_reference_hide(
	struct buf *out, const struct redact *estate, const char *path, const char *s, size_t n)
{
	const char *check = str_starts(path, "refs/") ? strchr(path + strlen("refs/"), '/') : NULL;
	const char *file = check ? strchr(++check, '/') : NULL;
	struct redact own;

	if (file)
		hide_file_values(out, redact_in_host_file(&own, estate, file), file, s, n);
	else if (check)
		compare_lines_hide(out, redact_within(&own, estate, check, strlen(check)), s, n);
	else
		buf_add(out, s, n);
}

/* ---- adopt ---- */

static int adopt_lines(const struct compare_input *in, const struct doc *result,
	compare_file_fn *fn, void *arg, struct err *e)
{
	const struct program_vars vars = compare_vars(in);
	CLEANUP(doc_freep) struct doc *input = result ? NULL : compare_program_input(in);
	CLEANUP(doc_freep) struct doc *own = NULL;
	CLEANUP(buf_finish) struct buf text = {0};

	if (!result && program_run(in->program, input, &vars, &own, e))
		return -1;
	if (compare_lines_adopt(&text, in, doc_get(result ? result : own, "lines"), e))
		return -1;
	fn(arg, in->name, buf_str(&text), text.len);
	return 0;
}

int compare_adopt(const struct compare_input *in, const struct doc *result, compare_file_fn *fn,
	void *arg, struct err *e)
{
	const char *type = doc_get_str(doc_get(in->check, "baseline"), "type", NULL);

	if (!type)
		return err_set(e, ERR_MISSING,
			"the check has no baseline: it compares nothing with a reference");
	if (in->problem)
		return err_set(e, ERR_FAIL, "the check is broken: %s", in->problem);
	for (size_t i = 0; i < in->read_count; i++)
		if (compare_unread(in, &in->reads[i]))
			return err_set(e, ERR_FAIL, "%s: %s", in->reads[i].command,
				in->reads[i].why ? in->reads[i].why : "not read");
	return str_eq(type, "tree") ? compare_tree_adopt(in, fn, arg, e)
				    : adopt_lines(in, result, fn, arg, e);
}

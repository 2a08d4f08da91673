#include "config.h"

#include "ui/rows/rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/outage.h"

void rows_fill(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	if (l->partial && !l->at) { /* keep the cursor on the first row during loading */
		free(l->selected);
		l->selected = NULL;
	}
	list_clear(l);
	l->input = *in;
	l->partial = in->snap->hosts_pending;
	l->empty = !in->reader ? "no data" : l->partial ? "reading ..." : source->empty;
	if (in->snap->mirror && !in->snap->site_count)
		l->empty = rows_sites.empty;
	else if (in->snap->server_error && !in->snap->host_count && source != &rows_proposals)
		l->empty = "unknown: the ops repo has an error";
	l->summary[0] = '\0';
	if (source->at_site && in->snap->mirror)
		l->empty = ROWS_AT_SITE;
	else
		source->rows(l, source, in);
	list_settle(l);
	if (l->partial)
		snprintf(l->summary, sizeof l->summary, "reading");
	else if (source->summary)
		source->summary(source, in, l->summary, sizeof l->summary);
	else if (!l->summary[0])
		snprintf(l->summary, sizeof l->summary, "%zu", l->row_count);
}

/* ---- findings ---- */

static const char *summary_of(const struct finding *f)
{
	if (f->condition == CONDITION_NOT_CHECKED)
		return "not checked yet";
	return str_empty(f->summary) ? finding_state_name(f->state) : f->summary;
}

struct row *rows_refer(struct list *l, const struct finding *f, const struct finding_item *item,
	size_t name_cells, row_describe_fn *describe)
{
	struct row *r = list_add_ref(
		l, (struct row_ref){.finding = f, .item = item, .describe = describe}, name_cells);

	r->state = item ? item->state : f->state;
	r->age_ms = r->state == FINDING_OK || r->state == FINDING_SUGGESTION ? 0 : f->since_ms;
	return r;
}

const struct snap_proposal *rows_remedy(const struct snapshot *s, const struct finding *f)
{
	CLEANUP_FREE char *topic = NULL;

	if (!f || !finding_state_is_problem(f->state))
		return NULL;
	topic = xasprintf("%s %s", f->host, f->check);
	for (size_t i = 0; i < s->proposal_count && proposal_state_waits(s->proposals[i].state);
		i++)
		if (s->proposals[i].state == PROPOSAL_PROPOSED &&
			strs_has(&s->proposals[i].findings, topic))
			return &s->proposals[i];
	return NULL;
}

void rows_show_remedy(struct row *r, const struct finding *f, const struct rows_input *in)
{
	const struct snap_proposal *p = r->state == FINDING_OK ? NULL : rows_remedy(in->snap, f);
	CLEANUP_FREE char *old = NULL;

	if (!p)
		return;
	old = r->right;
	r->right = xasprintf("%s%s%s", p->id, str_empty(old) ? "" : " ", old ? old : "");
}

/* Write an item's row. Show the time in its "last" column as an age, since a date would not fit. */
static void describe_item(struct row *r, const struct finding_item *item, int64_t now_ms)
{
	char ago[AGO_MAX];
	struct value last;

	values_get(item->values, "last", &last);
	if (!(last.number > 0 && last.number * 1000 <= (double)now_ms)) {
		r->text = xasprintf("%s  %s", item->name, r->remark);
		return;
	}
	ago_format(ago, now_ms - (int64_t)last.number * 1000);
	r->text = xasprintf("%s  last %s%s%s", item->name, ago,
		item->state == FINDING_OK ? "" : ", ", item->state == FINDING_OK ? "" : r->remark);
	r->head = strlen(item->name);
	r->keep = strnlen(r->text + r->head, strlen("  last 32h ago,"));
}

void rows_describe_finding(struct row *r, const struct rows_input *in)
{
	const struct finding *f = r->ref.finding;
	const struct finding_item *item = r->ref.item;

	r->sign = true;
	r->stale = finding_is_stale(f, in->now_ms);
	r->dim = f->condition == CONDITION_NOT_CHECKED;
	r->name = xstrdup(f->host);
	r->remark = localize_times(item ? item->text : summary_of(f), in->now_ms);
	if (item && f->expired && *r->remark) {
		CLEANUP_FREE char *old = r->remark;

		r->remark = xasprintf("last seen: %s", old);
	}
	if (item)
		describe_item(r, item, in->now_ms);
	else
		r->text = xstrdup(r->remark);
	r->subject.host = xstrdup(f->host);
	r->subject.check = xstrdup(f->check);
	r->subject.item = item ? xstrdup(item->name) : NULL;
	r->status = xasprintf("%s on %s: %s", item ? item->name : f->check, f->host,
		*r->remark ? r->remark : summary_of(f));
	rows_show_remedy(r, f, in);
	rows_show_silence(r, f, in);
}

/* Add a row for a finding with its strings filled in, so that the caller can change them. */
static struct row *add_finding(struct list *l, const struct finding *f)
{
	rows_refer(l, f, NULL, 0, rows_describe_finding);
	return list_at(l, l->row_count - 1);
}

struct row *rows_add_outage(struct list *l, const struct finding *o, const struct rows_input *in)
{
	struct row *r = add_finding(l, o);

	free(r->status);
	r->status = xasprintf("%s: %s", o->host, o->summary);
	subject_finish(&r->subject);
	subject_copy(
		&r->subject, &(struct subject){.type = SUBJECT_OUTAGE,
				     .list = &rows_fleet,
				     .name = o->host,
				     .host = snapshot_host(in->snap, o->host) ? o->host : NULL});
	return r;
}

static bool is_about(const struct subject *about, const struct finding *f)
{
	if (about->type == SUBJECT_CONDITION)
		return str_eq(about->name, finding_condition_name(f->condition));
	return (!about->host || str_eq(about->host, f->host)) &&
	       (!about->check || str_eq(about->check, f->check));
}

/* Label a finding's row, omitting a host or check name that all rows of the list share. */
static void name_finding(struct row *r, const struct subject *about)
{
	const struct finding *f = r->ref.finding;

	if (about->check)
		return;
	free(r->name);
	r->name = about->host ? xstrdup(f->check) : xasprintf("%s  %s", f->host, f->check);
}

static size_t name_cells(const struct finding *f, const struct subject *about)
{
	if (about->check)
		return strlen(f->host);
	return strlen(f->check) + (about->host ? 0 : strlen(f->host) + 2);
}

static void describe_named(struct row *r, const struct rows_input *in)
{
	rows_describe_finding(r, in);
	name_finding(r, in->about);
}

static void finding_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct subject *about = in->about;
	const struct finding **all =
		outages_and_findings(in->snap, !about->host && !l->filter.text);

	(void)source;
	for (size_t i = 0; all[i]; i++) {
		const struct finding *f = all[i];

		if (!is_about(about, f))
			continue;
		if (i < in->snap->outage_count && f == &in->snap->outages[i])
			name_finding(rows_add_outage(l, f, in), about);
		else
			rows_refer(l, f, NULL, name_cells(f, about), describe_named);
	}
	free(all);
	list_sort_worst(l);
}

const struct rows_source rows_findings = {
	.name = "findings",
	.aliases = "finding",
	.title = "Findings",
	.empty = "no findings",
	.help = "all findings of all hosts",
	.rows = finding_rows,
};

/* ---- drift ---- */

/* Conditions that prevent a comparison with the reference. Each gets one row with advice. */
static const struct {
	enum finding_condition condition;
	const char *text, *remedy;
} conditions[] = {
	{CONDITION_NO_REFERENCE, "no reference yet", "o adopts the live state as the reference"},
	{CONDITION_SUDO_MISSING, "commands not listed", "E lists them"},
	{CONDITION_SUDO_OLD, "enrolment out of date", "E renews it"},
};

#define CONDITION_ROWS (sizeof conditions / sizeof *conditions)

const char *rows_condition(enum finding_condition c)
{
	for (size_t i = 0; i < CONDITION_ROWS; i++) {
		if (conditions[i].condition == c)
			return conditions[i].text;
	}
	return NULL;
}

/* True if the finding has drift, even if a rule has raised the state to warn or crit. */
static bool is_drift(const struct finding *f)
{
	bool differs = f->state == FINDING_DRIFT ||
		       (finding_state_is_problem(f->state) && !f->expired && f->differs);

	return (differs && f->condition == CONDITION_NONE) || f->condition == CONDITION_CHECKING;
}

static bool is_excepted_drift(const struct finding *f)
{
	return f->state == FINDING_EXCEPTED && (f->added || f->removed);
}

/* Order drifts by check and by the lines that differ: 0 means the same drift on two hosts. */
static int compare_drift(const struct finding *a, const struct finding *b)
{
	const char *x = a->diff ? a->diff : a->fingerprint ? a->fingerprint : "";
	const char *y = b->diff ? b->diff : b->fingerprint ? b->fingerprint : "";
	int c = strcmp(a->check, b->check);

	return c ? c : strcmp(x, y);
}

static int by_drift(const void *a, const void *b)
{
	const struct finding *x = *(const struct finding *const *)a;
	const struct finding *y = *(const struct finding *const *)b;
	int c = compare_drift(x, y);

	return c ? c : x < y ? -1 : x > y; /* hosts with equal drift keep the fleet's order */
}

void rows_same_drift(struct strs *hosts, const struct snapshot *s, const struct finding *f)
{
	for (size_t i = 0; i < s->finding_count; i++)
		if (is_drift(&s->findings[i]) && compare_drift(f, &s->findings[i]) == 0)
			strs_add(hosts, s->findings[i].host);
}

static void show_drift(struct row *r, const struct rows_input *in, bool silenced)
{
	const struct finding *f = r->ref.finding;

	free(r->text);
	r->dim = f->condition == CONDITION_CHECKING;
	r->text = r->dim ? xasprintf("%s  %s", f->check, summary_of(f)) : xstrdup(f->check);
	free(r->right);
	r->right = f->added || f->removed ? xasprintf("+%d -%d", f->added, f->removed) : NULL;
	rows_show_remedy(r, f, in);
	if (silenced)
		rows_show_silence(r, f, in);
}

static void describe_drift(struct row *r, const struct rows_input *in)
{
	rows_describe_finding(r, in);
	show_drift(r, in, finding_is_silenced(r->ref.finding));
}

static void add_drift(struct list *l, const struct finding *const *group, size_t n)
{
	const struct finding *f = group[0];
	size_t silenced = 0;
	struct buf hosts = {0};
	struct row *r;

	if (n == 1) {
		rows_refer(l, f, NULL, strlen(f->host), describe_drift);
		return;
	}
	while (silenced < n && finding_is_silenced(group[silenced]))
		silenced++;
	r = add_finding(l, f);
	show_drift(r, &l->input, silenced == n);
	free(r->name);
	r->name = xasprintf("%zu hosts", n);
	r->subject.drift_group = true;
	for (size_t i = 0; l->filter.text && i < n; i++)
		buf_addf(&hosts, "%s%s", i ? "\n" : "", group[i]->host);
	r->hosts = buf_take(&hosts);
	free(r->status);
	r->status = xasprintf("%s on %zu hosts%s: %s", f->check, n,
		f->condition == CONDITION_CHECKING ? "" : ", the same drift on each",
		summary_of(f));
	for (size_t i = 1; i < n; i++) {
		if (group[i]->since_ms < r->age_ms)
			r->age_ms = group[i]->since_ms;
		if (finding_state_rank(group[i]->state) > finding_state_rank(r->state))
			r->state = group[i]->state;
	}
}

static void add_condition(struct list *l, const struct finding *const *notable, size_t which)
{
	size_t hosts = 0, findings = 0;
	const struct finding *first = NULL, *last = NULL;
	const char *name = finding_condition_name(conditions[which].condition);
	struct row *r;

	for (size_t i = 0; notable[i]; i++) {
		const struct finding *f = notable[i];

		if (f->condition != conditions[which].condition)
			continue;
		findings++;
		hosts += !last || !str_eq(f->host, last->host);
		first = first ? first : f;
		last = f;
	}
	if (!first)
		return;
	r = list_add(l, name);
	r->sign = true;
	r->state = first->state;
	r->name = hosts == 1 ? xstrdup(first->host) : xasprintf("%zu hosts", hosts);
	r->text = xstrdup(conditions[which].text);
	r->right = findings > hosts ? xasprintf("%zu checks", findings) : NULL;
	r->age_ms = first->since_ms;
	r->status = xasprintf("%s: %s", conditions[which].text, conditions[which].remedy);
	r->subject.type = SUBJECT_CONDITION;
	r->subject.name = xstrdup(name);
}

/* Add rows for drift that several hosts share (if `shared`), or else that only one host has. */
static void add_drifts(struct list *l, const struct finding **drifts, size_t n, bool shared)
{
	for (size_t i = 0, end; i < n; i = end) {
		for (end = i + 1; end < n && compare_drift(drifts[i], drifts[end]) == 0;)
			end++;
		if ((end - i > 1) == shared)
			add_drift(l, drifts + i, end - i);
	}
}

static void drift_summary(
	const struct finding *const *notable, bool incomplete, char *out, size_t size)
{
	size_t hosts = 0, excepted = 0;
	const char *last = "";

	for (size_t i = 0; notable[i]; i++) {
		const struct finding *f = notable[i];

		incomplete |= f->state == FINDING_UNKNOWN && rows_condition(f->condition);
		excepted += is_excepted_drift(f);
		if (!is_drift(f))
			continue;
		hosts += !str_eq(f->host, last);
		last = f->host;
	}
	if (hosts)
		snprintf(out, size, "%zu host%s", hosts, hosts == 1 ? "" : "s");
	else if (excepted && !incomplete)
		snprintf(out, size, "%zu excepted", excepted);
	else
		snprintf(out, size, "%s", incomplete ? "incomplete" : "none");
}

static void drift_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const struct finding **notable = NULL, **drifts;
	size_t count = 0, cap = 0, n = 0;
	bool incomplete = finding_state_is_problem(s->pane_states[PANE_DRIFT]);

	for (size_t i = 0; i < s->finding_count; i++)
		if (s->findings[i].state != FINDING_OK ||
			s->findings[i].condition != CONDITION_NONE)
			*ARR_ADD(notable, count, cap) = &s->findings[i];
	*ARR_ADD(notable, count, cap) = NULL;
	drifts = xcalloc(count, sizeof *drifts);
	for (size_t i = 0; notable[i]; i++)
		if (is_drift(notable[i]))
			drifts[n++] = notable[i];
	qsort(drifts, n, sizeof *drifts, by_drift);
	add_drifts(l, drifts, n, true);
	add_drifts(l, drifts, n, false);
	for (size_t i = 0; i < CONDITION_ROWS; i++)
		add_condition(l, notable, i);
	for (size_t i = 0; s->silences[SILENCE_EXCEPTION] && notable[i]; i++)
		if (is_excepted_drift(notable[i]))
			rows_refer(l, notable[i], NULL, strlen(notable[i]->host),
				rows_describe_finding);
	if (l->empty == source->empty && incomplete)
		l->empty = "not everything could be compared";
	else if (l->empty == source->empty && s->silences[SILENCE_EXCEPTION])
		l->empty = "all drift is excepted";
	drift_summary(notable, incomplete, l->summary, sizeof l->summary);
	free(drifts);
	free(notable);
}

const struct rows_source rows_drift = {
	.name = "drift",
	.aliases = "diffs d",
	.title = "Drift",
	.empty = "everything matches its reference",
	.help = "what differs from its reference; the same drift on several hosts is one row",
	.rows = drift_rows,
};

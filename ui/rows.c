#include "config.h"

#include "ui/rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/outage.h"

const struct rows_source *const rows_sources[] = {&rows_fleet, &rows_drift, &rows_quorum,
	&rows_backups, &rows_containers, &rows_proposals, &rows_findings, &rows_checks,
	&rows_runbooks, &rows_memory, &rows_references, &rows_log, &rows_audit, &rows_history,
	&rows_enrol, NULL};

bool rows_is_named(const char *name, const char *aliases, const char *word)
{
	struct strs all = {0};
	bool named;

	strs_split(&all, aliases, ' ');
	named = str_eq(name, word) || strs_has(&all, word);
	strs_finish(&all);
	return named;
}

const struct rows_source *rows_source_find(const char *word)
{
	for (size_t i = 0; rows_sources[i]; i++) {
		if (rows_is_named(rows_sources[i]->name, rows_sources[i]->aliases, word))
			return rows_sources[i];
	}
	return NULL;
}

void rows_fill(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	list_clear(l);
	l->empty = source->empty;
	source->rows(l, source, in);
	list_settle(l);
}

/* ---- findings ---- */

static bool is_stale(const struct finding *f, int64_t now_ms)
{
	return f->at_ms && finding_is_stale(f, now_ms);
}

/* An old "ok" proves nothing about now: it counts as unknown. */
static enum finding_state current_state(
	const struct finding *f, enum finding_state state, int64_t now_ms)
{
	return state == FINDING_OK && is_stale(f, now_ms) ? FINDING_UNKNOWN : state;
}

static const char *summary_of(const struct finding *f, int64_t now_ms)
{
	if (f->condition == CONDITION_NOT_LOOKED)
		return "not checked yet";
	if (f->state == FINDING_OK && is_stale(f, now_ms))
		return "last seen ok";
	return str_empty(f->summary) ? finding_state_name(f->state) : f->summary;
}

/* Add a row for a finding, or for one item of it if item is not NULL. */
static struct row *add_finding(
	struct list *l, const struct finding *f, const struct finding_item *item, int64_t now_ms)
{
	enum finding_state state = item ? item->state : f->state;
	const char *summary = summary_of(f, now_ms);
	char *key = xasprintf("%s/%s/%s", f->host, f->check, item ? item->name : "");
	struct row *r = list_add(l, key);

	free(key);
	r->sign = true;
	r->state = current_state(f, state, now_ms);
	r->stale = is_stale(f, now_ms);
	r->dim = f->condition == CONDITION_NOT_LOOKED;
	r->name = xstrdup(f->host);
	r->text = item ? xasprintf("%s  %s", item->name, item->text ? item->text : "")
		       : xstrdup(summary);
	r->age_ms = state == FINDING_OK ? f->at_ms : f->since_ms;
	r->subject.host = xstrdup(f->host);
	r->subject.check = xstrdup(f->check);
	if (item && !str_empty(item->text))
		summary = item->text;
	r->status = xasprintf("%s on %s: %s", item ? item->name : f->check, f->host, summary);
	return r;
}

/* Its row leads to the list of the hosts that are down. */
static struct row *add_outage(struct list *l, const struct finding *o, const struct rows_input *in)
{
	struct row *r = add_finding(l, o, NULL, in->now_ms);

	free(r->status);
	r->status = xasprintf("%s: %s", o->host, o->summary);
	subject_finish(&r->subject);
	subject_copy(
		&r->subject, &(struct subject){.kind = rows_fleet.name,
				     .name = o->host,
				     .host = snapshot_host(in->snap, o->host) ? o->host : NULL});
	return r;
}

static bool is_about(const struct subject *about, const struct finding *f)
{
	if (str_eq(about->kind, "condition"))
		return str_eq(about->name, finding_condition_name(f->condition));
	return (!about->host || str_eq(about->host, f->host)) &&
	       (!about->check || str_eq(about->check, f->check));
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
		struct row *r;

		if (!is_about(about, f))
			continue;
		r = f == outage_named(in->snap, f->host) ? add_outage(l, f, in)
							 : add_finding(l, f, NULL, in->now_ms);
		if (about->check)
			continue;
		free(r->name);
		r->name = about->host ? xstrdup(f->check) : xasprintf("%s  %s", f->host, f->check);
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

/* ---- hosts ---- */

static int count_bad(const struct snapshot *s, const struct snap_host *h)
{
	int bad = 0;

	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++)
		bad += s->findings[i].state != FINDING_OK &&
		       s->findings[i].condition != CONDITION_NOT_LOOKED;
	return bad;
}

static void describe_host(struct row *r, const struct snapshot *s, const struct snap_host *h)
{
	int bad = count_bad(s, h);
	const struct finding *worst = bad ? snapshot_reason(s, h) : NULL;
	const struct finding *unseen = snapshot_condition(s, h, CONDITION_NO_SUDO);

	if (!h->looked) {
		r->text = xstrdup("not checked yet");
		r->status = xasprintf("%s: not checked yet; e enrols it", h->name);
	} else if (h->state == FINDING_UNREACHABLE) {
		r->text = xstrdup(h->error ? h->error : "unreachable");
		r->status = xasprintf("%s is unreachable: %s", h->name, r->text);
	} else if (!worst && unseen) {
		r->text = xasprintf("%zu checks, without sudo", h->finding_count);
		r->status = xasprintf("%s: %s", h->name, unseen->summary);
	} else if (!worst) {
		r->text = xasprintf(
			"%zu check%s", h->finding_count, h->finding_count == 1 ? "" : "s");
		r->status = xasprintf("%s: all %zu checks are ok", h->name, h->finding_count);
	} else {
		r->text = xstrdup(str_empty(worst->summary) ? worst->check : worst->summary);
		r->right = bad > 1 ? xasprintf("+%d", bad - 1) : NULL;
		r->status = xasprintf("%s on %s: %s", worst->check, h->name,
			str_empty(worst->summary) ? finding_state_name(worst->state)
						  : worst->summary);
	}
}

/* True if the host is `name`, is behind it, or is down because of it; or if `name` is NULL. */
static bool depends_on(const struct snap_host *h, const char *name)
{
	return !name || str_eq(h->name, name) || str_eq(h->behind, name) ||
	       (h->outage && str_eq(h->outage->host, name));
}

static void host_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const char *only = in->about ? in->about->name : NULL;
	bool fold = !only && !l->filter.text;

	(void)source;
	for (size_t i = 0; fold && i < s->outage_count; i++)
		add_outage(l, &s->outages[i], in);
	for (size_t i = 0; i < s->host_count; i++) {
		const struct snap_host *h = &s->hosts[i];
		struct row *r;

		if ((fold && h->outage) || !depends_on(h, only))
			continue;
		r = list_add(l, h->name);
		r->sign = true;
		r->state = h->looked ? h->state : FINDING_UNKNOWN;
		r->name = xstrdup(h->name);
		r->subject.host = xstrdup(h->name);
		r->age_ms = !h->looked ? 0 : h->state == FINDING_OK ? h->at_ms : h->since_ms;
		r->dim = !h->looked;
		for (size_t k = 0; h->looked && k < h->finding_count; k++)
			r->stale |= is_stale(&s->findings[h->first_finding + k], in->now_ms);
		describe_host(r, s, h);
	}
	list_sort_worst(l);
}

static void host_summary(const struct rows_source *source, const struct rows_input *in, char *out,
	size_t size, bool *bad)
{
	(void)source;
	for (size_t i = 0; i < in->snap->host_count; i++) {
		enum finding_state state = in->snap->hosts[i].state;

		*bad |= state == FINDING_CRIT || state == FINDING_UNREACHABLE;
	}
	snprintf(out, size, "%zu", in->snap->host_count);
}

const struct rows_source rows_fleet = {
	.name = "fleet",
	.aliases = "hosts f",
	.title = "Fleet",
	.empty = "fleet.yml lists no hosts",
	.help = "all hosts, worst first",
	.rows = host_rows,
	.summary = host_summary,
};

/* ---- drift ---- */

/* Conditions that prevent a comparison: they share one row each, which says what to do. */
static const struct {
	enum finding_condition condition;
	const char *text, *remedy;
} conditions[] = {
	{CONDITION_NO_REFERENCE, "no reference yet", "o adopts the live state as the reference"},
	{CONDITION_SUDO_MISSING, "sudo lines missing", "e installs them"},
	{CONDITION_SUDO_OLD, "sudo lines to renew", "e installs the new ones"},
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

static bool is_drift(const struct finding *f)
{
	return f->state == FINDING_DRIFT && f->condition == CONDITION_NONE;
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

	return c ? c : x < y ? -1 : x > y; /* fleet order within a group */
}

void rows_same_drift(struct strs *hosts, const struct snapshot *s, const struct finding *f)
{
	for (size_t i = 0; i < s->finding_count; i++)
		if (is_drift(&s->findings[i]) && compare_drift(f, &s->findings[i]) == 0)
			strs_add(hosts, s->findings[i].host);
}

/* Add one row for n hosts with the same drift. */
static void add_drift(struct list *l, const struct finding *const *group, size_t n, int64_t now_ms)
{
	const struct finding *f = group[0];
	struct row *r = add_finding(l, f, NULL, now_ms);

	free(r->text);
	r->text = xstrdup(f->check);
	if (f->added || f->removed)
		r->right = xasprintf("+%d −%d", f->added, f->removed);
	if (n == 1)
		return;
	free(r->name);
	r->name = xasprintf("%zu hosts", n);
	r->subject.alike = true;
	free(r->status);
	r->status = xasprintf(
		"%s on %zu hosts, the same drift on each: %s", f->check, n, summary_of(f, now_ms));
	for (size_t i = 1; i < n; i++) {
		if (group[i]->since_ms < r->age_ms)
			r->age_ms = group[i]->since_ms;
	}
}

static void add_condition(struct list *l, const struct snapshot *s, size_t which)
{
	size_t hosts = 0, findings = 0;
	const struct finding *first = NULL, *last = NULL;
	const char *name = finding_condition_name(conditions[which].condition);
	struct row *r;

	for (size_t i = 0; i < s->finding_count; i++) {
		const struct finding *f = &s->findings[i];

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
	r->subject.kind = xstrdup("condition");
	r->subject.name = xstrdup(name);
}

static void drift_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const struct finding **drifts = xcalloc(s->finding_count + 1, sizeof *drifts);
	size_t n = 0;

	(void)source;
	for (size_t i = 0; i < s->finding_count; i++) {
		if (is_drift(&s->findings[i]))
			drifts[n++] = &s->findings[i];
	}
	qsort(drifts, n, sizeof *drifts, by_drift);
	for (size_t i = 0, end; i < n; i = end) {
		for (end = i + 1; end < n && compare_drift(drifts[i], drifts[end]) == 0;)
			end++;
		add_drift(l, drifts + i, end - i, in->now_ms);
	}
	free(drifts);
	for (size_t i = 0; i < CONDITION_ROWS; i++)
		add_condition(l, s, i);
}

static void drift_summary(const struct rows_source *source, const struct rows_input *in, char *out,
	size_t size, bool *bad)
{
	size_t hosts = 0;
	const char *last = "";
	bool incomplete = false;

	(void)source;
	for (size_t i = 0; i < in->snap->finding_count; i++) {
		const struct finding *f = &in->snap->findings[i];

		incomplete |= f->state == FINDING_UNKNOWN && rows_condition(f->condition);
		if (!is_drift(f))
			continue;
		hosts += !str_eq(f->host, last);
		last = f->host;
	}
	*bad = hosts > 0;
	if (hosts)
		snprintf(out, size, "%zu host%s", hosts, hosts == 1 ? "" : "s");
	else
		snprintf(out, size, "%s", incomplete ? "incomplete" : "none");
}

const struct rows_source rows_drift = {
	.name = "drift",
	.aliases = "diffs d",
	.title = "Drift",
	.empty = "everything matches its reference",
	.help = "what differs from its reference; the same drift on several hosts is one row",
	.rows = drift_rows,
	.summary = drift_summary,
};

/* ---- quorum, backups, containers ---- */

static bool in_pane(const struct rows_source *source, const struct snapshot *s, size_t finding)
{
	const struct snap_check *c = snapshot_check(s, s->findings[finding].check);

	return c && c->pane == source->pane;
}

/* One row for each item, or for the finding itself if it has none. */
static void item_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	for (size_t i = 0; i < in->snap->finding_count; i++) {
		const struct finding *f = &in->snap->findings[i];

		if (!in_pane(source, in->snap, i))
			continue;
		for (size_t k = 0; k < f->item_count; k++)
			add_finding(l, f, &f->items[k], in->now_ms);
		if (!f->item_count)
			add_finding(l, f, NULL, in->now_ms);
	}
	list_sort_worst(l);
}

static void item_summary(const struct rows_source *source, const struct rows_input *in, char *out,
	size_t size, bool *bad)
{
	size_t counts[FINDING_STATE_COUNT] = {0}, all = 0, wrong;

	for (size_t i = 0; i < in->snap->finding_count; i++) {
		const struct finding *f = &in->snap->findings[i];

		if (!in_pane(source, in->snap, i))
			continue;
		all += f->item_count ? f->item_count : 1;
		for (size_t k = 0; k < f->item_count; k++)
			counts[current_state(f, f->items[k].state, in->now_ms)]++;
		if (!f->item_count)
			counts[current_state(f, f->state, in->now_ms)]++;
	}
	wrong = all - counts[FINDING_OK] - counts[FINDING_UNKNOWN];
	*bad = wrong > 0;
	if (wrong)
		snprintf(out, size, "%zu %s", wrong, source->wrong);
	else if (counts[FINDING_UNKNOWN])
		snprintf(out, size, "%zu unknown", counts[FINDING_UNKNOWN]);
	else
		snprintf(out, size, "%s", all ? source->good : "none");
}

const struct rows_source rows_containers = {
	.name = "containers",
	.aliases = "container c ct",
	.title = "Containers",
	.empty = "no host has a container check",
	.help = "all containers, worst first",
	.rows = item_rows,
	.summary = item_summary,
	.pane = PANE_CONTAINERS,
	.good = "all ok",
	.wrong = "not ok",
};

const struct rows_source rows_backups = {
	.name = "backups",
	.aliases = "backup b",
	.title = "Backups",
	.empty = "no host has a backup check",
	.help = "all backups, worst first",
	.rows = item_rows,
	.summary = item_summary,
	.pane = PANE_BACKUPS,
	.good = "all fresh",
	.wrong = "late",
};

static bool is_same_cluster(const struct finding *a, const struct finding *b)
{
	if (!str_eq(a->check, b->check) || a->state != b->state ||
		!str_eq(a->summary, b->summary) || a->item_count != b->item_count)
		return false;
	for (size_t i = 0; i < a->item_count; i++) {
		if (!str_eq(a->items[i].name, b->items[i].name) ||
			a->items[i].state != b->items[i].state)
			return false;
	}
	return true;
}

/* Show the state of each node below the cluster's row. */
static void add_nodes(struct list *l, const struct finding *f)
{
	struct buf nodes = {0};

	for (size_t i = 0; i < f->item_count; i++)
		buf_addf(&nodes, "%s%s %s", i ? "   " : "", f->items[i].name,
			finding_state_sign(f->items[i].state, false));
	if (f->item_count)
		list_add(l, NULL)->text = buf_take(&nodes);
	for (size_t i = 0; i < f->item_count; i++) {
		if (f->items[i].state != FINDING_OK && !str_empty(f->items[i].text))
			list_add(l, NULL)->text =
				xasprintf("%s: %s", f->items[i].name, f->items[i].text);
	}
}

/* All nodes of a cluster report the same finding: show it once. */
static void quorum_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct finding *last = NULL;

	for (size_t i = 0; i < in->snap->finding_count; i++) {
		const struct finding *f = &in->snap->findings[i];
		struct row *r;

		if (!in_pane(source, in->snap, i))
			continue;
		if (last && f->condition == CONDITION_NONE && is_same_cluster(last, f))
			continue;
		r = add_finding(l, f, NULL, in->now_ms);
		r->dim |= r->stale;
		add_nodes(l, f);
		last = f;
	}
	list_sort_worst(l);
}

const struct rows_source rows_quorum = {
	.name = "quorum",
	.aliases = "cluster q",
	.title = "Quorum",
	.empty = "no host has a quorum check",
	.help = "clusters, and whether they would survive the loss of a node",
	.rows = quorum_rows,
	.summary = item_summary,
	.pane = PANE_QUORUM,
	.good = "quorate",
	.wrong = "not ok",
};

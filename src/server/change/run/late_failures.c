#include "config.h"

#include "server/change/run/late_failures.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/safe.h"
#include "config/proposal/review.h"
#include "model/finding/values.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/run/regression_items.h"
#include "server/change/state/state.h"
#include "server/state/snapshot.h"
#include "store/findings/alert.h"
#include "store/read.h"

#define WATCHED_MS 900000 /* for how long after its end an update is blamed */
#define SWEEP_MS 300000	  /* how long the sweep that has seen the failure may take to end */
#define UNITS_CHECK "units"
#define WHAT_MAX 200

/* An update that has succeeded a short time ago, and what has failed since. */
struct watched {
	struct server_core *core;
	struct proposal_row row;
	const char *host;
	struct strs units, containers; /* what it has touched */
	struct strs broken;	       /* those of them that have failed */
	struct strs checks;	       /* the checks that say so */
	char *what;		       /* the first failure, in words */
};

static void watched_finish(struct watched *w)
{
	proposal_row_finish(&w->row);
	strs_finish(&w->units);
	strs_finish(&w->containers);
	strs_finish(&w->broken);
	strs_finish(&w->checks);
	free(w->what);
}

static bool has_succeeded(enum proposal_state s)
{
	return s == PROPOSAL_VERIFIED || s == PROPOSAL_COMMITTED || s == PROPOSAL_UNCOMMITTED;
}

static bool is_unfinished(enum proposal_state s)
{
	return s == PROPOSAL_APPLYING || s == PROPOSAL_APPLIED || s == PROPOSAL_WAVE_DONE ||
	       s == PROPOSAL_FAILED || s == PROPOSAL_HELD || s == PROPOSAL_INTERRUPTED;
}

void late_failures_trim(struct proposal_row *row)
{
	struct strmap *before = &row->outcome.items_before, kept = {0};
	CLEANUP(strs_finish) struct strs versions = {0};

	if (has_succeeded(row->p.state) && row->p.hosts.n == 1)
		change_versions(&versions, &row->binding);
	for (size_t i = 0; versions.n && i < before->keys.n; i++)
		if (strchr(before->keys.v[i], '/')) /* "HOST/CHECK", as opposed to the pages */
			strmap_set(&kept, before->keys.v[i], before->values.v[i]);
	strmap_finish(before);
	*before = kept;
	strmap_finish(&row->outcome.lines_before);
}

/* ---- what an update has touched ---- */

static char *copy_value(const struct finding_item *item, const char *name)
{
	struct value v = values_find(item->values, name);

	return v.len ? xstrndup(v.text, v.len) : NULL;
}

/* The state of a package step has a line "source PACKAGE,... UNIT,..." for each source. */
static void add_own_units(struct strs *out, const struct target *t)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, t->state, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], "source "))
			strs_split(out, strrchr(lines.v[i], ' ') + 1, ',');
}

static void add_restarted_units(struct strs *out, const char *review_json)
{
	CLEANUP(doc_freep) struct doc *d = json_parse(review_json);
	CLEANUP(review_finish) struct review v = {0};
	struct err ignored;

	if (!d || review_from_doc(&v, d, &ignored))
		return;
	for (size_t i = 0; i < v.line_count; i++)
		if (str_eq(v.lines[i].code, REVIEW_CODE_RESTARTS))
			strs_split(out, strmap_get(&v.lines[i].fields, "units"), ' ');
}

/* The state of a compose step has a line "container SERVICE NAME IMAGE ID" for each container. */
static void add_containers(struct strs *out, const struct target *t)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, t->state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		strs_split(&words, lines.v[i], ' ');
		if (words.n > 2 && str_eq(words.v[0], "container"))
			strs_add(out, words.v[2]);
	}
}

static void find_touched(struct watched *w)
{
	for (size_t i = 0; i < w->row.binding.target_count; i++) {
		add_own_units(&w->units, &w->row.binding.targets[i]);
		add_containers(&w->containers, &w->row.binding.targets[i]);
	}
	add_restarted_units(&w->units, w->row.review);
}

/* ---- what has failed ---- */

/* True if the site passes its requests to another machine, which may be the one that is down. */
static bool is_served_elsewhere(const struct doc *facts, const char *name)
{
	const struct doc *services = doc_get(facts, "services");

	for (size_t i = 0; i < doc_len(services); i++) {
		const struct doc *s = doc_at(services, i);

		if (str_eq(doc_get_str(s, "name", ""), name))
			return doc_get(s, "upstream") && !doc_get(s, "backend");
	}
	return false;
}

/* Return the unit or container that has failed, or NULL. One that was merely stopped has not. */
static char *culprit_of(
	const struct finding *f, const struct doc *facts, const struct finding_item *item)
{
	char *container;

	if (item->state != FINDING_CRIT)
		return NULL;
	if (!str_eq(f->check, SERVICES_CHECK))
		return xstrdup(item->name);
	if (!item_is_broken(item) || is_served_elsewhere(facts, item->name))
		return NULL;
	container = copy_value(item, "container");
	return container ? container : copy_value(item, "unit");
}

static void look_at(struct watched *w, const char *check, int64_t quiet_since_ms)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", w->host, check);
	const char *before = strmap_get(&w->row.outcome.items_before, key);
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(doc_freep) struct doc *facts = NULL;
	struct err ignored;

	if (!before || reader_finding(w->core->reader, w->host, check, &f, &ignored) ||
		f.at_ms <= quiet_since_ms || f.at_ms > w->row.p.moved_ms + WATCHED_MS)
		return;
	facts = json_parse(f.facts);
	for (const struct finding_item *item = f.items; item && item < f.items + f.item_count;
		item++) {
		CLEANUP_FREE char *culprit = culprit_of(&f, facts, item);

		if (!culprit || !item_is_worse(before, item, false) ||
			!(strs_has(&w->units, culprit) || strs_has(&w->containers, culprit)))
			continue;
		strs_add_once(&w->broken, culprit);
		strs_add_once(&w->checks, check);
		if (!w->what)
			w->what = xasprintf("%s: %s", item->name, item->text);
	}
}

/* Return when the last change of the host has ended. What was seen earlier may be its doing. */
static int64_t quiet_since(struct server_core *core, const char *host)
{
	const struct snapshot *snap = core_snapshot(core, NULL);
	int64_t since = 0;

	for (size_t i = 0; snap && i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];

		if (!strs_has(&p->hosts, host))
			continue;
		if (is_unfinished(p->state))
			return INT64_MAX;
		if ((has_succeeded(p->state) || p->rolled_back) && p->moved_ms > since)
			since = p->moved_ms;
	}
	return since;
}

static int store_failure(struct watched *w, struct err *e)
{
	struct outcome *o = &w->row.outcome;
	CLEANUP(buf_finish) struct buf note = {0};

	for (size_t i = 0; i < w->row.binding.target_count; i++)
		change_find_suspects(&o->suspects, &w->row.binding.targets[i], &w->broken);
	if (!o->suspects.n)
		change_versions(&o->suspects, &w->row.binding);
	buf_adds(&note, "FAILED soon afterwards, so its versions go to no further host (");
	safe_text(&note, w->what, strnlen(w->what, WHAT_MAX), SAFE_TEXT);
	buf_addf(&note, ")%s%s", w->row.p.note ? "; " : "", w->row.p.note ? w->row.p.note : "");
	str_set(&w->row.p.note, buf_str(&note));
	for (size_t i = 0; i < w->checks.n; i++)
		if (store_blame_change(w->core->store, w->host, w->checks.v[i], w->row.p.id, e))
			return -1;
	return store_put_proposal(w->core->store, &w->row, e);
}

static int watch_update(struct server_core *core, const char *id, struct err *e)
{
	static const char *const checks[] = {SERVICES_CHECK, UNITS_CHECK, CONTAINERS_CHECK, NULL};
	CLEANUP(watched_finish) struct watched w = {.core = core};
	int64_t since;

	if (store_get_proposal(core->store, id, &w.row, e))
		return -1;
	if (!w.row.outcome.items_before.keys.n || w.row.outcome.suspects.n ||
		w.row.outcome.overruled)
		return 0;
	w.host = w.row.p.hosts.v[0];
	since = quiet_since(core, w.host);
	find_touched(&w);
	for (const char *const *check = checks; *check; check++)
		look_at(&w, *check, since);
	if (!w.broken.n)
		return 0;
	return store_begin(core->store, e) ? -1 : store_end(core->store, store_failure(&w, e), e);
}

void late_failures_find(struct server_core *core)
{
	const struct snapshot *snap = core_snapshot(core, NULL);
	int64_t oldest = clock_wall(core->clock) - WATCHED_MS - SWEEP_MS;
	CLEANUP(strs_finish) struct strs recent = {0};
	struct err e = {0};

	/* The oldest comes first, so that the problem ends up naming the latest. */
	for (size_t i = snap ? snap->proposal_count : 0; i--;) {
		const struct snap_proposal *p = &snap->proposals[i];

		if (has_succeeded(p->state) && p->hosts.n == 1 && p->moved_ms > oldest)
			strs_add(&recent, p->id);
	}
	for (size_t i = 0; i < recent.n; i++)
		if (watch_update(core, recent.v[i], &e))
			log_line(core->log, LOG_LEVEL_ERROR, "%s: %s", recent.v[i], e.msg);
}

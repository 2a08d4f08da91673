/*
 * Whatever worked before a change must work after it. This file records the state of each service,
 * unit and container before a wave of hosts is changed, and later looks for those that are worse.
 *
 * The later runs of a check use the recorded state as their reference. So they also protect what
 * was never adopted, and they ignore the drift that existed before the change.
 */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/diff.h"
#include "base/codec/redact/redact.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/safe.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "io/ssh/ssh.h"
#include "judge/compare/pages.h"
#include "model/finding/cause.h"
#include "model/finding/values.h"
#include "model/guests.h"
#include "model/proposal/move.h"
#include "server/change/apply/apply.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/approval/review.h"
#include "server/change/auto_rule/auto_rule.h"
#include "server/change/run/pages.h"
#include "server/change/run/reach.h"
#include "server/change/run/retired.h"
#include "server/change/run/regression_items.h"
#include "server/change/run/run.h"
#include "server/state/snapshot.h"
#include "server/sweep/batch.h"

#define PAUSE_MS 2000	    /* pause between two rounds of checks */
#define BOOT_PAUSE_MS 10000 /* the same after a guest has refused a login, to avoid a ban */
#define FIRST_INDEX 5000    /* step number under which the first host's result is reported */
#define AFTER_ROLLBACK_INDEX 7000
#define NAMED_MAX 4 /* maximum number of failing services that a result names */
#define LOOP_CLEARED_MS                                                                            \
	150000 /* a restart loop is reported until its container has run for 2 min */
#define RECORD_TRIES 3
#define CAUSE_MAX 200 /* maximum number of bytes that say why a check has no result */
#define TITLE "test what worked before"
#define NO_UNIT "?"
#define PAGES_KEY "%s pages" /* where outcome.items_before has the pages of a host */

/* What the latest round of checks has found on one host. */
struct tested_host {
	struct step_run step;
	struct strs failures, counts;
	struct strs broken;	     /* the unit behind each failure, or NO_UNIT */
	struct strs left;	     /* units that were stopped after the change, and stay so */
	struct strs silent;	     /* the services with a page that could not be compared */
	struct strs service_changes; /* the lines that the reference of services gains and loses */
	bool may_be_intended; /* true if a service is gone or closed, as opposed to giving an error
			       */
	bool was_probed;      /* true if a service has answered a probe */
};

struct regression_run {
	struct regression_spec spec;
	struct proposal references; /* the recorded state, as steps that write references */
	struct tested_host *hosts;
	size_t host_count, host_cap;
	int64_t began_ms;   /* monotonic time of the first round of checks */
	int64_t within_ms;  /* how long the checks that have failed are given to recover */
	bool may_settle;    /* true if the change has run programs on a real host */
	bool was_refused;   /* true if a guest has refused a login while it was booting */
	bool passed_before; /* true if the previous round of checks found no failure */
};

static bool is_recorded(const struct regression_spec *spec, const char *key)
{
	return strmap_get(&spec->outcome->items_before, key);
}

static bool is_missing(const struct regression_spec *spec, const char *key)
{
	return !is_recorded(spec, key) && !strs_has(spec->untestable, key);
}

/* Run the checks whose "HOST/CHECK" is `wanted`, or all if that is NULL. */
static void start_batch(const struct regression_spec *spec,
	bool (*wanted)(const struct regression_spec *, const char *), struct batch_spec batch)
{
	const struct estate *in = spec->core->estate;
	const struct regression_scope scope = {spec->wave, in->fleet, in->catalogue,
		spec->core->refs, core_snapshot(spec->core, NULL)};
	size_t item_cap = 0;

	for (size_t i = 0; i < in->fleet->host_count; i++) {
		struct batch_item item = {.host = &in->fleet->hosts[i]};
		CLEANUP(strs_finish) struct strs names = {0};
		size_t check_cap = 0;

		regression_checks(&names, &scope, item.host);
		for (size_t k = 0; k < names.n; k++) {
			CLEANUP_FREE char *key = xasprintf("%s/%s", item.host->name, names.v[k]);

			if (!wanted || wanted(spec, key))
				*ARR_ADD(item.checks, item.check_count, check_cap) =
					catalogue_check(in->catalogue, names.v[k]);
		}
		if (item.check_count)
			*ARR_ADD(batch.items, batch.item_count, item_cap) = item;
	}
	batch.core = spec->core;
	batch.fresh = true;
	batch.with_pages = true;
	batch_start(&batch);
}

static bool has_result(const struct check_result *c)
{
	return c->judged && regression_can_compare(&c->answer.finding);
}

static const char *why_no_result(const struct host_result *result, const struct check_result *c)
{
	return c->judged ? c->answer.finding.summary : result->error.msg;
}

bool regressions_is_working(const struct check *c, const struct finding *f)
{
	size_t causes = 0, expiring = 0;
	struct cause cause;

	for (const char *at = f->causes; cause_next(&at, &cause);)
		causes++;
	for (size_t i = 0; i < f->item_count; i++)
		expiring += f->items[i].state != FINDING_OK && item_is_certificate(c, &f->items[i]);
	return f->state == FINDING_OK || (expiring && expiring == causes);
}

static void note_answers(
	const struct regression_spec *spec, const char *host, const struct check_result *c)
{
	if (!str_eq(c->check->name, SERVICES_CHECK) || !str_eq(host, spec->plan->steps[0].host))
		return;
	free(spec->outcome->answering);
	spec->outcome->answering = has_result(c) ? auto_list_probed(&c->answer.finding) : NULL;
}

/* ---- before the change ---- */

struct recording {
	struct regression_spec spec;
	int tries;
	char *missing; /* why a check that the review has promised had no result in this try */
};

static void note_no_result(struct recording *r, const struct host_result *result,
	const struct check_result *c, const char *key)
{
	CLEANUP(buf_finish) struct buf why = {0};
	const char *text = why_no_result(result, c);

	safe_text(&why, text, strnlen(text, CAUSE_MAX), SAFE_TEXT);
	if (!strs_has(r->spec.untestable, key)) {
		free(r->missing);
		r->missing =
			xasprintf("not started, since the check %s, which must test the change, "
				  "fails on %s (%s); if `opsdeck sweep` finds that too, you "
				  "can approve it without this test",
				c->check->name, result->host->name, buf_str(&why));
	} else if (str_eq(c->check->name, SERVICES_CHECK) && refs_find(r->spec.core->refs, key)) {
		strs_add_once(&r->spec.outcome->untested, result->host->name);
		str_set(&r->spec.outcome->why_untested, buf_str(&why));
	}
}

static void record_pages(const struct regression_spec *spec, const struct host_result *result)
{
	const struct redact redact = core_redact(spec->core);
	CLEANUP_FREE char *key = xasprintf(PAGES_KEY, result->host->name);
	CLEANUP_FREE char *pages = pages_read(result, &redact);

	strmap_set(&spec->outcome->items_before, key, pages);
}

static void record_host(void *arg, struct host_result *result)
{
	struct recording *r = arg;
	const struct regression_spec *spec = &r->spec;
	struct outcome *o = spec->outcome;

	for (const struct check_result *c = result->checks;
		c < result->checks + result->check_count; c++) {
		const struct finding *f = &c->answer.finding;
		CLEANUP_FREE char *key = xasprintf("%s/%s", result->host->name, c->check->name);
		CLEANUP(buf_finish) struct buf items = {0};

		note_answers(spec, result->host->name, c);
		if (!has_result(c)) {
			note_no_result(r, result, c, key);
			continue;
		}
		buf_addc(&items, '\n');
		for (size_t i = 0; i < f->item_count; i++)
			if (!item_is_certificate(c->check, &f->items[i]))
				item_record(&items, c, &f->items[i]);
		strmap_set(&o->items_before, key, items.data);
		if (str_eq(c->check->name, SERVICES_CHECK))
			record_pages(spec, result);
		if (c->check->baseline == BASELINE_LINES && c->answer.adopted_count)
			strmap_set(&o->lines_before, key, c->answer.adopted[0].data);
	}
}

static void start_recording(void *arg);

/* A check can run out of time on a busy host, so try again before giving up. */
static void on_recorded(void *arg)
{
	struct recording *r = arg;
	CLEANUP_FREE char *missing = TAKE(r->missing);

	if (missing && r->tries < RECORD_TRIES) {
		loop_timer_add(r->spec.core->loop, PAUSE_MS, start_recording, r);
		return;
	}
	r->spec.on_end(r->spec.arg, missing);
	free(r);
}

static void start_recording(void *arg)
{
	struct recording *r = arg;

	start_batch(&r->spec, r->tries++ ? is_missing : NULL,
		(struct batch_spec){
			.adopt = true, .on_host = record_host, .on_done = on_recorded, .arg = r});
}

void regressions_record(const struct regression_spec *spec)
{
	struct recording *r = xcalloc(1, sizeof *r);

	r->spec = *spec;
	start_recording(r);
}

/* ---- which items have become worse ---- */

/* Add the differences from the recorded state, as "+LINE" and "-LINE". */
static void list_changes(struct strs *out, const struct finding *f)
{
	CLEANUP(diff_freep) struct diff *d = diff_from_json(f->diff);

	for (size_t i = 0; d && i < d->line_count; i++)
		if (d->lines[i].type == DIFF_ADDED || d->lines[i].type == DIFF_REMOVED)
			strs_addf(out, "%c%s", d->lines[i].type == DIFF_ADDED ? '+' : '-',
				d->lines[i].text);
}

/* Note the unit behind a failing item. A URL that has no known owner is only a symptom. */
static void note_broken(struct strs *out, const struct check *c, const struct finding_item *item)
{
	struct value unit = values_find(item->values, "unit");

	if (str_eq(c->name, "units"))
		strs_add(out, item->name);
	else if (str_eq(c->name, SERVICES_CHECK) && unit.len)
		strs_addn(out, unit.text, unit.len);
	else if (!strstr(item->name, "://") || values_find(item->values, "container").len)
		strs_add(out, NO_UNIT);
}

/* If the item is down because the rollback has left its unit stopped, note that unit. */
static bool note_left_stopped(const struct regression_run *run, struct tested_host *t,
	const struct check *c, const struct finding_item *item)
{
	CLEANUP(strs_finish) struct strs left = {0}, units = {0};

	apply_left_stopped(&left, run->spec.outcome, t->step.host);
	note_broken(&units, c, item);
	if (!units.n || !strs_has(&left, units.v[0]))
		return false;
	strs_add_once(&t->left, units.v[0]);
	return true;
}

/* True if the item is a port that was itself drift, and went when its container was brought up. Of
 * a container that the reference does not know, it may be the only one. */
static bool was_stray_port(const struct regression_spec *spec, const char *host, const char *item,
	const struct strs *changes)
{
	CLEANUP_FREE char *key = xasprintf("%s/" SERVICES_CHECK, host);
	CLEANUP_FREE char *container = item_closed_by(item, changes);
	const struct reference_file *reference = refs_find(spec->core->refs, key);

	return container && reference && !item_is_listed(item, reference->data) &&
	       item_lists_container(reference->data, container) &&
	       reach_brings_up(spec->change, host, container);
}

static void compare_check(
	struct regression_run *run, struct tested_host *t, const struct check_result *c)
{
	const struct finding *f = &c->answer.finding;
	const char *host = t->step.host;
	CLEANUP_FREE char *key = xasprintf("%s/%s", host, c->check->name);
	const char *before = strmap_get(&run->spec.outcome->items_before, key);
	CLEANUP(strs_finish) struct strs changes = {0};
	size_t working = 0;
	struct value latency;

	list_changes(&changes, f);
	for (const struct finding_item *item = f->items; item && item < f->items + f->item_count;
		item++) {
		if (item_is_certificate(c->check, item))
			continue;
		working += !finding_state_is_problem(item_state(item));
		t->was_probed |= item->state == FINDING_OK &&
				 values_get(item->values, LATENCY_COLUMN, &latency);
		if (!item_is_down(run->spec.wave, host, c->check, item) ||
			!item_is_worse(before, item, run->spec.after_rollback) ||
			note_left_stopped(run, t, c->check, item))
			continue;
		if (!run->spec.after_rollback && str_eq(c->check->name, SERVICES_CHECK) &&
			was_stray_port(&run->spec, host, item->name, &changes))
			continue;
		t->may_be_intended |=
			str_eq(c->check->name, SERVICES_CHECK) && !item_is_broken(item);
		if (!run->spec.after_rollback && item_is_broken(item) &&
			(plan_effects_retire(run->spec.plan, host, item->values) ||
				move_breaks_route(run->spec.plan, run->spec.core->estate->fleet,
					item->values)))
			continue;
		if (run->spec.after_rollback || item_is_broken(item) ||
			!follow_intends(run->spec.core->refs, run->spec.plan, host, c->check,
				item->name, &changes)) {
			strs_addf(&t->failures, "%s: %s", item->name, item->text);
			note_broken(&t->broken, c->check, item);
		}
	}
	strs_addf(&t->counts, "%s: %zu ok", c->check->name, working);
	if (str_eq(c->check->name, SERVICES_CHECK))
		strs_copy(&t->service_changes, &changes);
}

static bool is_announced(const struct regression_spec *spec, const char *host,
	const struct check *c, const char *service)
{
	CLEANUP(strs_finish) struct strs changes = {0};

	strs_addf(&changes, "-%s", service);
	return follow_intends(spec->core->refs, spec->plan, host, c, service, &changes);
}

/* Compare the pages of the services that pass their probes. The others have been judged already. */
static void compare_pages(const struct regression_spec *spec, struct tested_host *t,
	const struct host_result *result, const struct check_result *c)
{
	const struct finding *f = &c->answer.finding;
	const struct redact redact = core_redact(spec->core);
	CLEANUP_FREE char *key = xasprintf(PAGES_KEY, t->step.host);
	CLEANUP_FREE char *now = pages_read(result, &redact);
	CLEANUP(page_comparison_finish) struct page_comparison pages = {0};

	pages_compare(&pages, strmap_get(&spec->outcome->items_before, key), now);
	for (size_t i = 0; i < f->item_count; i++) {
		const char *name = f->items[i].name, *why = strmap_get(&pages.damaged, name);

		if (f->items[i].state != FINDING_OK)
			continue;
		if (strs_has(&pages.silent, name))
			strs_addf(&t->silent, "the pages of %s", name);
		if (!why ||
			(!spec->after_rollback && is_announced(spec, t->step.host, c->check, name)))
			continue;
		strs_addf(&t->failures, "%s: %s", name, why);
		/* The web server is seldom at fault, so no package is singled out. */
		strs_add(&t->broken, NO_UNIT);
		t->may_be_intended = true;
	}
	if (pages.same)
		strs_addf(&t->counts, "pages: %zu ok", pages.same);
}

/* ---- after the change ---- */

static void forget_round(struct tested_host *t)
{
	strs_finish(&t->failures);
	strs_finish(&t->counts);
	strs_finish(&t->broken);
	strs_finish(&t->left);
	strs_finish(&t->silent);
	strs_finish(&t->service_changes);
	*t = (struct tested_host){.step = t->step};
}

static struct tested_host *find_or_add_host(struct regression_run *run, const char *name)
{
	struct tested_host *t;

	for (size_t i = 0; i < run->host_count; i++)
		if (str_eq(run->hosts[i].step.host, name))
			return &run->hosts[i];
	t = ARR_ADD(run->hosts, run->host_count, run->host_cap);
	*t = (struct tested_host){
		.step = {.index = (run->spec.after_rollback ? AFTER_ROLLBACK_INDEX : FIRST_INDEX) +
				  (int)run->host_count,
			.phase = xstrdup(run->spec.after_rollback ? "rollback" : "verify"),
			.host = xstrdup(name),
			.title = xstrdup(TITLE),
			.started_ms = clock_wall(run->spec.core->clock)}};
	return t;
}

static void report(struct regression_run *run, struct tested_host *t, const char *state)
{
	const struct strs *lines = t->failures.n ? &t->failures : &t->counts;
	bool may_ask = run->spec.is_attended && !run->spec.after_rollback;
	struct buf text = {0};

	for (size_t i = 0; i < lines->n && i < NAMED_MAX; i++) {
		buf_adds(&text, i ? "; " : "");
		safe_text(&text, lines->v[i], strlen(lines->v[i]), SAFE_TEXT);
	}
	if (lines->n > NAMED_MAX)
		buf_addf(&text, "; and %zu more", lines->n - NAMED_MAX);
	for (size_t i = 0; i < t->left.n; i++)
		buf_addf(&text, "\n%s was stopped after the change, and is left stopped",
			t->left.v[i]);
	if (t->failures.n && str_eq(state, "running") && may_ask)
		buf_adds(&text, "\nif this lasts, you are asked whether to keep the change");
	else if (t->failures.n && t->may_be_intended && may_ask)
		buf_adds(&text, "\nif this is intended, type keep when asked, or announce it; see "
				"opsdeck-proposal(5)");
	free(t->step.output);
	t->step.output = buf_take(&text);
	str_set(&t->step.state, state);
	run->spec.on_step(run->spec.arg, &t->step);
}

/* How long a check that fails is given to recover, in milliseconds. */
static int64_t recovery_time(const struct regression_run *run, const struct check *c)
{
	if (run->spec.after_rollback && str_eq(c->name, CONTAINERS_CHECK) &&
		c->verify.within_ms < LOOP_CLEARED_MS)
		return LOOP_CLEARED_MS;
	return c->verify.within_ms;
}

static void compare_host(void *arg, struct host_result *result)
{
	struct regression_run *run = arg;
	struct tested_host *t = find_or_add_host(run, result->host->name);
	bool is_real = result->host->transport != TRANSPORT_REPLAY;
	struct server_core *core = run->spec.core;
	const struct check *guests = catalogue_check(core->estate->catalogue, GUESTS_CHECK);
	bool may_boot =
		guests && reboots_node_of(run->spec.wave, core_snapshot(core, NULL), t->step.host);

	if (may_boot && result->error.code == ERR_REFUSED) {
		ssh_unblock(core->transports[TRANSPORT_SSH], t->step.host);
		run->was_refused = true;
	}
	forget_round(t);
	t->step.routine = !run->spec.after_rollback;
	run->may_settle |= is_real && plan_runs_programs_on(run->spec.wave, result->host->name);
	for (const struct check_result *c = result->checks;
		c < result->checks + result->check_count; c++) {
		size_t failures = t->failures.n;
		int64_t within_ms = recovery_time(run, may_boot ? guests : c->check);

		note_answers(&run->spec, t->step.host, c);
		t->step.routine &= has_result(c);
		if (has_result(c)) {
			compare_check(run, t, c);
			if (str_eq(c->check->name, SERVICES_CHECK))
				compare_pages(&run->spec, t, result, c);
		} else if (c->answer.finding.condition == CONDITION_SUDO_MISSING) {
			/* The change itself has replaced the host's list of commands. */
			strs_addf(&t->counts, "%s: not tested", c->check->name);
		} else {
			strs_addf(&t->failures, "%s cannot be tested: %s", c->check->name,
				why_no_result(result, c));
			strs_add(&t->broken, NO_UNIT);
		}
		if (is_real && t->failures.n > failures && within_ms > run->within_ms)
			run->within_ms = within_ms;
	}
	report(run, t, "running");
}

/* Note what the change has done to the host's services, so that its commit updates the reference.
 */
static void follow_services(const struct regression_run *run, const struct tested_host *t)
{
	CLEANUP_FREE char *key = xasprintf("%s/" SERVICES_CHECK, t->step.host), *text = NULL;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct outcome *o = run->spec.outcome;

	if (!t->service_changes.n || follow_own_reference(run->spec.plan, key))
		return;
	strs_split(&lines, strmap_get(&o->followed, key), '\n');
	strs_merge(&lines, &t->service_changes);
	text = strs_join(&lines, "\n");
	if (!secret_scan("", text, strlen(text), NULL))
		strmap_set(&o->followed, key, text);
}

/* A change is not verified while a page that it may have broken gives no answer. */
static void note_silent_pages(struct outcome *o, const struct tested_host *t)
{
	CLEANUP_FREE char *names = strs_join_first(&t->silent, NAMED_MAX);

	if (t->silent.n && !strmap_get(&o->unprobed, t->step.host))
		strmap_set(&o->unprobed, t->step.host, names);
}

static void end_run(struct regression_run *run)
{
	CLEANUP(buf_finish) struct buf failed = {0};

	for (struct tested_host *t = run->hosts; t && t < run->hosts + run->host_count; t++) {
		t->step.ended_ms = clock_wall(run->spec.core->clock);
		report(run, t, t->failures.n ? "failed" : "ok");
		if (t->failures.n)
			buf_addf(&failed, "%son %s, %.*s", failed.len ? "; " : "", t->step.host,
				(int)strcspn(t->step.output, "\n"), t->step.output);
		if (!run->spec.after_rollback &&
			proposal_has_step_on(run->spec.wave, t->step.host)) {
			follow_services(run, t);
			note_silent_pages(run->spec.outcome, t);
			strs_copy(run->spec.broken, &t->broken);
			if (t->was_probed && !t->failures.n)
				strs_add_once(&run->spec.outcome->probed, t->step.host);
		}
		forget_round(t);
		step_run_finish(&t->step);
	}
	run->spec.on_end(run->spec.arg, failed.data);
	proposal_finish(&run->references);
	free(run->hosts);
	free(run);
}

static void start_round(void *arg);

/* Give a failing service time to start. A good result must hold for two rounds, because the old
 * processes of a server still answer for a moment after a reload. */
static void on_round_done(void *arg)
{
	struct regression_run *run = arg;
	CLEANUP_FREE char *frozen =
		run->spec.after_rollback ? NULL : change_halted(run->spec.core, run->spec.plan->id);
	bool has_time = clock_mono(run->spec.core->clock) - run->began_ms < run->within_ms;
	bool passed = true;

	for (size_t i = 0; i < run->host_count; i++)
		passed = passed && !run->hosts[i].failures.n;
	if (frozen || (passed ? run->passed_before || !run->may_settle : !has_time)) {
		end_run(run);
		return;
	}
	run->passed_before = passed;
	loop_timer_add(run->spec.core->loop, run->was_refused ? BOOT_PAUSE_MS : PAUSE_MS,
		start_round, run);
}

static void start_round(void *arg)
{
	struct regression_run *run = arg;

	start_batch(&run->spec, is_recorded,
		(struct batch_spec){.proposed = &run->references,
			.on_host = compare_host,
			.on_done = on_round_done,
			.arg = run});
}

void regressions_find(const struct regression_spec *spec)
{
	const struct strmap *before = &spec->outcome->lines_before;
	struct regression_run *run = xcalloc(1, sizeof *run);

	*run = (struct regression_run){.spec = *spec, .began_ms = clock_mono(spec->core->clock)};
	for (size_t i = 0; i < before->keys.n; i++) {
		CLEANUP_FREE char *path = xasprintf("refs/%s", before->keys.v[i]);
		const char *text = before->values.v[i];

		follow_put(&run->references, path, text, strlen(text));
	}
	start_round(run);
}

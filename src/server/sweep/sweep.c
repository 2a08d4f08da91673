#include "config.h"

#include "server/sweep/sweep.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "model/guests.h"
#include "server/state/core.h"
#include "server/state/snapshot.h"
#include "config/affected_checks.h"
#include "config/estate.h"
#include "config/references.h"
#include "judge/worker/pool.h"
#include "model/displayed_state.h"
#include "server/socket/socket.h"
#include "server/sweep/known_params.h"
#include "store/read.h"
#include "store/write.h"
#include "server/sweep/batch.h"
#include "server/sweep/schedule.h"

#define FIRST_MS 300	/* delay of the first sweep, so that an early request can share the sweep */
#define PROGRESS_MS 250 /* minimum interval between two writes of the sweep's progress */

/* A request that waits for a sweep. */
struct waiter {
	struct strs hosts; /* the hosts to sweep; empty means all */
	sweep_done_fn *fn;
	void *arg;
};

struct waiters {
	struct waiter *v;
	size_t n, cap;
};

struct sweep {
	struct server_core *core;
	struct loop_timer *timer, *progress;
	struct due *due;
	struct check_batch *run;
	struct strs run_hosts;
	size_t total, done;
	int64_t started_ms, ended_ms; /* monotonic start and end times of the sweep */
	struct waiters joined;	      /* requests that the running sweep will answer */
	struct waiters queue;	      /* requests that wait for the next sweep */
	int64_t next_ms;	      /* monotonic time when the sweep timer fires */
	int64_t watching_ms; /* monotonic time when the schedule was made, or last paused */
	void (*on_end)(struct server_core *core, bool current);
	bool outdated; /* true if another commit was accepted since this sweep started */
	bool loaded;   /* true if the workers have compiled all accepted checks */
	bool lost;     /* true if some findings of this sweep could not be stored */
	bool owed;     /* true if one sweep must run even if no client is connected */
	bool regular;  /* true if the current sweep covers the whole fleet */
	bool late;     /* true if a due sweep waits for the current sweep to end, or for a client */
};

static void start_sweep(struct sweep *s, bool regular);
static void start_queued(struct sweep *s);
static void tick(void *arg);

/* ---- requests for a sweep ---- */

static void waiters_finish(struct waiters *a)
{
	for (size_t i = 0; i < a->n; i++)
		strs_finish(&a->v[i].hosts);
	free(a->v);
	*a = (struct waiters){0};
}

static void answer_waiters(struct waiters *a, const struct doc *result, const struct err *error)
{
	struct waiters mine = *a;

	*a = (struct waiters){0};
	for (size_t i = 0; i < mine.n; i++)
		mine.v[i].fn(mine.v[i].arg, result, error);
	waiters_finish(&mine);
}

static bool asked_for(const struct waiters *a, const char *host)
{
	for (size_t i = 0; i < a->n; i++)
		if (!a->v[i].hosts.n || strs_has(&a->v[i].hosts, host))
			return true;
	return false;
}

static bool asked_for_all(const struct waiters *a, const struct fleet *fleet)
{
	for (size_t i = 0; i < fleet->host_count; i++)
		if (!asked_for(a, fleet->hosts[i].name))
			return false;
	return a->n > 0;
}

/* ---- the schedule ---- */

static int64_t interval_ms(const struct sweep *s)
{
	const struct estate *estate = s->core->estate;

	return estate && estate->fleet->sweep_every_ms > 0 ? estate->fleet->sweep_every_ms : 60000;
}

static void log_store(const struct sweep *s, const struct err *e)
{
	log_line(s->core->log, LOG_LEVEL_ERROR, "sweep: %s", e->msg);
	s->core->store_error = *e;
}

static void schedule_sweep(struct sweep *s, int64_t in_ms)
{
	char when[24];
	struct err e;

	loop_timer_del(s->timer);
	s->timer = loop_timer_add(s->core->loop, in_ms, tick, s);
	s->next_ms = clock_mono(s->core->clock) + in_ms;
	snprintf(when, sizeof when, "%" PRId64, clock_wall(s->core->clock) + in_ms);
	if (store_set(s->core->store, "sweep_next_ms", when, &e))
		log_store(s, &e);
}

static void make_all_due(struct sweep *s)
{
	due_free(s->due);
	s->due = due_new(s->core->estate);
	s->watching_ms = clock_mono(s->core->clock);
}

void sweep_overdue(const struct sweep *s, struct strs *hosts)
{
	if (s->core->estate)
		due_overdue(
			hosts, s->due, s->watching_ms, clock_mono(s->core->clock), interval_ms(s));
}

static void on_loaded(
	void *arg, const struct strs *names, const struct strs *texts, const struct err *error)
{
	struct sweep *s = arg;
	CLEANUP_FREE char *first = NULL;
	struct err e;

	for (size_t i = 0; i < names->n && !error; i++)
		log_line(s->core->log, LOG_LEVEL_ERROR, "check %s: %s", names->v[i], texts->v[i]);
	if (error && error->code == ERR_CONFLICT)
		return;
	if (error)
		log_line(s->core->log, LOG_LEVEL_ERROR, "checks: %s", error->msg);
	if (error)
		first = xasprintf("checks: %s", error->msg);
	else if (names->n)
		first = xasprintf("check %s: %s", names->v[0], texts->v[0]);
	s->loaded = !first;
	if (first && store_set(s->core->store, "server_error", first, &e))
		log_store(s, &e);
}

void sweep_follow(struct sweep *s, const struct affected_checks *concern)
{
	s->due = s->due ? due_follow(s->due, s->core->estate, concern) : due_new(s->core->estate);
	s->watching_ms = clock_mono(s->core->clock);
	s->loaded &= !concern->any_edited;
}

void sweep_host_changed(struct sweep *s, const char *host)
{
	const struct catalogue *all = s->due ? s->core->estate->catalogue : NULL;

	for (size_t i = 0; all && i < all->check_count; i++)
		due_now(s->due, host, all->checks[i].name);
}

void sweep_repeat_check(struct sweep *s, const char *check)
{
	const struct fleet *fleet = s->core->estate->fleet;

	for (size_t i = 0; i < fleet->host_count; i++)
		due_now(s->due, fleet->hosts[i].name, check);
	s->late = s->owed = true;
}

void sweep_reload(struct sweep *s, const struct refs *changed)
{
	char interval[24];
	struct err e;

	snprintf(interval, sizeof interval, "%" PRId64, interval_ms(s));
	if (store_set(s->core->store, "sweep_every_ms", interval, &e))
		log_store(s, &e);
	for (size_t i = 0; i < refs_count(changed); i++)
		due_reference(s->due, refs_at(changed, i)->path);
	if (!s->loaded)
		pool_load(s->core->pool, s->core->estate->catalogue, on_loaded, s);
	s->outdated = true;
	s->owed = s->core->socket; /* force a sweep, except at startup (no socket yet) */
	if (!s->run)
		schedule_sweep(s, FIRST_MS);
}

void sweep_expect(struct sweep *s, const char *host, const char *check, const char *summary)
{
	struct err e;

	due_now(s->due, host, check);
	pool_forget(s->core->pool, host, check); /* evaluate the check even on unchanged output */
	if (store_put_checking(s->core->store, host, check, summary, &e))
		log_store(s, &e);
}

void sweep_expect_reference(struct sweep *s, const char *path, const char *summary)
{
	CLEANUP(strs_finish) struct strs parts = {0};

	strs_split(&parts, path, '/');
	if (parts.n >= 3 && str_eq(parts.v[0], "refs"))
		sweep_expect(s, parts.v[1], parts.v[2], summary);
}

/* ---- running a sweep ---- */

static void note_host(void *arg, struct host_result *g)
{
	struct sweep *s = arg;

	due_again(s->due, g, clock_mono(s->core->clock), interval_ms(s));
	s->lost = s->lost || g->lost;
}

static void put_progress(void *arg)
{
	struct sweep *s = arg;
	struct err e;

	s->progress = NULL;
	if (store_sweep_progress(s->core->store, (int)s->done, &e))
		log_store(s, &e);
}

static void on_host(void *arg, struct host_result *g)
{
	struct sweep *s = arg;

	note_host(s, g);
	s->done++;
	if (!s->progress)
		s->progress = loop_timer_add(s->core->loop, PROGRESS_MS, put_progress, s);
}

static struct doc *count_findings(const struct sweep *s, struct err *e)
{
	size_t count[FINDING_STATE_COUNT] = {0};
	struct doc *d = doc_new_map();
	struct snapshot *snap;

	if (core_take_snapshot(&snap, s->core, e)) {
		doc_free(d);
		return NULL;
	}
	summary_update(snap, clock_wall(s->core->clock));
	for (size_t i = 0; i < s->run_hosts.n; i++) {
		const struct snap_host *h = snapshot_host(snap, s->run_hosts.v[i]);

		for (size_t k = 0; h && k < h->finding_count; k++) {
			const struct finding *f = &snap->findings[h->first_finding + k];

			count[f->state] += f->condition != CONDITION_NOT_CHECKED;
		}
	}
	snapshot_free(snap);
	for (int i = 0; i < FINDING_SUGGESTION; i++)
		doc_set_int(d, finding_state_name((enum finding_state)i), (int64_t)count[i]);
	return d;
}

static struct doc *run_result(const struct sweep *s, struct err *e)
{
	struct doc *result, *counts = count_findings(s, e);

	if (!counts)
		return NULL;
	result = doc_new_map();
	doc_set_int(result, "hosts", (int64_t)s->total);
	doc_set(result, "findings", counts);
	doc_set(result, "seconds", doc_new_real((double)(s->ended_ms - s->started_ms) / 1000));
	return result;
}

/* Answer the requests that waited for this sweep. Their callbacks may start the next sweep. */
static void answer_joined(struct sweep *s)
{
	struct err e;
	CLEANUP(doc_freep) struct doc *result = s->joined.n ? run_result(s, &e) : NULL;

	strs_finish(&s->run_hosts);
	answer_waiters(&s->joined, result, result ? NULL : &e);
}

/* Regular and requested sweeps take turns, so that neither can starve the other. */
static void start_next(struct sweep *s)
{
	const struct estate *in = s->core->estate;
	int64_t left = s->next_ms - clock_mono(s->core->clock);

	if (in && s->late && !s->regular && !asked_for_all(&s->queue, in->fleet))
		start_sweep(s, true);
	else if (s->queue.n)
		start_queued(s);
	if (!s->run && (s->late || left < 0 || !s->timer))
		schedule_sweep(s, s->late || left < 0 ? 0 : left);
}

static void note_stored(struct sweep *s)
{
	CLEANUP(strs_finish) struct strs overdue = {0};

	if (s->total)
		s->core->store_error = (struct err){0};
	if (!s->regular || s->core->store_error.code || s->core->estate->problem.code)
		return;
	sweep_overdue(s, &overdue);
	s->core->sweeps_stored += !overdue.n;
}

/* The coverage of backups is checked seldom, but must follow the backups of guests at once. */
static void follow_guests(struct sweep *s)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	known_params_outdated(&hosts, s->core);
	for (size_t i = 0; i < hosts.n; i++)
		due_now(s->due, hosts.v[i], COVERAGE_CHECK);
}

static void on_done(void *arg)
{
	struct sweep *s = arg;
	struct err e;

	s->run = NULL;
	s->ended_ms = clock_mono(s->core->clock);
	loop_timer_del(TAKE(s->progress));
	if (store_sweep_end(s->core->store, (int)s->done, &e))
		log_store(s, &e);
	else if (!s->lost)
		note_stored(s);
	s->late |= s->outdated;
	follow_guests(s);
	if (s->on_end)
		s->on_end(s->core, !s->outdated);
	answer_joined(s);
	if (!s->run)
		start_next(s);
}

/* Plan all checks of the requested hosts or, without requests, the due checks of idle hosts. */
static struct batch_spec plan_batch(struct sweep *s, const struct waiters *waiters)
{
	const struct fleet *fleet = s->core->estate->fleet;
	struct batch_spec spec = {.core = s->core, .store = true, .on_host = note_host, .arg = s};
	int64_t now = clock_mono(s->core->clock);

	spec.items = xcalloc(fleet->host_count + 1, sizeof *spec.items);
	for (size_t i = 0; i < fleet->host_count; i++) {
		const struct host *h = &fleet->hosts[i];
		struct batch_item *item = &spec.items[spec.item_count];

		if (h->not_enrolled)
			continue;
		if (waiters->n ? !asked_for(waiters, h->name) : due_is_running(s->due, h))
			continue;
		due_plan(s->due, h, waiters->n > 0, now, interval_ms(s), item);
		spec.item_count += waiters->n || item->check_count;
	}
	return spec;
}

/* While a sweep waits for a few slow hosts, run the checks that become due on other hosts. */
static void check_idle_hosts(struct sweep *s)
{
	struct batch_spec spec;

	if (due_running_count(s->due) >= (size_t)s->core->estate->fleet->parallel)
		return;
	spec = plan_batch(s, &(struct waiters){0});
	batch_start(&spec);
}

/* Store the start of this sweep and the time of the next in one transaction, to save writes. */
static int put_start(struct sweep *s, struct err *e)
{
	struct store *store = s->core->store;
	int rc = store_begin(store, e);

	if (s->regular)
		schedule_sweep(s, interval_ms(s));
	if (rc)
		return -1;
	return store_end(store, store_sweep_start(store, (int)s->total, e), e);
}

static void start_sweep(struct sweep *s, bool regular)
{
	struct batch_spec spec = plan_batch(s, &s->joined);
	struct err e;

	for (size_t i = 0; i < spec.item_count; i++)
		strs_add(&s->run_hosts, spec.items[i].host->name);
	s->total = spec.item_count;
	s->done = 0;
	s->lost = false;
	s->started_ms = clock_mono(s->core->clock);
	s->outdated = false;
	s->regular = regular;
	s->owed = !regular; /* a regular sweep must follow, even if no client is connected */
	s->late &= !regular;
	if (put_start(s, &e)) {
		log_store(s, &e);
		s->lost = true;
	}
	spec.on_host = on_host;
	spec.on_done = on_done;
	s->run = batch_start(&spec);
}

static void start_queued(struct sweep *s)
{
	struct err e;

	if (!s->core->estate) {
		err_set(&e, ERR_INPUT,
			"no accepted fleet.yml is in force: `opsdeck repo validate` says why");
		answer_waiters(&s->queue, NULL, &e);
		return;
	}
	s->joined = s->queue;
	s->queue = (struct waiters){0};
	start_sweep(s, asked_for_all(&s->joined, s->core->estate->fleet));
}

static void tick(void *arg)
{
	struct sweep *s = arg;
	int64_t now = clock_mono(s->core->clock);
	struct err e;

	s->timer = NULL;
	if (store_prune(s->core->store, &e))
		log_store(s, &e);
	if (!s->core->estate)
		return;
	s->late = true;
	/* An on-demand server sweeps only while a client is connected, or for its queue. */
	if (s->core->on_demand && !s->owed && !core_must_stay(s->core) &&
		!socket_client_count(s->core->socket))
		s->watching_ms = now;
	else if (s->run)
		check_idle_hosts(s);
	else
		start_sweep(s, true);
	if (!s->timer)
		schedule_sweep(s, interval_ms(s));
}

void sweep_wake(struct sweep *s)
{
	if (!s->run && s->late && s->ended_ms && s->next_ms > clock_mono(s->core->clock) + FIRST_MS)
		schedule_sweep(s, FIRST_MS);
}

int sweep_now(
	struct sweep *s, const struct strs *hosts, sweep_done_fn *fn, void *arg, struct err *e)
{
	const struct estate *in = s->core->estate;
	struct waiter *a;

	if (!in)
		return err_set(e, ERR_INPUT,
			"no accepted fleet.yml is in force: `opsdeck repo validate` says why");
	for (size_t i = 0; hosts && i < hosts->n; i++)
		if (!fleet_host(in->fleet, hosts->v[i]))
			return err_set(
				e, ERR_MISSING, "there is no host %s in fleet.yml", hosts->v[i]);
	if (hosts && hosts->n == 1 && fleet_host(in->fleet, hosts->v[0])->not_enrolled)
		return err_set(e, ERR_CONFLICT, "%s is not enrolled: run `opsdeck host enrol %s`",
			hosts->v[0], hosts->v[0]);
	a = ARR_ADD(s->queue.v, s->queue.n, s->queue.cap);
	*a = (struct waiter){.fn = fn, .arg = arg};
	if (hosts)
		strs_copy(&a->hosts, hosts);
	if (!s->run)
		start_queued(s);
	return 0;
}

int sweep_cancel(struct sweep *s, struct err *e)
{
	struct err why;

	if (!s->joined.n && !s->queue.n)
		return err_set(e, ERR_MISSING, "no requested sweep is running");
	if (s->joined.n) {
		batch_stop(s->run);
		make_all_due(s); /* otherwise the cancelled checks would count as done */
	}
	err_set(&why, ERR_CONFLICT, "an operator cancelled the sweep");
	answer_waiters(&s->queue, NULL, &why);
	answer_waiters(&s->joined, NULL, &why);
	return 0;
}

/* ---- creating and freeing ---- */

struct sweep *sweep_new(struct server_core *core)
{
	struct sweep *s = xcalloc(1, sizeof *s);

	s->core = core;
	return s;
}

void sweep_on_end(struct sweep *s, void (*fn)(struct server_core *core, bool current))
{
	s->on_end = fn;
}

void sweep_free(struct sweep *s)
{
	if (!s)
		return;
	loop_timer_del(s->timer);
	loop_timer_del(s->progress);
	waiters_finish(&s->joined);
	waiters_finish(&s->queue);
	strs_finish(&s->run_hosts);
	due_free(s->due);
	free(s);
}

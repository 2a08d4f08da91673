#include "config.h"

#include "judge/worker/pool.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "judge/worker/packet.h"
#include "judge/worker/pool_cache.h"
#include "judge/worker/pool_generation.h"
#include "judge/worker/pool_job.h"
#include "judge/worker/pool_process.h"
#include "model/fleet/check.h"

#define WORKERS_DEFAULT 2
#define WORKERS_MAX 16
#define DEADLINE_DEFAULT_MS 10000
#define LOAD_DEFAULT_MS 300000 /* time limit for compiling a catalogue */
#define QUEUE_PER_WORKER 16
#define BACKLOG 64  /* waiting requests that take about as long as compiling a check */
#define IN_FLIGHT 4 /* number of requests sent ahead to a worker, to keep it busy */
#define TRIES 2	    /* number of workers that a request may crash before it is abandoned */
#define SLOW_MS 500 /* how long one job may keep a worker before others take over its checks */
#define START_FAILS_MAX 3
#define JUDGED_MAX 20000 /* requests before a worker is replaced: libjq 1.6 leaks memory */

struct slot {
	struct worker_pool *pool;
	struct pool_process *process; /* the worker process, or NULL if the slot is free */
	struct generation *gen;
	bool loaded;
	bool retiring; /* true if the worker must exit after finishing its current jobs */
	int judged;
	struct job_list jobs;	    /* jobs sent to the worker, in order */
	char last_hash[SHA256_HEX]; /* hash of the check definition of the last job sent */
	struct strs checks;	    /* those that it has been sent, and so has compiled */
	int64_t since_ms;	    /* when it began the first of its jobs; monotonic */
};

struct worker_pool {
	struct pool_spec spec;
	char *self;
	void *key;
	struct generation *active, *loading; /* current and next check catalogue; may be NULL */
	struct slot slots[2 * WORKERS_MAX];
	struct job_list waiting, done;
	struct job_list deferred; /* jobs that wait for the new catalogue to load */
	struct loop_timer *settle_timer, *slow_timer;
	struct pool_cache *cache;
	struct pool_cache *adopted; /* inputs whose adoption would change no reference */
	struct strmap good;	    /* for each check, the last definition that compiled */
	struct pool_stats stats;
	int64_t next_id;
	bool cannot_start; /* true if a failure to start a worker has been logged */
};

static void dispatch(struct worker_pool *p);
static void schedule_callbacks(struct worker_pool *p);

/* ---- jobs ---- */

static void finish_job(struct worker_pool *p, struct job *j)
{
	jobs_push(&p->done, j);
	schedule_callbacks(p);
}

static void finish_unknown(struct worker_pool *p, struct job *j, const char *summary)
{
	struct finding *f = &j->answer.finding;

	judge_answer_finish(&j->answer);
	f->host = xstrdup(j->host);
	f->check = xstrdup(j->check);
	f->state = FINDING_UNKNOWN;
	f->summary = xstrdup(summary);
	f->at_ms = j->now_ms;
	finish_job(p, j);
}

static void on_callbacks_due(void *arg)
{
	struct worker_pool *p = arg;
	size_t n = p->done.n;
	struct job *j;

	p->settle_timer = NULL;
	if (p->cannot_start && (p->loading || p->waiting.n))
		dispatch(p);
	/* Handle only the jobs that are done now: a callback may add new ones. */
	while (n-- && (j = jobs_pop(&p->done))) {
		j->fn(j->arg, &j->answer);
		job_free(j);
	}
	if (p->done.n)
		schedule_callbacks(p);
}

static void schedule_callbacks(struct worker_pool *p)
{
	if (!p->settle_timer)
		p->settle_timer = loop_timer_add(p->spec.loop, 0, on_callbacks_due, p);
}

/* ---- workers ---- */

/* Queue the deferred jobs, after loading the catalogue has succeeded or failed. */
static void release_deferred(struct worker_pool *p)
{
	struct job *j;

	while ((j = jobs_pop(&p->deferred)))
		jobs_push(&p->waiting, j);
}

static void log_end(const struct worker_pool *p, const char *what, const char *why)
{
	log_line(p->spec.log, LOG_LEVEL_WARN, "worker: %s (%s)", what, why);
}

static void close_slot(struct slot *s)
{
	process_free(s->process);
	s->process = NULL;
	s->loaded = s->retiring = false;
	strs_finish(&s->checks);
	generation_drop(s->gen);
	s->gen = NULL;
}

static void close_slots(struct worker_pool *p, const struct generation *g)
{
	for (size_t i = 0; i < sizeof p->slots / sizeof *p->slots; i++)
		if (p->slots[i].gen == g)
			close_slot(&p->slots[i]);
}

/* Requeue the jobs of a worker that died. Only the first job was being judged, so only that job can
 * be at fault; give it up after TRIES attempts. */
static void requeue_jobs(struct slot *s, const char *why)
{
	struct worker_pool *p = s->pool;
	struct job *first = jobs_pop(&s->jobs), *j;
	struct job_list others = {0};

	while ((j = jobs_pop(&s->jobs)))
		jobs_push_front(&others, j);
	while ((j = jobs_pop(&others)))
		jobs_push_front(&p->waiting, j);
	if (!first)
		return;
	if (++first->tries < TRIES) {
		jobs_push_front(&p->waiting, first);
	} else {
		CLEANUP_FREE char *summary = xasprintf("could not be judged: the worker %s", why);

		p->stats.set_aside++;
		log_line(p->spec.log, LOG_LEVEL_WARN,
			"the output of check %s on %s is not evaluated: the worker process %s",
			first->check, first->host, why);
		finish_unknown(p, first, summary);
		memcpy(first->answer.key, first->key, sizeof first->key);
	}
}

static void abandon_catalogue(struct worker_pool *p, struct generation *g, const char *why)
{
	struct err e = {0};
	struct job *j;

	g->fails = 0; /* let the next request try to start a worker again */
	err_set(&e, ERR_FAIL, "no worker can be started to evaluate the checks: %s", why);
	if (g == p->loading) {
		p->loading = NULL;
		if (!p->active) /* there are no earlier checks to fall back on */
			p->active = generation_hold(g);
		release_deferred(p);
		close_slots(p, g);
		generation_notify(g, NULL, NULL, &e);
		generation_drop(g);
	}
	if (p->loading || g != p->active)
		return; /* other workers can still judge */
	while ((j = jobs_pop(&p->waiting)))
		finish_unknown(p, j, e.msg);
}

static void on_end(void *arg, const char *why)
{
	struct slot *s = arg;
	struct worker_pool *p = s->pool;
	struct generation *g = s->gen;
	bool failed_load = !s->loaded;

	p->stats.restarts += !s->retiring;
	log_end(p, failed_load ? "did not load the catalogue" : "ended", why);
	requeue_jobs(s, why);
	if (failed_load && ++g->fails >= START_FAILS_MAX)
		abandon_catalogue(p, g, why);
	close_slot(s);
	if (!failed_load || p->loading || p->waiting.n)
		dispatch(p);
}

static void activate(struct worker_pool *p, struct generation *g)
{
	struct generation *old = p->active;

	p->active = g;
	p->loading = NULL;
	release_deferred(p);
	for (size_t i = 0; i < sizeof p->slots / sizeof *p->slots; i++) {
		struct slot *s = &p->slots[i];

		if (!s->process || s->gen == g)
			continue;
		s->retiring = true;
		if (!s->jobs.n)
			close_slot(s);
	}
	generation_drop(old);
}

static void on_loaded(struct slot *s, const struct strs *names, const struct strs *texts)
{
	struct worker_pool *p = s->pool;
	struct err e;

	s->loaded = true;
	s->gen->fails = 0;
	process_deadline(s->process, 0);
	if (s->gen == p->loading) {
		good_bodies_keep(&p->good, s->gen, names);
		/* Record which checks compiled, so that later workers can compile lazily. */
		if (generation_encode(s->gen, &p->good, p->key, p->spec.key_len, &e))
			log_line(p->spec.log, LOG_LEVEL_ERROR, "checks: %s", e.msg);
		activate(p, s->gen);
	}
	generation_notify(s->gen, names, texts, NULL);
	dispatch(p);
}

static int64_t now_ms(const struct worker_pool *p)
{
	return clock_mono(loop_clock(p->spec.loop));
}

static void begin_job(struct slot *s)
{
	s->since_ms = now_ms(s->pool);
	process_deadline(s->process, s->jobs.n ? s->pool->spec.deadline_ms : 0);
}

static void on_judged(struct slot *s, struct packet_in *in)
{
	struct worker_pool *p = s->pool;
	struct job *j = s->jobs.first;
	struct err e = {0};
	int64_t id;

	if (!j || packet_get_answer(&j->answer, &id, in, &e) || id != j->id ||
		!str_eq(j->answer.finding.host, j->host) ||
		!str_eq(j->answer.finding.check, j->check)) {
		/* Replace the worker: it can no longer be trusted. */
		requeue_jobs(s, "sent an invalid answer");
		p->stats.restarts++;
		close_slot(s);
		dispatch(p);
		return;
	}
	jobs_pop(&s->jobs);
	p->stats.judged++;
	/* Allow caching only if the worker used the check version that the cache key covers. */
	if (str_eq(generation_hash(s->gen, j->check), j->body_hash))
		memcpy(j->answer.key, j->key, sizeof j->key);
	if (j->answer.is_adopted)
		pool_cache_put(p->adopted, j->host, j->check, j->answer.key,
			j->answer.finding.valid_until_ms);
	finish_job(p, j);
	begin_job(s);
	s->retiring |= ++s->judged >= JUDGED_MAX;
	if (s->retiring && !s->jobs.n)
		close_slot(s);
	dispatch(p);
}

static void read_loaded(struct slot *s, struct packet_in *in)
{
	CLEANUP(strs_finish) struct strs names = {0}, texts = {0};
	const char *error;
	struct err e;

	packet_get_strs(in, &names);
	packet_get_strs(in, &texts);
	error = packet_get_str(in);
	if (packet_done(in, &e) || names.n != texts.n)
		error = "sent an invalid answer";
	if (error)
		on_end(s, error);
	else
		on_loaded(s, &names, &texts);
}

static void on_frame(void *arg, struct packet_in *in)
{
	struct slot *s = arg;

	if (!s->loaded && in->type == PACKET_LOADED)
		read_loaded(s, in);
	else if (s->loaded && in->type == PACKET_JUDGED)
		on_judged(s, in);
	else
		on_end(s, "sent an invalid answer");
}

static size_t count_workers(const struct worker_pool *p, const struct generation *g)
{
	size_t n = 0;

	for (size_t i = 0; i < sizeof p->slots / sizeof *p->slots; i++)
		n += p->slots[i].process && p->slots[i].gen == g && !p->slots[i].retiring;
	return n;
}

static void start_worker(struct worker_pool *p, struct slot *s, struct generation *g)
{
	const struct process_spec spec = {p->spec.loop, p->self, on_frame, on_end, s};
	bool logged = p->cannot_start;
	struct err e = {0};

	*s = (struct slot){.pool = p, .gen = generation_hold(g)};
	p->cannot_start = process_start(&s->process, &spec, &e) != 0;
	if (!p->cannot_start) {
		process_send(s->process, g->frame.data, g->frame.len);
		process_deadline(s->process, p->spec.load_ms);
		return;
	}
	close_slot(s);
	if (!logged)
		log_end(p, "cannot be started", e.msg);
	if (count_workers(p, g))
		return;
	schedule_callbacks(p); /* retry from a timer, since no worker event will come */
	if (++g->fails >= START_FAILS_MAX)
		abandon_catalogue(p, g, e.msg);
}

/* Start with one worker and add more as the queue grows. A new worker must compile its checks,
 * which costs as much as several hundred requests. */
static size_t workers_wanted(const struct worker_pool *p)
{
	size_t queue = p->waiting.n / QUEUE_PER_WORKER;

	return queue < (size_t)p->spec.workers ? queue + 1 : (size_t)p->spec.workers;
}

/* Start missing workers, always with the newest catalogue. While that catalogue loads, dead workers
 * of the old catalogue are not replaced. */
static void start_missing(struct worker_pool *p)
{
	struct generation *g = p->loading ? p->loading : p->active;

	for (size_t i = 0; g && i < sizeof p->slots / sizeof *p->slots; i++) {
		if (p->slots[i].process || count_workers(p, g) >= workers_wanted(p))
			continue;
		start_worker(p, &p->slots[i], g);
		if (p->cannot_start)
			return;
	}
}

static bool takes_jobs(const struct slot *s)
{
	return s->loaded && !s->retiring && s->gen == s->pool->active;
}

/* The program of the worker's last check is still in the CPU's cache. */
static bool is_like_last(const struct job *j, const void *slot)
{
	return str_eq(j->body_hash, ((const struct slot *)slot)->last_hash);
}

/* False if this worker would have to compile a check that another one can judge soon. */
static bool wastes_nothing(const struct job *j, const void *slot)
{
	const struct slot *own = slot;
	const struct worker_pool *p = own->pool;

	if (strs_has(&own->checks, j->check))
		return true;
	for (const struct slot *s = p->slots; s < p->slots + sizeof p->slots / sizeof *s; s++)
		if (takes_jobs(s) && strs_has(&s->checks, j->check) &&
			(!s->jobs.n || now_ms(p) - s->since_ms < SLOW_MS))
			return false;
	return true;
}

static void on_slow(void *arg)
{
	struct worker_pool *p = arg;

	p->slow_timer = NULL;
	dispatch(p);
}

/* Choose a worker's next job. Return NULL if the few that wait are better left to others. */
static struct job *take_job(struct worker_pool *p, const struct slot *s)
{
	struct job *j = jobs_take_wanted(&p->waiting, is_like_last, s);

	if (j || (j = jobs_take_wanted(&p->waiting, wastes_nothing, s)))
		return j;
	if (p->waiting.n >= BACKLOG)
		return jobs_pop(&p->waiting);
	if (!p->slow_timer)
		p->slow_timer = loop_timer_add(p->spec.loop, SLOW_MS, on_slow, p);
	return NULL;
}

static void send_job(struct worker_pool *p, struct slot *s)
{
	struct job *j = take_job(p, s);

	if (!j)
		return;
	strs_add_once(&s->checks, j->check);
	memcpy(s->last_hash, j->body_hash, sizeof s->last_hash);
	process_send(s->process, j->frame.data, j->frame.len);
	jobs_push(&s->jobs, j);
	if (s->jobs.n == 1)
		begin_job(s);
}

/* Start missing workers and send out waiting jobs. Each worker gets one job in turn, so that a slow
 * job delays few other jobs. */
static void dispatch(struct worker_pool *p)
{
	start_missing(p);
	for (size_t depth = 0; depth < IN_FLIGHT; depth++)
		for (size_t i = 0; i < sizeof p->slots / sizeof *p->slots; i++) {
			struct slot *s = &p->slots[i];
			/* Send a job that has crashed a worker alone, so that no other job is
			 * affected. */
			bool suspect = (s->jobs.first && s->jobs.first->tries) ||
				       (p->waiting.first && p->waiting.first->tries);

			if (p->waiting.n && takes_jobs(s) && s->jobs.n <= depth &&
				!(suspect && s->jobs.n))
				send_job(p, s);
		}
}

/* ---- public functions ---- */

struct worker_pool *pool_new(const struct pool_spec *spec)
{
	struct worker_pool *p = xcalloc(1, sizeof *p);

	p->spec = *spec;
	p->self = xstrdup(spec->self);
	p->key = xmemdup(spec->key ? spec->key : "", spec->key_len);
	p->cache = pool_cache_new();
	p->adopted = pool_cache_new();
	if (!p->spec.deadline_ms)
		p->spec.deadline_ms = DEADLINE_DEFAULT_MS;
	if (!p->spec.load_ms)
		p->spec.load_ms = LOAD_DEFAULT_MS;
	if (p->spec.workers < 1 || p->spec.workers > WORKERS_MAX)
		p->spec.workers = WORKERS_DEFAULT;
	for (size_t i = 0; i < sizeof p->slots / sizeof *p->slots; i++)
		p->slots[i].pool = p;
	return p;
}

void pool_free(struct worker_pool *p)
{
	if (!p)
		return;
	for (size_t i = 0; i < sizeof p->slots / sizeof *p->slots; i++) {
		jobs_finish(&p->slots[i].jobs);
		close_slot(&p->slots[i]);
	}
	jobs_finish(&p->waiting);
	jobs_finish(&p->deferred);
	jobs_finish(&p->done);
	loop_timer_del(p->settle_timer);
	loop_timer_del(p->slow_timer);
	generation_drop(p->active);
	generation_drop(p->loading);
	pool_cache_free(p->cache);
	pool_cache_free(p->adopted);
	strmap_finish(&p->good);
	free(p->key);
	free(p->self);
	free(p);
}

static void cancel_load(struct worker_pool *p)
{
	struct generation *g = p->loading;
	struct err e = {0};

	p->loading = NULL;
	if (!g)
		return;
	close_slots(p, g);
	err_set(&e, ERR_CONFLICT,
		"loading of the checks was cancelled: superseded by a newer catalogue");
	generation_notify(g, NULL, NULL, &e);
	generation_drop(g);
}

void pool_load(struct worker_pool *p, const struct catalogue *c, pool_loaded_fn *fn, void *arg)
{
	static const struct strs none = {0};
	struct generation *g = generation_new(c, fn, arg);
	struct err e = {0};

	cancel_load(p);
	if (p->spec.known && !p->active)
		good_bodies_keep(&p->good, g, &none);
	if (generation_encode(g, &p->good, p->key, p->spec.key_len, &e)) {
		generation_notify(g, NULL, NULL, &e);
		generation_drop(g);
		return;
	}
	p->loading = g;
	dispatch(p);
}

void pool_judge(struct worker_pool *p, const struct judge_request *r, pool_judged_fn *fn, void *arg)
{
	const struct generation *g = p->loading ? p->loading : p->active;
	struct job *j = xcalloc(1, sizeof *j);
	struct err e = {0};

	*j = (struct job){.id = ++p->next_id,
		.host = xstrdup(r->host),
		.check = xstrdup(r->check),
		.now_ms = r->now_ms,
		.fn = fn,
		.arg = arg};
	snprintf(j->body_hash, sizeof j->body_hash, "%s", g ? generation_hash(g, r->check) : "");
	pool_cache_key(j->key, r, j->body_hash);
	if (!r->fresh && (!r->adopt || r->only_changes) &&
		pool_cache_is_valid(
			r->adopt ? p->adopted : p->cache, r->host, r->check, j->key, r->now_ms)) {
		p->stats.unchanged++;
		j->answer.unchanged = true;
		finish_job(p, j);
		return;
	}
	buf_init(&j->frame, PACKET_FRAME_MAX);
	if (packet_put_request(&j->frame, j->id, r, &e)) {
		finish_unknown(p, j, e.msg);
		return;
	}
	if (p->loading &&
		!(p->active && str_eq(generation_hash(p->active, r->check), j->body_hash)))
		jobs_push(&p->deferred, j);
	else
		jobs_push(&p->waiting, j);
	dispatch(p);
}

void pool_stored(struct worker_pool *p, const struct judge_answer *a, int64_t until_ms)
{
	const struct finding *f = &a->finding;

	if (!until_ms || (f->valid_until_ms && f->valid_until_ms < until_ms))
		until_ms = f->valid_until_ms;
	pool_cache_put(p->cache, f->host, f->check, a->key, until_ms);
}

void pool_forget(struct worker_pool *p, const char *host, const char *check)
{
	pool_cache_forget(p->cache, host, check);
	pool_cache_forget(p->adopted, host, check);
}

struct pool_stats pool_stats(const struct worker_pool *p)
{
	return p->stats;
}

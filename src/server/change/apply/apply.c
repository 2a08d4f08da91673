#include "config.h"

#include "server/change/apply/apply.h"

#include <string.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "server/change/apply/copy.h"
#include "server/change/apply/internal.h"
#include "server/change/apply/rollback_timer.h"

#define REPORT_MS 15000 /* timeout of a poll; the runner waits up to 10 s for new events */
#define RETRY_MS 2000
#define REFUSED_RETRY_MS 10000 /* pause after a refused login, to avoid being banned */
#define REFUSALS_MAX 3
#define REBOOT_MS 900000
#define SELF_UNDO_MS 8000 /* time that a host needs to roll back after its timer expires */
#define SPARE_MS 600000	  /* extra time for a host to compare, back up and validate files */

struct apply *apply_new(const struct apply_spec *spec)
{
	struct apply *a = xcalloc(1, sizeof *a);

	a->spec = *spec;
	a->next_index = spec->first_index;
	a->progress = xcalloc(spec->jobs->n + 1, sizeof *a->progress);
	return a;
}

void apply_assume_started(struct apply *a, size_t wave)
{
	for (size_t i = 0; i < a->spec.jobs->n; i++) {
		const struct planned_job *j = &a->spec.jobs->v[i];

		a->progress[i].started = j->wave <= wave;
		if (j->wave == wave)
			a->progress[i].lease = lease_start(&a->spec.env, &j->job, true);
	}
}

static void end_leases(struct apply *a)
{
	for (size_t i = 0; i < a->spec.jobs->n; i++)
		lease_end(TAKE(a->progress[i].lease));
}

bool apply_has_timer(const struct apply *a, size_t wave)
{
	for (size_t i = 0; i < a->spec.jobs->n; i++)
		if (a->spec.jobs->v[i].wave == wave && a->spec.jobs->v[i].job.confirm_seconds)
			return true;
	return false;
}

/* True if a job of the wave may have changed data that has no complete copy. */
static bool lacks_backup(const struct apply *a, size_t wave)
{
	for (size_t i = 0; i < a->spec.jobs->n; i++)
		if (a->spec.jobs->v[i].wave == wave && a->spec.jobs->v[i].lacks_backup &&
			a->progress[i].started && !a->progress[i].undone)
			return true;
	return false;
}

void apply_free(struct apply *a)
{
	if (!a)
		return;
	end_leases(a);
	for (size_t i = 0; i < a->spec.jobs->n; i++) {
		free(a->progress[i].failure);
		free(a->progress[i].not_undone);
	}
	free(a->progress);
	step_run_finish(&a->running);
	free(a->stopped);
	free(a);
}

static const struct host *current_host(const struct apply *a)
{
	return fleet_host(a->spec.env.fleet, current_job(a)->job.host);
}

/* ---- running one job ---- */

static void next_job(void *arg);

/* Record the result of the current job and schedule the next job. Takes ownership of `why`. */
static void end_job(struct apply *a, enum apply_end end, char *why)
{
	/* After apply_stop, a step may still be running; the undo phase reads its result. */
	if (end == APPLY_INTERRUPTED || !a->stopped)
		events_abandon_step(a);
	if (a->phase != APPLY_START)
		lease_end(TAKE(a->progress[a->at].lease));
	if (end > a->end) {
		a->end = end;
		str_set(&a->why, why);
	}
	free(why);
	a->timer = loop_timer_add(a->spec.env.loop, 0, next_job, a);
}

static void fail_job(struct apply *a, enum apply_end end, const char *why)
{
	end_job(a, end, xasprintf("%s: %s", current_job(a)->job.host, why));
}

/* Decide whether an ended job has succeeded, from the last event in the job's log. */
static void judge_job(struct apply *a, const char *last)
{
	struct progress *p = &a->progress[a->at];
	bool kept = str_eq(last, "end kept"), undone = str_eq(last, "end undone");
	bool succeeded = a->phase >= APPLY_UNDO ? undone : kept;
	bool leaves_open = a->phase == APPLY_START || a->phase == APPLY_DISARM;

	p->undone = undone || str_eq(last, "end held");
	if (a->phase == APPLY_UNDO)
		p->may_stay = !undone;
	if (undone)
		str_set(&p->not_undone, NULL);
	else if (p->undone && !p->not_undone)
		p->not_undone =
			xasprintf("%s: a step could not be undone", current_job(a)->job.host);
	if (succeeded || (leaves_open && str_eq(last, "applied")))
		end_job(a, APPLY_DONE, NULL);
	else if (a->phase == APPLY_START &&
		 (str_starts(last, "received") || str_starts(last, "compare ")))
		fail_job(a, APPLY_FAILED, "the host's job stopped before the first step");
	else if (a->phase == APPLY_START && str_eq(last, "failed"))
		end_job(a, APPLY_FAILED, xstrdup(p->failure ? p->failure : "a step failed"));
	else if (!p->undone && (a->phase >= APPLY_UNDO || !current_job(a)->job.confirm_seconds))
		fail_job(a, APPLY_INTERRUPTED,
			"the host or its runner stopped in the middle of a step");
	else if (a->phase >= APPLY_UNDO)
		end_job(a, APPLY_FAILED, xstrdup(p->not_undone));
	else if (p->failure)
		end_job(a, p->outdated ? APPLY_OUTDATED : APPLY_FAILED, xstrdup(p->failure));
	else if (undone)
		fail_job(a, APPLY_FAILED, "the host's job was undone");
	else if (p->undone)
		fail_job(a, APPLY_FAILED, APPLY_UNDO_FAILED);
	else
		fail_job(a, APPLY_FAILED, "the host or its runner stopped in the middle of a step");
}

static void send_request(void *arg);

static void send_later(struct apply *a, const char *request, int64_t pause_ms)
{
	a->request = request;
	a->timer = loop_timer_add(a->spec.env.loop, pause_ms, send_request, a);
}

/*
 * Return the delay after a refused login or sudo. If the job caused the refusal, the refusal lasts
 * until the rollback timer expires. Frequent attempts could get the server's address banned.
 */
static int64_t refused_pause_ms(const struct apply *a)
{
	int64_t timer_ms = current_job(a)->job.confirm_seconds * 1000;

	if (!timer_ms || current_job(a)->reboots)
		return REFUSED_RETRY_MS;
	return a->phase == APPLY_START && a->refusals == 1 ? timer_ms / 3 : timer_ms + SELF_UNDO_MS;
}

static bool may_retry(const struct apply *a)
{
	const struct planned_job *j = current_job(a);
	int64_t patience_ms = current_host(a)->deadline_ms;

	if (a->phase == APPLY_REVOKE || (a->refusals >= REFUSALS_MAX && !j->reboots))
		return false;
	if (!a->stopped && a->phase != APPLY_RELEASE)
		patience_ms += j->reboots ? REBOOT_MS : j->longest_ms;
	if (!a->stopped && a->phase != APPLY_KEEP)
		patience_ms += 2 * j->job.confirm_seconds * 1000;
	return clock_mono(a->spec.env.clock) - a->answered_ms < patience_ms;
}

/* Retry a failed request to the runner, or give up. A "start" request is never repeated; a "status"
 * request reveals whether the job has started. */
static void on_failure(struct apply *a, const struct transport_result *r, const struct err *e)
{
	const struct planned_job *j = current_job(a);
	bool starting = str_eq(a->request, "start"), timed = j->job.confirm_seconds;
	bool final = e->code == ERR_INPUT || (e->code == ERR_MISSING && (starting || !timed));
	bool refused = e->code == ERR_REFUSED || e->code == ERR_MISSING;

	a->failures++;
	a->refusals += refused;
	if (starting && (final || !r->started)) {
		a->progress[a->at].started = false;
		/* A scheduled change that no host has begun may be approved again. */
		fail_job(a, j->job.window_end && !a->at ? APPLY_OUTDATED : APPLY_FAILED, e->msg);
		return;
	}
	if (final || !may_retry(a) || (timed && refused && a->phase == APPLY_KEEP)) {
		CLEANUP_FREE char *why = xasprintf("%s%s", e->msg,
			timed && !final ? "; the host rolls back by itself what is not confirmed"
					: "");

		fail_job(a, APPLY_INTERRUPTED, why);
		return;
	}
	if (refused && !j->reboots)
		lease_end(TAKE(a->progress[a->at].lease));
	if (starting && r->ended && !a->progress[a->at].failure)
		a->progress[a->at].failure = xasprintf("%s: %s", j->job.host, e->msg);
	if (timed && !j->reboots && !a->warned &&
		(refused || e->code == ERR_TIMEOUT || a->failures > 1)) {
		a->warned = true;
		events_report_timer(a, "unknown",
			xstrdup("out of reach; if that lasts, the host rolls back"), e->msg);
	}
	send_later(a, starting ? "status" : a->request, refused ? refused_pause_ms(a) : RETRY_MS);
}

static void on_answer(void *arg, struct transport_result *r)
{
	struct apply *a = arg;
	const char *failure = a->progress[a->at].failure, *last;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err e = {0};

	a->run = NULL;
	if (runner_answer(&lines, current_host(a), r, &e)) {
		on_failure(a, r, &e);
		return;
	}
	a->answered_ms = clock_mono(a->spec.env.clock);
	a->failures = a->refusals = 0;
	if (a->phase == APPLY_START && !a->progress[a->at].lease)
		a->progress[a->at].lease = lease_start(&a->spec.env, &current_job(a)->job, true);
	last = events_read(a, &lines);
	if (str_eq(last, "unknown") && failure)
		end_job(a, APPLY_FAILED, xstrdup(failure));
	else if (str_eq(last, "unknown"))
		fail_job(a, APPLY_FAILED, "the host's job was never started");
	else if (str_starts(last, "idle "))
		judge_job(a, last + strlen("idle "));
	else if (str_starts(last, "busy ") &&
		 a->answered_ms - a->began_ms < 2 * current_job(a)->total_ms + SPARE_MS)
		send_later(a, "status", 50);
	else
		fail_job(a, APPLY_INTERRUPTED,
			"the host's job has not finished within the time limit");
}

static void send_request(void *arg)
{
	struct apply *a = arg;
	const struct planned_job *j = current_job(a);
	bool starting = str_eq(a->request, "start");
	CLEANUP(buf_finish) struct buf job = {0};
	CLEANUP_FREE char *text = NULL;
	char hash[SHA256_HEX] = "";

	a->timer = NULL;
	if (starting) {
		job_encode(&job, &j->job);
		sha256_hex(hash, job.data, job.len);
		a->progress[a->at].started = true;
		a->progress[a->at].lease = lease_start(&a->spec.env, &j->job, false);
	}
	/* Announce the rollback timer first, because the job may cut the connection. */
	if (starting && j->access && j->job.confirm_seconds)
		events_report_timer(a, "ok",
			xasprintf("if it goes silent, wait: it rolls back after %lld s",
				(long long)j->job.confirm_seconds),
			"");
	text = xasprintf("%s %s %lld %s\n%s", a->request, j->job.name, events_seen(a),
		starting ? hash : j->job.salt, buf_str(&job));
	a->run = runner_send(&a->spec.env,
		&(struct runner_request){.host = current_host(a),
			.identity = IDENTITY_APPLY,
			.text = text,
			.permit = starting && j->permit == PERMIT_SERVER ? hash : NULL,
			/* An open connection would let us stop the timer during a lock-out. */
			.new_login = a->failures > 0 || a->phase == APPLY_DISARM,
			.wait_ms = REPORT_MS},
		on_answer, a);
}

/* ---- running all jobs of a phase ---- */

/* True for the job that stops a project which moves. Keeping it removes the containers. */
static bool is_leaving(const struct planned_job *j)
{
	return j->sender && str_starts(j->job.steps[0].words, TYPE_COMPOSE " leave ");
}

/* True if the project that the current job has stopped may still run on its new host. One that is
 * merely out of reach has rolled back by its timer. */
static bool may_run_elsewhere(const struct apply *a)
{
	for (size_t i = a->at + 1; is_leaving(current_job(a)) && i < a->spec.jobs->n; i++)
		if (a->spec.jobs->v[i].sender == current_job(a)->sender && a->progress[i].may_stay)
			return !a->spec.is_resolving;
	return false;
}

/* Return the first request to send to the runner for the current job, or NULL to skip the job. */
static const char *first_request(const struct apply *a)
{
	const struct progress *p = &a->progress[a->at];
	bool in_wave = current_job(a)->wave == a->wave;

	switch (a->phase) {
	case APPLY_START:
		if (!in_wave)
			return NULL;
		return p->started ? "status" : "start";
	case APPLY_KEEP:
		/* The jobs are visited twice, so that an old host is given up last. */
		if (is_leaving(current_job(a)) != (a->visited > a->spec.jobs->n))
			return NULL;
		return in_wave && !current_job(a)->is_precaution ? "keep" : NULL;
	case APPLY_RELEASE:
		return current_job(a)->is_precaution ? "keep" : NULL;
	case APPLY_DISARM:
		return in_wave && current_job(a)->job.confirm_seconds ? "disarm" : NULL;
	case APPLY_UNDO:
		return in_wave && p->started ? "undo" : NULL;
	case APPLY_REVOKE:
		break;
	}
	return !p->started && current_job(a)->permit == PERMIT_APPROVER ? "undo" : NULL;
}

static void on_copied(void *arg, const char *why)
{
	struct apply *a = arg;

	a->copy = NULL;
	events_end_copy(a, why);
	a->began_ms = a->answered_ms = clock_mono(a->spec.env.clock);
	if (why)
		end_job(a, APPLY_FAILED, xasprintf("the copy failed on %s", why));
	else
		send_request(a);
}

static void begin_copy(struct apply *a)
{
	const struct job *from = &a->spec.jobs->v[current_job(a)->sender - 1].job;
	const struct job *to = &a->spec.jobs->v[current_job(a)->receiver - 1].job;
	struct err e = {0};

	if ((a->copy = copy_start(&a->spec.env, from, to, on_copied, a, &e)))
		events_begin_copy(a, from->host, to->host);
	else
		fail_job(a, APPLY_FAILED, e.msg);
}

static void begin_job(struct apply *a)
{
	struct progress *p = &a->progress[a->at];

	p->may_stay |= a->phase == APPLY_KEEP;
	a->began_ms = a->answered_ms = clock_mono(a->spec.env.clock);
	a->failures = a->refusals = 0;
	a->warned = false;
	if (a->phase == APPLY_START && a->stopped)
		end_job(a, APPLY_FAILED, xstrdup(a->stopped));
	else if (!current_host(a))
		fail_job(a, APPLY_INTERRUPTED, "the host is no longer in fleet.yml");
	else if (p->undone)
		end_job(a, p->not_undone ? APPLY_FAILED : APPLY_DONE, xstrdup(p->not_undone));
	else if (a->phase == APPLY_UNDO && may_run_elsewhere(a))
		fail_job(a, APPLY_FAILED, "the project stays stopped: it may run on its new host");
	else if (current_job(a)->sender && str_eq(a->request, "start"))
		begin_copy(a);
	else
		send_request(a);
}

/* True if one failed job ends the phase. When jobs with a rollback timer are being made permanent,
 * stopping early means that the remaining jobs can still be undone. */
static bool stops_at_failure(const struct apply *a)
{
	return a->phase == APPLY_START ||
	       (a->phase == APPLY_KEEP && !a->stopped && apply_has_timer(a, a->wave));
}

static void next_job(void *arg)
{
	struct apply *a = arg;
	size_t n = a->spec.jobs->n;
	apply_end_fn *fn = a->on_end;
	CLEANUP_FREE char *why = NULL;

	a->timer = NULL;
	while (a->visited < (a->phase == APPLY_KEEP ? 2 * n : n) &&
		(a->end == APPLY_DONE || !stops_at_failure(a))) {
		a->at = a->phase == APPLY_UNDO ? n - 1 - a->visited : a->visited % n;
		a->visited++;
		a->request = first_request(a);
		if (a->request) {
			begin_job(a);
			return;
		}
	}
	why = TAKE(a->why);
	a->on_end = NULL;
	fn(a->spec.arg, a->end, why); /* the callback may free the struct apply */
}

void apply_run(struct apply *a, enum apply_phase phase, size_t wave, apply_end_fn *fn)
{
	a->phase = phase;
	a->wave = wave;
	a->on_end = fn;
	a->visited = 0;
	a->end = APPLY_DONE;
	if (phase >= APPLY_UNDO)
		end_leases(a);
	if (phase == APPLY_UNDO && !a->spec.is_resolving && lacks_backup(a, wave)) {
		a->visited = a->spec.jobs->n;
		a->end = APPLY_FAILED;
		str_set(&a->why, "it is left to an operator, since the data has no complete copy");
	}
	a->timer = loop_timer_add(a->spec.env.loop, 0, next_job, a);
}

void apply_stop(struct apply *a, const char *why)
{
	str_set(&a->stopped, why);
	if (!a->on_end || a->phase != APPLY_START || !a->visited)
		return;
	if (a->run)
		a->spec.env.transports[current_host(a)->transport]->ops->cancel(TAKE(a->run));
	if (a->copy)
		events_end_copy(a, why);
	copy_cancel(TAKE(a->copy));
	loop_timer_del(a->timer);
	end_job(a, APPLY_FAILED, xstrdup(why));
}

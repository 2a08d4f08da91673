#include "config.h"

#include "change/apply/apply.h"

#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/safe.h"
#include "change/apply/lease.h"
#include "estate/runner/runner.h"

#define REPORT_MS 15000 /* the runner waits up to ten seconds for news */
#define RETRY_MS 2000
#define REFUSED_RETRY_MS 10000 /* many refused logins would get us banned */
#define REFUSALS_MAX 3
#define REBOOT_MS 900000
#define SELF_UNDO_MS 8000 /* from the end of a timer until a login should work again */
#define SPARE_MS 600000	  /* for comparing, saving and validating */
#define EVENTS_MAX 1000	  /* of one job */
#define SHOWN_OUTPUT_MAX 4000

/* What we know about a job. */
struct progress {
	bool started;	  /* it may have reached its host */
	bool undone;	  /* the runner has tried */
	char *failure;	  /* the first step that failed, in words; or NULL */
	bool outdated;	  /* that was a comparison */
	char *not_undone; /* the same for its rollback */
	struct lease *lease;
};

struct apply {
	struct apply_spec spec;
	struct progress *progress; /* one for each job */
	char *stopped;
	int next_index;
	struct step_run running; /* a step that has begun; its title is NULL if there is none */

	/* The present phase: */
	enum apply_phase phase;
	size_t wave;
	apply_end_fn *on_end; /* NULL between phases */
	size_t visited;	      /* jobs so far */
	enum apply_end end;
	char *why;

	/* Its present job: */
	size_t at;
	const char *request;
	struct transport_run *run;
	struct loop_timer *timer;
	int64_t began_ms, heard_ms; /* monotonic */
	int failures, refusals;	    /* since then */
	bool warned;		    /* that its host is out of reach */
};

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

static const struct planned_job *job_now(const struct apply *a)
{
	return &a->spec.jobs->v[a->at];
}

static const struct host *host_now(const struct apply *a)
{
	return fleet_host(a->spec.env.fleet, job_now(a)->job.host);
}

static long long events_seen(const struct apply *a)
{
	const char *count = strmap_get(a->spec.events, job_now(a)->job.name);

	return count ? strtoll(count, NULL, 10) : 0;
}

/* ---- events ---- */

/* What the log of a job says about a step: "NAME STEP STATUS MILLISECONDS". */
static const struct event_kind {
	const char *name, *phase;
	const char *prefix; /* of the title */
	bool quiet;	    /* not worth a line if it succeeds without a word */
} event_kinds[] = {
	{"compare", "compare", "", true},
	{"begin", "apply", "", false},
	{"apply", "apply", "", false},
	{"validate", "apply", "test after ", true},
	{"undo", "rollback", "undo ", true},
	{"settle", "rollback", "settle after ", true},
	{"rollback", "rollback", "", false},
};

/* "restart nginx.service", "run /usr/bin/id -u". Heap. */
static char *title_of(const struct job_step *s, const char *prefix)
{
	const char *verb = strchr(s->words, ' ') + 1, *object = strchr(verb, ' ') + 1;

	if (str_starts(s->words, KIND_COMMAND " "))
		return xasprintf("%srun %.*s", prefix, (int)s->data.len - 1, s->data.data);
	return xasprintf(
		"%s%.*s", prefix, (int)((size_t)(object - verb) + strcspn(object, " ")), verb);
}

/* Take secrets out before the text is cut, since half a secret is not recognized. Heap. */
static char *output_text(const struct apply *a, const char *base64)
{
	CLEANUP(buf_finish) struct buf raw = {0}, text = {0};
	struct buf shown = {0};

	if (!base64_decode(&raw, base64, strlen(base64), NULL))
		redact_text(&text, &a->spec.env.redact, buf_str(&raw), raw.len);
	safe_lines(&shown, buf_str(&text),
		text.len < SHOWN_OUTPUT_MAX ? text.len : SHOWN_OUTPUT_MAX, SAFE_TEXT);
	return buf_take(&shown);
}

/* The line of a failed step's output that says most: its kind's refusal, or else the first. */
static char *failure_text(const struct step_run *r)
{
	const char *refusal = strstr(r->output, RUNNER_REFUSED);
	const char *line = refusal ? refusal + strlen(RUNNER_REFUSED) : r->output;
	const char *first = refusal > r->output ? r->output : "";

	return xasprintf("%s on %s: %.*s%s%.*s", r->title, r->host, (int)strcspn(line, "\n"),
		*line ? line : "it failed", *first ? ": " : "", (int)strcspn(first, "\n"), first);
}

static void begin_step(struct apply *a, const struct event_kind *kind, const struct job_step *s)
{
	step_run_finish(&a->running);
	a->running = (struct step_run){.index = a->next_index++,
		.phase = xstrdup(kind->phase),
		.host = xstrdup(job_now(a)->job.host),
		.title = title_of(s, kind->prefix),
		.state = xstrdup("running"),
		.started_ms = clock_wall(a->spec.env.clock),
		.output = xstrdup("")};
}

/* Takes `output`. */
static void end_step(struct apply *a, const char *state, char *output)
{
	struct step_run *r = &a->running;
	struct progress *p = &a->progress[a->at];
	char **failure = str_eq(r->phase, "rollback") ? &p->not_undone : &p->failure;
	char *refusal;

	free(r->output);
	r->output = output;
	str_set(&r->state, state);
	if (str_eq(state, "failed") && !*failure) {
		*failure = failure_text(r);
		p->outdated = p->outdated || str_eq(r->phase, "compare");
	}
	refusal = strstr(r->output, RUNNER_REFUSED);
	if (refusal && str_eq(state, "failed"))
		memmove(refusal, refusal + strlen(RUNNER_REFUSED),
			strlen(refusal) - strlen(RUNNER_REFUSED) + 1);
	a->spec.on_step(a->spec.arg, r);
	step_run_finish(r);
}

/* Report something about the job's timer. Takes `title`. */
static void report_timer(struct apply *a, const char *state, char *title, const char *output)
{
	int64_t now = clock_wall(a->spec.env.clock);
	struct step_run r = {.index = a->next_index++,
		.phase = xstrdup("timer"),
		.host = xstrdup(job_now(a)->job.host),
		.title = title,
		.state = xstrdup(state),
		.started_ms = now,
		.ended_ms = now,
		.output = xstrdup(output)};

	a->spec.on_step(a->spec.arg, &r);
	step_run_finish(&r);
}

/* The step that has begun, if any, will never be heard of again. */
static void abandon_step(struct apply *a)
{
	if (!a->running.title)
		return;
	a->running.ended_ms = clock_wall(a->spec.env.clock);
	end_step(a, "unknown", xstrdup(""));
}

/* If the event says that the job's timer has undone it, take that as its failure. */
static void read_expiry(struct apply *a, const char *event)
{
	struct progress *p = &a->progress[a->at];
	const char *why = str_eq(event, "expired")    ? "no new login confirmed it in time"
			  : str_eq(event, "rebooted") ? "the host restarted before it was confirmed"
			  : str_eq(event, "stopped")  ? "it was cut short in the middle of a step"
						      : NULL;

	if (!why)
		return;
	abandon_step(a);
	report_timer(a, "ok", xasprintf("rolls back by itself: %s", why), "");
	if (!p->failure)
		p->failure = xasprintf(
			"%s rolled the change back by itself: %s", job_now(a)->job.host, why);
}

static void read_event(struct apply *a, const char *line, const char *base64)
{
	const struct event_kind *kind = NULL;
	const struct job *job = &job_now(a)->job;
	CLEANUP(strs_finish) struct strs w = {0};
	long long step, status = 0, ms = 0;

	read_expiry(a, line);
	strs_split(&w, line, ' ');
	for (size_t i = 0; w.n > 1 && i < sizeof event_kinds / sizeof *event_kinds; i++)
		if (str_eq(w.v[0], event_kinds[i].name))
			kind = &event_kinds[i];
	if (!kind || !str_int(w.v[1], 1, (long long)job->step_count, &step) ||
		(w.n > 3 && !(str_int(w.v[2], 0, 255, &status) &&
				    str_int(w.v[3], 0, INT32_MAX, &ms))) ||
		(kind->quiet && !status && !*base64))
		return;
	if (!str_eq(kind->name, "apply"))
		abandon_step(a);
	if (!a->running.title)
		begin_step(a, kind, &job->steps[step - 1]);
	if (str_eq(kind->name, "begin")) {
		a->spec.on_step(a->spec.arg, &a->running);
		return;
	}
	a->running.ended_ms = a->running.started_ms + ms;
	end_step(a, status ? "failed" : "ok", output_text(a, base64));
}

/* Return the runner's last line, which says how the job stands; "" if there is none. */
static const char *read_events(struct apply *a, const struct strs *lines)
{
	long long seen = events_seen(a);
	const char *last = "";
	char count[24];

	for (size_t i = 0; i < lines->n; i++) {
		const char *line = lines->v[i], *next = i + 1 < lines->n ? lines->v[i + 1] : "";

		if (str_starts(line, "event ") && seen++ < EVENTS_MAX)
			read_event(a, line + strlen("event "),
				str_starts(next, "output ") ? next + strlen("output ") : "");
		last = *line ? line : last;
	}
	snprintf(count, sizeof count, "%lld", seen);
	strmap_set(a->spec.events, job_now(a)->job.name, count);
	return last;
}

/* ---- one job ---- */

static void next_job(void *arg);

/* Takes `why`. */
static void end_job(struct apply *a, enum apply_end end, char *why)
{
	if (end == APPLY_INTERRUPTED ||
		!a->stopped) /* a step that we stopped waiting for will end */
		abandon_step(a);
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
	end_job(a, end, xasprintf("%s: %s", job_now(a)->job.host, why));
}

/* The job is at rest, and `last` is its last event. */
static void judge_job(struct apply *a, const char *last)
{
	struct progress *p = &a->progress[a->at];
	bool kept = str_eq(last, "end kept"), undone = str_eq(last, "end undone");

	p->undone = undone || str_eq(last, "end held");
	if (undone)
		str_set(&p->not_undone, NULL);
	else if (p->undone && !p->not_undone)
		p->not_undone = xasprintf("%s: a step could not be undone", job_now(a)->job.host);
	if (a->phase == APPLY_START	 ? kept || str_eq(last, "applied")
		: a->phase == APPLY_KEEP ? kept
					 : undone)
		end_job(a, APPLY_DONE, NULL);
	else if (a->phase == APPLY_START &&
		 (str_starts(last, "received") || str_starts(last, "compare ")))
		fail_job(a, APPLY_FAILED, "its job stopped before the first step");
	else if (!p->undone && (a->phase >= APPLY_UNDO || !job_now(a)->job.confirm_seconds))
		fail_job(a, APPLY_INTERRUPTED,
			"the host or its runner stopped in the middle of a step");
	else if (a->phase >= APPLY_UNDO)
		end_job(a, APPLY_FAILED, xstrdup(p->not_undone));
	else if (p->failure)
		end_job(a, p->outdated ? APPLY_OUTDATED : APPLY_FAILED, xstrdup(p->failure));
	else
		fail_job(a, APPLY_FAILED,
			p->undone ? "its job was undone"
				  : "the host or its runner stopped in the middle of a step");
}

static void send_request(void *arg);

static void send_later(struct apply *a, const char *request, int64_t pause_ms)
{
	a->request = request;
	a->timer = loop_timer_add(a->spec.env.loop, pause_ms, send_request, a);
}

/* A login or sudo was refused. If the job has caused that, its timer will end it. */
static int64_t refused_pause_ms(const struct planned_job *j)
{
	return j->job.confirm_seconds && !j->reboots ? j->job.confirm_seconds * 1000 + SELF_UNDO_MS
						     : REFUSED_RETRY_MS;
}

static bool may_retry(const struct apply *a)
{
	const struct planned_job *j = job_now(a);
	int64_t patience_ms = host_now(a)->deadline_ms;

	if (a->phase == APPLY_REVOKE || (a->refusals >= REFUSALS_MAX && !j->reboots))
		return false;
	if (!a->stopped)
		patience_ms += j->reboots ? REBOOT_MS : j->longest_ms;
	if (!a->stopped && a->phase != APPLY_KEEP)
		patience_ms += 2 * j->job.confirm_seconds * 1000;
	return clock_mono(a->spec.env.clock) - a->heard_ms < patience_ms;
}

/* A start is never sent twice: the status says whether it has arrived. */
static void on_failure(struct apply *a, const struct transport_result *r, const struct err *e)
{
	const struct planned_job *j = job_now(a);
	bool starting = str_eq(a->request, "start"), timed = j->job.confirm_seconds;
	bool final = e->code == ERR_INPUT || (e->code == ERR_MISSING && (starting || !timed));
	bool refused = e->code == ERR_REFUSED || e->code == ERR_MISSING;

	a->failures++;
	a->refusals += refused;
	if (starting && (final || !r->started)) {
		a->progress[a->at].started = false;
		fail_job(a, APPLY_FAILED, e->msg);
		return;
	}
	if (final || !may_retry(a) || (timed && refused && a->phase == APPLY_KEEP)) {
		CLEANUP_FREE char *why = xasprintf("%s%s", e->msg,
			timed && !final ? "; the host rolls back by itself what is not confirmed"
					: "");

		fail_job(a, APPLY_INTERRUPTED, why);
		return;
	}
	if (refused && !j->reboots) /* more refused logins could get us banned */
		lease_end(TAKE(a->progress[a->at].lease));
	if (starting && r->ended && !a->progress[a->at].failure)
		a->progress[a->at].failure = xasprintf("%s: %s", j->job.host, e->msg);
	if (timed && !j->reboots && !a->warned &&
		(refused || e->code == ERR_TIMEOUT || a->failures > 1)) {
		a->warned = true;
		report_timer(a, "unknown",
			xstrdup("out of reach; waiting for it to roll back by itself"), e->msg);
	}
	send_later(a, starting ? "status" : a->request, refused ? refused_pause_ms(j) : RETRY_MS);
}

static void on_answer(void *arg, struct transport_result *r)
{
	struct apply *a = arg;
	const char *failure = a->progress[a->at].failure, *last;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err e = {0};

	a->run = NULL;
	if (runner_answer(&lines, host_now(a), r, &e)) {
		on_failure(a, r, &e);
		return;
	}
	a->heard_ms = clock_mono(a->spec.env.clock);
	a->failures = a->refusals = 0;
	last = read_events(a, &lines);
	if (str_eq(last, "unknown") && failure)
		end_job(a, APPLY_FAILED, xstrdup(failure));
	else if (str_eq(last, "unknown"))
		fail_job(a, APPLY_FAILED, "its job was never started");
	else if (str_starts(last, "idle "))
		judge_job(a, last + strlen("idle "));
	else if (str_starts(last, "busy ") &&
		 a->heard_ms - a->began_ms < 2 * job_now(a)->total_ms + SPARE_MS)
		send_later(a, "status", 50);
	else
		fail_job(a, APPLY_INTERRUPTED, "its job does not come to an end");
}

static void send_request(void *arg)
{
	struct apply *a = arg;
	const struct planned_job *j = job_now(a);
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
	/* Now, because the connection may die without a word. */
	if (starting && j->access && j->job.confirm_seconds)
		report_timer(a, "ok",
			xasprintf("if it goes silent, wait: it rolls back after %lld s",
				(long long)j->job.confirm_seconds),
			"");
	text = xasprintf(
		"%s %s %lld %s\n%s", a->request, j->job.name, events_seen(a), hash, buf_str(&job));
	a->run = runner_send(&a->spec.env,
		&(struct runner_request){.host = host_now(a),
			.identity = IDENTITY_APPLY,
			.text = text,
			.permit = starting && j->permit == PERMIT_SERVER ? hash : NULL,
			.finishes = !starting,
			.new_login = a->failures > 0,
			.wait_ms = REPORT_MS},
		on_answer, a);
}

/* ---- a phase ---- */

/* What the phase asks about the present job; NULL if nothing. */
static const char *first_request(const struct apply *a)
{
	const struct progress *p = &a->progress[a->at];
	bool in_wave = job_now(a)->wave == a->wave;

	switch (a->phase) {
	case APPLY_START:
		return !in_wave ? NULL : p->started ? "status" : "start";
	case APPLY_KEEP:
		return in_wave ? "keep" : NULL;
	case APPLY_UNDO:
		return in_wave && p->started ? "undo" : NULL;
	case APPLY_REVOKE:
		break;
	}
	return !p->started && job_now(a)->permit == PERMIT_APPROVER ? "undo" : NULL;
}

static void begin_job(struct apply *a)
{
	const struct progress *p = &a->progress[a->at];

	a->began_ms = a->heard_ms = clock_mono(a->spec.env.clock);
	a->failures = a->refusals = 0;
	a->warned = false;
	if (a->phase == APPLY_START && a->stopped)
		end_job(a, APPLY_FAILED, xstrdup(a->stopped));
	else if (!host_now(a))
		fail_job(a, APPLY_INTERRUPTED, "it is no longer in fleet.yml");
	else if (p->undone)
		end_job(a, p->not_undone ? APPLY_FAILED : APPLY_DONE, xstrdup(p->not_undone));
	else
		send_request(a);
}

/* Once a job with a timer is not kept, the others must remain able to be undone. */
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
	while (a->visited < n && (a->end == APPLY_DONE || !stops_at_failure(a))) {
		a->at = a->phase == APPLY_UNDO ? n - 1 - a->visited : a->visited;
		a->visited++;
		a->request = first_request(a);
		if (a->request) {
			begin_job(a);
			return;
		}
	}
	why = TAKE(a->why);
	a->on_end = NULL;
	fn(a->spec.arg, a->end, why); /* may free a */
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
	a->timer = loop_timer_add(a->spec.env.loop, 0, next_job, a);
}

void apply_stop(struct apply *a, const char *why)
{
	str_set(&a->stopped, why);
	if (!a->on_end || a->phase != APPLY_START || !a->visited)
		return;
	if (a->run)
		a->spec.env.transports[host_now(a)->transport]->ops->cancel(TAKE(a->run));
	loop_timer_del(a->timer);
	end_job(a, APPLY_FAILED, xstrdup(why));
}

#include "config.h"

#include "server/notify/alerts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/state/core.h"
#include "server/state/snapshot.h"
#include "config/estate.h"
#include "config/notify_rules.h"
#include "model/fleet/hours.h"
#include "client/briefing.h"
#include "server/notify/decide.h"
#include "server/notify/deliver/outbox.h"
#include "server/notify/waiting_proposals.h"
#include "store/findings/alert.h"
#include "store/findings/silence_scope.h"
#include "store/read.h"
#include "server/sweep/sweep.h"

#define FORECASTS_A_STEP 4
#define MIN_WAIT_MS 1000  /* minimum interval between two evaluations of the alerts */
#define SUSPECT_MS 300000 /* how long an unconfirmed bad result keeps being rechecked */
#define RETRY_MS 10000
#define IDLE_MS 60000 /* longest wait between evaluations of alerts; the clock can jump */

struct alerts {
	struct server_core *core;
	alarms_fn *on_alarms;
	struct strs channels;
	struct snapshot *snap;
	struct alert_list list;
	bool loaded; /* true if the cached alerts match the store */
	bool busy;
	struct fillings fillings; /* forecasts of what fills up, for the next briefing */
	struct snapshot *briefed; /* the last briefing's findings, waiting to be freed */
	struct loop_timer *timer;
	/* Monotonic times of the next and last evaluation of alerts, and of the next recheck. */
	int64_t timer_ms, decided_ms, suspects_ms;
	int64_t started_ms; /* wall-clock time when alerting started */
	int64_t seq;	    /* the store's sequence number when alerts were last evaluated */
};

static void add_notes(struct alerts *a)
{
	for (size_t i = 0; i < a->list.n; i++) {
		struct alert *one = &a->list.v[i];
		const struct finding *f =
			one->silenced ? snapshot_finding(a->snap, one->host, one->check) : NULL;

		if (f && !one->note && !finding_is_silenced(f))
			one->note = store_silence_ended(a->core->store, one->host, one->check);
	}
}

static bool is_never_reported(void *arg, const struct finding *f)
{
	const struct alerts *a = arg;
	const struct snap_host *h = snapshot_host(a->snap, f->host);
	const struct notify_rules *rules = a->core->estate->notify;

	return h &&
	       notify_rule_for(rules, f, &h->tags, week_minute(f->at_ms))->urgency == URGENCY_NEVER;
}

/* A past problem is no news if it had an alarm, or was too brief for one. Brief drift is news,
 * since somebody has caused it. */
static const char *why_counted(void *arg, const struct finding *f)
{
	const struct alerts *a = arg;

	if (!finding_state_is_problem(f->state) || is_never_reported(arg, f))
		return NULL;
	for (const struct alert *x = a->list.v; x && x < a->list.v + a->list.n; x++)
		if (x->alarm_ms[0] >= f->since_ms && str_eq(x->host, f->host) &&
			str_eq(x->check, f->check))
			return "had an alarm";
	if (f->state != FINDING_DRIFT &&
		f->at_ms - f->since_ms < a->core->estate->notify->confirm_ms)
		return "passed too soon for an alarm";
	return NULL;
}

/* Queue the daily briefing. Returns 1 when done, or 0 if another call is needed. If the briefing
 * cannot be built, queue an error message instead, so that alarms are not held up. */
static int add_briefing(struct alerts *a, int64_t since_ms, int64_t now, struct err *e)
{
	struct briefing_spec spec = {.since_ms = since_ms,
		.now_ms = now,
		.skip = is_never_reported,
		.why_counted = why_counted,
		.arg = a,
		.fillings = &a->fillings};
	CLEANUP(message_finish) struct message m = {0};
	int rc = fillings_step(&a->fillings, a->core->reader, now, FORECASTS_A_STEP, e);

	if (!rc)
		return 0;
	if (rc < 0 || core_take_snapshot(&spec.snap, a->core, e) ||
		briefing_make(&m, a->core->reader, &spec, e)) {
		m.title = xstrdup("The briefing could not be made");
		m.text = xstrdup(e->msg);
	}
	a->briefed = spec.snap;
	m.silent = true;
	return outbox_add(a->core, &m, e) ? -1 : 1;
}

/* Queue the daily briefing if it is due, but not before this server has finished a sweep. */
static int brief_if_due(struct alerts *a, int64_t now, struct err *e)
{
	char *stored = store_get(a->core->store, "briefed_ms"), text[24];
	int64_t last = stored ? strtoll(stored, NULL, 10) : INT64_MAX;
	int rc;

	free(stored);
	if (a->started_ms > now)
		a->started_ms = now;
	if (last <= now) {
		if (now < notify_next_briefing(a->core->estate->notify, last) ||
			a->snap->sweep.last_ended_ms < a->started_ms) {
			fillings_finish(&a->fillings);
			return 0;
		}
		rc = add_briefing(a, last, now, e);
		if (rc != 1)
			return rc;
	}
	fillings_finish(&a->fillings);
	snprintf(text, sizeof text, "%" PRId64, now);
	return store_set(a->core->store, "briefed_ms", text, e);
}

/* End the silences of findings that became an emergency, so that reminders are sent. */
static int end_silences(struct server_core *core, const struct message *m, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; !rc && m->type == MESSAGE_EMERGENCY && i < m->subject_count; i++) {
		const struct message_subject *s = &m->subjects[i];
		struct silence *list;
		size_t n;

		if (reader_silences(core->reader, s->host, s->check, &list, &n, e))
			return -1;
		for (size_t k = 0; !rc && k < n; k++)
			if (list[k].type == SILENCE_FINDING &&
				store_end_silence(
					core->store, list[k].id, "ended by an emergency", e))
				rc = e->code == ERR_MISSING ? 0 : -1;
		silences_free(list, n);
	}
	return rc;
}

/* Queue the messages and mark the problems as reported. Call within one store transaction. */
static int write_output(
	struct alerts *a, struct alert_output *out, const struct alert_input *in, struct err *e)
{
	if (store_put_alerts(a->core->store, &a->list, e))
		return -1;
	for (size_t i = 0; i < out->message_count; i++)
		if (outbox_add(a->core, &out->messages[i], e))
			return -1;
	for (size_t i = 0; i < out->message_count; i++)
		if (end_silences(a->core, &out->messages[i], e))
			return -1;
	if (!a->channels.n)
		return 0;
	return waiting_announce(out, a->core, in, e) ? -1 : brief_if_due(a, in->now_ms, e);
}

static int store_output(
	struct alerts *a, struct alert_output *out, const struct alert_input *in, struct err *e)
{
	if (store_begin(a->core->store, e))
		return -1;
	return store_end(a->core->store, write_output(a, out, in, e), e);
}

/* Drop the cached alerts if a host was renamed, because the cache still has the old name. */
static void forget_if_renamed(struct alerts *a)
{
	const struct fleet *f = a->core->estate->fleet;

	for (size_t i = 0; i < f->host_count; i++)
		for (size_t k = 0; f->hosts[i].formerly.n && k < a->list.n; k++)
			if (strs_has(&f->hosts[i].formerly, a->list.v[k].host) &&
				!fleet_host(f, a->list.v[k].host)) {
				alert_list_finish(&a->list);
				a->loaded = false;
				return;
			}
}

static int decide_and_store(struct alerts *a, struct alert_output *out, int64_t now, struct err *e)
{
	struct server_core *core = a->core;
	struct alert_input in = {.rules = core->estate->notify,
		.channels = &a->channels,
		.now_ms = now,
		.minute = week_minute(now)};
	struct expected_change *expected;
	int rc;

	snapshot_free(TAKE(a->briefed));
	forget_if_renamed(a);
	if (reader_problems(core->reader, &a->snap, e) ||
		(!a->loaded && store_get_alerts(core->store, &a->list, e)))
		return -1;
	add_notes(a);
	rc = store_get_expected(core->store, &expected, &in.expected_count, e);
	in.expected = expected;
	in.snap = a->snap;
	if (!rc) {
		alerts_decide(out, &a->list, &in);
		rc = store_output(a, out, &in, e);
	}
	expected_changes_free(expected, in.expected_count);
	return rc;
}

/*
 * Rerun the checks whose bad result is still hidden by `fail_after`, instead of waiting for the
 * next regular run. Return true if there are such checks.
 */
static bool recheck_suspects(struct alerts *a, int64_t now)
{
	int64_t due = now - a->core->estate->notify->confirm_ms, mono = clock_mono(a->core->clock);
	const struct finding **list = NULL;
	size_t count, n = 0, cap = 0;
	struct finding *all;
	struct err e;

	if (store_get_suspects(a->core->store, due - SUSPECT_MS, &all, &count, &e))
		log_line(a->core->log, LOG_LEVEL_ERROR, "notifications: %s", e.msg);
	for (size_t i = 0; mono >= a->suspects_ms && i < count; i++)
		if (all[i].at_ms <= due)
			*ARR_ADD(list, n, cap) = &all[i];
	if (n)
		a->suspects_ms = mono + IDLE_MS;
	sweep_recheck(a->core, list, n);
	findings_free(all, count);
	free(list);
	return count > 0;
}

/* Evaluate the alerts and queue messages. Return the milliseconds until the next run. */
static int64_t evaluate_alerts(struct alerts *a)
{
	int64_t now = clock_wall(a->core->clock), wait = RETRY_MS;
	struct alert_output out = {0};
	struct err e;

	a->loaded = !decide_and_store(a, &out, now, &e);
	a->busy = a->loaded && out.busy;
	if (a->loaded) {
		alert_list_mark_saved(&a->list);
		sweep_recheck(a->core, out.rechecks, out.recheck_count);
		a->busy |= recheck_suspects(a, now);
		if (a->on_alarms && out.alarm_count)
			a->on_alarms(a->core, a->snap, out.alarms, out.alarm_count);
		a->busy |= a->fillings.begun;
		wait = a->fillings.begun ? 0 : out.next_ms - now;
	} else {
		alert_list_finish(&a->list); /* storing failed, so reload the alerts next time */
		a->core->store_error = e;
		log_line(a->core->log, LOG_LEVEL_ERROR, "notifications: %s", e.msg);
	}
	alert_output_finish(&out);
	return wait;
}

static void on_timer(void *arg);

static void set_timer(struct alerts *a, int64_t at_ms)
{
	int64_t now = clock_mono(a->core->clock);

	loop_timer_del(a->timer);
	a->timer = loop_timer_add(a->core->loop, at_ms > now ? at_ms - now : 0, on_timer, a);
	a->timer_ms = at_ms;
}

static void on_timer(void *arg)
{
	struct alerts *a = arg;
	int64_t wait = a->core->estate ? evaluate_alerts(a) : IDLE_MS;

	a->timer = NULL;
	a->seq = store_seq(a->core->store);
	a->decided_ms = clock_mono(a->core->clock);
	if (wait < MIN_WAIT_MS)
		wait = MIN_WAIT_MS;
	set_timer(a, a->decided_ms + (wait < IDLE_MS ? wait : IDLE_MS));
}

void alerts_store_changed(struct alerts *a)
{
	if (a && a->seq != store_seq(a->core->store) && a->timer_ms > a->decided_ms + MIN_WAIT_MS)
		set_timer(a, a->decided_ms + MIN_WAIT_MS);
}

bool alerts_busy(const struct alerts *a)
{
	return a && (a->busy || a->seq != store_seq(a->core->store));
}

struct alerts *alerts_new(struct server_core *core, alarms_fn *fn)
{
	struct strs channels = {0};
	struct alerts *a;

	outbox_channels(core, &channels);
	if (!channels.n && !fn)
		return NULL;
	a = xcalloc(1, sizeof *a);
	*a = (struct alerts){.core = core,
		.on_alarms = fn,
		.channels = channels,
		.started_ms = clock_wall(core->clock)};
	set_timer(a, 0);
	return a;
}

void alerts_free(struct alerts *a)
{
	if (!a)
		return;
	loop_timer_del(a->timer);
	alert_list_finish(&a->list);
	snapshot_free(a->snap);
	snapshot_free(a->briefed);
	fillings_finish(&a->fillings);
	strs_finish(&a->channels);
	free(a);
}

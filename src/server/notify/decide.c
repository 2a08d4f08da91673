#include "config.h"

#include "server/notify/decide.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "config/notify_rules.h"
#include "model/outage.h"
#include "server/notify/compose.h"
#include "server/notify/items.h"

#define MINUTE_MS ((int64_t)60 * 1000)
#define REMIND_FIRST_MS (4 * 60 * MINUTE_MS)
#define REMIND_NEXT_MS (24 * 60 * MINUTE_MS)
#define EXPECTED_MAX_MS (30 * MINUTE_MS) /* longest that a running change can delay an alarm */
#define UNANSWERED_MS (10 * MINUTE_MS)
#define FLAP_WITHIN_MS (60 * MINUTE_MS)
#define KEEP_RESOLVED_MS (25 * 60 * MINUTE_MS)
#define FLAP_CALM_MS (30 * MINUTE_MS)
#define CHURN_MS (10 * MINUTE_MS) /* items that fail in turn for this long are an alarm too */
#define SPREAD_HOSTS 3 /* with alarms on this many hosts, a problem is taken to be spreading */

/* The alarms of one check and state. */
struct recent_alarms {
	int64_t last_ms;
	size_t hosts; /* how many hosts had one within `group_every` */
};

/* Problems that share a message. */
struct group {
	struct message message;
	const char *check; /* the check that the message is about; NULL if it may cover several */
	int64_t due_ms;
	struct problem **v;
	size_t n, cap;
};

struct round {
	const struct alert_input *in;
	struct alert_output *out;
	int64_t now;
	int64_t reminders_ms; /* time until which reminders wait for checks that are being rerun */
	bool quiet, reaches_nothing;
	struct strs confirmed[TREND_COUNT]; /* confirmed outages and emergencies */
	bool cluster[TREND_COUNT];	    /* true if a check of a cluster has a confirmed trend */
	struct recent_alarms (*recent)[FINDING_STATE_COUNT]; /* indexed by check and state */
	struct group *groups;
	size_t group_count, group_cap;
};

static int64_t later_time(int64_t a, int64_t b)
{
	return a > b ? a : b;
}

/* True if `at_ms` has passed. Otherwise schedule the next evaluation no later than `at_ms`. */
static bool is_due(struct round *r, int64_t at_ms)
{
	if (at_ms > r->now && at_ms < r->out->next_ms)
		r->out->next_ms = at_ms;
	return at_ms <= r->now;
}

/* ---- matching alerts with the current findings ---- */

static int by_name(const void *x, const void *y)
{
	const struct alert *a = x, *b = y;
	int c = strcmp(a->host, b->host);

	return c ? c : strcmp(a->check, b->check);
}

static void add_new_alerts(const struct round *r, struct alert_list *l)
{
	const struct snapshot *s = r->in->snap;
	size_t known = l->n;

	for (size_t i = 0; i < s->host_count; i++) {
		const struct snap_host *h = &s->hosts[i];

		for (size_t k = 0; h->state != FINDING_OK && k < h->finding_count; k++) {
			const struct finding *f = &s->findings[h->first_finding + k];
			struct alert a = {.host = f->host, .check = f->check};
			struct problem p;

			if (f->state == FINDING_OK ||
				(known && bsearch(&a, l->v, known, sizeof a, by_name)))
				continue;
			p = problem_describe(r->in, r->reaches_nothing, &a, h, f);
			if (problem_may_alarm(&p) || p.silenced)
				*ARR_ADD(l->v, l->n, l->cap) = (struct alert){
					.host = xstrdup(f->host), .check = xstrdup(f->check)};
		}
	}
	if (l->n > known)
		qsort(l->v, l->n, sizeof *l->v, by_name);
}

/* ---- confirming a change of state by a second result ---- */

/* Clamp times in the future, so that setting the clock back does not delay messages. */
static void limit_times(struct alert *a, int64_t now)
{
	int64_t *past[] = {&a->began_ms, &a->trend_ms, &a->confirmed_ms, &a->asked_ms,
		&a->alarm_ms[0], &a->alarm_ms[1], &a->alarm_ms[2]};
	int64_t latest = now + (a->emergency ? EMERGENCY_REMIND_MS : REMIND_NEXT_MS);

	for (size_t i = 0; i < sizeof past / sizeof *past; i++)
		if (*past[i] > now)
			*past[i] = now;
	if (a->remind_ms > latest)
		a->remind_ms = latest;
}

static void close_alert(struct alert *a)
{
	a->reported = FINDING_OK;
	a->emergency = a->flapping = false;
	a->remind_ms = 0;
	a->changed = true;
	strs_finish(&a->channels);
	free(a->outage);
	a->outage = NULL;
}

static void set_silenced(struct alert *a, bool silenced)
{
	a->changed |= a->silenced != silenced;
	a->silenced = silenced;
	free(a->note);
	a->note = NULL;
}

static void follow_trend(const struct round *r, struct problem *p)
{
	struct alert *a = p->alert;
	enum trend trend;

	if (p->state == FINDING_EXCEPTED && a->reported != FINDING_OK) {
		close_alert(a);
		p->outage = NULL; /* close_alert has freed the outage's name */
	}
	if (p->silenced || (!p->rule && a->reported == FINDING_OK))
		set_silenced(a, p->silenced);
	trend = problem_trend(p);
	if (trend == a->trend)
		return;
	if (a->reported == FINDING_OK && a->trend == TREND_NONE)
		a->began_ms = p->finding->since_ms;
	a->trend = trend;
	a->trend_ms = p->finding->at_ms;
	/* Another alarm has covered an old result, and the next may be about something else. */
	if (trend == TREND_WORSE && !a->silenced && a->trend_ms < r->now - r->in->rules->confirm_ms)
		a->trend_ms = r->now;
	a->confirmed_ms = a->asked_ms = 0;
	a->changed = true;
}

/*
 * True if the finding is from `at_ms` or later, or if the host is down and cannot give a newer
 * result. Otherwise have the check run again at `at_ms`.
 */
static bool has_result_from(struct round *r, const struct problem *p, int64_t at_ms)
{
	struct alert_output *out = r->out;
	struct alert *a = p->alert;

	if (!is_due(r, at_ms))
		return false;
	if (p->finding->at_ms >= at_ms || p->host_lost)
		return true;
	if (is_due(r, a->asked_ms + MINUTE_MS)) {
		*ARR_ADD(out->rechecks, out->recheck_count, out->recheck_cap) = p->finding;
		a->asked_ms = r->now;
		is_due(r, a->asked_ms + MINUTE_MS);
	}
	return false;
}

/* True if some items have recovered, but the finding is as bad as it was reported. */
static bool is_partly_resolved(const struct problem *p)
{
	return p->alert->trend == TREND_BETTER && p->state == p->alert->reported &&
	       p->items.recovered_ms;
}

/* Return when the trend began. If items make the trend, one of them must last by itself. */
static int64_t trend_start(const struct problem *p)
{
	const struct alert *a = p->alert;
	int64_t start = is_partly_resolved(p) ? p->items.recovered_ms : 0;

	if (a->trend == TREND_WORSE && (!p->finding->rules_fired || p->state == a->reported))
		start = p->items.failed_ms;
	return start > a->trend_ms + CHURN_MS ? a->trend_ms + CHURN_MS
					      : later_time(start, a->trend_ms);
}

static int64_t confirm_time(const struct round *r, const struct problem *p)
{
	const struct alert *a = p->alert;
	int64_t at = trend_start(p) + r->in->rules->confirm_ms;

	if (a->trend == TREND_EMERGENCY)
		return at < a->trend_ms + EMERGENCY_CONFIRM_MS ? at
							       : a->trend_ms + EMERGENCY_CONFIRM_MS;
	if (a->flapping && a->trend != TREND_WORSE)
		return later_time(at, a->trend_ms + FLAP_CALM_MS);
	if (p->change && p->change->until_ms > a->trend_ms + EXPECTED_MAX_MS)
		return later_time(at, a->trend_ms + EXPECTED_MAX_MS);
	return p->change ? later_time(at, p->change->until_ms) : at;
}

/* Return the cause that this problem may share with other hosts: an outage, or an emergency such as
 * lost quorum. Such problems confirm each other, so that one failure makes only one message. */
static const char *common_cause(const struct problem *p)
{
	return p->alert->trend == TREND_EMERGENCY ? p->alert->check : p->outage;
}

static void set_confirmed(const struct round *r, struct alert *a)
{
	a->confirmed_ms = r->now;
	a->changed = true;
}

static void confirm_trend(struct round *r, struct problem *p)
{
	struct alert *a = p->alert;
	const char *cause = common_cause(p);

	if (a->trend == TREND_WORSE || a->trend == TREND_EMERGENCY)
		p->change = problem_expected_change(r->in, a);
	/* The item that was confirmed may have recovered while the message waited. */
	if (trend_start(p) > a->trend_ms && a->confirmed_ms < confirm_time(r, p))
		a->confirmed_ms = 0;
	if (!a->confirmed_ms && has_result_from(r, p, confirm_time(r, p)))
		set_confirmed(r, a);
	if (a->confirmed_ms && cause && !strs_has(&r->confirmed[a->trend], cause))
		strs_add(&r->confirmed[a->trend], cause);
	r->cluster[a->trend] |=
		a->confirmed_ms && snapshot_has_role(r->in->snap, a->check, CHECK_CLUSTER);
}

/* A cluster's checks notice the loss of a node at different times, but make only one message. */
static bool joins_cluster(const struct round *r, const struct problem *p)
{
	const struct alert *a = p->alert;

	return p->of_cluster && r->cluster[a->trend] && !p->change && !a->flapping &&
	       !a->emergency &&
	       (a->trend == TREND_OK || (a->trend == TREND_WORSE && p->state != FINDING_UNKNOWN));
}

/* ---- reminding ---- */

static void plan_reminder(const struct round *r, const struct problem *p, int64_t in_ms)
{
	struct alert *a = p->alert;

	if (a->emergency)
		a->remind_ms = r->now + EMERGENCY_REMIND_MS;
	else if (a->reported == FINDING_CRIT || a->reported == FINDING_UNREACHABLE || a->outage)
		a->remind_ms = r->now + in_ms;
	else
		a->remind_ms = 0;
	a->changed = true;
}

static bool waits_for_briefing(const struct round *r, const struct problem *p)
{
	return r->quiet && p->rule->urgency == URGENCY_NORMAL;
}

/* A reminder needs a recent result: the server may have been stopped for days. */
static void check_reminder(struct round *r, struct problem *p)
{
	const struct alert *a = p->alert;

	if (!a->remind_ms || !is_due(r, a->remind_ms))
		return;
	if (!problem_may_alarm(p) || waits_for_briefing(r, p)) {
		plan_reminder(r, p, REMIND_FIRST_MS);
		return;
	}
	p->remind = has_result_from(r, p, r->now - 2 * MINUTE_MS);
	if (!p->remind) {
		r->reminders_ms = later_time(r->reminders_ms, a->asked_ms + EMERGENCY_CONFIRM_MS);
		r->out->busy = true;
	}
}

/* ---- grouping ---- */

static enum message_type type_of(const struct round *r, const struct problem *p)
{
	const struct alert *a = p->alert;

	if (is_partly_resolved(p))
		return MESSAGE_IMPROVED;
	if (a->trend == TREND_OK || a->trend == TREND_BETTER) {
		bool third = a->alarm_ms[FLAP_ALARMS - 1] > r->now - FLAP_WITHIN_MS;

		if (third && !a->flapping && !a->emergency)
			return MESSAGE_FLAPPING;
		return a->trend == TREND_OK ? MESSAGE_RESOLVED : MESSAGE_IMPROVED;
	}
	if (problem_is_emergency(p))
		return MESSAGE_EMERGENCY;
	return p->remind ? MESSAGE_REMINDER : MESSAGE_ALARM;
}

/* Choose the message's channels. With none, the problem appears only in the daily briefing. */
static void choose_channels(const struct round *r, const struct problem *p, struct message *m)
{
	const struct strs *all = r->in->channels;

	m->silent = p->alert->trend == TREND_OK || p->alert->trend == TREND_BETTER;
	for (size_t i = 0; m->silent && i < all->n; i++)
		if (strs_has(&p->alert->channels, all->v[i]))
			strs_add(&m->channels, all->v[i]);
	if (!m->silent && !waits_for_briefing(r, p))
		notify_rule_channels(&m->channels, p->rule, all);
}

static struct recent_alarms *recent_alarms(
	const struct round *r, const char *check, enum finding_state state)
{
	const struct snapshot *s = r->in->snap;
	const struct snap_check *c = snapshot_check(s, check);

	return &r->recent[c ? (size_t)(c - s->checks) : s->check_count][state];
}

static int64_t due_time(const struct round *r, const struct problem *p, enum message_type type)
{
	const struct notify_rules *rules = r->in->rules;
	const struct alert *a = p->alert;
	const struct recent_alarms *recent = recent_alarms(r, a->check, p->state);
	int64_t due = a->confirmed_ms + rules->group_wait_ms;

	if (p->remind) /* problems that were reported together share one reminder */
		return r->reminders_ms;
	if (!a->confirmed_ms) /* it only joins the message of its cluster */
		return INT64_MAX;
	if (type == MESSAGE_EMERGENCY)
		return r->now;
	if (a->trend != TREND_WORSE)
		return due;
	if (p->items.first_failure && recent->hosts < SPREAD_HOSTS)
		return due;
	return later_time(due, recent->last_ms + rules->group_every_ms);
}

static bool same_group(const struct group *a, const struct group *b)
{
	return a->message.type == b->message.type && str_eq(a->check, b->check) &&
	       strs_equal(&a->message.channels, &b->message.channels);
}

/* Add a problem to a shared message, which is sent as soon as any problem in it is due. */
static void join_group(struct round *r, struct problem *p)
{
	struct group own = {.message = {.type = type_of(r, p), .at_ms = r->now}}, *g = NULL;

	own.due_ms = due_time(r, p, own.message.type);
	if (own.message.type == MESSAGE_EMERGENCY ||
		(str_eq(p->alert->check, "reachable") && !joins_cluster(r, p)))
		own.check = p->alert->check;
	choose_channels(r, p, &own.message);
	for (size_t i = 0; !g && i < r->group_count; i++)
		g = same_group(&r->groups[i], &own) ? &r->groups[i] : NULL;
	if (g) {
		message_finish(&own.message);
	} else {
		g = ARR_ADD(r->groups, r->group_count, r->group_cap);
		*g = own;
	}
	if (own.due_ms < g->due_ms)
		g->due_ms = own.due_ms;
	*ARR_ADD(g->v, g->n, g->cap) = p;
}

/* ---- sending ---- */

static void note_state(const struct round *r, const struct problem *p, const struct message *m)
{
	struct alert *a = p->alert;
	char *outage = xstrdup(p->outage); /* copy the name, which may be freed below */

	if (finding_state_rank(p->state) > finding_state_rank(a->reported) && m->channels.n) {
		memmove(a->alarm_ms + 1, a->alarm_ms, sizeof a->alarm_ms - sizeof *a->alarm_ms);
		a->alarm_ms[0] = r->now;
	}
	strs_merge(&a->channels, &m->channels);
	if (p->items.first_failure) /* different items that fail in turn are not flapping */
		a->alarm_ms[1] = a->alarm_ms[2] = 0;
	a->reported = p->state;
	a->emergency = problem_is_emergency(p);
	a->flapping = false;
	free(a->outage);
	a->outage = outage;
	plan_reminder(r, p, p->remind ? REMIND_NEXT_MS : REMIND_FIRST_MS);
}

static void note_alarm(struct alert_output *out, const struct problem *p, const struct message *m)
{
	if ((m->type == MESSAGE_ALARM || m->type == MESSAGE_EMERGENCY) && !p->remind)
		*ARR_ADD(out->alarms, out->alarm_count, out->alarm_cap) =
			(struct alarm){.finding = p->finding,
				.state = p->state,
				.outage = xstrdup(p->outage),
				.has_new_item = p->items.failed_ms &&
						finding_state_rank(p->state) <=
							finding_state_rank(p->alert->reported),
				.began_ms = p->alert->began_ms,
				.seen_ms = p->alert->trend_ms};
}

static void note_sent(struct round *r, const struct problem *p, const struct message *m)
{
	struct alert *a = p->alert;

	a->confirmed_ms = a->asked_ms = 0;
	a->changed = true;
	if (m->type == MESSAGE_FLAPPING) {
		a->flapping = true;
		is_due(r, confirm_time(r, p));
		return;
	}
	if (m->type == MESSAGE_RESOLVED)
		close_alert(a);
	else
		note_state(r, p, m);
	a->trend = TREND_NONE;
	set_silenced(a, p->silenced);
}

static void send_group(struct round *r, struct group *g)
{
	struct alert_output *out = r->out;
	struct topic *topics = xcalloc(g->n, sizeof *topics);

	for (size_t i = 0; i < g->n; i++) {
		const struct problem *p = g->v[i];

		topics[i] = (struct topic){.finding = p->finding,
			.state = p->state,
			.outage = p->outage,
			.note = p->rule ? p->alert->note : NULL,
			.items = items_report(p, r->in),
			.partly_resolved = is_partly_resolved(p),
			.change = problem_change_to_name(p),
			.after = g->message.silent
					 ? NULL
					 : snapshot_change_before(r->in->snap, p->finding),
			.began_ms = p->state == FINDING_UNKNOWN ? p->finding->since_ms
								: p->alert->began_ms};
	}
	compose_message(&g->message, topics, g->n);
	for (size_t i = 0; i < g->n; i++)
		free(topics[i].items);
	free(topics);
	for (size_t i = 0; i < g->n; i++) {
		note_alarm(out, g->v[i], &g->message);
		note_sent(r, g->v[i], &g->message);
	}
	if (g->message.channels.n) {
		*ARR_ADD(out->messages, out->message_count, out->message_cap) = g->message;
		g->message = (struct message){0};
	}
}

/* ---- one evaluation of all alerts ---- */

/* An unknown result does not cancel a pending alarm: an overloaded host answers only at times. */
static bool awaits_answer(struct round *r, const struct problem *p)
{
	struct alert *a = p->alert;

	if (a->trend != TREND_WORSE || p->finding->state != FINDING_UNKNOWN || p->held ||
		problem_may_alarm(p) || a->trend_ms > r->now ||
		is_due(r, a->trend_ms + UNANSWERED_MS))
		return false;
	a->confirmed_ms = 0;
	has_result_from(r, p, p->finding->at_ms + MINUTE_MS);
	return true;
}

/* Compare an alert with its current finding. Return false if the finding no longer exists. */
static bool examine_alert(struct round *r, struct problem *p, struct alert *a)
{
	const struct finding *f = snapshot_finding(r->in->snap, a->host, a->check);
	struct recent_alarms *recent = recent_alarms(r, a->check, a->reported);

	if (!f)
		return false;
	*p = problem_describe(r->in, r->reaches_nothing, a, snapshot_host(r->in->snap, a->host), f);
	if (awaits_answer(r, p))
		return true;
	items_follow(p, r->in);
	follow_trend(r, p);
	limit_times(a, r->now);
	if (!a->emergency) {
		recent->last_ms = later_time(recent->last_ms, a->alarm_ms[0]);
		recent->hosts += a->alarm_ms[0] > r->now - r->in->rules->group_every_ms;
	}
	if (a->trend != TREND_NONE)
		confirm_trend(r, p);
	else
		check_reminder(r, p);
	return true;
}

static void send_due(struct round *r, struct problem *problems, size_t n)
{
	for (struct problem *p = problems; p < problems + n; p++) {
		struct alert *a = p->alert;
		const char *cause = a->confirmed_ms || a->flapping ? NULL : common_cause(p);

		if (cause && strs_has(&r->confirmed[a->trend], cause))
			set_confirmed(r, a);
		if (a->confirmed_ms || p->remind || joins_cluster(r, p))
			join_group(r, p);
	}
	for (size_t i = 0; i < r->group_count; i++) {
		if (is_due(r, r->groups[i].due_ms))
			send_group(r, &r->groups[i]);
		message_finish(&r->groups[i].message);
		free(r->groups[i].v);
	}
	free(r->groups);
}

/* Keep a resolved alert to detect flapping, and so that the briefing does not repeat it. */
static void conclude_alert(struct round *r, const struct problem *p)
{
	struct alert *a = p->alert;

	is_due(r, a->remind_ms);
	r->out->busy |= a->trend != TREND_NONE || (a->emergency && problem_may_alarm(p));
	a->over = a->reported == FINDING_OK && a->trend == TREND_NONE && !a->silenced &&
		  is_due(r, a->alarm_ms[0] + KEEP_RESOLVED_MS);
}

void alerts_decide(
	struct alert_output *out, struct alert_list *alerts, const struct alert_input *in)
{
	struct alert_input with_alerts = *in;
	struct round r = {.in = &with_alerts,
		.out = out,
		.now = in->now_ms,
		.quiet = notify_is_quiet(in->rules, in->minute),
		.reaches_nothing = outage_is_total(in->snap),
		.recent = xcalloc(in->snap->check_count + 1, sizeof *r.recent)};
	CLEANUP_FREE struct problem *problems = NULL;
	size_t n = 0;

	*out = (struct alert_output){.next_ms = INT64_MAX};
	with_alerts.alerts = alerts;
	add_new_alerts(&r, alerts);
	problems = xcalloc(alerts->n + 1, sizeof *problems);
	for (size_t i = 0; i < alerts->n; i++) {
		if (examine_alert(&r, &problems[n], &alerts->v[i]))
			n++;
		else
			alerts->v[i].over = true;
	}
	send_due(&r, problems, n);
	for (size_t i = 0; i < n; i++)
		conclude_alert(&r, &problems[i]);
	for (int i = 0; i < TREND_COUNT; i++)
		strs_finish(&r.confirmed[i]);
	free(r.recent);
}

void alert_output_finish(struct alert_output *out)
{
	for (size_t i = 0; i < out->message_count; i++)
		message_finish(&out->messages[i]);
	for (size_t i = 0; i < out->alarm_count; i++)
		free(out->alarms[i].outage);
	free(out->alarms);
	free(out->messages);
	free(out->rechecks);
	*out = (struct alert_output){0};
}

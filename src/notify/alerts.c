#include "config.h"

#include "notify/alerts.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/log.h"
#include "base/loop.h"
#include "base/mem.h"
#include "core/core.h"
#include "estate/intent.h"
#include "estate/notify_rules.h"
#include "model/hours.h"
#include "notify/decide.h"
#include "notify/outbox.h"
#include "store/alert.h"
#include "store/read.h"
#include "store/silence.h"
#include "sweep/sweep.h"

#define NEWS_MS 1000 /* between two decisions while a sweep writes */
#define RETRY_MS 10000
#define IDLE_MS 60000 /* rules depend on the hour, and the wall clock can jump */

struct alerts {
	struct server_core *core;
	struct strs channels;
	struct snapshot *snap;
	struct alert_list list;
	bool loaded; /* `list` is as in the store */
	bool busy;
	struct loop_timer *timer;
	int64_t timer_ms, decided_ms; /* monotonic */
	int64_t seq;		      /* of the store after the last decision */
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

/* One transaction: after a crash, a problem has both its message and its mark, or neither. */
static int store_output(struct alerts *a, const struct alert_output *out, struct err *e)
{
	struct store *store = a->core->store;
	int rc;

	if (store_begin(store, e))
		return -1;
	rc = store_put_alerts(store, &a->list, e);
	for (size_t i = 0; !rc && i < out->message_count; i++)
		rc = outbox_add(a->core, &out->messages[i], e);
	if (rc)
		store_rollback(store);
	return rc ? -1 : store_commit(store, e);
}

static int decide_and_store(struct alerts *a, struct alert_output *out, int64_t now, struct err *e)
{
	struct server_core *core = a->core;
	struct expected_change *expected;
	size_t n;
	int rc;

	if (reader_update(core->reader, &a->snap, SIZE_MAX, e) ||
		(!a->loaded && store_get_alerts(core->store, &a->list, e)))
		return -1;
	add_notes(a);
	rc = store_get_expected(core->store, &expected, &n, e);
	if (!rc)
		alerts_decide(out, &a->list,
			&(struct alert_input){.snap = a->snap,
				.rules = core->intent->notify,
				.channels = &a->channels,
				.expected = expected,
				.expected_count = n,
				.now_ms = now,
				.minute = week_minute(now)});
	expected_changes_free(expected, n);
	return rc ? -1 : store_output(a, out, e);
}

/* Returns the milliseconds until the next run. */
static int64_t run(struct alerts *a)
{
	int64_t now = clock_wall(a->core->clock), wait = RETRY_MS;
	struct alert_output out = {0};
	struct err e;

	a->loaded = !decide_and_store(a, &out, now, &e);
	a->busy = a->loaded && out.busy;
	if (a->loaded) {
		alert_list_settle(&a->list);
		sweep_recheck(a->core->sweep, out.rechecks, out.recheck_count);
		wait = out.next_ms - now;
	} else {
		alert_list_finish(&a->list); /* what it marks as reported is not in the outbox */
		log_line(a->core->log, LOG_LEVEL_ERROR, "notifications: %s", e.msg);
	}
	alert_output_finish(&out);
	return wait;
}

static void on_timer(void *arg);

static void schedule(struct alerts *a, int64_t at_ms)
{
	int64_t now = clock_mono(a->core->clock);

	loop_timer_del(a->timer);
	a->timer = loop_timer_add(a->core->loop, at_ms > now ? at_ms - now : 0, on_timer, a);
	a->timer_ms = at_ms;
}

static void on_timer(void *arg)
{
	struct alerts *a = arg;
	int64_t wait = a->core->intent ? run(a) : IDLE_MS;

	a->timer = NULL;
	a->seq = store_seq(a->core->store);
	a->decided_ms = clock_mono(a->core->clock);
	schedule(a, a->decided_ms + (wait < NEWS_MS ? NEWS_MS : wait < IDLE_MS ? wait : IDLE_MS));
}

void alerts_news(struct alerts *a)
{
	if (a && a->seq != store_seq(a->core->store) && a->timer_ms > a->decided_ms + NEWS_MS)
		schedule(a, a->decided_ms + NEWS_MS);
}

bool alerts_busy(const struct alerts *a)
{
	return a && (a->busy || a->seq != store_seq(a->core->store));
}

struct alerts *alerts_new(struct server_core *core)
{
	struct strs channels = {0};
	struct alerts *a;

	outbox_channels(core, &channels);
	if (!channels.n)
		return NULL;
	a = xcalloc(1, sizeof *a);
	*a = (struct alerts){.core = core, .channels = channels};
	schedule(a, 0);
	return a;
}

void alerts_free(struct alerts *a)
{
	if (!a)
		return;
	loop_timer_del(a->timer);
	alert_list_finish(&a->list);
	snapshot_free(a->snap);
	strs_finish(&a->channels);
	free(a);
}

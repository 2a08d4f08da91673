#include "config.h"

#include "server/notify/deliver/outbox.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/redact/redact.h"
#include "model/finding/channel.h"
#include "model/finding/message.h"
#include "server/notify/deliver/delivery.h"
#include "server/notify/deliver/document.h"
#include "store/findings/outbox.h"
#include "store/write.h"

#define RETRY_FIRST_MS 10000
#define RETRY_MAX_MS 600000
#define RETRY_REFUSED_MS 3600000
#define MERGE_AFTER_MS 300000
#define DAY_MS 86400000
#define DELAY_SHOWN_MS 300000 /* a requested delay beyond which a channel is shown as failed */
#define FAILURES_SHOWN 5      /* consecutive failures after which a channel is shown as failed */

struct sender {
	struct outbox *outbox;
	const struct notify_channel *channel;
	struct channel_status status;
	struct delivery *delivery, *test;
	struct loop_timer *timer;
	int64_t next_ms; /* monotonic time of the next delivery attempt */
	bool unsaved;	 /* true if the channel's delivery status has yet to be stored */
	bool delivered;	 /* true if the first queued message was delivered, but is still stored */
	bool reported;	 /* true once this channel's failure is reported on other channels */
	bool tested;	 /* true if the channel takes part in the current round of test messages */
	char *test_error;
};

struct outbox {
	struct server_core *core;
	struct sender *senders;
	size_t count;
	struct req *test; /* the request that waits for test messages; or NULL */
};

/* The outbox; NULL until outbox_start. */
CORE_PART(outbox_of, struct outbox *, NULL)

static void on_timer(void *arg);

static void wake_sender(struct sender *s, int64_t in_ms)
{
	loop_timer_del(s->timer);
	s->timer = loop_timer_add(s->outbox->core->loop, in_ms, on_timer, s);
}

/* ---- queueing ---- */

static char *make_document(const struct server_core *core, const struct message *m)
{
	CLEANUP_FREE char *estate = store_get(core->store, "estate");

	return document_write(m, estate, &redact_keyless);
}

/* Wake the sender. An emergency skips the retry delay, unless the service requested that delay. */
static void wake_for(struct sender *s, const struct message *m)
{
	bool asked = s->status.until_ms && str_empty(s->status.refused);

	if (m->type == MESSAGE_EMERGENCY && !asked)
		s->next_ms = clock_mono(s->outbox->core->clock);
	wake_sender(s, 0);
}

int outbox_add(struct server_core *core, const struct message *m, struct err *e)
{
	CLEANUP_FREE char *json = make_document(core, m);

	for (size_t i = 0; i < core->config.channel_count; i++) {
		const char *name = core->config.channels[i].name;

		if (m->channels.n && !strs_has(&m->channels, name))
			continue;
		if (store_outbox_add(core->store, name, json, e))
			return -1;
		if (*outbox_of(core))
			wake_for(&(*outbox_of(core))->senders[i], m);
	}
	return 0;
}

void outbox_channels(const struct server_core *core, struct strs *names)
{
	for (size_t i = 0; i < core->config.channel_count; i++)
		strs_add(names, core->config.channels[i].name);
}

/* ---- the status of a channel ---- */

static bool is_failing(const struct sender *s)
{
	return s->status.refused || s->status.failures >= FAILURES_SHOWN;
}

/* Count a long delay as many failures, so that the channel stays shown until it delivers. */
static void note_delay(struct sender *s, int64_t wait_ms)
{
	if (wait_ms > DELAY_SHOWN_MS && !is_failing(s))
		s->status.failures = FAILURES_SHOWN;
}

/* True if the other channels should know of a failure. If all are unreachable, the bastion's link
 * is down, and such reports would only arrive afterwards. */
static bool needs_report(const struct sender *s)
{
	const struct outbox *o = s->outbox;
	bool has_cause = s->reported || s->status.refused || s->status.until_ms;

	for (size_t i = 0; i < o->count; i++)
		has_cause |= !o->senders[i].status.failures;
	return has_cause && is_failing(s);
}

/* Report on the other channels that the channel of `s` has failed, or works again. */
static int report_channel_state(const struct sender *s, struct err *e)
{
	const struct outbox *o = s->outbox;
	const char *name = s->channel->name;
	bool failed = is_failing(s);
	CLEANUP(message_finish)
	struct message m = {.type = MESSAGE_CHANNEL,
		.state = failed ? FINDING_WARN : FINDING_OK,
		.silent = !failed,
		.at_ms = clock_wall(o->core->clock),
		.title = xasprintf("channel %s %s", name, failed ? "failed" : "works again")};

	if (failed)
		m.text = xasprintf("%s\nIts messages are kept. After the repair, run: opsdeck "
				   "doctor --channel=%s\n",
			s->status.error, name);
	*ARR_ADD(m.subjects, m.subject_count, m.subject_cap) =
		(struct message_subject){.host = xstrdup("(channel)"),
			.check = xstrdup(name),
			.summary = xstrdup(s->status.error),
			.state = m.state,
			.since_ms = m.at_ms};
	for (size_t i = 0; i < o->count; i++)
		if (&o->senders[i] != s)
			strs_add(&m.channels, o->senders[i].channel->name);
	return m.channels.n ? outbox_add(o->core, &m, e) : 0;
}

static int show_failures(const struct outbox *o, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	for (size_t i = 0; i < o->count; i++) {
		const struct sender *s = &o->senders[i];

		if (is_failing(s))
			buf_addf(&text, "%schannel %s: %s", text.len ? "; " : "", s->channel->name,
				s->status.error);
	}
	return store_set(o->core->store, "channel_error", text.data, e);
}

static int save_status(struct sender *s, struct err *e)
{
	struct store *store = s->outbox->core->store;
	bool failed = needs_report(s);

	if (!s->unsaved)
		return 0;
	if (store_begin(store, e))
		return -1;
	if ((s->delivered && store_outbox_remove(store, s->channel->name, 1, e)) ||
		store_put_channel(store, s->channel->name, &s->status, e) ||
		(s->reported != failed && report_channel_state(s, e)) ||
		show_failures(s->outbox, e) || store_commit(store, e)) {
		store_rollback(store);
		return -1;
	}
	s->unsaved = s->delivered = false;
	s->reported = failed;
	return 0;
}

static int64_t backoff(int failures)
{
	int64_t ms = RETRY_FIRST_MS;

	while (--failures > 0 && ms < RETRY_MAX_MS)
		ms *= 2;
	return ms < RETRY_MAX_MS ? ms : RETRY_MAX_MS;
}

static void note_failure(struct sender *s, const struct delivery_result *r)
{
	const struct server_core *core = s->outbox->core;
	int64_t wait_ms = r->retry_after_ms;

	if (!str_eq(s->status.error, r->error))
		log_line(core->log, LOG_LEVEL_WARN, "channel %s: %s", s->channel->name, r->error);
	str_set(&s->status.error, r->error);
	s->status.failures++;
	/* Until a delivery succeeds, remember which settings were refused; "" allows retries. */
	if (r->end == DELIVERY_REFUSED || s->status.refused)
		str_set(&s->status.refused, r->end == DELIVERY_REFUSED ? r->config_hash : "");
	note_delay(s, wait_ms);
	if (r->end == DELIVERY_REFUSED)
		wait_ms = RETRY_REFUSED_MS;
	s->status.until_ms = wait_ms ? clock_wall(core->clock) + wait_ms : 0;
	s->next_ms = clock_mono(core->clock) + (wait_ms ? wait_ms : backoff(s->status.failures));
}

static void note_result(struct sender *s, const struct delivery_result *r)
{
	if (r->end == DELIVERY_DONE) {
		channel_status_finish(&s->status);
		s->next_ms = clock_mono(s->outbox->core->clock);
	} else {
		note_failure(s, r);
	}
	s->unsaved = true;
	(void)!save_status(s, NULL); /* a failed write is retried and logged later */
	wake_sender(s, 0);
}

/* ---- sending ---- */

static int replace_queue(
	struct store *store, const char *channel, const struct strs *queue, struct err *e)
{
	int rc;

	if (store_begin(store, e))
		return -1;
	rc = store_outbox_remove(store, channel, -1, e);
	for (size_t i = 0; i < queue->n && !rc; i++)
		rc = store_outbox_add(store, channel, queue->v[i], e);
	return store_end(store, rc, e);
}

/* Merge a backlog into a digest. Store the digest before sending, so the id survives a crash. */
static int merge_queue(const struct sender *s, struct err *e)
{
	const struct server_core *core = s->outbox->core;
	CLEANUP(strs_finish) struct strs queue = {0}, merged = {0};

	if (store_outbox_read(core->store, s->channel->name, -1, &queue, e))
		return -1;
	if (queue.n > 1 && clock_wall(core->clock) - document_time(queue.v[0]) >= MERGE_AFTER_MS)
		documents_merge(&merged, &queue);
	if (merged.n && merged.n < queue.n)
		return replace_queue(core->store, s->channel->name, &merged, e);
	return 0;
}

/*
 * Return the time to wait before trying a channel. A channel that refused a message is retried when
 * the configuration changes, and also hourly, since a proxy's 404 can be temporary. Discord gets no
 * hourly retries, because it blocks addresses that keep trying a dead URL.
 */
static int64_t time_to_wait(const struct sender *s)
{
	int64_t left = s->next_ms - clock_mono(s->outbox->core->clock);
	bool repaired;
	CLEANUP_FREE char *hash = NULL;

	if (str_empty(s->status.refused))
		return left;
	hash = delivery_config_hash(s->channel);
	repaired = !str_eq(hash, s->status.refused);
	return repaired || (left <= 0 && s->channel->type != CHANNEL_DISCORD) ? 0 : RETRY_FIRST_MS;
}

static void on_result(void *arg, const struct delivery_result *r)
{
	struct sender *s = arg;

	s->delivery = NULL;
	s->delivered = r->end == DELIVERY_DONE;
	note_result(s, r);
}

static int send_next(struct sender *s, struct err *e)
{
	struct server_core *core = s->outbox->core;
	int64_t wait_ms = time_to_wait(s);
	CLEANUP(strs_finish) struct strs first = {0};
	int rc;

	if (save_status(s, e) || (s->status.failures && merge_queue(s, e)))
		return -1;
	rc = store_outbox_read(core->store, s->channel->name, 1, &first, e);
	if (first.n && wait_ms > 0)
		wake_sender(s, wait_ms);
	else if (first.n)
		s->delivery = delivery_start(core, s->channel, first.v[0], on_result, s);
	return rc;
}

static void on_timer(void *arg)
{
	struct sender *s = arg;
	struct err e;

	s->timer = NULL;
	if (s->delivery || !send_next(s, &e))
		return;
	log_line(s->outbox->core->log, LOG_LEVEL_ERROR, "outbox: %s", e.msg);
	wake_sender(s, RETRY_FIRST_MS);
}

bool outbox_keeps_server(const struct server_core *core, int64_t idle_ms)
{
	const struct outbox *o = *outbox_of(core);

	/* A channel with queued messages always has a retry timer or a running delivery. */
	for (size_t i = 0; o && i < o->count && idle_ms < DAY_MS; i++)
		if (o->senders[i].timer || o->senders[i].delivery)
			return true;
	return false;
}

/* ---- test messages ---- */

static void answer_test(struct outbox *o)
{
	struct doc *d = doc_new_map(), *list = doc_new_list();
	struct req *r = o->test;

	for (size_t i = 0; i < o->count; i++) {
		struct doc *row;

		if (!o->senders[i].tested)
			continue;
		row = doc_new_map();
		doc_set_str(row, "name", o->senders[i].channel->name);
		doc_set_str(row, "error", o->senders[i].test_error);
		doc_push(list, row);
	}
	doc_set(d, "channels", list);
	o->test = NULL;
	req_answer(r, d);
}

static void on_test_result(void *arg, const struct delivery_result *r)
{
	struct sender *s = arg;

	s->test = NULL;
	str_set(&s->test_error, r->error);
	if (r->end != DELIVERY_LATER)
		note_result(s, r);
	for (size_t i = 0; i < s->outbox->count; i++)
		if (s->outbox->senders[i].test)
			return;
	answer_test(s->outbox);
}

static void start_test(struct sender *s, struct req *r)
{
	CLEANUP(message_finish)
	struct message m = {.type = MESSAGE_TEST,
		.at_ms = clock_wall(r->core->clock),
		.title = xstrdup("test message"),
		.text = xasprintf("%s tested the channel %s.\n", r->user, s->channel->name)};
	CLEANUP_FREE char *json = make_document(r->core, &m);

	s->outbox->test = r;
	s->test = delivery_start(r->core, s->channel, json, on_test_result, s);
}

/* Send unqueued test messages. Request: {id?: CHANNEL}. Response: {channels: [{name, error}]}. */
int handle_notify_test(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *name = doc_get_str(r->args, "id", NULL);
	struct outbox *o = *outbox_of(core);

	if (o->test) {
		err_set(e, ERR_BUSY,
			"another test of the channels is running; try again in a moment");
		req_fail(r, e);
		return 0;
	}
	for (size_t i = 0; i < o->count; i++) {
		o->senders[i].tested = !name || str_eq(name, o->senders[i].channel->name);
		if (o->senders[i].tested)
			start_test(&o->senders[i], r);
	}
	if (o->test)
		return 0;
	return err_set(e, ERR_MISSING,
		"the server has no channel%s%s: add it to %s%s, then run `%s`", name ? " " : "",
		name ? name : "", core->paths.config ? core->paths.config : core->paths.state,
		core->paths.config ? "" : "/serve.yml",
		core->on_demand ? "opsdeck server stop" : "sudo opsdeck setup");
}

/* ---- starting and stopping ---- */

/* Warn the other channels if a removed channel had undelivered messages, which are now lost. */
static int report_removed(struct server_core *core, const char *name, struct err *e)
{
	CLEANUP(message_finish)
	struct message m = {.type = MESSAGE_CHANNEL,
		.state = FINDING_WARN,
		.at_ms = clock_wall(core->clock),
		.title = xasprintf("channel %s was removed with undelivered messages", name),
		.text = xstrdup("To see the open problems, run: opsdeck briefing\n")};
	CLEANUP(strs_finish) struct strs first = {0};
	int rc = store_outbox_read(core->store, name, 1, &first, e);

	if (first.n)
		rc = outbox_add(core, &m, e);
	return rc;
}

static int drop_removed_channels(struct server_core *core, struct err *e)
{
	CLEANUP(strs_finish) struct strs stored = {0}, listed = {0};

	if (store_outbox_channels(core->store, &stored, e))
		return -1;
	outbox_channels(core, &listed);
	for (size_t i = 0; i < stored.n; i++) {
		if (strs_has(&listed, stored.v[i]))
			continue;
		log_line(core->log, LOG_LEVEL_WARN,
			"channel %s is no longer in serve.yml: dropping its messages", stored.v[i]);
		if (report_removed(core, stored.v[i], e) ||
			store_outbox_remove(core->store, stored.v[i], -1, e) ||
			store_put_channel(core->store, stored.v[i], &(struct channel_status){0}, e))
			return -1;
	}
	return 0;
}

int outbox_start(struct server_core *core, struct err *e)
{
	struct outbox *o = *outbox_of(core) = xcalloc(1, sizeof *o);

	o->core = core;
	o->count = core->config.channel_count;
	o->senders = xcalloc(o->count + 1, sizeof *o->senders);
	for (size_t i = 0; i < o->count; i++) {
		struct sender *s = &o->senders[i];
		int64_t left;

		*s = (struct sender){.outbox = o, .channel = &core->config.channels[i]};
		if (store_get_channel(core->store, s->channel->name, &s->status, e))
			return -1;
		left = s->status.until_ms - clock_wall(core->clock);
		/* No delay is longer than an hour, unless the clock was set back. */
		s->next_ms = clock_mono(core->clock) + (left <= RETRY_REFUSED_MS ? left : 0);
		s->reported = is_failing(s);
		wake_sender(s, 0);
	}
	return drop_removed_channels(core, e) ? -1 : show_failures(o, e);
}

void outbox_stop(struct server_core *core)
{
	CLEANUP_FREE struct outbox *o = *outbox_of(core);

	if (!o)
		return;
	for (size_t i = 0; i < o->count; i++) {
		struct sender *s = &o->senders[i];

		delivery_cancel(s->delivery);
		delivery_cancel(s->test);
		loop_timer_del(s->timer);
		channel_status_finish(&s->status);
		free(s->test_error);
	}
	free(o->senders);
	*outbox_of(core) = NULL;
}

#include "config.h"

#include "server/notify/watchdog.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "config/notify_rules.h"
#include "model/finding/channel.h"
#include "model/finding/message.h"
#include "server/notify/deliver/delivery.h"
#include "server/notify/deliver/document.h"
#include "server/sweep/sweep.h"

#define TICK_MS 5000
#define RETRY_MS 30000
#define REMIND_MS ((int64_t)4 * 3600 * 1000)
#define NO_FLEET_MS 300000 /* how long a new server may lack a fleet.yml without an alarm */
#define FULL_BYTES (1 << 20)
#define HOSTS_NAMED 10

enum own_fault { FAULT_NONE, FAULT_CHECK, FAULT_OVERDUE, FAULT_NO_FLEET, FAULT_STORE };

static const char *const titles[] = {
	[FAULT_NONE] = "resolved: opsdeck is watching again",
	[FAULT_CHECK] = "crit: a check cannot be loaded, and does not run",
	[FAULT_OVERDUE] = "crit: checks are overdue",
	[FAULT_NO_FLEET] = "crit: opsdeck is watching nothing",
	[FAULT_STORE] = "crit: opsdeck cannot store its findings",
};

struct recipient {
	struct server_core *core;
	const struct notify_channel *channel;
	struct delivery *delivery;
	int64_t next_ms; /* earliest time of the next delivery attempt */
	bool pending, tried;
};

/* All times in this struct are from the monotonic clock. */
struct watchdog {
	struct server_core *core;
	struct loop_timer *timer;
	struct recipient *recipients; /* the delivery state of each channel */
	char *document;		      /* the latest message about opsdeck's own health */
	enum own_fault reported;
	int64_t started_ms, reported_ms;
	int64_t fault_ms;   /* when a failure of opsdeck itself was last seen */
	int64_t overdue_ms; /* time since which checks are overdue; 0 if none are */
};

/* Return the worst current failure of opsdeck itself, with a description in `text`. */
static enum own_fault find_fault(struct buf *text, struct watchdog *w, int64_t now)
{
	const struct server_core *core = w->core;
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (core->store_error.code) {
		buf_addf(text,
			"%s\nProblems of hosts are not reported. On the bastion, check the disk "
			"that holds %s.\n",
			core->store_error.msg, core->paths.state);
		return FAULT_STORE;
	}
	if (!core->estate && now - w->started_ms >= NO_FLEET_MS) {
		buf_adds(text, "No accepted fleet.yml is in force. Run: opsdeck repo validate\n");
		return FAULT_NO_FLEET;
	}
	sweep_overdue(core->sweep, &hosts);
	if (!hosts.n || !w->overdue_ms)
		w->overdue_ms = hosts.n ? now : 0;
	/* Delay the alarm about overdue checks, so that a suspended bastion can catch up. */
	if (!hosts.n || now - w->overdue_ms < core->estate->notify->confirm_ms) {
		strs_finish(&hosts);
		if (!core->estate || !core->estate->problem.code)
			return FAULT_NONE;
		buf_addf(text, "%s\n", core->estate->problem.msg);
		return FAULT_CHECK;
	}
	for (size_t i = 0; i < hosts.n && i < HOSTS_NAMED; i++)
		buf_addf(text, "%s%s", i ? ", " : "Not checked on time: ", hosts.v[i]);
	if (hosts.n > HOSTS_NAMED)
		buf_addf(text, " and %zu more", hosts.n - HOSTS_NAMED);
	buf_adds(text, "\nCheck the bastion's load, and `sweep` in fleet.yml.\n");
	return FAULT_OVERDUE;
}

static void report_fault(struct watchdog *w, enum own_fault fault, const char *text, int64_t now)
{
	const struct server_core *core = w->core;
	const struct redact redact = core_redact(core);
	CLEANUP(message_finish)
	struct message m = {.type = fault ? MESSAGE_ALARM : MESSAGE_RESOLVED,
		.state = fault ? FINDING_CRIT : FINDING_OK,
		.silent = !fault,
		.at_ms = clock_wall(core->clock),
		.title = xstrdup(titles[fault]),
		.text = xstrdup(text)};

	free(w->document);
	w->document =
		document_write(&m, core->estate ? core->estate->fleet->estate : NULL, &redact);
	w->reported = fault;
	w->reported_ms = now;
	for (size_t i = 0; i < core->config.channel_count; i++) {
		struct recipient *r = &w->recipients[i];

		r->pending = true;
		r->tried = false;
	}
}

static void on_result(void *arg, const struct delivery_result *result)
{
	struct recipient *r = arg;

	r->delivery = NULL;
	r->tried = !r->pending;
	if (result->error)
		log_line(r->core->log, LOG_LEVEL_WARN, "channel %s: %s", r->channel->name,
			result->error);
	if (result->end != DELIVERY_LATER)
		return;
	r->pending = true;
	r->next_ms = clock_mono(r->core->clock) +
		     (result->retry_after_ms ? result->retry_after_ms : RETRY_MS);
}

static void tick(void *arg)
{
	struct watchdog *w = arg;
	struct server_core *core = w->core;
	int64_t now = clock_mono(core->clock);
	struct buf text = {0};
	enum own_fault fault = find_fault(&text, w, now);
	bool calm;

	if (fault)
		w->fault_ms = now;
	/* Wait before reporting recovery: on a nearly full disk, only some writes fail. */
	calm = core->estate && now - w->fault_ms >= core->estate->notify->confirm_ms;
	if (fault > w->reported || (fault && now - w->reported_ms >= REMIND_MS) ||
		(w->reported && calm))
		report_fault(w, fault, buf_str(&text), now);
	buf_finish(&text);
	for (size_t i = 0; i < core->config.channel_count; i++) {
		struct recipient *r = &w->recipients[i];

		if (!r->pending || r->delivery || now < r->next_ms)
			continue;
		r->pending = false;
		r->delivery = delivery_start(core, r->channel, w->document, on_result, r);
	}
	w->timer = loop_timer_add(core->loop, TICK_MS, tick, w);
}

bool watchdog_is_busy(const struct watchdog *w)
{
	for (size_t i = 0; w && w->document && i < w->core->config.channel_count; i++)
		if (!w->recipients[i].tried)
			return true;
	return w && w->core->store_error.code && w->reported != FAULT_STORE;
}

struct watchdog *watchdog_new(struct server_core *core)
{
	struct watchdog *w;

	if (!core->config.channel_count)
		return NULL;
	w = xcalloc(1, sizeof *w);
	*w = (struct watchdog){.core = core, .started_ms = clock_mono(core->clock)};
	w->recipients = xcalloc(core->config.channel_count, sizeof *w->recipients);
	for (size_t i = 0; i < core->config.channel_count; i++)
		w->recipients[i] =
			(struct recipient){.core = core, .channel = &core->config.channels[i]};
	w->timer = loop_timer_add(core->loop, 0, tick, w);
	return w;
}

void watchdog_free(struct watchdog *w)
{
	if (!w)
		return;
	for (size_t i = 0; i < w->core->config.channel_count; i++)
		delivery_cancel(w->recipients[i].delivery);
	loop_timer_del(w->timer);
	free(w->recipients);
	free(w->document);
	free(w);
}

/*
 * True if the full disk should be reported now. systemd and cron keep restarting the server, so the
 * messages are limited by the mtime of an empty file, which needs no space.
 */
static bool claim_report(const struct server_core *core)
{
	CLEANUP_FREE char *path = path_join(core->paths.state, "full-reported");
	struct stat st;
	int fd = -1;

	if (stat(path, &st) ||
		llabs(clock_wall(core->clock) - (int64_t)st.st_mtime * 1000) >= REMIND_MS)
		fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
	return fd >= 0 && !close(fd);
}

void watchdog_failed_start(const struct server_core *core, const struct err *why)
{
	struct server_core bare = {.clock = core->clock,
		.log = core->log,
		.paths = core->paths,
		.config = core->config};
	struct watchdog *w;
	struct statvfs fs;

	if (!core->config.channel_count || why->code == ERR_BUSY ||
		statvfs(core->paths.state, &fs) ||
		(uint64_t)fs.f_bavail * fs.f_frsize >= FULL_BYTES || !claim_report(core))
		return;
	/* Use a random redaction key, since estate.key may not have been read yet. */
	random_bytes(bare.estate_key, sizeof bare.estate_key);
	err_set(&bare.store_error, why->code, "The disk is full, and the server cannot start: %s",
		why->msg);
	bare.loop = loop_new(core->clock);
	w = watchdog_new(&bare);
	while (watchdog_is_busy(w) && loop_step(bare.loop, -1))
		continue;
	watchdog_free(w);
	loop_free(bare.loop);
}

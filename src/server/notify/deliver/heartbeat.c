#include "config.h"

#include "server/notify/deliver/heartbeat.h"

#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/state/core.h"
#include "model/finding/channel.h"
#include "server/notify/deliver/delivery.h"

#define PAUSE_MS 12000 /* pause between pings; Healthchecks.io accepts five a minute */
#define TRIES 3

struct heartbeat {
	struct server_core *core;
	struct notify_channel channel;
	struct delivery *delivery;
	struct loop_timer *pause;
	int64_t sweeps_seen;
	int tries_left;	     /* remaining attempts to send the current heartbeat ping */
	int64_t sweeps_sent; /* number of finished sweeps when the current heartbeat ping began */
	bool failing;
};

/* The heartbeat's state; NULL before the first ping. */
CORE_PART(heartbeat_of, struct heartbeat *, NULL)

static void on_pause_over(void *arg)
{
	struct heartbeat *d = arg;

	d->pause = NULL;
}

static void on_result(void *arg, const struct delivery_result *r)
{
	struct heartbeat *d = arg;

	d->delivery = NULL;
	if (r->error && !d->failing)
		log_line(d->core->log, LOG_LEVEL_WARN, "heartbeat: %s", r->error);
	d->failing = r->error;
	if (d->sweeps_sent == d->sweeps_seen)
		d->tries_left = r->end == DELIVERY_LATER ? d->tries_left - 1 : 0;
	d->pause = loop_timer_add(d->core->loop, PAUSE_MS, on_pause_over, d);
}

static struct heartbeat *heartbeat_new(struct server_core *core)
{
	struct heartbeat *d = xcalloc(1, sizeof *d);

	d->core = core;
	d->channel.type = CHANNEL_PROGRAM;
	strs_add(&d->channel.run, core->paths.self);
	strs_add(&d->channel.run, "post");
	strs_add(&d->channel.run, "ping");
	strs_add(&d->channel.run, core->config.heartbeat);
	return d;
}

void heartbeat_send(struct server_core *core)
{
	struct heartbeat *d = *heartbeat_of(core);

	if (!core->config.heartbeat)
		return;
	if (!d)
		d = *heartbeat_of(core) = heartbeat_new(core);
	if (d->sweeps_seen != core->sweeps_stored)
		d->tries_left = TRIES;
	d->sweeps_seen = core->sweeps_stored;
	if (!d->tries_left || d->delivery || d->pause)
		return;
	d->sweeps_sent = d->sweeps_seen;
	d->delivery = delivery_start(core, &d->channel, "", on_result, d);
}

bool heartbeat_is_busy(const struct server_core *core)
{
	return *heartbeat_of(core) && (*heartbeat_of(core))->tries_left;
}

void heartbeat_stop(struct server_core *core)
{
	CLEANUP_FREE struct heartbeat *d = *heartbeat_of(core);

	if (!d)
		return;
	delivery_cancel(d->delivery);
	loop_timer_del(d->pause);
	notify_channel_finish(&d->channel);
	*heartbeat_of(core) = NULL;
}

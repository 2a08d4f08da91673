/*
 * src/server/notify/ decides when a finding becomes a message (read decide.h next), and raises
 * alarms about opsdeck itself (watchdog.h). Whenever the store changes, this module passes the
 * findings to decide.h, stores the resulting messages in the outbox (deliver/outbox.h) and has the
 * sweep run any requested rechecks. The module also sends the daily briefing, and says which
 * proposals wait (waiting_proposals.h).
 */
#ifndef OPSDECK_SERVER_NOTIFY_ALERTS_H
#define OPSDECK_SERVER_NOTIFY_ALERTS_H

#include <stddef.h>

struct alarm;
struct alerts;
struct server_core;
struct snapshot;

/* Called with new alarms once their messages are queued. The callee must not keep the pointers. */
typedef void alarms_fn(struct server_core *core, const struct snapshot *problems,
	const struct alarm *alarms, size_t n);

/* Start alerting. Return NULL, which the other functions accept, if no channel or callback would
 * receive the alarms. */
struct alerts *alerts_new(struct server_core *core, alarms_fn *fn);
void alerts_free(struct alerts *a);
/* Schedule a check for new alerts if the store has changed. */
void alerts_store_changed(struct alerts *a);
/* True while a problem awaits confirmation by a second run, or an emergency is not silenced. */
bool alerts_busy(const struct alerts *a);

#endif

/*
 * Decides which messages go out, and when. It uses no clock, store or network: alerts.h does that.
 *
 * Each finding is compared with what was last reported about it. A difference, its trend, must be
 * confirmed by a later result; then it waits briefly for others that can share its message. A trend
 * that ends before that is forgotten. So whatever holds messages back (a silence, a host that is
 * down, a stopped server) leaves no backlog: afterwards only the difference is reported.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DECIDE_H
#define OPSDECK_SERVER_NOTIFY_DECIDE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/finding/alert.h"
#include "model/finding/message.h"
#include "server/notify/problem.h"

#define EMERGENCY_CONFIRM_MS 20000
#define EMERGENCY_REMIND_MS ((int64_t)15 * 60 * 1000)

/* A new or worse problem, even one for which no message is sent because of quiet hours. */
struct alarm {
	const struct finding *finding; /* the alarm's finding; owned by the snapshot */
	enum finding_state state;
	char *outage; /* the host or switch whose failure caused the alarm; or NULL */
	bool has_new_item;
	int64_t began_ms, seen_ms; /* when the problem began, and when it got worse */
};

struct alert_output {
	struct alarm *alarms;
	size_t alarm_count, alarm_cap;
	struct message *messages;
	size_t message_count, message_cap;
	const struct finding **rechecks; /* findings of the snapshot to check again now */
	size_t recheck_count, recheck_cap;
	int64_t next_ms; /* when alerts must next be evaluated; INT64_MAX if never */
	bool busy;	 /* a message may be due within minutes: the server should not exit */
};

/* Decide which messages to send, and update the alerts. The caller must store both together, call
 * alert_list_mark_saved before the next decision, and finish *out. */
void alerts_decide(
	struct alert_output *out, struct alert_list *alerts, const struct alert_input *in);
void alert_output_finish(struct alert_output *out);

#endif

/*
 * Decides which messages go out, and when; alerts.h handles the clock, store and network. Each
 * finding is compared with the state last reported. A difference, called a trend, must be confirmed
 * by a later result, and then waits briefly to share a message with other trends. A trend that ends
 * sooner is forgotten. So whatever holds messages back (a silence, a host that is down, a stopped
 * server) leaves no backlog: afterwards only the difference is reported.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DECIDE_H
#define OPSDECK_SERVER_NOTIFY_DECIDE_H

#include <stddef.h>
#include <stdint.h>

#include "model/finding/alert.h"
#include "model/finding/message.h"
#include "server/notify/problem.h"

#define EMERGENCY_CONFIRM_MS 20000
#define EMERGENCY_REMIND_MS ((int64_t)15 * 60 * 1000)

/* A new or worse problem, even if quiet hours suppress the message. */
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
	const struct finding **rechecks; /* findings whose checks must run again now */
	size_t recheck_count, recheck_cap;
	int64_t next_ms; /* when alerts must next be evaluated; INT64_MAX if never */
	bool busy;	 /* true if the server should stay, as a message may soon be due */
};

/* Decide which messages to send, and update the alerts. The caller must store both together, call
 * alert_list_mark_saved before the next decision, and finish *out. */
void alerts_decide(
	struct alert_output *out, struct alert_list *alerts, const struct alert_input *in);
void alert_output_finish(struct alert_output *out);

#endif

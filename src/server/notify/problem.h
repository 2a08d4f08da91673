/* Compare a finding with what was last reported about it. decide.c adds timing and grouping. */
#ifndef OPSDECK_SERVER_NOTIFY_PROBLEM_H
#define OPSDECK_SERVER_NOTIFY_PROBLEM_H

#include <stddef.h>
#include <stdint.h>

#include "model/finding/alert.h"

struct notify_rules;
struct snap_host;
struct snapshot;

/* The input for deciding on alerts. All pointers are borrowed. */
struct alert_input {
	const struct snapshot *snap;
	const struct notify_rules *rules;
	const struct strs *channels;
	const struct alert_list *alerts;	/* alerts_decide sets this */
	const struct expected_change *expected; /* expected changes, sorted by host and end time */
	size_t expected_count;
	int64_t now_ms;
	int minute; /* the current local time, as a minute of the week */
};

/* An alert and the current facts about the alert's finding. All pointers are borrowed. */
struct problem {
	struct alert *alert;
	const struct finding *finding;
	const struct notify_rule *rule; /* the notification rule; NULL if nothing needs reporting */
	const struct expected_change *change;
	enum finding_state state; /* the finding's state, as a notification would report it */
	const char *outage;
	/* What has yet to be reported about the finding's items; see items.h. */
	struct {
		int64_t failed_ms, recovered_ms; /* the oldest failure and recovery; 0: none */
		bool first_failure; /* true if an item fails that has had no alarm lately */
	} items;
	bool host_lost;	 /* true if the host is down, so the check cannot run again */
	bool of_cluster; /* true if the loss of a cluster's member can cause this problem */
	bool silenced, held, remind;
};

/* Gather the facts for alerting on a finding. Set `reaches_nothing` if all hosts are down. */
struct problem problem_describe(const struct alert_input *in, bool reaches_nothing, struct alert *a,
	const struct snap_host *h, const struct finding *f);
/* The alarm of a broken application covers what other checks say about its containers, and their
 * drift: for at most a day, and not while it is silenced. List those items of the finding, and
 * return true if it has no other problem. */
bool problem_list_covered(struct strs *out, const struct alert_input *in, const struct finding *f);
bool problem_is_emergency(const struct problem *p);
bool problem_may_alarm(const struct problem *p);
enum trend problem_trend(const struct problem *p);
/* Return the newest change that was in progress when the finding got worse, or NULL. */
const struct expected_change *problem_expected_change(
	const struct alert_input *in, const struct alert *a);
/* Return p->change if a message may name it, or NULL. A proposal that runs programs delays all
 * alarms of its host, but is named for drift only if the store blames it too. */
const struct expected_change *problem_change_to_name(const struct problem *p);

#endif

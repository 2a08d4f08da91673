/*
 * Compares one finding with what was reported about it. decide.c adds the timing and the grouping.
 */
#ifndef OPSDECK_SERVER_NOTIFY_PROBLEM_H
#define OPSDECK_SERVER_NOTIFY_PROBLEM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/finding/alert.h"
#include "model/finding/cause.h"

struct notify_rules;
struct snap_host;
struct snapshot;

/* All borrowed. */
struct alert_input {
	const struct snapshot *snap;
	const struct notify_rules *rules;
	const struct strs *channels;
	const struct expected_change *expected; /* sorted by host, then by their end */
	size_t expected_count;
	int64_t now_ms;
	int minute; /* week_minute of now_ms */
};

/* An alert with the current facts about its finding. All borrowed. */
struct problem {
	struct alert *alert;
	const struct finding *finding;
	const struct notify_rule *rule; /* NULL if there is nothing to report */
	const struct expected_change *change;
	enum finding_state state; /* to report */
	const char *outage;
	/* An item that became crit, or has drifted, since the finding was reported; or empty. */
	char new_item[CAUSE_NAME_MAX];
	bool host_lost; /* it cannot be checked again */
	bool silenced, held, remind;
};

/* `f` is a finding of `h`; `reaches_nothing` is from outage_is_total. */
struct problem problem_describe(const struct alert_input *in, bool reaches_nothing, struct alert *a,
	const struct snap_host *h, const struct finding *f);
bool problem_is_emergency(const struct problem *p);
bool problem_may_alarm(const struct problem *p);
enum trend problem_trend(const struct problem *p);
/* Note in the alert that the finding's items were reported at this time. */
void problem_note_items(const struct problem *p, int64_t now_ms);

#endif

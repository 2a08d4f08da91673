/*
 * The notifications sent and pending for a finding (see server/notify/decide.h), and the periods in
 * which state changes are expected. Times are wall-clock times; 0 means "none".
 */
#ifndef OPSDECK_MODEL_FINDING_ALERT_H
#define OPSDECK_MODEL_FINDING_ALERT_H

#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/finding/finding.h"

/* How a finding has changed since its last notification. */
enum trend {
	TREND_NONE,
	TREND_WORSE,
	TREND_EMERGENCY,
	TREND_AGAIN, /* the problem persists after a silence or flapping has ended */
	TREND_BETTER,
	TREND_OK,
	TREND_COUNT
};

#define FLAP_ALARMS 3

/* A crit item of a finding, or a file or line that has drifted; see server/notify/items.h. */
struct alert_item {
	char *name;
	bool failing, reported; /* whether it fails by the last result, and by the last message */
	int64_t since_ms;	/* when `failing` last changed */
	int64_t budget_ms;	/* when the item's budget of alarms is full again */
};

struct alert {
	char *host, *check;
	int64_t began_ms;

	enum finding_state reported; /* the state last notified; FINDING_OK if no alarm is open */
	bool emergency, flapping;
	bool silenced; /* true if the finding was silenced or excepted since the last message */
	struct strs channels;	       /* the channels that received the alarm */
	char *outage;		       /* the outage that the alarm was part of; or NULL */
	int64_t alarm_ms[FLAP_ALARMS]; /* times of the latest alarms, newest first */
	int64_t remind_ms;
	struct alert_item *items;
	size_t item_count, item_cap;
	int64_t budget_ms; /* when the finding's budget of alarms about items is full again */

	enum trend trend;
	int64_t trend_ms;     /* when a result first showed the finding's change of state */
	int64_t confirmed_ms; /* when a second result confirmed the change of state */

	/* The remaining members are not saved in the store. */
	char *note;	  /* why the finding's silence ended; or NULL */
	int64_t asked_ms; /* when a recheck was last requested */
	bool changed;	  /* true if the alert was modified since it was last saved */
	bool over;	  /* true if the alert has ended and will be deleted */
};

/* A list of alerts, sorted by host, then by check. */
struct alert_list {
	struct alert *v;
	size_t n, cap;
};

/* After the list is saved, drop the alerts that have ended and clear `changed`. */
void alert_list_mark_saved(struct alert_list *l);
void alert_list_finish(struct alert_list *l);
const char *trend_name(enum trend t);
bool trend_parse(const char *s, enum trend *out);

#define EXPECTED_MS ((int64_t)10 * 60 * 1000)

struct expected_change {
	char *host;
	char *check;	      /* the affected check; NULL means all checks */
	char *cause;	      /* why a change is expected: "P-12", "openssh-server 9.2 → 9.3" */
	char *approver;	      /* who approved the change; or NULL */
	const char *proposal; /* borrowed proposal id, or NULL; not read back from the store */
	int64_t from_ms, until_ms;
};

void expected_changes_free(struct expected_change *v, size_t n);

#endif

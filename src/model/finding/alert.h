/*
 * What was reported about a finding and what is pending (see server/notify/decide.h), and the
 * windows in which changes of state are expected. Times are wall times; 0 means "none".
 */
#ifndef OPSDECK_MODEL_FINDING_ALERT_H
#define OPSDECK_MODEL_FINDING_ALERT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/finding/finding.h"

/* How a finding differs from what was reported. */
enum trend {
	TREND_NONE,
	TREND_WORSE,
	TREND_EMERGENCY,
	TREND_AGAIN, /* still bad after a silence or after flapping */
	TREND_BETTER,
	TREND_OK,
	TREND_COUNT
};

#define FLAP_ALARMS 3

struct alert {
	char *host, *check;
	int64_t began_ms;

	enum finding_state reported; /* FINDING_OK before the alarm and after its resolve */
	bool emergency, flapping;
	bool silenced;		       /* silenced or excepted since it was last reported */
	struct strs channels;	       /* that got the alarm */
	char *outage;		       /* the one that it was reported with; or NULL */
	int64_t alarm_ms[FLAP_ALARMS]; /* the latest alarms, newest first */
	int64_t remind_ms;
	struct strs items; /* that were reported as crit or drifted */
	int64_t items_ms;  /* the latest alarm for a further item */

	enum trend trend;
	int64_t trend_ms;     /* the first result with this trend */
	int64_t confirmed_ms; /* when a second result confirmed it */

	/* Not stored: */
	char *note;	  /* why it is no longer silenced; or NULL */
	int64_t asked_ms; /* the last request to check again */
	bool changed;	  /* since it was stored */
	bool over;	  /* to be deleted */
};

/* Sorted by host, then by check. */
struct alert_list {
	struct alert *v;
	size_t n, cap;
};

/* Call this when the list was stored: it drops the alerts that are over, and clears `changed`. */
void alert_list_settle(struct alert_list *l);
void alert_list_finish(struct alert_list *l);
const char *trend_name(enum trend t);
bool trend_parse(const char *s, enum trend *out);

#define EXPECTED_MS ((int64_t)10 * 60 * 1000)

struct expected_change {
	char *host;
	char *check;	      /* NULL = all */
	char *cause;	      /* "P-12", "openssh-server 9.2 → 9.3" */
	char *approver;	      /* or NULL */
	const char *proposal; /* its id, or NULL. Borrowed; the store does not return it. */
	int64_t from_ms, until_ms;
};

void expected_changes_free(struct expected_change *v, size_t n);

#endif

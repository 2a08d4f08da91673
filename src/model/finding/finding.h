/*
 * src/model/finding/ says what a finding is, and the data around it: the samples that it is judged
 * from (sample.h), its causes (cause.h), silences (silence.h), messages (message.h) and forecasts
 * (forecast.h).
 *
 * A finding is the result of one check on one host.
 */
#ifndef OPSDECK_MODEL_FINDING_FINDING_H
#define OPSDECK_MODEL_FINDING_FINDING_H

#include <stddef.h>
#include <stdint.h>

enum finding_state {
	FINDING_OK,
	FINDING_DRIFT,
	FINDING_WARN,
	FINDING_CRIT,
	FINDING_UNKNOWN,
	FINDING_UNREACHABLE,
	FINDING_EXCEPTED, /* an accepted problem, or a host that may be off; never set by checks */
	FINDING_SUGGESTION, /* an item could be improved, but its finding stays ok */
	FINDING_STATE_COUNT
};

/* A problem that many hosts can share, such as missing sudo rights. It is shown as one row. */
enum finding_condition {
	CONDITION_NONE,
	CONDITION_DOWN,		/* the host is unreachable for a reason other than a refused key */
	CONDITION_NOT_CHECKED,	/* the check has not run on the host yet */
	CONDITION_NO_REFERENCE, /* there is no reference to compare with; adopt the live state */
	CONDITION_SUDO_MISSING, /* sudo rights are missing; `opsdeck host enrol` fixes that */
	CONDITION_SUDO_OLD,	/* the enrolment is outdated, but the check still works */
	CONDITION_NO_SUDO,	/* the host has `sudo: none`, so root checks are skipped */
	CONDITION_CHECKING,	/* the result is outdated, and the check will run again */
	CONDITION_HOST_KEY,	/* an operator must review the host's SSH key */
	CONDITION_COUNT
};

struct metric {
	char *name;
	char *unit; /* one of "bytes", "seconds", "ratio", "count", "celsius" */
	double value;
	double full; /* the metric's value at full capacity; 0 if there is no limit */
};

/* One of the things that a check reports on, such as a container, node or file system. */
struct finding_item {
	char *name;
	enum finding_state state;
	char *text;
	char *values; /* values for table columns; see values.h */
};

struct finding {
	char *host;
	char *check;
	enum finding_state state;
	enum finding_condition condition;
	char *summary; /* a one-line description of the result */
	struct metric *metrics;
	size_t metric_count, metric_cap;
	struct finding_item *items;
	size_t item_count, item_cap;
	char *values;	    /* column values for the whole host; see values.h */
	char *facts;	    /* the data that the check collected, as redacted JSON */
	char *diff;	    /* redacted diff from the reference, as JSON; NULL without drift */
	int added, removed; /* numbers of changed lines in the diff */
	char *fingerprint;  /* stable id of the problem */
	/* The reasons why the finding is bad; see cause.h. A finding that was loaded without its
	 * details lists causes only if it has drifted, and omits excepted causes. */
	char *causes;
	int64_t at_ms;		/* when the sample was taken */
	int64_t since_ms;	/* when the finding entered its current state */
	int64_t valid_until_ms; /* when to re-evaluate even unchanged output; 0 = never */
	int64_t every_ms;	/* the check's interval */
	int after_change;	/* number of the proposal soon after which it got worse; or 0 */
	bool can_revert;	/* true if that change can be reverted */
	bool silenced, host_silenced; /* true if the finding, or its whole host, is silenced */
	/* The next two members are set even if the finding is loaded without its details. */
	unsigned char rules_fired; /* number of the check's rules that matched, capped at 2 */
	bool differs;
	bool expired; /* true if a good result is too old to trust; see displayed_state.h */
	bool folded;  /* true if it only repeats that other hosts are down; set with `expired` */
};

void finding_finish(struct finding *f);
/* Return the value of the finding's metric of this name, or `missing` if it has none. */
double finding_metric(const struct finding *f, const char *name, double missing);
void findings_free(struct finding *f, size_t n);

const char *finding_state_name(enum finding_state s);
bool finding_state_parse(const char *s, enum finding_state *out);
/* Parse a state that a check may give to an item: any but "excepted". */
bool finding_item_state_parse(const char *s, enum finding_state *out);
/* Parse a state that a check may give to a finding: any but "excepted" and "suggestion". */
bool finding_verdict_parse(const char *s, enum finding_state *out);
/* True if the string names a bad state that a check may report, such as "warn". */
bool finding_names_problem(const char *s);
/* True if the state is none of ok, excepted and suggestion. */
bool finding_state_is_problem(enum finding_state s);
/* Higher is worse: ok < suggestion < excepted < unknown < drift < warn < unreachable < crit. */
int finding_state_rank(enum finding_state s);
/* Return the symbol that is displayed beside a finding state's name. */
const char *finding_state_sign(enum finding_state s, bool ascii);
const char *finding_condition_name(enum finding_condition c);
bool finding_condition_parse(const char *s, enum finding_condition *out);
size_t finding_suggestions(const struct finding *f);
/* True if the finding has not been updated for three of the check's intervals. */
bool finding_is_stale(const struct finding *f, int64_t now_ms);
bool finding_is_silenced(const struct finding *f);
/* Return "silenced" if the finding or its host is silenced, otherwise "". */
const char *finding_silence_text(const struct finding *f);

#endif

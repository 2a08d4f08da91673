/*
 * The causes of a finding: each item, rule, drifted file and drifted line that makes it bad,
 * without figures that change from sweep to sweep. Silences and exceptions cover causes, so
 * that they hide nothing new. A list of causes is a text with lines "STATE MARK NAME".
 */
#ifndef OPSDECK_MODEL_FINDING_CAUSE_H
#define OPSDECK_MODEL_FINDING_CAUSE_H

#include <stdbool.h>

#include "model/finding/finding.h"

struct buf;

#define CAUSE_NAME_MAX 256
#define CAUSES_MAX 500
#define CAUSE_ITEM "item"
#define CAUSE_RULE "rule"
#define CAUSE_OTHER "other" /* the name of the cause if none is known */

struct cause {
	enum finding_state state;
	char mark[33]; /* CAUSE_ITEM, CAUSE_RULE, or a hash of the differences in a file */
	char name[CAUSE_NAME_MAX]; /* the cause's name, escaped for display */
};

/* Append a cause. A long name is cut and ends with its hash. */
void cause_add(struct buf *list, enum finding_state state, const char *mark, const char *name);
/* Merge all causes after the first CAUSES_MAX into a single cause, named after their hash. */
void causes_limit(struct buf *list);
/* Parse the cause at *at (may be NULL) and advance *at. Return false at the end of the list. */
bool cause_next(const char **at, struct cause *out);
/* Return a finding's causes, or its condition if no cause is listed. Caller frees. */
char *causes_of(const struct finding *f);

#endif

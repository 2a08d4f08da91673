/*
 * A cause is one reason why a finding is bad: a failing item or rule, or a drifted file or line.
 * Its name omits measurements, which vary between sweeps. Silences and exceptions apply to specific
 * causes, so that new problems stay visible. A list of causes is a string with one cause per line.
 */
#ifndef OPSDECK_MODEL_FINDING_CAUSE_H
#define OPSDECK_MODEL_FINDING_CAUSE_H

#include "model/finding/finding.h"

struct buf;
struct strs;

#define CAUSE_NAME_MAX 256
#define CAUSES_MAX 500
#define CAUSE_ITEM "item"
#define CAUSE_RULE "rule"
#define CAUSE_OTHER "other" /* cause name for a problem with no known cause */

struct cause {
	enum finding_state state;
	char mark[33]; /* the cause's type, "item" or "rule"; for drift, a hash of the diff */
	char name[CAUSE_NAME_MAX]; /* the cause's name, escaped for display */
};

/* Append a cause of a problem to the list. A long name is truncated, and a hash is added. */
void cause_add(struct buf *list, enum finding_state state, const char *mark, const char *name);
/* Shorten a list of causes: replace all after the first CAUSES_MAX by one entry with their hash. */
void causes_limit(struct buf *list);
/* Parse the cause at *at (may be NULL) and advance *at. Return false at the end of the list. */
bool cause_next(const char **at, struct cause *out);
/* True if the cause is one of these items, or a drifted line about one, such as "-web:80 ok". */
bool cause_is_about(const struct cause *c, const struct strs *items);
/* True if the drift of this file is among the causes, which may be NULL. */
bool causes_have_file(const char *causes, const char *path);
/* List why a finding is bad; by default its condition, such as "down". Caller frees. */
char *causes_of(const struct finding *f);

/* Which changes of a host can lead to a cause. */
enum blame {
	BLAME_NONE,   /* none: it comes from age, wear or other people */
	BLAME_SYSTEM, /* only those that do more than replace or restart containers */
	BLAME_ANY
};
/* `roles` are those of the finding's check. */
enum blame cause_blame(const struct finding *f, const struct cause *c, unsigned roles);

#define OWNER_PROJECT "project="
/* Return what the cause belongs to: a container or unit, OWNER_PROJECT and a project, or else its
 * own name, such as the path of a file. Caller frees. */
char *cause_owner(const struct finding *f, const struct cause *c);

#endif

/* A subject is what a row or page is about. A table gives the properties of each subject type. */
#ifndef OPSDECK_UI_LIST_SUBJECT_H
#define OPSDECK_UI_LIST_SUBJECT_H

#include <stdbool.h>

struct rows_source;

enum subject_type {
	SUBJECT_PLAIN,	   /* a proposal, a finding or a host; or nothing */
	SUBJECT_LIST,	   /* a link to the list `list`, optionally narrowed by `name` */
	SUBJECT_OUTAGE,	   /* `name` is the switch or host that is down */
	SUBJECT_CONDITION, /* all findings with the condition `name` */
	SUBJECT_CHECK,
	SUBJECT_COMMIT,
	SUBJECT_SILENCE,
	SUBJECT_ENROL, /* a host to enrol; without `host`, all hosts that need it */
	SUBJECT_AUTO_RULE,
	SUBJECT_SITE,
	SUBJECT_REFERENCE,
	SUBJECT_RUNBOOK,
	SUBJECT_NOTE,
	SUBJECT_POLICY_FILE,
	SUBJECT_FLEET_FILE,
	SUBJECT_TYPE_COUNT
};

struct subject_row {
	unsigned contexts;    /* enum context: the actions that work on such a row */
	bool exclusive;	      /* do not also offer the actions for its host or proposal */
	const char *document; /* for a file of the ops repo, its document type; else NULL */
	const char *directory, *suffix; /* the file's path is directory + name + suffix */
};

extern const struct subject_row subject_table[SUBJECT_TYPE_COUNT];

/* Unused strings are NULL. A literal may borrow its strings; those from subject_copy belong to the
 * copy. */
struct subject {
	enum subject_type type;
	const char *name;
	const struct rows_source *list; /* the list that page_list shows; NULL for findings */
	const char *host, *check;
	const char *item;  /* an item of the finding, or a commit's path to show first; or NULL */
	bool drift_group;  /* the subject includes all other hosts with the same drift */
	const char *hosts; /* the targets of an action, separated by blanks */
	const char *proposal;
};

/* The caller frees the copy with subject_finish. */
void subject_copy(struct subject *to, const struct subject *from);
void subject_finish(struct subject *s);

#endif

/* A subject is what a row or page is about. A table gives the properties of each subject type. */
#ifndef OPSDECK_UI_LIST_SUBJECT_H
#define OPSDECK_UI_LIST_SUBJECT_H

struct rows_source;
struct strs;

enum subject_type {
	SUBJECT_PLAIN,	   /* the row is about a proposal, a finding, a host, or nothing */
	SUBJECT_LIST,	   /* a link to another list; subject.name may narrow that list */
	SUBJECT_OUTAGE,	   /* an outage; subject.name is the switch or host that is down */
	SUBJECT_CONDITION, /* all findings with one condition, such as a missing reference */
	SUBJECT_CHECK,
	SUBJECT_METRIC, /* the metric subject.name of a finding */
	SUBJECT_RIGHTS, /* what the agent may do on a host */
	SUBJECT_COMMIT,
	SUBJECT_SILENCE,
	SUBJECT_ENROL, /* one host to enrol or, if none is named, all that need enrolment */
	SUBJECT_AUTO_RULE,
	SUBJECT_UPDATES,     /* all routine updates that wait */
	SUBJECT_APPLICATION, /* subject.name; its check and item are those of one of its parts */
	SUBJECT_SITE,
	SUBJECT_REFERENCE,
	SUBJECT_RUNBOOK,
	SUBJECT_NOTE,
	SUBJECT_POLICY_FILE,
	SUBJECT_FLEET_FILE,
	SUBJECT_TYPE_COUNT
};

struct subject_row {
	unsigned contexts;    /* IN_* bits that select the actions for this type of row */
	bool exclusive;	      /* true to hide the general host and proposal actions on the row */
	const char *document; /* for a file of the ops repo, its document type; else NULL */
	const char *directory, *suffix; /* the file's path is directory + name + suffix */
};

extern const struct subject_row subject_table[SUBJECT_TYPE_COUNT];

/* What a row or page is about. Unused strings are NULL. The strings are borrowed, unless the struct
 * was filled by subject_copy. */
struct subject {
	enum subject_type type;
	const char *name;
	const struct rows_source *list; /* the list that page_list shows; NULL for findings */
	const char *host, *check;
	const char *item;  /* a finding's item, or the file of a commit to show first; or NULL */
	bool drift_group;  /* true to include all other hosts with the same drift */
	const char *hosts; /* names of the hosts to act on, separated by blanks */
	const char *proposal;
};

/* Make a deep copy, which the caller frees with subject_finish. */
void subject_copy(struct subject *to, const struct subject *from);
void subject_finish(struct subject *s);
/* True for a row that several hosts share, such as that of one update. `host` is one of them. */
bool subject_is_shared(const struct subject *s);
/* Append the hosts that share the row, or else its host, if it has one. */
void subject_list_hosts(struct strs *out, const struct subject *s);

#endif

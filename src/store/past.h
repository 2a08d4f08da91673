/*
 * Reads all that has happened, a slice at a time, so that a caller can search it and still answer
 * keys. The functions fail as those of read.h do.
 */
#ifndef OPSDECK_STORE_PAST_H
#define OPSDECK_STORE_PAST_H

#include "base/period.h"
#include "store/read.h"

/* Within one second, the timeline shows entries in this order. */
enum past_type {
	PAST_COMMIT,
	PAST_EVENT,
	PAST_TRANSITION,
	PAST_MOVED,    /* the latest state of a proposal, unless its commit tells it */
	PAST_PROPOSED, /* the creation of a proposal */
	PAST_TYPE_COUNT
};

struct past_entry {
	enum past_type type;
	int64_t at_ms;
	int64_t key; /* of two entries of a type, the later stored has the higher key */
	union {
		struct commit_row commit;
		struct host_event event;
		struct transition transition;
		struct snap_proposal proposal;
	};
};
void past_entry_finish(struct past_entry *x);

#define PAST_HINTS_MAX 3
#define PAST_SITE_PROPOSALS 1000 /* how many proposals a site shares with others */

struct past_scope {
	const char *host, *check; /* NULL for all. Commits are not limited by these. */
	struct period period;
	/* For speed: commits and proposals may be skipped that have none of these texts, in any
	 * case of ASCII. Unused hints are NULL, and come last. */
	const char *hints[PAST_HINTS_MAX];
	/* For speed: events and changes of state are skipped for which this returns false. It gets
	 * them without their keys and old states, and must not use the reader. It may be NULL. */
	bool (*test)(void *arg, const struct past_entry *x);
};

#define PAST_FIRST INT64_MAX
#define PAST_END INT64_MIN

/* Takes the members of *x. It may narrow the scope for later slices. */
typedef void past_fn(void *arg, struct past_entry *x);
/*
 * Pass the next slice of the entries of one type to `fn`, by falling keys. That is only roughly the
 * order of time. *cursor begins as PAST_FIRST, and is PAST_END after the last slice.
 */
int reader_past(struct reader *r, enum past_type type, const struct past_scope *scope,
	int64_t *cursor, past_fn *fn, void *arg, struct err *e) WARN_UNUSED;

/* Make a long search faster, in a process that ends soon; see db_map. */
void reader_map(struct reader *r);

struct past_extent {
	char version[160];  /* differs after any change to commits, events or changes of state */
	int64_t expired_ms; /* changes of state before this time were deleted; or 0 */
	bool lacks_paths;   /* true while the server still lists the files of old commits */
};
int reader_past_extent(struct reader *r, struct past_extent *out, struct err *e) WARN_UNUSED;

/* Return the time of the same finding's next change of state; 0 if there is none, or on error. */
int64_t reader_transition_end(struct reader *r, const struct transition *t);

/* True unless the snapshot is known to have every proposal that has moved since this time. */
bool snapshot_may_lack_proposals(const struct snapshot *s, int64_t since_ms);

#endif

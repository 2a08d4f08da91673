/* When this user last used the cockpit, and which findings have changed since. */
#ifndef OPSDECK_UI_ROWS_VISIT_H
#define OPSDECK_UI_ROWS_VISIT_H

#include <stdint.h>

#include "model/snapshot.h"

struct buf;
struct reader;

/*
 * A position in the history of state changes. Both a time and an ID are needed: changes are not
 * stored in time order, and IDs restart in a new store.
 */
struct moment {
	int64_t at_ms;
	int64_t last_id; /* ID of the newest transition; INT64_MAX: not known yet */
};

/* The last transition of each finding that has changed its state. */
struct changes {
	struct transition *v;
	size_t n;
	bool cut; /* true if there were too many state changes to load all */
	int64_t last_id;
};

struct visit {
	struct moment since;	/* the header counts changes after this moment */
	struct moment listed;	/* position of the timeline's "you last looked" line */
	struct moment active;	/* last keystroke; the next session shows changes since then */
	struct changes changes; /* the changes that the header summarizes */
};

/* `path` is the file that remembers the last visit; it may be NULL. If the file cannot be read or
 * written, state changes are counted from the start of the program. */
void visit_begin(struct visit *v, const char *path, int64_t now_ms);
void visit_end(struct visit *v, const char *path);
/* Track what is new to the user. Call these on a new snapshot, a key, and opening the timeline. */
void visit_update(struct visit *v, struct reader *r, const struct snapshot *s);
void visit_touch(struct visit *v, int64_t now_ms);
void visit_list(struct visit *v, int64_t now_ms);
/* Append "since 23:10  2 new ✖, 1 resolved", or nothing. */
void visit_text(struct buf *out, const struct visit *v, int64_t now_ms);

#endif

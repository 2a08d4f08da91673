/*
 * A diff as styled text, with line numbers, changed words highlighted, and white space made visible
 * where it matters.
 */
#ifndef OPSDECK_UI_WIDGET_DIFFTEXT_H
#define OPSDECK_UI_WIDGET_DIFFTEXT_H

#include <stddef.h>

#include "base/codec/diff.h"
#include "model/proposal/review.h"
#include "ui/keymap/action.h"
#include "ui/widget/text.h"

struct difftext {
	int context; /* number of unchanged lines shown around a change; -1 for all */
	bool spaces; /* true to make all spaces visible, not only tabs and trailing spaces */
	bool sides;  /* true for a side-by-side diff, which needs wrapped text */
	bool cut;    /* true to cut long lines instead of wrapping them, unless side by side */
};

/* Apply a key action that changes a diff's display options. */
void difftext_act(struct difftext *how, enum action_id action);
/* The wrap width for a diff in a frame of this size; 0 if lines are cut. */
int difftext_wrap(const struct difftext *how, struct rect at);
/* Describe the diff's display options, for the status line. */
void difftext_status(struct buf *out, const struct difftext *how);

void difftext_add(struct text *t, const struct diff *d, const struct difftext *how);
/* Add one file of a patch, {path, status, diff}, with its heading. */
void difftext_path(struct text *t, const struct doc *path, const struct difftext *how);
/* Append n diff lines of a review, omitting none. With `sides`, old and new are side by side. */
void difftext_review(struct text *t, const struct review_line *lines, size_t n, bool sides);
/* Parse the diff of a finding loaded by reader_finding; NULL if missing or stale. Caller frees. */
struct diff *difftext_read(const struct finding *f);

#endif

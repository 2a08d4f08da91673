/*
 * A diff as styled text, with line numbers, changed words highlighted, and white space made visible
 * where it matters.
 */
#ifndef OPSDECK_UI_DIFFTEXT_H
#define OPSDECK_UI_DIFFTEXT_H

#include <stdbool.h>
#include <stddef.h>

#include "codec/diff.h"
#include "model/view.h"
#include "ui/text.h"

struct difftext {
	int context; /* unchanged lines around a change; -1: all */
	bool spaces; /* make all spaces visible; tabs and those at the end of a line always are */
};

void difftext_add(struct text *t, const struct diff *d, const struct difftext *how);
/* Add a run of SAME, REMOVED and ADDED lines of a canonical view, all of them. */
void difftext_view(struct text *t, const struct view_line *lines, size_t n);
/* The diff of a finding from reader_finding, or NULL if it has none that is current. Caller frees.
 */
struct diff *difftext_read(const struct finding *f);

#endif

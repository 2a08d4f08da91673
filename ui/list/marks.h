/* The marked rows of a list. Marks are stored by row key, and so survive reordering. */
#ifndef OPSDECK_UI_LIST_MARKS_H
#define OPSDECK_UI_LIST_MARKS_H

#include "base/strs.h"

struct marks {
	struct strs fixed;
	char *anchor;	   /* key of the row where the range being marked began; or NULL */
	struct strs range; /* sorted keys of the rows from the anchor to the cursor */
};

/* Remove all marks; the struct can be used again. */
void marks_finish(struct marks *m);
bool marks_any(const struct marks *m);
bool marks_has(const struct marks *m, const char *key);
/* Mark or unmark a row. No range may be in progress. */
void marks_toggle(struct marks *m, const char *key);
/* Stop extending the range of marked rows. The rows stay marked. */
void marks_end_range(struct marks *m);

#endif

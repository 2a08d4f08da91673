/* The marked rows of a list. Marks hold the keys of rows, so they follow when rows move. */
#ifndef OPSDECK_UI_LIST_MARKS_H
#define OPSDECK_UI_LIST_MARKS_H

#include <stdbool.h>

#include "base/strs.h"

struct marks {
	struct strs fixed; /* sorted */
	char *anchor;	   /* where the open range began; NULL: there is none */
	struct strs range; /* sorted: from the anchor to the cursor, as of its last move */
};

/* Remove all marks; the struct can be used again. */
void marks_finish(struct marks *m);
bool marks_any(const struct marks *m);
/* `key` may be NULL. */
bool marks_has(const struct marks *m, const char *key);
/* Call this only while no range is open. */
void marks_toggle(struct marks *m, const char *key);
/* Close the range. Its rows stay marked. */
void marks_end_range(struct marks *m);

#endif

/* Fits the columns of a table to the screen, and draws its rows. */
#ifndef OPSDECK_UI_LIST_LAYOUT_H
#define OPSDECK_UI_LIST_LAYOUT_H

#include "ui/list/columns.h"

/* Where the columns of a table are on the screen. The last one is the status. */
struct layout {
	struct list_columns columns;
	int widths[LIST_COLUMNS_MAX];	  /* width of each column; 0 if hidden */
	bool in_status[LIST_COLUMNS_MAX]; /* true if a hidden column's values follow the status */
	bool meters;
};

/* Choose the columns that fit into the first row of `at`, draw their headings there, and set the
 * list's legend. */
void layout_begin(struct layout *out, struct list *l, struct draw *d, struct rect at);
/* Draw a row from list_at into the first line of `at`. */
void layout_draw(const struct layout *t, const struct list *l, const struct row *r, struct draw *d,
	struct rect at);

#endif

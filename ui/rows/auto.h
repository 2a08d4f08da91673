/*
 * Automatic changes in the cockpit. The server writes the texts (src/change/auto_page.c).
 */
#ifndef OPSDECK_UI_ROWS_AUTO_H
#define OPSDECK_UI_ROWS_AUTO_H

#include "ui/app/page_class.h"
#include "ui/rows/rows.h"

#define AUTO_LABEL_WIDTH 9

extern const struct rows_source rows_auto;
extern const struct page_class page_auto;

/* Append the lines of a class's page; none if it cannot be read. `r` may be NULL. */
void auto_read_page(struct strs *lines, struct reader *r, const char *name);
/* What follows the label of such a line. */
const char *auto_value(const char *line);
/* Add a row for stopped rules and one for offers, if there are any. */
void rows_add_auto(struct list *l, const struct snapshot *s);

#endif

/* What a check.yml says about tables: its view, its columns, and the steps for its rows. */
#ifndef OPSDECK_CONFIG_CHECK_COLUMNS_H
#define OPSDECK_CONFIG_CHECK_COLUMNS_H

#include "config/load.h"

struct check;

/* The keys allowed in a column definition in check.yml, ending with NULL. */
extern const char *const columns_keys[];

/* Set the view, pane, columns and steps of a check from the top map of its file. After an error,
 * which is in l->e, the check must still be finished. */
int columns_read(const struct load *l, const struct doc *top, struct check *c) WARN_UNUSED;

#endif

/* Parses the table settings of a check.yml: table name, columns, and steps to propose for a row. */
#ifndef OPSDECK_CONFIG_CHECK_COLUMNS_H
#define OPSDECK_CONFIG_CHECK_COLUMNS_H

#include "config/load.h"

struct check;

/* The keys allowed in a column definition in check.yml, ending with NULL. */
extern const char *const columns_keys[];

/* Read a check's table, pane, columns and steps from the parsed check.yml. After an error, which is
 * in l->e, the caller must still call check_finish. */
int columns_read(const struct load *l, const struct doc *top, struct check *c) WARN_UNUSED;

#endif

/*
 * The columns of a list. A table (model/table.h) has the columns that its checks declare, between
 * each row's name and remark. Any other list has one column per field of struct row.
 */
#ifndef OPSDECK_UI_LIST_COLUMNS_H
#define OPSDECK_UI_LIST_COLUMNS_H

#include "ui/list/list.h"

enum row_field {
	ROW_STATE,
	ROW_NAME,
	ROW_ITEM,
	ROW_VALUE,
	ROW_TEXT,
	ROW_REMARK,
	ROW_DETAIL,
	ROW_AGE
};

struct list_column {
	const char *name;
	enum row_field field;
	const struct column *declared; /* the column's declaration in check.yml, or NULL */
};

/* The columns of a list. Their pointers are valid until the list is filled again. */
struct list_columns {
	struct list_column v[LIST_COLUMNS_MAX];
	size_t n;
};

/* Get the list's columns. If `used` is true, omit columns in which no row has a value. */
void list_columns(struct list_columns *out, const struct list *l, bool used);
/* Find a column by name, ignoring case; NULL if there is none. */
const struct list_column *list_column_named(const struct list_columns *all, const char *name);
/* True for a column that no check declares, whose values come from the list's `derive`. */
bool list_is_derived(const struct list_column *c);
/* Get a row's value in a column that a check declares. The row's text need not be built yet. */
struct table_part list_value(
	struct value *out, const struct list *l, const struct row *r, const struct list_column *c);
/* Append the text of a cell. The row must come from list_at or row_peek. */
void list_cell(
	struct buf *out, const struct list *l, const struct row *r, const struct list_column *c);

#endif

/*
 * Builds a table from the columns that checks declare (model/fleet/column.h) and the values in
 * findings. If all columns describe hosts, there is a row for each host. Otherwise there is a row
 * for each item, such as a container; items with the same id share a row. A table borrows
 * everything from its snapshot.
 */
#ifndef OPSDECK_MODEL_TABLE_H
#define OPSDECK_MODEL_TABLE_H

#include "model/finding/values.h"
#include "model/snapshot.h"

#define TABLE_FLEET "fleet"		/* the table with one row for each host */
#define TABLE_SUGGESTIONS "suggestions" /* the table of all checks' suggestions */
#define TABLE_DAYS 14			/* number of days shown in a daily history column */

/* A finding, or an item of a finding, that supplies values to a table row. */
struct table_part {
	const struct finding *finding;
	const struct finding_item *item; /* the item shown; NULL to show the whole finding */
	const struct snap_check *check;
	bool stale;
	bool more; /* true if the next array element belongs to the same table row */
	/* The remaining members are private to table.c. */
	const struct snap_site *site; /* the bastion that reported the item; or NULL */
	struct value id;
	size_t index;
};

struct table {
	const struct snapshot *snap;
	char *view; /* the table's name; NULL if there is no table */
	const struct column **columns;
	size_t column_count;
	bool by_host;
	/* The worst finding or item of each table row, in the order of fleet.yml. Empty for the
	 * fleet table, whose rows are simply the hosts. */
	const struct table_part **rows;
	size_t row_count;
	struct table_part *parts;
	struct finding made_up; /* owns the items of rows that no check has reported */
};

bool table_exists(const struct snapshot *s, const char *view);
/* Append the names of the tables that the checks in use contribute to, without duplicates. */
void table_names(struct strs *out, const struct snapshot *s);
/* Rebuild the table *t, which may be {0}. If `host` is set, keep only rows about that host. */
void table_build(struct table *t, const struct snapshot *s, const char *view, const char *host,
	int64_t now_ms);
void table_finish(struct table *t);

/* Get a table cell's value from `row`, or from `host` for a per-host column; either may be NULL.
 * Return the finding and item that supplied the value; `finding` is NULL if none did. */
struct table_part table_value(struct value *out, const struct table_part *row,
	const struct snap_host *host, const struct column *c, const struct snapshot *s,
	int64_t now_ms);
enum finding_state table_part_state(const struct table_part *p);

/* Format a table cell: "1.1G", "87% /srv", "in 17d". Daily histories end today, in local time. */
void table_format(struct buf *out, enum column_unit unit, const struct value *v, int64_t now_ms);

#endif

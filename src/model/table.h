/*
 * Puts a table together from the columns that checks declare for it (model/fleet/column.h) and the
 * values in their findings. A table has a row for each host if all its columns are about hosts.
 * Otherwise it has one for each thing: items with the same id share a row.
 *
 * A table borrows everything from its snapshot.
 */
#ifndef OPSDECK_MODEL_TABLE_H
#define OPSDECK_MODEL_TABLE_H

#include "model/finding/values.h"
#include "model/snapshot.h"

#define TABLE_FLEET "fleet"		/* always has a row for each host */
#define TABLE_SUGGESTIONS "suggestions" /* the items of all checks that have this state */
#define TABLE_DAYS 14			/* shown in a column of days */

/* A finding, or one of its items, as a part of a row. */
struct table_part {
	const struct finding *finding;
	const struct finding_item *item; /* or NULL */
	const struct snap_check *check;
	bool stale;
	bool more; /* the next part belongs to the same row */
	/* Only for table.c: */
	const struct snap_site *site; /* an id holds only there; or NULL */
	struct value id;
	size_t index;
};

struct table {
	const struct snapshot *snap;
	char *view;		       /* NULL: there is no table */
	const struct column **columns; /* of the checks that some host has, from left to right */
	size_t column_count;
	bool by_host;
	/* The first and worst part of each row, in the order of the fleet. A row without an item is
	 * a finding that says more than its items; by host, it is the host's worst finding. The
	 * fleet has none: its rows are the hosts. */
	const struct table_part **rows;
	size_t row_count;
	struct table_part *parts;
};

/* True if a check of the catalogue has this view, or a column in it. */
bool table_exists(const struct snapshot *s, const char *view);
/* Append the names of the tables to which the checks of some host add, each once. */
void table_names(struct strs *out, const struct snapshot *s);
/* Replace *t, which may be {0}. With `host`, leave out the rows that it has no part in. */
void table_build(struct table *t, const struct snapshot *s, const char *view, const char *host,
	int64_t now_ms);
void table_finish(struct table *t);

/* Find a column's value for a row, or for a host if it is a column about hosts; either may be NULL.
 * Returns where the value is from; its `finding` is NULL if there is none. */
struct table_part table_value(struct value *out, const struct table_part *row,
	const struct snap_host *host, const struct column *c, const struct snapshot *s,
	int64_t now_ms);
enum finding_state table_part_state(const struct table_part *p);

/* Append a value as it is shown: "1.1G", "87% /srv", "7h", "in 17d". Days end with today, in local
 * time. */
void table_format(struct buf *out, enum column_unit unit, const struct value *v, int64_t now_ms);

#endif

/*
 * A column that a check adds to a table. opsdeck-check(5) says how to declare a column, and
 * model/table.h how the columns of all checks are put together.
 */
#ifndef OPSDECK_MODEL_FLEET_COLUMN_H
#define OPSDECK_MODEL_FLEET_COLUMN_H

#include <stddef.h>

enum column_unit {
	UNIT_TEXT,
	UNIT_NUMBER,
	UNIT_BYTES,
	UNIT_RATIO, /* a fraction, shown as a percentage: 1 is 100% */
	UNIT_SECONDS,
	UNIT_CELSIUS,
	UNIT_TIME,     /* a past Unix time, shown as an age */
	UNIT_DEADLINE, /* a future Unix time, such as an expiry date */
	UNIT_DAYS,     /* a daily history, given as a list of epoch seconds */
	UNIT_COUNT
};

struct column {
	char *view; /* the name of the table that shows the column */
	char *name, *help;
	enum column_unit unit;
	int position; /* sort key that orders the columns from left to right */
	bool of_host; /* true if the column has one value per host, not one per item */
};

struct columns {
	struct column *v;
	size_t n, cap;
};

void columns_finish(struct columns *c);
const char *column_unit_name(enum column_unit u);
bool column_unit_parse(const char *s, enum column_unit *out);

#endif

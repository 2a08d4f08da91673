/*
 * src/store/sites/ decides which data other sites (bastions) may see (export.h), and how a mirror
 * keeps what other sites have sent (mirror.h).
 *
 * Sites exchange records. A record has one text for each field of the record's type; "" stands for
 * a missing value. The database has a table of the type's name, with a column for each field.
 */
#ifndef OPSDECK_STORE_SITES_RECORD_H
#define OPSDECK_STORE_SITES_RECORD_H

enum record_type {
	RECORD_CHECK,
	RECORD_HOST,
	RECORD_FINDING,
	RECORD_PROPOSAL,
	RECORD_TRANSITION,
	RECORD_POINT, /* metric history, which mirrors do not copy */
	RECORD_TYPE_COUNT
};

enum record_field_type {
	RECORD_TEXT,
	RECORD_NAME,	 /* a name that name_is_valid accepts, or "" */
	RECORD_COUNT,	 /* a number from 0 to 999,999,999; also used for flags */
	RECORD_TIME,	 /* epoch milliseconds, not in the future */
	RECORD_DURATION, /* milliseconds, at most a year */
	RECORD_REAL,
};

#define RECORD_FIELDS_MAX 20
#define RECORD_TEXT_MAX 250000 /* maximum characters of a field; exports cut at as many bytes */

struct record_row {
	const char *name;
	struct {
		const char *name; /* the field's name; NULL ends the list of fields */
		enum record_field_type type;
	} fields[RECORD_FIELDS_MAX];
};

extern const struct record_row record_table[RECORD_TYPE_COUNT];

#endif

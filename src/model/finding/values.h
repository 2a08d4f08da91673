/*
 * What an item or a finding shows in the columns of a table (model/fleet/column.h). The values are
 * kept as one text with a line for each, "NAME TAB NUMBER TAB TEXT", since few of them are ever
 * read. NULL is the same as no values.
 */
#ifndef OPSDECK_MODEL_FINDING_VALUES_H
#define OPSDECK_MODEL_FINDING_VALUES_H

#include <stddef.h>

struct buf;

/* Items with the same "id" value describe the same object and share a table row. */
#define VALUE_ID "id"
/* The containers and units that an item belongs to, as blank-separated shell patterns. */
#define VALUE_OWNERS "owners"
/* The Compose project that an item belongs to. */
#define VALUE_PROJECT "project"
/* Marks an item that merely repeats its finding's violated rule or drifted line. */
#define VALUE_IN_SUMMARY "in_summary"
/* Marks a service that gives an error, as opposed to one that only differs from its reference. */
#define VALUE_BROKEN "broken"
/* Marks an item that fails because time has passed, so that no change is blamed for it. */
#define VALUE_AGED "aged"
/* Names the table of an item that does not belong in its check's, such as a site's certificate. */
#define VALUE_VIEW "view"
/* Names the host that must be enrolled to fix the item. */
#define VALUE_ENROL "enrol"
/* In an item or the facts, a map of values that opsdeck itself reads, and that no table shows. */
#define VALUES_HIDDEN "hidden"
/* This hidden value has the verbs of the check's steps that do not fit the item's state. */
#define VALUE_UNFIT "unfit"
/* The hidden values event0, event1, ... have the time and text of what happened on the host. */
#define VALUE_EVENT "event"
#define VALUE_EVENTS_MAX 100

/* The value of a table cell: a number, a text, or both, such as 0.87 and "/srv". */
struct value {
	double number;	  /* the cell's numeric value, or NAN if it has none */
	const char *text; /* borrowed text without a final NUL; may be NULL if len is 0 */
	size_t len;
};

/* Append a value, unless it is empty. Its name and text must have no TAB or newline. */
void values_add(struct buf *values, const char *name, double number, const char *text);
/* Find a value by name. If there is none, *out is empty and the result is false. */
bool values_get(const char *values, const char *name, struct value *out);
/* Like values_get, but return the value. */
struct value values_find(const char *values, const char *name);
bool value_is_empty(const struct value *v);
/* True if `word` (may be NULL) is among the blank-separated words of the value's text. */
bool value_has_word(struct value v, const char *word);

#endif

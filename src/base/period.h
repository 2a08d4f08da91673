/* Reads the words of a search that name a time, such as "tuesday" or "since 2026-11-01". */
#ifndef OPSDECK_BASE_PERIOD_H
#define OPSDECK_BASE_PERIOD_H

#include <stdint.h>

struct buf;

struct period {
	int64_t from_ms, until_ms; /* until_ms is the first moment after the period */
};
#define PERIOD_ALWAYS ((struct period){INT64_MIN, INT64_MAX})

/*
 * Set *out to the period that the words of `text` name, and return the other words. Caller frees.
 *
 * A day is "today", "yesterday", the latest weekday of that name, "2026-11-24", "Nov 24" or
 * "24 November", all in local time; "2026-11" is a month. "last tuesday" is never today. Several
 * days include those between them. "since" and "before" take a day, or a time of RFC 3339. Words in
 * double quotes or in parentheses are never times.
 */
char *period_take(struct period *out, const char *text, int64_t now_ms);
/* Append "Tue Nov 24", "since Nov 20" or the like; nothing for PERIOD_ALWAYS. */
void period_describe(struct buf *out, struct period p, int64_t now_ms);

#endif

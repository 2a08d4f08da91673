/* Parses weekly time ranges, as used in policy.yml: "mon-fri 08:00-18:00", "22:00-06:00", "sat". */
#ifndef OPSDECK_MODEL_FLEET_HOURS_H
#define OPSDECK_MODEL_FLEET_HOURS_H

#include <stdint.h>

#include "base/strs.h"

#define DAY_MINUTES (24 * 60)
#define WEEK_MINUTES (7 * DAY_MINUTES)

/* The local time in minutes since Monday, 00:00. */
int week_minute(int64_t wall_ms);
/* Read "07:30" as minutes since midnight. */
bool day_minute_parse(const char *text, int *minute);
bool hours_valid(const char *text);
/* True if the time range is valid and includes the minute. "fri 22:00-06:00" ends on Saturday. */
bool hours_contain(const char *text, int week_minute);
bool hours_any_contain(const struct strs *hours, int week_minute);

struct period {
	int64_t start_ms, end_ms;
};

/* Return the first period within valid `hours` from the minute of wall_ms on, cut after a day. */
struct period hours_next(const struct strs *hours, int64_t wall_ms);
/* Format a period in local time: "Sat 02:00-05:00". The caller frees the result. */
char *period_text(struct period p);

/* Validate a local start time: "03:00" (daily), "mon-fri 22:00" or "2027-01-10 22:00". */
bool start_valid(const char *text);
/*
 * Return the start time on the day `days` after wall_ms, or 0 if that day has none. If a clock
 * change repeats the time, the first occurrence counts; a skipped time is read as standard time.
 */
int64_t start_on_day(const char *text, int64_t wall_ms, int days);

#endif

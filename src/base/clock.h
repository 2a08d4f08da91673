/*
 * Clocks, and times as text. Clocks are passed in, so that tests can freeze time. Times are in
 * milliseconds since 1970, UTC.
 */
#ifndef OPSDECK_BASE_CLOCK_H
#define OPSDECK_BASE_CLOCK_H

#include <stdint.h>

struct clock {
	int64_t (*wall_ms)(void *arg); /* wall-clock time, which can jump */
	int64_t (*mono_ms)(void *arg); /* monotonic time, for deadlines */
	void *arg;
};

const struct clock *clock_system(void);
/* Return a clock that always reads *ms, which must outlive the clock. */
struct clock clock_frozen(int64_t *ms);

int64_t clock_wall(const struct clock *c);
int64_t clock_mono(const struct clock *c);

#define TIME_RFC3339 21 /* buffer size for a time such as "2026-11-22T01:00:00Z" */
void time_format(char out[TIME_RFC3339], int64_t ms);
/* Parse RFC 3339; false if s is invalid. */
bool time_parse(const char *s, int64_t *ms);
/* Return the days from 1970-01-01 to the first day of a month. Month 13 is the next January. */
int64_t days_before_month(int year, int month);

#define AGE_MAX 8
/* Format an age: "12s", "4m", "47h", "2d"; "now" below 1 s and for times in the future. */
void age_format(char out[AGE_MAX], int64_t age_ms);
/* Return the milliseconds until the displayed age changes, as from "4m" to "5m". */
int64_t age_next_change(int64_t age_ms);
/* Parse "90s", "15m", "36h", "7d" or a number of seconds; false if s is invalid. */
bool duration_parse(const char *s, int64_t *ms);

/* Parse a local time such as "22:00", "tomorrow 22:00", "sat 8:30" or "2027-01-09 22:00". Without a
 * date it is the next such time, and without a time it is midnight. False if s is invalid. */
bool time_parse_coming(const char *s, int64_t now_ms, int64_t *ms);
#define TIME_COMING_FORMS "22:00, tomorrow 22:00, sat 8:30 or 2027-01-09 22:00"

#endif

#include "config.h"

#include "model/fleet/hours.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/names.h"

#define MINUTE_MS 60000

static const char *const day_names[] = {"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

struct span {
	int first_day, last_day;
	int from, to; /* start and end in minutes since midnight; the end may be the next day */
};

int week_minute(int64_t wall_ms)
{
	time_t t = (time_t)(wall_ms / 1000);
	struct tm tm;

	localtime_r(&t, &tm);
	return ((tm.tm_wday + 6) % 7 * 24 + tm.tm_hour) * 60 + tm.tm_min;
}

/* Parse a weekday or a range of weekdays: "mon" or "mon-fri". */
static bool read_days(struct span *out, const char *s, size_t n)
{
	char first[4] = "", last[4] = "";

	if (n != 3 && (n != 7 || s[3] != '-'))
		return false;
	memcpy(first, s, 3);
	memcpy(last, s + n - 3, 3);
	return names_find(day_names, 7, first, &out->first_day) &&
	       names_find(day_names, 7, last, &out->last_day);
}

/* Parse a time of day such as "08:00"; the maximum is 24:00. */
static bool read_time(int *minutes, const char *s)
{
	static const char digits[] = "0123456789";

	if (strspn(s, digits) != 2 || s[2] != ':' || strspn(s + 3, digits) != 2)
		return false;
	*minutes = ((s[0] - '0') * 10 + s[1] - '0') * 60 + (s[3] - '0') * 10 + s[4] - '0';
	return s[3] < '6' && *minutes <= DAY_MINUTES;
}

bool day_minute_parse(const char *text, int *minute)
{
	return strlen(text) == 5 && read_time(minute, text) && *minute < DAY_MINUTES;
}

/* Parse a range of times such as "08:00-18:00". */
static bool read_times(struct span *out, const char *s)
{
	if (strlen(s) != 11 || s[5] != '-' || !read_time(&out->from, s) ||
		!read_time(&out->to, s + 6))
		return false;
	if (out->to <= out->from)
		out->to += DAY_MINUTES;
	return true;
}

static bool read_span(struct span *out, const char *text)
{
	size_t n = strcspn(text, " ");

	*out = (struct span){.last_day = 6, .to = DAY_MINUTES};
	if (strchr(text, ':') && !text[n])
		return read_times(out, text);
	return read_days(out, text, n) && (!text[n] || read_times(out, text + n + 1));
}

bool hours_valid(const char *text)
{
	struct span span;

	return read_span(&span, text);
}

static bool has_day(const struct span *span, int day)
{
	return span->first_day <= span->last_day ? day >= span->first_day && day <= span->last_day
						 : day >= span->first_day || day <= span->last_day;
}

bool hours_contain(const char *text, int minute)
{
	struct span span;

	if (!read_span(&span, text))
		return false;
	for (int day = 0; day < 7; day++) {
		int since = (minute - day * DAY_MINUTES + WEEK_MINUTES) % WEEK_MINUTES;

		if (has_day(&span, day) && since >= span.from && since < span.to)
			return true;
	}
	return false;
}

#define DATED_LEN 16 /* length of "2027-01-10 22:00" */

static bool read_start(struct span *out, const char *text)
{
	size_t n = strlen(text);
	char midnight[TIME_RFC3339];
	int64_t ms;

	*out = (struct span){.last_day = 6};
	if (n < 5 || !read_time(&out->from, text + n - 5) || out->from == DAY_MINUTES)
		return false;
	snprintf(midnight, sizeof midnight, "%.10sT00:00:00Z", text);
	return n == 5 || (text[n - 6] == ' ' && (n == DATED_LEN ? time_parse(midnight, &ms)
								: read_days(out, text, n - 6)));
}

bool start_valid(const char *text)
{
	struct span span;

	return read_start(&span, text);
}

static time_t local_minute(const struct tm *day, int minute)
{
	time_t first = 0, latest = 0;

	for (int summer = 0; summer <= 1; summer++) {
		struct tm tm = *day;
		time_t t;

		tm.tm_hour = minute / 60;
		tm.tm_min = minute % 60;
		tm.tm_sec = 0;
		tm.tm_isdst = summer;
		t = mktime(&tm);
		latest = t > latest ? t : latest;
		if (t > 0 && tm.tm_hour * 60 + tm.tm_min == minute && (!first || t < first))
			first = t;
	}
	return first ? first : latest;
}

int64_t start_on_day(const char *text, int64_t wall_ms, int days)
{
	time_t t = (time_t)(wall_ms / 1000);
	struct span span;
	struct tm day;
	char date[32];

	if (!read_start(&span, text) || !localtime_r(&t, &day))
		return 0;
	day.tm_mday += days;
	timegm(&day); /* normalize the date; the result is not needed */
	strftime(date, sizeof date, "%Y-%m-%d", &day);
	if (!has_day(&span, (day.tm_wday + 6) % 7) ||
		(strlen(text) == DATED_LEN && !str_starts(text, date)))
		return 0;
	return (int64_t)local_minute(&day, span.from) * 1000;
}

bool hours_any_contain(const struct strs *hours, int minute)
{
	for (size_t i = 0; i < hours->n; i++)
		if (hours_contain(hours->v[i], minute))
			return true;
	return false;
}

/* Counting minutes gives the right answer when the clocks change, which can skip a week's hours. */
struct period hours_next(const struct strs *hours, int64_t wall_ms)
{
	struct period p = {.start_ms = wall_ms - wall_ms % MINUTE_MS};

	for (int n = 0; n < 2 * WEEK_MINUTES && !hours_any_contain(hours, week_minute(p.start_ms));
		n++)
		p.start_ms += MINUTE_MS;
	p.end_ms = p.start_ms;
	for (int n = 0; n < DAY_MINUTES && hours_any_contain(hours, week_minute(p.end_ms)); n++)
		p.end_ms += MINUTE_MS;
	return p;
}

char *period_text(struct period p)
{
	int start = week_minute(p.start_ms), end = week_minute(p.end_ms);
	const char *day = day_names[start / DAY_MINUTES];

	return xasprintf("%c%s %02d:%02d-%02d:%02d", *day - 'a' + 'A', day + 1, start / 60 % 24,
		start % 60, end / 60 % 24, end % 60);
}

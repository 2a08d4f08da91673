#include "config.h"

#include "base/period.h"

#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/buf.h"
#include "base/cleanup.h"
#include "base/clock.h"
#include "base/strs.h"

#define LEAP_YEARS 8 /* the longest time between two 29 Februaries */

static const char *const weekdays[] = {
	"sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"};
static const char *const months[] = {"january", "february", "march", "april", "may", "june", "july",
	"august", "september", "october", "november", "december"};

static struct tm local_time(int64_t ms)
{
	time_t at = (time_t)(ms / 1000);
	struct tm tm = {0};

	localtime_r(&at, &tm);
	return tm;
}

/* The start of a local day. The fields count as in struct tm, and may be out of range. */
static int64_t midnight(int year, int month, int day)
{
	struct tm tm = {.tm_year = year, .tm_mon = month, .tm_mday = day, .tm_isdst = -1};

	return (int64_t)mktime(&tm) * 1000;
}

static struct period whole_day(int year, int month, int day)
{
	return (struct period){midnight(year, month, day), midnight(year, month, day + 1)};
}

static bool is_date(int year, int month, int day)
{
	return month >= 0 && month < 12 && day >= 1 &&
	       day <= days_before_month(year + 1900, month + 2) -
			       days_before_month(year + 1900, month + 1);
}

static bool is_word(const char *word, const char *wanted)
{
	return !strcasecmp(word, wanted);
}

/* Return how many days ago the word's day was, or -1 if it names none. */
static int days_ago(const char *word, const struct tm *today, bool is_last)
{
	for (int i = 0; i < 7; i++)
		if (is_word(word, weekdays[i]))
			return i == today->tm_wday && is_last ? 7 : (today->tm_wday - i + 7) % 7;
	return is_last ? -1 : is_word(word, "today") ? 0 : is_word(word, "yesterday") ? 1 : -1;
}

/* Read YYYY-MM-DD or YYYY-MM. */
static bool read_numbers(struct period *out, const char *word)
{
	CLEANUP(strs_finish) struct strs parts = {0};
	long long year, month, day;

	strs_split(&parts, word, '-');
	if (parts.n < 2 || !str_int(parts.v[0], 1970, 2999, &year) || strlen(parts.v[1]) != 2 ||
		!str_int(parts.v[1], 1, 12, &month))
		return false;
	year -= 1900;
	if (parts.n == 2) {
		*out = (struct period){
			midnight((int)year, (int)month - 1, 1), midnight((int)year, (int)month, 1)};
		return true;
	}
	if (parts.n > 3 || !str_int(parts.v[2], 1, 31, &day) ||
		!is_date((int)year, (int)month - 1, (int)day))
		return false;
	*out = whole_day((int)year, (int)month - 1, (int)day);
	return true;
}

/* Read a month's name, a day's number and perhaps a year. Return the number of words, or 0. */
static size_t read_named(
	struct period *out, const char *name, const char *number, const char *next, int64_t now_ms)
{
	int month = 0, this_year = local_time(now_ms).tm_year;
	long long day, year;

	while (month < 12 && (strlen(name) < 3 || strncasecmp(name, months[month], strlen(name))))
		month++;
	if (!str_int(number, 1, 31, &day))
		return 0;
	if (str_int(next, 1970, 1900 + this_year, &year)) {
		*out = whole_day((int)year - 1900, month, (int)day);
		return is_date((int)year - 1900, month, (int)day) ? 3 : 0;
	}
	for (int y = this_year; y >= this_year - LEAP_YEARS; y--)
		if (is_date(y, month, (int)day) && midnight(y, month, (int)day) <= now_ms) {
			*out = whole_day(y, month, (int)day);
			return 2;
		}
	return 0;
}

static const char *word_at(const struct strs *words, size_t i)
{
	return i < words->n ? words->v[i] : "";
}

/* Read the day that begins at word i. Return the number of its words, or 0. */
static size_t read_day(struct period *out, const struct strs *words, size_t i, int64_t now_ms)
{
	const char *first = word_at(words, i), *second = word_at(words, i + 1);
	struct tm today = local_time(now_ms);
	bool is_last = is_word(first, "last");
	int ago = days_ago(is_last ? second : first, &today, is_last);
	size_t n;

	if (ago >= 0) {
		*out = whole_day(today.tm_year, today.tm_mon, today.tm_mday - ago);
		return 1 + is_last;
	}
	if (read_numbers(out, first))
		return 1;
	n = read_named(out, first, second, word_at(words, i + 2), now_ms);
	return n ? n : read_named(out, second, first, word_at(words, i + 2), now_ms);
}

/* Narrow *out by a "since" or "before" at word i. Return the number of its words, or 0. */
static size_t read_bound(struct period *out, const struct strs *words, size_t i, int64_t now_ms)
{
	bool is_since = is_word(words->v[i], "since");
	struct period p;
	size_t n = 1;

	if (!is_since && !is_word(words->v[i], "before"))
		return 0;
	if (!time_parse(word_at(words, i + 1), &p.from_ms) &&
		!(n = read_day(&p, words, i + 1, now_ms)))
		return 0;
	if (is_since && p.from_ms > out->from_ms)
		out->from_ms = p.from_ms;
	if (!is_since && p.from_ms < out->until_ms)
		out->until_ms = p.from_ms;
	return n + 1;
}

/* Widen *out by the day at word i. Return the number of its words, or 0. */
static size_t add_day(struct period *out, const struct strs *words, size_t i, int64_t now_ms)
{
	bool has_on = is_word(words->v[i], "on");
	struct period p;
	size_t n = read_day(&p, words, i + has_on, now_ms);

	if (n && p.from_ms < out->from_ms)
		out->from_ms = p.from_ms;
	if (n && p.until_ms > out->until_ms)
		out->until_ms = p.until_ms;
	return n ? n + has_on : 0;
}

char *period_take(struct period *out, const char *text, int64_t now_ms)
{
	CLEANUP(strs_finish) struct strs words = {0}, rest = {0};
	struct period days = {INT64_MAX, INT64_MIN};
	bool is_quoted = false;
	int depth = 0;

	*out = PERIOD_ALWAYS;
	strs_split(&words, text, ' ');
	for (size_t i = 0, n; i < words.n; i += n ? n : 1) {
		n = is_quoted || depth > 0 ? 0 : read_bound(out, &words, i, now_ms);
		if (n || (!is_quoted && depth <= 0 && (n = add_day(&days, &words, i, now_ms))))
			continue;
		strs_add(&rest, words.v[i]);
		for (const char *c = words.v[i]; *c; c++) {
			is_quoted ^= *c == '"';
			depth += (*c == '(') - (*c == ')');
		}
	}
	if (days.from_ms < days.until_ms) {
		out->from_ms = days.from_ms > out->from_ms ? days.from_ms : out->from_ms;
		out->until_ms = days.until_ms < out->until_ms ? days.until_ms : out->until_ms;
	}
	return strs_join(&rest, " ");
}

static bool is_midnight(int64_t ms)
{
	struct tm tm = local_time(ms);

	return midnight(tm.tm_year, tm.tm_mon, tm.tm_mday) == ms;
}

static void add_time(struct buf *out, int64_t ms, bool has_clock, int64_t now_ms)
{
	struct tm tm = local_time(ms);
	char text[32];

	buf_add(out, text, strftime(text, sizeof text, "%a %b %d", &tm));
	if (tm.tm_year != local_time(now_ms).tm_year)
		buf_addf(out, " %d", tm.tm_year + 1900);
	if (has_clock)
		buf_addf(out, " %02d:%02d", tm.tm_hour, tm.tm_min);
}

void period_describe(struct buf *out, struct period p, int64_t now_ms)
{
	bool has_start = p.from_ms != INT64_MIN, has_end = p.until_ms != INT64_MAX;
	bool ends_day = has_end && is_midnight(p.until_ms);
	struct tm first;

	if (has_start) {
		buf_adds(out, has_end ? "" : "since ");
		add_time(out, p.from_ms, !is_midnight(p.from_ms), now_ms);
		first = local_time(p.from_ms);
		if (!has_end || (is_midnight(p.from_ms) &&
					p.until_ms == midnight(first.tm_year, first.tm_mon,
							      first.tm_mday + 1)))
			return;
		buf_adds(out, " to ");
		add_time(out, p.until_ms - ends_day, !ends_day, now_ms);
	} else if (has_end) {
		buf_adds(out, "before ");
		add_time(out, p.until_ms, !ends_day, now_ms);
	}
}

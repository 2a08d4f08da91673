#include "config.h"

#include "base/clock.h"

#include <string.h>
#include <strings.h>
#include <time.h>

#define SECOND ((int64_t)1000)
#define MINUTE (60 * SECOND)
#define HOUR (60 * MINUTE)
#define DAY (24 * HOUR)

/* Years 0000 to 9999, the range of RFC 3339. */
#define TIME_FIRST (-62167219200 * SECOND)
#define TIME_LAST (253402300799 * SECOND)

static int64_t read_clock(clockid_t id)
{
	struct timespec t;

	clock_gettime(id, &t);
	return (int64_t)t.tv_sec * SECOND + t.tv_nsec / 1000000;
}

static int64_t system_wall(void *arg)
{
	(void)arg;
	return read_clock(CLOCK_REALTIME);
}

static int64_t system_mono(void *arg)
{
	(void)arg;
	return read_clock(CLOCK_MONOTONIC);
}

const struct clock *clock_system(void)
{
	static const struct clock clock = {.wall_ms = system_wall, .mono_ms = system_mono};

	return &clock;
}

static int64_t read_frozen(void *arg)
{
	const int64_t *ms = arg;

	return *ms;
}

struct clock clock_frozen(int64_t *ms)
{
	return (struct clock){.wall_ms = read_frozen, .mono_ms = read_frozen, .arg = ms};
}

int64_t clock_wall(const struct clock *c)
{
	return c->wall_ms(c->arg);
}

int64_t clock_mono(const struct clock *c)
{
	return c->mono_ms(c->arg);
}

/* Years are counted from March, so that the leap day comes last. */
int64_t days_before_month(int year, int month)
{
	int64_t months = (int64_t)(year + 400) * 12 + month - 3, y = months / 12, m = months % 12;

	return y * 365 + y / 4 - y / 100 + y / 400 + (m * 153 + 2) / 5 - 865565;
}

static void put_digits(char *out, int64_t value, int width)
{
	for (int i = width; i-- > 0; value /= 10)
		out[i] = (char)('0' + value % 10);
}

void time_format(char out[TIME_RFC3339], int64_t ms)
{
	int64_t day, rest;
	int year, month = 1;

	ms = ms < TIME_FIRST ? TIME_FIRST : ms > TIME_LAST ? TIME_LAST : ms;
	day = ms / DAY - (ms % DAY < 0);
	rest = ms - day * DAY;
	year = (int)(1970 + day / 366 - (day < 0));
	while (year > 0 && days_before_month(year, 1) > day)
		year--;
	while (days_before_month(year + 1, 1) <= day)
		year++;
	while (days_before_month(year, month + 1) <= day)
		month++;
	memcpy(out, "YYYY-MM-DDThh:mm:ssZ", TIME_RFC3339);
	put_digits(out, year, 4);
	put_digits(out + 5, month, 2);
	put_digits(out + 8, day - days_before_month(year, month) + 1, 2);
	put_digits(out + 11, rest / HOUR, 2);
	put_digits(out + 14, rest / MINUTE % 60, 2);
	put_digits(out + 17, rest / SECOND % 60, 2);
}

/* Each take_ function parses one part of a timestamp, and advances *s past that part. */
static bool take_digits(const char **s, int width, int *out)
{
	int value = 0;

	for (int i = 0; i < width; i++, (*s)++) {
		if (**s < '0' || **s > '9')
			return false;
		value = value * 10 + (**s - '0');
	}
	*out = value;
	return true;
}

static bool take_char(const char **s, char c)
{
	if (**s != c)
		return false;
	(*s)++;
	return true;
}

static bool take_date(const char **s, int64_t *ms)
{
	int year, month, day;

	if (!take_digits(s, 4, &year) || !take_char(s, '-') || !take_digits(s, 2, &month) ||
		!take_char(s, '-') || !take_digits(s, 2, &day))
		return false;
	*ms = (days_before_month(year, month) + day - 1) * DAY;
	return month >= 1 && month <= 12 && day >= 1 &&
	       day <= days_before_month(year, month + 1) - days_before_month(year, month);
}

static bool take_hour_minute(const char **s, int64_t *ms)
{
	int hour, minute;

	if (!take_digits(s, 2, &hour) || !take_char(s, ':') || !take_digits(s, 2, &minute))
		return false;
	*ms = hour * HOUR + minute * MINUTE;
	return hour < 24 && minute < 60;
}

/* Parse an optional fraction of a second, such as ".123456", truncated to milliseconds. */
static bool take_fraction(const char **s, int64_t *ms)
{
	int64_t unit = 100;

	*ms = 0;
	if (!take_char(s, '.'))
		return true;
	if (**s < '0' || **s > '9')
		return false;
	for (; **s >= '0' && **s <= '9'; (*s)++, unit /= 10)
		*ms += (**s - '0') * unit;
	return true;
}

static bool take_offset(const char **s, int64_t *ms)
{
	bool west;

	*ms = 0;
	if (take_char(s, 'Z') || take_char(s, 'z'))
		return true;
	west = **s == '-';
	if (!take_char(s, '+') && !take_char(s, '-'))
		return false;
	if (!take_hour_minute(s, ms))
		return false;
	if (west)
		*ms = -*ms;
	return true;
}

bool time_parse(const char *s, int64_t *ms)
{
	int64_t date, time, fraction, offset;
	int second;

	if (!s || !take_date(&s, &date))
		return false;
	if (!take_char(&s, 'T') && !take_char(&s, 't'))
		return false;
	/* Allow second 60, a leap second (RFC 3339, 5.6), although Unix time omits those. */
	if (!take_hour_minute(&s, &time) || !take_char(&s, ':') || !take_digits(&s, 2, &second) ||
		second > 60)
		return false;
	if (!take_fraction(&s, &fraction) || !take_offset(&s, &offset) || *s)
		return false;
	*ms = date + time + second * SECOND + fraction - offset;
	return true;
}

static const struct unit {
	char letter;
	int64_t ms;
	int64_t until; /* use this time unit for ages below this limit */
} units[] = {
	{'s', SECOND, MINUTE}, {'m', MINUTE, HOUR}, {'h', HOUR, 2 * DAY}, {'d', DAY, INT64_MAX}};

#define UNIT_COUNT (sizeof units / sizeof *units)

static const struct unit *unit_of_age(int64_t age_ms)
{
	size_t i = 0;

	while (i + 1 < UNIT_COUNT && age_ms >= units[i].until)
		i++;
	return &units[i];
}

void age_format(char out[AGE_MAX], int64_t age_ms)
{
	const struct unit *u = unit_of_age(age_ms);
	int64_t n = age_ms / u->ms > 99999 ? 99999 : age_ms / u->ms;
	int digits = 1 + (n > 9) + (n > 99) + (n > 999) + (n > 9999);

	if (age_ms < SECOND) {
		memcpy(out, "now", sizeof "now");
		return;
	}
	/* Avoid printf for speed: every row on every screen shows an age. */
	out[digits] = u->letter;
	out[digits + 1] = '\0';
	for (; digits--; n /= 10)
		out[digits] = (char)('0' + n % 10);
}

int64_t age_next_change(int64_t age_ms)
{
	const struct unit *u = unit_of_age(age_ms);

	if (age_ms < SECOND) /* clamp far future times to avoid an overflow */
		return SECOND - (age_ms < -DAY ? -DAY : age_ms);
	return u->ms - age_ms % u->ms;
}

bool duration_parse(const char *s, int64_t *ms)
{
	int64_t value = 0;

	if (!s || *s < '0' || *s > '9')
		return false;
	for (; *s >= '0' && *s <= '9'; s++) {
		value = value * 10 + (*s - '0');
		if (value > INT64_MAX / DAY / 10)
			return false;
	}
	if (!*s)
		s = "s";
	for (size_t i = 0; i < UNIT_COUNT; i++)
		if (units[i].letter == s[0] && !s[1]) {
			*ms = value * units[i].ms;
			return true;
		}
	return false;
}

/* Read the day at the start of s into *tm, and return the rest. *repeats is the number of days
 * after which the same words mean another day; 0 if they never do. */
static const char *read_coming_day(const char *s, struct tm *tm, int *repeats)
{
	static const char *const days[] = {"sunday", "monday", "tuesday", "wednesday", "thursday",
		"friday", "saturday", "today", "tomorrow"};
	size_t n = strcspn(s, " ");
	struct tm date = *tm;
	const char *rest = strptime(s, "%Y-%m-%d", &date);

	*repeats = 0;
	if (rest) {
		*tm = date;
		return mktime(&date) != -1 && date.tm_mday == tm->tm_mday ? rest : NULL;
	}
	for (int i = 0; n >= 3 && i < (int)(sizeof days / sizeof *days); i++)
		if (!strncasecmp(s, days[i], n)) {
			tm->tm_mday += i < 7 ? (i - tm->tm_wday + 7) % 7 : i - 7;
			*repeats = i < 7 ? 7 : 0;
			return s + n;
		}
	*repeats = 1;
	return *s ? s : NULL;
}

bool time_parse_coming(const char *s, int64_t now_ms, int64_t *ms)
{
	time_t now = (time_t)(now_ms / SECOND);
	struct tm day, at;
	int repeats;

	localtime_r(&now, &day);
	day.tm_hour = day.tm_min = day.tm_sec = 0;
	day.tm_isdst = -1;
	s = read_coming_day(s + strspn(s, " "), &day, &repeats);
	if (s && s[strspn(s, " ")])
		s = strptime(s, " %H:%M", &day);
	if (!s || s[strspn(s, " ")])
		return false;
	at = day;
	if (mktime(&at) <= now)
		day.tm_mday += repeats;
	*ms = mktime(&day) * SECOND;
	return true;
}

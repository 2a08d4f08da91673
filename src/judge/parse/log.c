#include "config.h"

#include "judge/parse/readers.h"

#include <ctype.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "judge/parse/line.h"

#define REPEATED "message repeated "
#define TAG_MAX 128

/* ---- the time at the beginning of a line ---- */

#define DAY 86400

/* Convert a date to days since the epoch. */
static int64_t day_number(int64_t year, int month, int day)
{
	return days_before_month((int)year, month) + day - 1;
}

/* Consume a number of exactly n digits. On failure, leave the line unchanged. */
static bool take_digits(struct line *l, size_t n, int *out)
{
	*out = 0;
	if (l->n < n)
		return false;
	for (size_t i = 0; i < n; i++) {
		if (!isdigit((unsigned char)l->s[i]))
			return false;
		*out = *out * 10 + (l->s[i] - '0');
	}
	*l = line_after(*l, n);
	return true;
}

static bool take_char(struct line *l, const char *any)
{
	if (!l->n || !*l->s || !strchr(any, *l->s))
		return false;
	*l = line_after(*l, 1);
	return true;
}

static double take_fraction(struct line *l)
{
	double value = 0, unit = 0.1;

	if (l->n < 2 || !strchr(".,", *l->s) || !isdigit((unsigned char)l->s[1]))
		return 0;
	*l = line_after(*l, 1);
	for (; l->n && isdigit((unsigned char)*l->s); *l = line_after(*l, 1), unit /= 10)
		value += (*l->s - '0') * unit;
	return value;
}

/* Consume a time of day such as "00:35:12", with an optional fraction. */
static bool take_clock(struct line *l, double *seconds)
{
	int h, m, s;

	if (!take_digits(l, 2, &h) || !take_char(l, ":") || !take_digits(l, 2, &m) ||
		!take_char(l, ":") || !take_digits(l, 2, &s) || h > 23 || m > 59 || s > 60)
		return false;
	*seconds = h * 3600 + m * 60 + s + take_fraction(l);
	return true;
}

/* Consume a time zone offset: "Z", "+00:00" or "+0000". The default is UTC. */
static double take_offset(struct line *l)
{
	struct line was = *l;
	bool west;
	int h, m;

	if (take_char(l, "Zz") || !l->n || !strchr("+-", *l->s))
		return 0;
	west = *l->s == '-';
	*l = line_after(*l, 1);
	if (take_digits(l, 2, &h) && (take_char(l, ":"), take_digits(l, 2, &m)))
		return (west ? -1 : 1) * (h * 3600 + m * 60);
	*l = was;
	return 0;
}

static bool take_date(struct line *l, int64_t *day)
{
	int y, m, d;

	if (!take_digits(l, 4, &y) || !take_char(l, "-") || !take_digits(l, 2, &m) ||
		!take_char(l, "-") || !take_digits(l, 2, &d) || y < 1970 || m < 1 || m > 12 ||
		d < 1 || d > 31)
		return false;
	*day = day_number(y, m, d);
	return true;
}

static bool take_iso(struct line *l, double *at)
{
	double seconds;
	int64_t day;

	if (!take_date(l, &day) || !take_char(l, "T ") || !take_clock(l, &seconds))
		return false;
	*at = (double)(day * DAY) + seconds - take_offset(l);
	return true;
}

/* Take "Sat 2026-11-22 00:35:12 UTC", the format of journalctl -o short-full. */
static bool take_full(struct line *l, double *at)
{
	struct line word = line_word(l);

	if (word.n != 3 || !isalpha((unsigned char)*word.s) || !take_iso(l, at))
		return false;
	if (line_starts(*l, " UTC"))
		*l = line_after(*l, strlen(" UTC"));
	return true;
}

static int month_number(struct line word)
{
	static const char names[] = "JanFebMarAprMayJunJulAugSepOctNovDec";

	for (int i = 0; word.n == 3 && i < 12; i++)
		if (!memcmp(names + 3 * i, word.s, 3))
			return i + 1;
	return 0;
}

/* Guess a log line's missing year: the latest year that dates the line at most a day after now. */
static int64_t guess_year(int64_t now_s, int month, int day)
{
	int64_t year = 1970 + now_s / (365 * DAY + DAY / 4) + 1;

	while (year > 1970 && day_number(year, month, day) * DAY > now_s + DAY)
		year--;
	return year;
}

/* Take "Nov 22 00:35:12", with the day padded by a blank, or "Nov 22 2026 00:35:12". */
static bool take_classic(struct line *l, int64_t now_s, double *at)
{
	int month = month_number(line_word(l)), day = 0, year = 0;
	struct line word = line_word(l);
	double seconds;

	for (size_t i = 0; i < word.n && i < 3; i++)
		day = isdigit((unsigned char)word.s[i]) ? day * 10 + (word.s[i] - '0') : 99;
	if (!month || day < 1 || day > 31)
		return false;
	if (l->n > 4 && l->s[4] == ' ' && take_digits(l, 4, &year))
		*l = line_after(*l, 1);
	if (!take_clock(l, &seconds))
		return false;
	*at = (double)(day_number(year ? year : guess_year(now_s, month, day), month, day) * DAY) +
	      seconds;
	return true;
}

/* Take "1763770512.123456", the format of journalctl -o short-unix. The fraction is required,
 * because a plain number may be anything. */
static bool take_epoch(struct line *l, double *at)
{
	int seconds;

	if (l->n < 12 || l->s[10] != '.')
		return false;
	/* Read the epoch seconds in two halves: from 2038 on they do not fit an int. */
	if (!take_digits(l, 5, &seconds))
		return false;
	*at = seconds * 1e5;
	if (!take_digits(l, 5, &seconds))
		return false;
	*at += seconds + take_fraction(l);
	return true;
}

/* Take a time off the beginning of the line. Accepted are ISO 8601 with 'T' or a blank, with or
 * without fraction and offset; "Nov 22 00:35:12"; "Sat 2026-11-22 00:35:12 UTC"; and seconds since
 * the epoch with a fraction. Without an offset the time is UTC. A missing year is the latest year
 * that does not put the line after now_s (with a day's tolerance). Return false, and leave the line
 * as it is, if there is no time. */
static bool log_time_take(struct line *l, int64_t now_s, double *at)
{
	struct line was = *l;

	if (take_iso(l, at) && (!l->n || line_is_blank(*l->s)))
		return true;
	*l = was;
	if (take_classic(l, now_s, at) && (!l->n || strchr(" \t:", *l->s)))
		return true;
	*l = was;
	if (take_full(l, at))
		return true;
	*l = was;
	if (take_epoch(l, at))
		return true;
	*l = was;
	return false;
}

/* ---- lines ---- */

static void set_text(struct doc *d, const char *key, struct line value)
{
	doc_set(d, key, value.n ? doc_new_strn(value.s, value.n) : doc_new_null());
}

static struct doc *parse_number(struct line digits)
{
	CLEANUP_FREE char *text = line_text(digits);
	long long v;
	bool good = str_int(text, 0, INT32_MAX, &v);

	return good ? doc_new_int(v) : doc_new_null();
}

static struct doc *new_entry(struct line text)
{
	struct doc *d = doc_new_map();

	doc_set(d, "at", doc_new_null());
	doc_set(d, "host", doc_new_null());
	doc_set(d, "tag", doc_new_null());
	doc_set(d, "pid", doc_new_null());
	doc_set(d, "text", doc_new_strn(text.s, text.n));
	doc_set_int(d, "times", 1);
	return d;
}

/* Store a log message, unwrapping rsyslog's "message repeated 2 times: [ TEXT ]". */
static void put_text(struct doc *d, struct line text)
{
	struct line rest = line_after(text, strlen(REPEATED)), digits;

	if (line_starts(text, REPEATED)) {
		CLEANUP(doc_freep) struct doc *times = NULL;

		digits = line_word(&rest);
		times = parse_number(digits);
		if (doc_int(times) > 0 && line_starts(rest, "times: [") && line_ends(rest, "]")) {
			rest = line_after(rest, strlen("times: ["));
			text = line_trim(rest.s, rest.n - 1);
			doc_set_int(d, "times", doc_int(times));
		}
	}
	doc_set(d, "text", doc_new_strn(text.s, text.n));
}

/* Consume a syslog tag such as "sshd[812]:" or "sudo:", and the following blanks. */
static bool take_tag(struct line *l, struct line *tag, struct line *pid)
{
	struct line rest;
	size_t n = 0;

	*pid = (struct line){l->s, 0};
	while (n < l->n && n < TAG_MAX && !strchr("[: \t", l->s[n]))
		n++;
	*tag = (struct line){l->s, n};
	rest = line_after(*l, n);
	/* The tag itself may contain brackets: "x[a][7]". */
	if (rest.n && *rest.s == '[') {
		size_t close = line_find(rest, ']');

		*pid = (struct line){rest.s + 1, close ? close - 1 : 0};
		rest = line_after(rest, close + 1);
	}
	if (!n || !rest.n || *rest.s != ':')
		return false;
	rest = line_after(rest, 1);
	*l = line_trim(rest.s, rest.n);
	return true;
}

static void put_tag(struct doc *d, struct line tag, struct line pid)
{
	set_text(d, "tag", tag);
	doc_set(d, "pid", parse_number(pid));
}

/* Skip the priority that busybox writes between host and tag ("auth.info"). */
static struct line without_priority(struct line rest)
{
	static const char *const levels[] = {
		"emerg", "alert", "crit", "err", "warn", "notice", "info", "debug"};
	struct line after = rest, word = line_word(&after);
	size_t dot = line_find(word, '.');

	for (size_t i = 0; dot && dot < word.n && i < sizeof levels / sizeof *levels; i++)
		if (line_is(line_after(word, dot + 1), levels[i]))
			return after;
	return rest;
}

/* Parse a syslog message, HOST TAG[PID]: TEXT. Some senders omit the host. */
static void put_message(struct doc *d, struct line rest)
{
	struct line tag, pid, first = rest;

	rest = line_trim(rest.s, rest.n);
	first = rest;
	if (take_tag(&rest, &tag, &pid)) {
		put_tag(d, tag, pid);
	} else {
		set_text(d, "host", line_word(&first));
		rest = without_priority(first);
		if (take_tag(&rest, &tag, &pid))
			put_tag(d, tag, pid);
	}
	put_text(d, rest);
}

/* True for a line of a program's own log ("2026-11-22 06:12:01,123 ..."), which names no host. */
static bool is_own_log(struct line line)
{
	return line.n > 10 && isdigit((unsigned char)*line.s) && line.s[4] == '-' &&
	       line.s[10] == ' ';
}

static struct line or_none(struct line word)
{
	return line_is(word, "-") ? (struct line){word.s, 0} : word;
}

/* Return the length of the structured data, "[id key=\"v\"][...]" or "-". */
static size_t structured_data(struct line l)
{
	bool quoted = false;
	size_t i;

	if (line_starts(l, "-"))
		return 1;
	for (i = 0; i < l.n; i++) {
		if (quoted && l.s[i] == '\\')
			i++;
		else if (l.s[i] == '"')
			quoted = !quoted;
		else if (!quoted && l.s[i] == ']' && (i + 1 == l.n || l.s[i + 1] != '['))
			return i + 1;
	}
	return l.n;
}

/* Parse an RFC 5424 line after "<PRI>1 ": TIME HOST APP PROCID MSGID DATA TEXT. */
static bool put_5424(struct doc *d, struct line rest, int64_t now_s)
{
	double at = 0;

	if (line_starts(rest, "- "))
		rest = line_after(rest, 1);
	else if (!log_time_take(&rest, now_s, &at))
		return false;
	rest = line_trim(rest.s, rest.n);
	doc_set(d, "at", at > 0 ? doc_new_real(at) : doc_new_null());
	set_text(d, "host", or_none(line_word(&rest)));
	set_text(d, "tag", or_none(line_word(&rest)));
	doc_set(d, "pid", parse_number(line_word(&rest)));
	line_word(&rest);
	rest = line_after(rest, structured_data(rest));
	rest = line_trim(rest.s, rest.n);
	if (line_starts(rest, "\xef\xbb\xbf"))
		rest = line_after(rest, 3);
	put_text(d, rest);
	return true;
}

static bool take_priority(struct line *l)
{
	size_t n = line_find(*l, '>');

	if (!line_starts(*l, "<") || n < 2 || n > 4 || n == l->n)
		return false;
	for (size_t i = 1; i < n; i++)
		if (!isdigit((unsigned char)l->s[i]))
			return false;
	*l = line_after(*l, n + 1);
	return true;
}

/* Parse a line without a time: "web1 sshd[812]: ...". */
static bool take_undated(struct line *l, struct line *host, struct line *tag, struct line *pid)
{
	struct line rest = *l;

	*host = line_word(&rest);
	if (line_find(*host, ':') < host->n || !take_tag(&rest, tag, pid) || !pid->n)
		return false;
	for (size_t i = 0; i < pid->n; i++)
		if (!isdigit((unsigned char)pid->s[i]))
			return false;
	*l = rest;
	return true;
}

static void put_undated(struct doc *d, struct line rest)
{
	struct line host, tag, pid;

	if (!take_undated(&rest, &host, &tag, &pid))
		return;
	set_text(d, "host", host);
	put_tag(d, tag, pid);
	put_text(d, rest);
}

static struct doc *text_entry(struct line line, int64_t now_s)
{
	struct doc *d = new_entry(line);
	struct line rest = line;
	double at;

	if (take_priority(&rest) && line_starts(rest, "1 ") &&
		put_5424(d, line_after(rest, 2), now_s))
		return d;
	if (!log_time_take(&rest, now_s, &at)) {
		put_undated(d, rest);
		return d;
	}
	doc_set(d, "at", doc_new_real(at));
	if (is_own_log(line))
		put_text(d, line_trim(rest.s, rest.n));
	else
		put_message(d, rest);
	return d;
}

/* ---- journalctl -o json ---- */

/* Store the journal's MESSAGE field: a string, or a list of bytes for text that is not UTF-8. */
static void put_journal_text(struct doc *d, const struct doc *message)
{
	CLEANUP(buf_finish) struct buf text = {0};

	for (size_t i = 0; doc_type(message) == DOC_LIST && i < doc_len(message); i++) {
		int64_t c = doc_int(doc_at(message, i));

		buf_addc(&text, c >= ' ' && c < 127 ? (char)c : '?');
	}
	if (doc_str(message))
		buf_add(&text, doc_str(message), doc_str_len(message));
	put_text(d, (struct line){buf_str(&text), text.len});
}

static const char *first_of(const struct doc *j, const char *a, const char *b)
{
	return doc_get_str(j, a, doc_get_str(j, b, NULL));
}

static struct doc *journal_entry(const struct doc *j)
{
	struct doc *d = new_entry((struct line){"", 0});
	const char *pid = first_of(j, "_PID", "SYSLOG_PID");
	const char *at = first_of(j, "__REALTIME_TIMESTAMP", "_SOURCE_REALTIME_TIMESTAMP");
	long long us;

	if (at && str_int(at, 0, INT64_MAX, &us))
		doc_set(d, "at", doc_new_real((double)us / 1e6));
	doc_set(d, "host", doc_new_str(doc_get_str(j, "_HOSTNAME", NULL)));
	doc_set(d, "tag", doc_new_str(first_of(j, "SYSLOG_IDENTIFIER", "_COMM")));
	if (pid)
		doc_set(d, "pid", parse_number((struct line){pid, strlen(pid)}));
	put_journal_text(d, doc_get(j, "MESSAGE"));
	return d;
}

int parse_log(struct doc **out, const char *s, size_t n, int64_t now_ms, struct err *e)
{
	CLEANUP(doc_freep) struct doc *list = doc_new_list();
	struct line line;

	*out = NULL;
	while (line_next(&s, &n, &line)) {
		CLEANUP(doc_freep) struct doc *j = NULL;

		if (doc_len(list) == PARSE_ROWS_MAX)
			return err_set(e, ERR_LIMIT, "the command's output has more than %d lines",
				PARSE_ROWS_MAX);
		if (*line.s == '{' && !json_read_foreign(&j, line.s, line.n, "journal", NULL))
			doc_push(list, journal_entry(j));
		else
			doc_push(list, text_entry(line, now_ms / 1000));
	}
	*out = TAKE(list);
	return 0;
}

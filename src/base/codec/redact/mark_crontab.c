/*
 * Finds the arguments and the values of variables in a line of a crontab. The schedule, programs,
 * options and the shell's operators stay, so that a reader still sees what a job does.
 */
#include "config.h"

#include <ctype.h>
#include <string.h>

#include "base/codec/redact/marks.h"

#define BLANKS " \t\r"
#define DIGITS "0123456789"
#define SMALL "abcdefghijklmnopqrstuvwxyz"
#define LETTERS SMALL "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define OPERATORS ";&|()<>`%"
#define SCHEDULE_FIELDS 5
#define FLAGS_MAX 4 /* the most letters in a group of options such as -avz */
#define DEPTH_MAX 4

static const char verbs[] =
	"add apply autoremove backup check clean cleanup compose copy create cron delete down dump "
	"exec export forget image import list load-key ls mount prune pull purge push reload "
	"remove renew restart run save scan scrub send set snapshot start status stop sync system "
	"test trim up update upgrade verify root nobody www-data -delete -mtime -mmin -ctime "
	"-atime "
	"-maxdepth -mindepth -empty -print -print0 -iname -newer cf czf cjf caf cvzf czvf xf xzf "
	".gz .tgz .tar .tar.gz .tar.zst .zst .xz .zip .sql .sql.gz .log .bak";
/* These run their first argument that is not an option. */
static const char wrappers[] = "sudo nice ionice nohup env exec time timeout chronic command xargs "
			       "if then else do !";

struct command {
	bool expects_program;
	bool is_shell; /* true if a quoted argument is a command line, as after sh -c */
	bool prints;   /* true for echo and printf, by which passwords are piped */
};

static void mark_commands(struct marks *m, size_t at, size_t to, int depth);

static size_t quote_end(const struct marks *m, size_t at, size_t to)
{
	char quote = m->s[at];

	for (at++; at < to && m->s[at] != quote; at++)
		at += m->s[at] == '\\' && quote == '"' && at + 1 < to;
	return at;
}

static size_t word_end(const struct marks *m, size_t at, size_t to)
{
	for (; at < to && !strchr(BLANKS OPERATORS, m->s[at]); at++)
		if (m->s[at] == '\\')
			at++;
		else if (strchr("\"'", m->s[at]))
			at = quote_end(m, at, to);
	return at < to ? at : to;
}

/* True for a format of date(1), such as +\%F, and for one of printf(1). */
static bool is_format(const struct marks *m, size_t from, size_t to)
{
	for (size_t at = from; at < to; at++)
		if (isalnum((unsigned char)m->s[at]) &&
			(at == from || !strchr("%\\", m->s[at - 1])))
			return false;
	return marks_find(m, from, to, "%") < to;
}

static void mark_argument(struct marks *m, size_t from, size_t to, bool prints)
{
	bool quoted = from < to && strchr("\"'", m->s[from]) && quote_end(m, from, to) + 1 >= to;

	if (quoted) {
		to = quote_end(m, from, to);
		from++;
	}
	to -= to > from && m->s[to - 1] == '$' && m->s[to] == '(';
	if (is_format(m, from, to) || (!prints && marks_is(m, from, to, verbs)))
		return;
	if (prints)
		marks_hide(m, from, to);
	else
		mark_value(m, 0, 0, from, to);
	/* The check must see a % that cuts a command short. */
	for (size_t at = from; quoted && at < to; at++)
		if (m->s[at] == '%' && m->s[at - 1] != '\\')
			m->hidden[at] = false;
}

static void mark_option(struct marks *m, size_t from, size_t to)
{
	bool is_long = m->s[from + 1] == '-';
	size_t end = marks_skip(m, from + 1, to, is_long ? SMALL "-" : LETTERS);

	if (is_long && end < to && m->s[end] == '=')
		mark_argument(m, end + 1, to, false);
	else if (is_long)
		mark_argument(m, end == to ? to : from, to, false);
	else if (end == from + 1)
		mark_argument(m, from, to, false);
	else if (tolower((unsigned char)m->s[from + 1]) == 'p' && to > from + 3)
		mark_argument(m, from + 2, to, true);
	else if (end < to || end > from + 1 + FLAGS_MAX)
		mark_argument(m, from + 2, to, false);
}

static void mark_word(struct marks *m, struct command *c, size_t from, size_t to, int depth)
{
	size_t name = marks_skip(m, from, to, LETTERS DIGITS "_"), base = to;

	while (base > from && m->s[base - 1] != '/')
		base--;
	if (c->expects_program && name > from && name < to && m->s[name] == '=') {
		mark_argument(m, name + 1, to, false);
	} else if (m->s[from] == '-' && to > from + 1) {
		if (!marks_is(m, from, to, verbs))
			mark_option(m, from, to);
		/* The next word may be the option's value. */
		c->expects_program = false;
	} else if (c->expects_program &&
		   marks_skip(m, from, to, LETTERS DIGITS "_./~+-![{") == to) {
		c->expects_program = marks_is(m, base, to, wrappers) || m->s[from] == '{' ||
				     isdigit((unsigned char)m->s[from]);
		c->prints = marks_is(m, base, to, "echo printf yes");
		c->is_shell = marks_is(m, base, to, "sh bash dash su flock");
	} else if (c->is_shell && depth < DEPTH_MAX && strchr("\"'", m->s[from]) &&
		   quote_end(m, from, to) + 1 == to && m->s[from - 2] == 'c') {
		mark_commands(m, from + 1, to - 1, depth + 1);
	} else {
		mark_argument(m, from, to, c->prints);
		c->expects_program = false;
	}
}

static void mark_commands(struct marks *m, size_t at, size_t to, int depth)
{
	struct command c = {.expects_program = true};
	bool in_backquotes = false, is_input = false;

	while ((at = marks_skip(m, at, to, BLANKS)) < to) {
		size_t end = word_end(m, at, to);
		char sign = m->s[at];

		if (end > at) {
			mark_word(m, &c, at, end, depth);
			at = end;
			continue;
		}
		/* After a %, cron passes the rest to the command as its input. */
		is_input |= sign == '%' && m->s[at - 1] != '+';
		in_backquotes ^= sign == '`';
		if (is_input || (sign == '<' && m->s[at + 1] == '<'))
			c = (struct command){.prints = true};
		else if (sign == '(' || (sign == '`' && in_backquotes) || strchr(";|", sign) ||
			 (sign == '&' && m->s[at - 1] != '>'))
			c = (struct command){.expects_program = true};
		else if (m->s[at - 1] != '<')
			c = (struct command){0};
		at++;
	}
}

/* Return where the command begins, or `from` if the line has no schedule. */
static size_t skip_schedule(const struct marks *m, size_t from, size_t to, bool has_account)
{
	int fields = (m->s[from] == '@' ? 1 : SCHEDULE_FIELDS) + has_account;

	if (from == to || !strchr(DIGITS "*@~-\1", m->s[from]))
		return from;
	for (; fields; fields--) {
		size_t end = marks_find(m, from, to, BLANKS);

		/* A job that lacks a field must still be recognized. */
		if (fields == 1 && marks_skip(m, from, end, LETTERS DIGITS "@*,_.-") < end &&
			!strchr(DIGITS "*", m->s[from]))
			break;
		from = marks_skip(m, end, to, BLANKS);
	}
	return from;
}

void mark_crontab_line(struct marks *m, size_t from, size_t to, bool has_account)
{
	size_t text = marks_skip(m, from, to, BLANKS "#");
	size_t name_end = marks_skip(m, text, to, LETTERS DIGITS "_\"'");
	size_t sign = marks_skip(m, name_end, to, BLANKS);
	size_t command = skip_schedule(m, text, to, has_account);

	while (to > text && strchr(BLANKS, m->s[to - 1]))
		to--;
	marks_note_variables(m, text, to);
	if (command > text) {
		mark_commands(m, command, to, 0);
	} else if (sign < to && m->s[sign] == '=') {
		size_t value = marks_skip(m, sign + 1, to, BLANKS "\"");

		if (!marks_is(m, text, name_end, "mailto mailfrom logname"))
			mark_value(
				m, text, name_end, value, to - (to > value && m->s[to - 1] == '"'));
	} else if (marks_find(m, from, text, "#") < text && marks_find(m, text, to, "|") == to) {
		mark_log(m, text, to);
	} else {
		mark_commands(m, text, to, 0);
	}
}

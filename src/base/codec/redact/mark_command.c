/*
 * Finds the arguments and the values of variables in a command. Programs, options and the shell's
 * operators stay, so that a reader still sees what it does.
 */
#include "config.h"

#include <ctype.h>
#include <string.h>

#include "base/codec/redact/marks.h"

#define BLANKS " \t\r\n"
#define DIGITS "0123456789"
#define SMALL "abcdefghijklmnopqrstuvwxyz"
#define LETTERS SMALL "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define OPERATORS ";&|()<>`%"
#define FLAGS_MAX 4 /* the most letters in a group of options such as -avz */
#define DEPTH_MAX 4

static const char verbs[] =
	"add apply autoremove backup check clean cleanup compose copy create cron delete down dump "
	"exec export forget ping image import list load-key ls mount prune pull purge push reload "
	"remove renew restart run save scan scrub send set snapshot start status stop sync system "
	"migrate serve server worker test trim up update upgrade verify root nobody www-data "
	"-delete "
	"-mtime -mmin -ctime "
	"-atime "
	"-maxdepth -mindepth -empty -print -print0 -iname -newer cf czf cjf caf cvzf czvf xf xzf "
	".gz .tgz .tar .tar.gz .tar.zst .zst .xz .zip .sql .sql.gz .log .bak";
/* These run their first argument that is not an option. */
static const char wrappers[] = "sudo nice ionice nohup env exec time timeout chronic command xargs "
			       "if then else do ! cmd cmd-shell";

/* How a text is read. */
struct syntax {
	bool by_shell; /* if false, the ; of a;b is a part of a word */
	bool has_lines;
	int depth;
};

static void mark_commands(
	struct marks *m, struct command_state *c, size_t at, size_t to, struct syntax how);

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

/* True for $$NAME and $${NAME}, by which Compose leaves a variable to the container's shell. */
static bool is_escaped_variable(const struct marks *m, size_t from, size_t to)
{
	return to > from + 2 && !strncmp(m->s + from, "$$", 2) &&
	       marks_skip(m, from + 2, to, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_{}") == to;
}

/* Return where the value of --name=value or some_name=value begins, or else `from`. */
static size_t value_start(const struct marks *m, size_t from, size_t to)
{
	size_t sign = marks_skip(m, from, to, LETTERS DIGITS "._-");
	bool is_name = !strncmp(m->s + from, "--", 2) ||
		       (marks_skip(m, from, sign, SMALL "._") == sign &&
			       marks_find(m, from, sign, "._") < sign && sign + 1 < to);

	return is_name && sign < to && m->s[sign] == '=' ? sign + 1 : from;
}

static void mark_argument(struct marks *m, size_t from, size_t to, bool prints)
{
	size_t name = from, name_end = prints ? from : value_start(m, from, to);
	bool quoted;

	from = name_end;
	name_end -= name_end > name;
	quoted = from < to && strchr("\"'", m->s[from]) && quote_end(m, from, to) + 1 >= to;
	if (quoted) {
		to = quote_end(m, from, to);
		from++;
	}
	to -= to > from && m->s[to - 1] == '$' && m->s[to] == '(';
	if (is_format(m, from, to) || is_escaped_variable(m, from, to) ||
		(!prints && marks_is(m, from, to, verbs)))
		return;
	if (prints)
		marks_hide(m, from, to);
	else
		mark_value(m, name, name_end, from, to);
	/* The check must see a % that cuts a command short. */
	for (size_t at = from; quoted && at < to; at++)
		if (m->s[at] == '%' && m->s[at - 1] != '\\')
			m->hidden[at] = false;
}

static void mark_option(struct marks *m, size_t from, size_t to)
{
	bool is_long = m->s[from + 1] == '-';
	size_t end = marks_skip(m, from + 1, to, is_long ? SMALL ".-" : LETTERS);

	if (is_long)
		mark_argument(m, end == to ? to : from, to, false);
	else if (end == from + 1)
		mark_argument(m, from, to, false);
	else if (tolower((unsigned char)m->s[from + 1]) == 'p' && to > from + 3)
		mark_argument(m, from + 2, to, true);
	else if (end < to || end > from + 1 + FLAGS_MAX)
		mark_argument(m, from + 2, to, false);
}

static void mark_script(struct marks *m, size_t from, size_t to, struct syntax how)
{
	how.by_shell = true;
	how.depth++;
	mark_commands(m, &(struct command_state){.expects_program = true}, from, to, how);
}

static void mark_word(
	struct marks *m, struct command_state *c, size_t from, size_t to, struct syntax how)
{
	size_t name = marks_skip(m, from, to, LETTERS DIGITS "_"), base = to;
	bool is_script = c->expects_script && how.depth < DEPTH_MAX;

	c->expects_script = c->is_shell && m->s[from] == '-' && m->s[to - 1] == 'c';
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
		c->is_shell = marks_is(m, base, to, "sh ash bash dash su flock");
	} else if (is_script && strchr("\"'", m->s[from]) && quote_end(m, from, to) + 1 == to) {
		mark_script(m, from + 1, to - 1, how);
	} else {
		mark_argument(m, from, to, c->prints);
		c->expects_program = false;
	}
}

static void mark_commands(
	struct marks *m, struct command_state *c, size_t at, size_t to, struct syntax how)
{
	const char *blanks = how.by_shell && how.has_lines ? " \t\r" : BLANKS;
	bool in_backquotes = false, is_input = false;

	while ((at = marks_skip(m, at, to, blanks)) < to) {
		size_t end = word_end(m, at, to);
		char sign = m->s[at], last = at ? m->s[at - 1] : ' ';

		if (end > at) {
			mark_word(m, c, at, end, how);
			at = end;
			continue;
		}
		/* After a %, cron passes the rest to the command as its input. */
		is_input |= sign == '%' && last != '+';
		is_input |= how.has_lines && sign == '<' && last == '<';
		in_backquotes ^= sign == '`';
		if (is_input || (sign == '<' && m->s[at + 1] == '<'))
			*c = (struct command_state){.prints = true};
		else if (sign == '(' || (sign == '`' && in_backquotes) || strchr(";|\n", sign) ||
			 (sign == '&' && last != '>'))
			*c = (struct command_state){
				.expects_program = how.by_shell || m->s[at + 1] == ' '};
		else if (last != '<')
			*c = (struct command_state){0};
		at++;
	}
}

void mark_shell_line(struct marks *m, size_t from, size_t to)
{
	mark_script(m, from, to, (struct syntax){0});
}

void mark_command_part(
	struct marks *m, struct command_state *c, size_t from, size_t to, bool has_lines)
{
	const struct syntax how = {.has_lines = has_lines};

	from = marks_skip(m, from, to, BLANKS);
	if (from == to)
		return;
	if (c->expects_script) {
		*c = (struct command_state){0};
		mark_script(m, from, to, how);
	} else if (c->expects_program && m->s[marks_skip(m, from, to, LETTERS DIGITS "_")] != '=') {
		mark_commands(m, c, from, to, how);
	} else {
		mark_word(m, c, from, to, how);
	}
}

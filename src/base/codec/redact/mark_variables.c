/* Finds the values of variables in files like those of /etc/default and in units, the arguments of
 * the units' commands, and what the comments beside variables give away. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/codec/redact/marks.h"

#define BLANKS " \t\r"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NAME LETTERS "0123456789_"

/* True if the line has a token, a variable or a hidden byte before `at`. */
static bool follows_hidden(const struct marks *m, size_t at)
{
	while (at-- && m->s[at] != '\n')
		if (m->hidden[at] || m->s[at] == MARK_OPAQUE)
			return true;
	return false;
}

void mark_remark(struct marks *m, size_t sign, size_t to)
{
	static const char earlier[] = "was old previous previously formerly before";
	size_t from = marks_skip(m, sign, to, BLANKS "#");
	size_t first = marks_skip(m, from, to, "("), end = marks_skip(m, first, to, LETTERS);

	if (marks_is(m, first, end, earlier))
		from = marks_skip(m, end, to, BLANKS ":");
	else if (!follows_hidden(m, sign))
		return;
	if (!value_is_harmless(m, from, to))
		marks_hide(m, from, to);
}

bool is_variables_file(const char *path)
{
	static const char *const files[] = {"etc/default/*", "etc/sysconfig/*", "etc/conf.d/*",
		"etc/environment", "*/environment.d/*"};

	for (size_t i = 0; i < sizeof files / sizeof *files; i++)
		if (!fnmatch(files[i], path + (*path == '/'), 0))
			return true;
	return false;
}

bool is_unit_file(const char *path)
{
	return !fnmatch("*/systemd/*", path, 0) || !fnmatch("*.service", path, 0);
}

/* Return where a value ends: at the first of `ends` outside of quotes, or else at `to`. */
static size_t value_end(const struct marks *m, size_t at, size_t to, const char *ends)
{
	for (char quote = 0; at < to && (quote || !strchr(ends, m->s[at])); at++)
		if (m->s[at] == '\\')
			at++;
		else if (quote ? m->s[at] == quote : strchr("\"'", m->s[at]) != NULL)
			quote = quote ? 0 : m->s[at];
	return at < to ? at : to;
}

static void mark_assignment(struct marks *m, size_t name, size_t sign, size_t from, size_t to)
{
	/* Every account can read the kernel's command line, and a review must show it. */
	if (!strncmp(m->s + name, "GRUB_", strlen("GRUB_")))
		return;
	marks_note_variables(m, from, to);
	if (to > from + 1 && strchr("\"'", m->s[from]) && m->s[to - 1] == m->s[from]) {
		from++;
		to--;
	}
	if (m->s[from] == '-')
		mark_shell_line(m, from, to);
	else
		mark_value(m, name, sign, from, to);
}

void mark_variables_file(struct marks *m)
{
	for (size_t from = 0, end; from < m->n; from = end + 1) {
		size_t name = marks_skip(m, from, m->n, BLANKS "#"), sign, last, remark;
		bool is_comment = marks_find(m, from, name, "#") < name;

		end = marks_find(m, name, m->n, "\n");
		if (marks_is(m, name, marks_find(m, name, end, BLANKS), "export readonly"))
			name = marks_skip(m, marks_find(m, name, end, BLANKS), end, BLANKS);
		sign = marks_skip(m, name, end, NAME);
		if (sign == name || m->s[marks_skip(m, sign, end, BLANKS)] != '=') {
			if (is_comment)
				mark_remark(m, from, end);
			continue;
		}
		from = marks_skip(m, marks_find(m, sign, end, "=") + 1, end, BLANKS);
		if (!is_comment)
			end = value_end(m, from, m->n, "\n");
		/* systemd reads these files too, and for it a blank does not end the value. */
		for (remark = from;
			remark < end && !(m->s[remark] == '#' && m->s[remark - 1] != '=');)
			remark = marks_skip(m, value_end(m, remark, end, BLANKS), end, BLANKS);
		for (last = remark; last > from && strchr(BLANKS, m->s[last - 1]);)
			last--;
		mark_assignment(m, name, sign, from, last);
		end = marks_find(m, remark, m->n, "\n");
		mark_remark(m, remark, end);
	}
}

/* Mark the words NAME=value and "NAME=value" that follow an Environment=. */
static void mark_environment(struct marks *m, size_t at, size_t to)
{
	for (size_t end; (at = marks_skip(m, at, to, BLANKS "\\\n")) < to; at = end) {
		bool is_quoted = strchr("\"'", m->s[at]);
		size_t name = at + is_quoted, sign = marks_skip(m, name, to, NAME), last;

		last = end = value_end(m, at, to, BLANKS "\n");
		last -= is_quoted && last > name && m->s[last - 1] == m->s[at];
		if (sign < last && m->s[sign] == '=')
			mark_assignment(m, name, sign, sign + 1, last);
		else
			mark_value(m, 0, 0, name, last);
	}
}

/* systemd joins continued lines with a blank, and replaces specifiers such as %i. */
static void mark_unit_command(struct marks *m, size_t from, size_t to)
{
	for (size_t at = from; at + 1 < to; at++)
		if (m->s[at] == '\\' && strchr("\r\n", m->s[at + 1]))
			m->s[at] = ' ';
		else if (m->s[at] == '%' && m->s[at + 1] == '%')
			at++;
		else if (m->s[at] == '%' && strchr(LETTERS, m->s[at + 1]))
			m->s[at] = m->s[at + 1] = MARK_OPAQUE;
	marks_note_variables(m, from, to);
	mark_command_part(m, &(struct command_state){.expects_program = true}, from, to, false);
}

void mark_unit_file(struct marks *m)
{
	static const char commands[] = "execstart execstartpre execstartpost execcondition "
				       "execreload execstop execstoppost";
	static const char of_quadlet[] = "exec healthcmd podmanargs";

	for (size_t from = 0, end; from < m->n; from = end + 1) {
		size_t key = marks_skip(m, from, m->n, BLANKS "#;");
		size_t key_end = marks_skip(m, key, m->n, LETTERS);
		size_t sign = marks_skip(m, key_end, m->n, BLANKS);
		bool is_variables = marks_is(m, key, key_end, "environment defaultenvironment");
		bool is_command = marks_is(m, key, key_end, commands);

		end = marks_find(m, key, m->n, "\n");
		if (m->s[sign] != '=' ||
			!(is_variables || is_command || marks_is(m, key, key_end, of_quadlet)))
			continue;
		while (end < m->n && m->s[end - 1 - (m->s[end - 1] == '\r')] == '\\')
			end = marks_find(m, end + 1, m->n, "\n");
		if (is_variables)
			mark_environment(m, sign + 1, end);
		else
			mark_unit_command(m,
				marks_skip(m, sign + 1, end, is_command ? BLANKS "-@:+!" : ""),
				end);
	}
}

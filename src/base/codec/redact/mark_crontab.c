/* Finds the command and the values of variables in a line of a crontab. The schedule stays. */
#include "config.h"

#include <string.h>

#include "base/codec/redact/marks.h"

#define BLANKS " \t\r"
#define DIGITS "0123456789"
#define SMALL "abcdefghijklmnopqrstuvwxyz"
#define LETTERS SMALL "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define SCHEDULE_FIELDS 5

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
		mark_shell_line(m, command, to);
	} else if (sign < to && m->s[sign] == '=') {
		size_t value = marks_skip(m, sign + 1, to, BLANKS "\"");

		if (!marks_is(m, text, name_end, "mailto mailfrom logname"))
			mark_value(
				m, text, name_end, value, to - (to > value && m->s[to - 1] == '"'));
	} else if (marks_find(m, from, text, "#") < text && marks_find(m, text, to, "|") == to) {
		mark_log(m, text, to);
	} else {
		mark_shell_line(m, text, to);
	}
}

#include "config.h"

#include "base/codec/redact/marks.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789"

size_t marks_skip(const struct marks *m, size_t at, size_t to, const char *set)
{
	while (at < to && strchr(set, m->s[at]))
		at++;
	return at;
}

size_t marks_find(const struct marks *m, size_t at, size_t to, const char *set)
{
	while (at < to && !strchr(set, m->s[at]))
		at++;
	return at;
}

bool marks_is(const struct marks *m, size_t from, size_t to, const char *words)
{
	for (size_t n; *words; words += n + (words[n] == ' ')) {
		n = strcspn(words, " ");
		if (n == to - from && !strncasecmp(words, m->s + from, n))
			return true;
	}
	return false;
}

void marks_hide(struct marks *m, size_t from, size_t to)
{
	while ((from = marks_skip(m, from, to, " \t\r\n\1\2")) < to) {
		size_t next = marks_find(m, from, to, "\r\n\1\2"), end = next;

		while (strchr(" \t", m->s[end - 1]))
			end--;
		memset(m->hidden + from, true, end - from);
		from = next;
	}
}

/* Note "${NAME}", "${NAME:?MESSAGE}" or "${NAME:-". Return true if a default follows. */
static bool note_braces(struct marks *m, size_t at, size_t to)
{
	size_t end = marks_skip(m, at + 2, to, CAPITALS "abcdefghijklmnopqrstuvwxyz");

	if (end == at + 2)
		return false;
	end += end < to && m->s[end] == ':';
	if (end < to && m->s[end] == '?')
		end = marks_find(m, end, to, "}$\n");
	if (end == to || !strchr("}-+", m->s[end]))
		return false;
	memset(m->s + at, m->s[end] == '}' ? MARK_OPAQUE : MARK_SYNTAX, end + 1 - at);
	return m->s[at] == MARK_SYNTAX;
}

void marks_note_variables(struct marks *m, size_t from, size_t to)
{
	size_t open = 0;

	for (size_t at = from; at < to; at++) {
		size_t end;

		if (m->s[at] == '}' && open) {
			m->s[at] = MARK_SYNTAX;
			open--;
		}
		if (m->s[at] != '$' || at + 1 == to)
			continue;
		end = marks_skip(m, at + 1, to, CAPITALS);
		if (m->s[at + 1] == '$')
			at++;
		else if (m->s[at + 1] == '{')
			open += note_braces(m, at, to);
		/* Without braces, it could also be a part of a password. */
		else if (isupper((unsigned char)m->s[at + 1]) &&
			 (at == from || !isalnum((unsigned char)m->s[at - 1])) &&
			 (end == to || !islower((unsigned char)m->s[end])))
			memset(m->s + at, MARK_OPAQUE, end - at);
	}
}

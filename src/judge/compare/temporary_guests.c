#include "config.h"

#include "judge/compare/temporary_guests.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"

/* Each node drills one guest at a time. The limit keeps a hostile file from costing more. */
enum { MARKS_MAX = 64 };

/* Add the guest to the list if the line marks it as temporary. */
static bool read_mark(struct strs *guests, const char *line)
{
	char guest[10];
	int end = 0;

	if (guests->n == MARKS_MAX ||
		sscanf(line, "# opsdeck: guest %9[0-9] is temporary%n", guest, &end) != 1 || !end ||
		!str_eq(line + end, "\n"))
		return false;
	strs_add(guests, guest);
	return true;
}

/* Add a line "exclude LIST" without the guests, or nothing if it names no others. */
static void add_exclusion(struct buf *out, const char *line, const struct strs *guests)
{
	const char *list = line + strcspn(line, "0123456789");
	size_t length = strlen(list);
	CLEANUP(strs_finish) struct strs named = {}, kept = {};
	CLEANUP_FREE char *old = nullptr, *new = nullptr;

	while (length && strchr(" \t\n", list[length - 1]))
		length--;
	old = xstrndup(list, length);
	strs_split(&named, old, ',');
	for (size_t i = 0; i < named.n; i++)
		if (!strs_has(guests, named.v[i]))
			strs_add(&kept, named.v[i]);
	new = strs_join(&kept, ",");
	if (kept.n || !named.n)
		buf_addf(out, "%.*s%s%s", (int)(list - line), line, new, list + length);
}

char *jobs_without_temporary_guests(const char *text)
{
	CLEANUP(strs_finish) struct strs guests = {};
	CLEANUP(buf_finish) struct buf out = {};
	bool has_open_end = *text && !str_ends(text, "\n");

	while (*text) {
		size_t n = strcspn(text, "\n");
		CLEANUP_FREE char *line = xstrndup(text, n + (text[n] == '\n'));

		text += strlen(line);
		if (guests.n && str_starts(line + strspn(line, " \t"), "exclude "))
			add_exclusion(&out, line, &guests);
		else if (!read_mark(&guests, line))
			buf_adds(&out, line);
	}
	/* If the last line is dropped, the one before it had no line feed either. */
	return xstrndup(buf_str(&out), out.len - (has_open_end && str_ends(buf_str(&out), "\n")));
}

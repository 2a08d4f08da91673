#include "config.h"

#include "judge/updates/series.h"

#include <string.h>

#include "base/mem.h"
#include "base/strs.h"

#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyz"

static const char *after_last(const char *text, const char *mark)
{
	for (const char *at; (at = strstr(text, mark));)
		text = at + strlen(mark);
	return text;
}

bool series_differs(const char *from, const char *to, size_t count)
{
	from = after_last(from, ":");
	to = after_last(to, ":");
	for (size_t i = 0; i < count && (*from || *to); i++) {
		size_t length;

		from += strcspn(from, DIGITS);
		to += strcspn(to, DIGITS);
		length = strspn(from, DIGITS);
		if (length != strspn(to, DIGITS) || memcmp(from, to, length) != 0)
			return true;
		from += length;
		to += length;
	}
	return false;
}

/* In a version like 5.6+really5.4, the second part is the upstream version. */
static char *upstream(const char *version)
{
	version = after_last(after_last(version, ":"), "really");
	version += *version == '-';
	return xstrndup(version, strcspn(version, "-+~"));
}

bool series_differs_upstream(const char *from, const char *to)
{
	CLEANUP_FREE char *before = upstream(from), *after = upstream(to);

	return *from && *to && series_differs(before, after, 2);
}

bool series_contains(const char *series, const char *version)
{
	size_t n = strlen(series);

	return str_starts(version, series) && (!version[n] || version[n] == '.');
}

char *series_left(const char *from, const char *to)
{
	size_t n = 0;

	for (int numbers = 1; numbers <= 2 && from[n]; numbers++) {
		CLEANUP_FREE char *series = NULL;

		n += numbers > 1;
		n += strcspn(from + n, ".");
		series = xstrndup(from, n);
		if (!series_contains(series, to))
			return xstrdup(series);
	}
	return NULL;
}

/* Return where the last number of "1.2.3" or "v1.2.3" begins, or NULL if there are too few. */
static const char *last_number(const char *at)
{
	size_t dots = 0;

	at += *at == 'v';
	for (size_t n; (n = strspn(at, DIGITS)) && at[n] == '.' && strspn(at + n + 1, DIGITS);
		dots++)
		at += n + 1;
	return dots >= 2 ? at : NULL;
}

size_t series_patch_prefix(const char *tag)
{
	const char *at = tag;

	/* Words may come first, as in "alpine-1.2.3". */
	while (!last_number(at)) {
		size_t word = strspn(at, LETTERS DIGITS);

		if (!strspn(at, LETTERS) || at[word] != '-')
			return 0;
		at += word + 1;
	}
	return (size_t)(last_number(at) - tag);
}

char *series_of_tag(const char *tag)
{
	size_t word = strspn(tag, LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

	/* Words may come first, as in "RELEASE.2026-01-31" or "i2p-2.10". */
	tag += tag[word] == '.' ? word + 1 : 0;
	while (!strspn(tag + (*tag == 'v'), DIGITS) && strchr(tag, '-'))
		tag = strchr(tag, '-') + 1;
	tag += *tag == 'v';
	return xstrndup(tag, strspn(tag, DIGITS) ? strspn(tag, DIGITS ".") : 0);
}

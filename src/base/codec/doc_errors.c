/* The errors of doc.h, which say where a document is wrong, and what may have been meant. */
#include "config.h"

#include "base/codec/doc.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"

__attribute__((format(printf, 5, 0))) static void position_err(
	struct err *e, const char *name, int line, int col, const char *fmt, va_list ap)
{
	char msg[ERR_MSG_MAX];

	vsnprintf(msg, sizeof msg, fmt, ap);
	err_set(e, ERR_INPUT, "%s", msg);
	if (line > 0)
		err_prefix(e, "%s:%d:%d", name, line, col);
	else
		err_prefix(e, "%s", name);
}

int doc_err(struct err *e, const char *name, const struct doc *at, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	position_err(e, name, doc_line(at), doc_col(at), fmt, ap);
	va_end(ap);
	return -1;
}

int doc_key_err(
	struct err *e, const char *name, const struct doc *map, size_t i, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	position_err(e, name, doc_key_line(map, i), doc_key_col(map, i), fmt, ap);
	va_end(ap);
	return -1;
}

#define NEAREST_MAX 32

static size_t min3(size_t a, size_t b, size_t c)
{
	size_t m = a < b ? a : b;

	return m < c ? m : c;
}

/* Return the Levenshtein distance of two strings of at most NEAREST_MAX bytes each. */
static size_t edit_distance(const char *a, const char *b)
{
	size_t row[NEAREST_MAX + 1], n = strlen(b);

	for (size_t j = 0; j <= n; j++)
		row[j] = j;
	for (size_t i = 0; a[i]; i++) {
		size_t diagonal = row[0];

		row[0] = i + 1;
		for (size_t j = 0; j < n; j++) {
			size_t old = row[j + 1];

			row[j + 1] = min3(old + 1, row[j] + 1, diagonal + (a[i] != b[j]));
			diagonal = old;
		}
	}
	return row[n];
}

const char *doc_nearest(const char *word, const char *const *known)
{
	const char *best = nullptr;
	size_t n = strlen(word), least = n / 3 + 1;

	if (!n || n > NEAREST_MAX)
		return nullptr;
	for (; *known; known++) {
		size_t d;

		if (strlen(*known) > NEAREST_MAX)
			continue;
		d = edit_distance(word, *known);
		if (str_starts(*known, word) || str_starts(word, *known))
			d = 1;
		if (d <= least && (!best || d < least)) {
			best = *known;
			least = d;
		}
	}
	return best;
}

int doc_only_keys(const struct doc *map, const char *name, const char *what,
	const char *const *known, struct err *e)
{
	if (doc_type(map) != DOC_MAP)
		return doc_err(e, name, map, "%s must be a map of keys and values, not %s", what,
			doc_type_name(doc_type(map)));
	for (size_t i = 0; i < doc_len(map); i++) {
		const char *key = doc_key(map, i), *near;

		if (str_in(key, known))
			continue;
		near = doc_nearest(key, known);
		if (near)
			return doc_key_err(e, name, map, i,
				"unknown key \"%.64s\" in %s: did you mean \"%s\"?", key, what,
				near);
		return doc_key_err(
			e, name, map, i, "unknown key \"%.64s\" in %s: remove it", key, what);
	}
	return 0;
}

const char *doc_type_name(enum doc_type k)
{
	switch (k) {
	case DOC_NULL:
		return "nothing";
	case DOC_BOOL:
		return "true or false";
	case DOC_INT:
	case DOC_REAL:
		return "a number";
	case DOC_STRING:
		return "text";
	case DOC_LIST:
		return "a list";
	case DOC_MAP:
		return "a map";
	}
	return "";
}

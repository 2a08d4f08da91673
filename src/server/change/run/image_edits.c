#include "config.h"

#include "server/change/run/image_edits.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"

#define NAME_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-:/@$"

enum { WORD_TYPE, WORD_FILE, WORD_OLD, WORD_NEW, WORD_COUNT };

/* Decode the escapes \0NNN. Caller frees. */
static char *decode(const char *word)
{
	struct buf out = {0};

	while (*word) {
		unsigned char byte = (unsigned char)*word;
		int length = 1;

		sscanf(word, "\\0%3hho%n", &byte, &length);
		buf_addc(&out, (char)byte);
		word += length;
	}
	return buf_take(&out);
}

/* True if these bytes are part of `images`, apart from the braces that close a variable. */
static bool is_part_of(const char *images, const char *text, size_t n)
{
	CLEANUP(buf_finish) struct buf part = {0};

	for (size_t i = 0; i < n; i++)
		buf_add(&part, text + i, text[i] != '}');
	return images && !strchr(buf_str(&part), ',') && strstr(images, buf_str(&part));
}

static bool is_approved(const char *old, const char *new, const struct strmap *params)
{
	size_t was = strlen(old), is = strlen(new);

	for (; was && is && *old == *new; was--, is--)
		old++, new ++;
	for (; was && is && old[was - 1] == new[is - 1]; was--)
		is--;
	return is_part_of(strmap_get(params, "from"), old, was) &&
	       is_part_of(strmap_get(params, "to"), new, is);
}

/* Replace a setting wherever it begins a line or an entry of a map, except in comments. */
static char *replace_setting(const char *text, const char *old, const char *new)
{
	struct buf out = {0};
	size_t n = strlen(old);
	bool may_begin = true;

	while (*text) {
		size_t length = *text == '#' ? strcspn(text, "\n") : 1;

		if (may_begin && str_starts(text, old) && !strspn(text + n, NAME_CHARS)) {
			buf_adds(&out, new);
			text += n;
			may_begin = false;
			continue;
		}
		may_begin = strchr("\n{,", *text) || (may_begin && *text == ' ');
		buf_add(&out, text, length);
		text += length;
	}
	return buf_take(&out);
}

char *image_edits_apply(
	const char *text, const char *name, const struct strs *result, const struct strmap *params)
{
	char *edited = xstrdup(text);

	for (size_t i = 0; i < result->n; i++) {
		CLEANUP(strs_finish) struct strs word = {0};
		CLEANUP_FREE char *old = NULL, *new = NULL, *before = NULL;

		strs_split(&word, result->v[i], ':');
		if (word.n != WORD_COUNT || !str_eq(word.v[WORD_TYPE], "setting") ||
			!str_eq(word.v[WORD_FILE], name))
			continue;
		old = decode(word.v[WORD_OLD]);
		new = decode(word.v[WORD_NEW]);
		if (*old && is_approved(old, new, params))
			edited = replace_setting(before = edited, old, new);
	}
	return edited;
}

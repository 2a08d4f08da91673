#include "config.h"

#include "ui/widget/filter.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/regex.h"
#include "ui/widget/sieve.h"

#define PATTERN_MAX 200 /* maximum bytes in a filter pattern */
#define OPERATORS "\\^$.[]|()*+?{}"

void filter_finish(struct filter *f)
{
	regex_search_free(f->re);
	free(f->text);
	free(f->letters);
	free(f->memo);
	free(f->sieve);
	strs_finish(&f->needles);
	*f = (struct filter){0};
}

static bool is_literal(const char *s)
{
	while (*s && (unsigned char)*s < 0x80 && !strchr(OPERATORS, *s))
		s++;
	return !*s;
}

int filter_set(struct filter *f, const char *text, struct err *e)
{
	struct filter now = {0};
	const char *s = text;

	if (strlen(text) > PATTERN_MAX)
		return err_set(
			e, ERR_INPUT, "the filter is too long (at most %d bytes)", PATTERN_MAX);
	if (*s == '!') {
		now.invert = true;
		s++;
	}
	if (strncmp(s, "-f ", 3) == 0) {
		now.fuzzy = true;
		now.letters = xstrdup(s + 3);
	} else if (*s && strncmp(s, "-t ", 3) != 0) {
		if (regex_search_new(&now.re, s, REG_ICASE | REG_NEWLINE, e))
			return -1;
		now.compiled = true;
		now.sieve = sieve_new(s, &now.needles);
	}
	if (*s)
		now.text = xstrdup(text);
	if (now.compiled && is_literal(s))
		now.literal = now.text + (s - text);
	if (strncmp(s, "-t ", 3) == 0)
		now.tag = now.text + (s - text) + 3;
	filter_finish(f);
	*f = now;
	return 0;
}

int filter_set_word(struct filter *f, const char *word, struct err *e)
{
	bool is_ascii = true;

	if (filter_set(f, word, e))
		return -1;
	for (const char *s = word; *s; s++)
		is_ascii &= (unsigned char)*s < 0x80;
	if (is_ascii && f->compiled) { /* strcasestr knows the cases of no other letters */
		f->literal = f->text;
		strs_finish(&f->needles);
		strs_add(&f->needles, word);
		free(f->sieve);
		f->sieve = sieve_new_plain(&f->needles);
	}
	return 0;
}

static bool fuzzy(const char *letters, const char *row)
{
	for (const unsigned char *c = (const unsigned char *)letters; *c; c++, row++)
		if (!(row = strpbrk(row, (char[]){(char)tolower(*c), (char)toupper(*c), '\0'})))
			return false;
	return true;
}

bool filter_occurs(const struct filter *f, const char *text)
{
	if (f->fuzzy)
		return fuzzy(f->letters, text);
	if (f->tag) /* plain text has no tags, so search for "-t ..." literally */
		return strcasestr(text, f->text + f->invert);
	if (!f->re || !sieve_passes(f->sieve, text))
		return false;
	if (f->literal)
		return strcasestr(text, f->literal);
	return regex_search_in(f->re, text, NULL, 0);
}

bool filter_matches(const struct filter *f, const char *row)
{
	return !f->text || filter_occurs(f, row) != f->invert;
}

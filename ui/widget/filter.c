#include "config.h"

#include "ui/widget/filter.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/regex.h"

#define PATTERN_MAX 200 /* maximum bytes in a filter pattern */

void filter_finish(struct filter *f)
{
	regex_search_free(f->re);
	free(f->text);
	free(f->letters);
	free(f->memo);
	*f = (struct filter){0};
}

static bool is_literal(const char *s)
{
	while (*s && (unsigned char)*s < 0x80 && !strchr("\\^$.[]|()*+?{}", *s))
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

static bool fuzzy(const char *letters, const char *row)
{
	while (*letters && *row) {
		if (tolower((unsigned char)*letters) == tolower((unsigned char)*row))
			letters++;
		row++;
	}
	return !*letters;
}

bool filter_occurs(const struct filter *f, const char *text)
{
	if (f->fuzzy)
		return fuzzy(f->letters, text);
	if (f->tag) /* plain text has no tags, so search for "-t ..." literally */
		return strcasestr(text, f->text + f->invert);
	if (f->literal)
		return strcasestr(text, f->literal);
	return f->re && regex_search_in(f->re, text, NULL, 0);
}

bool filter_matches(const struct filter *f, const char *row)
{
	return !f->text || filter_occurs(f, row) != f->invert;
}

#include "config.h"

#include "ui/widget/filter.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/regex.h"

#define PATTERN_MAX 200 /* maximum bytes in a filter pattern */
#define OPERATORS "\\^$.[]|()*+?{}"

void filter_finish(struct filter *f)
{
	regex_search_free(f->re);
	free(f->text);
	free(f->letters);
	free(f->memo);
	strs_finish(&f->needles);
	*f = (struct filter){0};
}

static bool is_literal(const char *s)
{
	while (*s && (unsigned char)*s < 0x80 && !strchr(OPERATORS, *s))
		s++;
	return !*s;
}

/* Return the last byte of the operator at s, with what it encloses. The pattern is valid. */
static const char *end_of_operator(const char *s)
{
	if (*s == '\\')
		return s + 1;
	if (*s == '{')
		return strchr(s, '}') ? strchr(s, '}') : s;
	if (*s != '[')
		return s;
	s += s[1] == '^' ? 2 : 1;
	for (s += *s == ']'; *s != ']'; s++)
		if (*s == '[' && strchr(":.=", s[1]))
			s = strstr(s + 2, (char[]){s[1], ']', '\0'}) + 1;
	return s;
}

/*
 * Find for each alternative the longest plain text that its matches contain. Looking for those is
 * many times faster than the regular expression. Leave the list empty if one has no such text.
 */
static void find_needles(struct strs *out, const char *s)
{
	const char *best = s;
	size_t best_len = 0, run = 0;

	for (int depth = 0;; s = end_of_operator(s) + 1) {
		bool is_plain = *s && (unsigned char)*s < 0x80 && !strchr(OPERATORS, *s);

		/* Before + it is optional too, as in "a+?". */
		run = is_plain && !depth && !(s[1] && strchr("*+?{", s[1])) ? run + 1 : 0;
		if (run > best_len) {
			best_len = run;
			best = s + 1 - run;
		}
		depth += (*s == '(') - (*s == ')' && depth);
		if (*s && (*s != '|' || depth))
			continue;
		if (!best_len) {
			strs_finish(out);
			return;
		}
		strs_addn(out, best, best_len);
		best_len = 0;
		if (!*s)
			return;
	}
}

static bool may_match(const struct filter *f, const char *text)
{
	for (size_t i = 0; i < f->needles.n; i++)
		if (strcasestr(text, f->needles.v[i]))
			return true;
	return !f->needles.n;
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
		find_needles(&now.needles, s);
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
	}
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
	return f->re && may_match(f, text) && regex_search_in(f->re, text, NULL, 0);
}

bool filter_matches(const struct filter *f, const char *row)
{
	return !f->text || filter_occurs(f, row) != f->invert;
}

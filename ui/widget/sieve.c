#include "config.h"

#include "ui/widget/sieve.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/regex.h"

#define OPERATORS "\\^$.[]|()*+?{}"
#define RUN_MAX 8 /* a longer run would hardly stop more texts */
#define ASCII 128
#define UTF8_LEAD 0xC0

/* Each character of each run has one bit. Without `last`, every text passes. */
struct sieve {
	uint64_t bits[ASCII]; /* for each character, the places where it may stand */
	uint64_t first, last; /* the places where runs begin and end */
	int used;
};

/* Characters that follow each other in every match. */
struct run {
	bool allows[RUN_MAX][ASCII];
	int length, weight; /* a run with more weight is rarer */
};

static bool is_plain(char c)
{
	return c && (unsigned char)c < ASCII && !strchr(OPERATORS, c);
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

static void find_needles(struct strs *out, const char *s)
{
	const char *best = s;
	size_t best_len = 0, run = 0;

	for (int depth = 0;; s = end_of_operator(s) + 1) {
		/* Before + it is optional too, as in "a+?". */
		run = is_plain(*s) && !depth && !(s[1] && strchr("*+?{", s[1])) ? run + 1 : 0;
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

static void allow_letter(bool allows[ASCII], char c)
{
	bool is_letter = (c | ' ') >= 'a' && (c | ' ') <= 'z';

	allows[(int)c] = allows[is_letter ? c ^ ' ' : c] = true;
}

/* Set the characters that the atom from s to `end` matches. False unless it takes exactly one. */
static bool read_atom(bool allows[ASCII], const char *s, const char *end)
{
	CLEANUP(regex_search_freep) struct regex_search *re = nullptr;
	CLEANUP_FREE char *atom = xstrndup(s, (size_t)(end + 1 - s));

	if (is_plain(*s) || (*s == '\\' && strchr(OPERATORS, *end))) {
		allow_letter(allows, *end);
		return true;
	}
	if ((*s != '[' && *s != '.' && (*s != '\\' || !strchr("wWsS", *end))) ||
		regex_search_new(&re, atom, REG_ICASE | REG_NEWLINE, nullptr))
		return false;
	for (int c = 1; c < ASCII; c++)
		allows[c] = regex_search_in(re, (char[]){(char)c, '\0'}, nullptr, 0);
	return true;
}

/* Return how often the atom before s occurs at least, and set *is_exact if it never occurs more. */
static long read_count(const char *s, bool *is_exact)
{
	const char *next = *s ? end_of_operator(s) + 1 : s;
	char *after = nullptr;
	long count = *s == '{' ? strtol(s + 1, &after, 10) : *s == '+';

	*is_exact = !*s || !strchr("*+?{", *s);
	if (*is_exact)
		return 1;
	if (*next && strchr("*+?{", *next)) /* as in "a+?" */
		return 0;
	*is_exact = after && *after == '}';
	return count;
}

static void extend_run(struct run *r, const bool allows[ASCII])
{
	int count = 0;

	if (r->length == RUN_MAX)
		return;
	for (int c = 0; c < ASCII; c++)
		count += allows[c];
	memcpy(r->allows[r->length++], allows, sizeof *r->allows);
	r->weight += count <= 2 ? 4 : count <= 12 ? 2 : count < ASCII / 2;
}

/* Find the best run of the alternative at s, and return the end of that alternative. */
static const char *find_run(struct run *best, const char *s)
{
	struct run run = {};

	for (int depth = 0; *s && (*s != '|' || depth); s = end_of_operator(s) + 1) {
		const char *end = end_of_operator(s);
		bool allows[ASCII] = {}, is_exact = false;
		long count = 0;

		depth += (*s == '(') - (*s == ')' && depth);
		if (*s == '{') /* read_count has dealt with it */
			continue;
		if (!depth && read_atom(allows, s, end))
			count = read_count(end + 1, &is_exact);
		for (long i = 0; i < count; i++)
			extend_run(&run, allows);
		if (run.weight > best->weight)
			*best = run;
		if (!is_exact)
			run = (struct run){};
	}
	return s;
}

static bool add_run(struct sieve *s, const struct run *r)
{
	if (!r->length || s->used + r->length > 64)
		return false;
	s->first |= UINT64_C(1) << s->used;
	for (int i = 0; i < r->length; i++, s->used++)
		for (int c = 0; c < ASCII; c++)
			s->bits[c] |= (uint64_t)r->allows[i][c] << s->used;
	s->last |= UINT64_C(1) << (s->used - 1);
	return true;
}

struct sieve *sieve_new(const char *pattern, struct strs *needles)
{
	struct sieve *s = xcalloc(1, sizeof *s);

	find_needles(needles, pattern);
	do {
		struct run best = {};

		pattern = find_run(&best, pattern);
		if (!add_run(s, &best)) {
			s->last = 0;
			break;
		}
	} while (*pattern++);
	return s;
}

struct sieve *sieve_new_plain(const struct strs *texts)
{
	struct sieve *s = xcalloc(1, sizeof *s);

	for (size_t i = 0; i < texts->n; i++) {
		struct run run = {};

		for (const char *c = texts->v[i]; *c; c++) {
			bool allows[ASCII] = {};

			allow_letter(allows, *c);
			extend_run(&run, allows);
		}
		if (!add_run(s, &run)) {
			s->last = 0;
			break;
		}
	}
	return s;
}

bool sieve_passes(const struct sieve *s, const char *text)
{
	const uint64_t first = s->first, last = s->last;
	uint64_t reached = 0;

	for (const unsigned char *c = (const unsigned char *)text; last && *c; c++) {
		/* Another character may take any place. In UTF-8, its further bytes take none. */
		if (*c < ASCII)
			reached = (reached << 1 | first) & s->bits[*c];
		else if (*c >= UTF8_LEAD || MB_CUR_MAX == 1)
			reached = reached << 1 | first;
		if (reached & last)
			return true;
	}
	return !last;
}

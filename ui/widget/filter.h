/*
 * Selects rows by what is typed after `/`: an extended regular expression, ignoring case. "!RE"
 * shows the rows that do not match; "-f abc" matches rows that contain these letters in this order;
 * "-t web" matches rows whose host has this tag or group.
 */
#ifndef OPSDECK_UI_WIDGET_FILTER_H
#define OPSDECK_UI_WIDGET_FILTER_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"

/* Cached filter results for a host or finding: bit 0 for its own row, bit n for its n-th item. */
struct filter_memo {
	uint64_t stamp, known, found;
};

struct filter {
	char *text; /* the filter as typed; NULL shows everything */
	bool invert, fuzzy, compiled;
	char *letters;	     /* the pattern of a fuzzy filter */
	const char *tag;     /* the tag after "-t"; points into `text`, or is NULL */
	const char *literal; /* the pattern if it is plain ASCII without operators; else NULL */
	struct regex_search *re;
	struct sieve *sieve;
	struct strs needles;	  /* each match of `re` contains one of these; empty if unknown */
	struct filter_memo *memo; /* cached matches; freed when the filter changes */
	size_t memo_count;
};

void filter_finish(struct filter *f);
/* Set the filter; "" shows everything. On an error, the old filter stays in place. */
int filter_set(struct filter *f, const char *text, struct err *e) WARN_UNUSED;
/* The same for a word whose only special characters are dots, which stand for themselves. */
int filter_set_word(struct filter *f, const char *word, struct err *e) WARN_UNUSED;
/* True if the filter's pattern occurs in the text. A leading "!" (negation) is ignored. */
bool filter_occurs(const struct filter *f, const char *text);
bool filter_matches(const struct filter *f, const char *row);

#endif

/*
 * Selects rows by what is typed after `/`: an extended regular expression, ignoring case. "!RE"
 * shows the others; "-f abc" matches rows that contain these letters in this order; "-t web"
 * matches those whose host has this tag or group.
 */
#ifndef OPSDECK_UI_WIDGET_FILTER_H
#define OPSDECK_UI_WIDGET_FILTER_H

#include <regex.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/err.h"

/* Results for one host or finding. Bit 0 is for itself, the others are for its first items. */
struct filter_memo {
	uint64_t stamp, known, found;
};

struct filter {
	char *text; /* as typed; NULL: show everything */
	bool invert, fuzzy, compiled;
	char *letters;	     /* of a fuzzy filter */
	const char *tag;     /* points into text; or NULL */
	const char *literal; /* the same, if the pattern is plain ASCII without operators */
	regex_t re;
	struct filter_memo *memo; /* the caller's cache; freed when the filter changes */
	size_t memo_count;
};

void filter_finish(struct filter *f);
/* "" shows everything. On an error the old filter stays in place. */
int filter_set(struct filter *f, const char *text, struct err *e) WARN_UNUSED;
/* True if the pattern occurs in the text, regardless of "!". */
bool filter_occurs(const struct filter *f, const char *text);
bool filter_matches(const struct filter *f, const char *row);

#endif

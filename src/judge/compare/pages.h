/*
 * Compares the pages of a host's sites before and after a change, or with those of a drill's copy.
 * checks/services/pages.pl reports the facts. People edit pages at any time, so only what looks
 * like damage counts as a difference.
 */
#ifndef OPSDECK_JUDGE_COMPARE_PAGES_H
#define OPSDECK_JUDGE_COMPARE_PAGES_H

#include "base/strs.h"

struct doc;
struct redact;

/* Start with {0}. */
struct page_comparison {
	struct strmap damaged; /* maps the name of a service to what is wrong with its pages */
	struct strs silent;    /* the services with a page that no longer answers in time */
	size_t same;	       /* the number of pages that are as good as before */
};

/* Append the facts about pages in the output of the check services to a list, redacted. */
void pages_add_records(struct doc *out, const char *output, const struct redact *redact);
/* Compare two such lists, as JSON. Either may be NULL. */
void pages_compare(struct page_comparison *out, const char *before, const char *after);
void page_comparison_finish(struct page_comparison *c);
/* The same for jq: take the lists {before, after}, and return {damaged}. Caller frees. */
struct doc *pages_damage(const struct doc *input);

#endif

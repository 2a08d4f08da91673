/*
 * Compares the pages of a host's sites before and after a change. checks/services/pages.pl reports
 * the facts. People edit pages at any time, so only what looks like damage counts as a difference.
 */
#ifndef OPSDECK_SERVER_CHANGE_RUN_PAGES_H
#define OPSDECK_SERVER_CHANGE_RUN_PAGES_H

#include "base/strs.h"

struct host_result;
struct redact;

/* Start with {0}. */
struct page_comparison {
	struct strmap damaged; /* maps the name of a service to what is wrong with its pages */
	struct strs silent;    /* the services with a page that no longer answers in time */
	size_t same;	       /* the number of pages that are as good as before */
};

/* Return the facts about pages in the output of the check services, redacted. Caller frees. */
char *pages_read(const struct host_result *result, const struct redact *redact);
/* Compare two results of pages_read. Either may be NULL. */
void pages_compare(struct page_comparison *out, const char *before, const char *after);
void page_comparison_finish(struct page_comparison *c);

#endif

/*
 * The pages that show hosts and findings: one file for each, which decides the page's layout and
 * holds the handler of the key that opens the page. The rows of lists come from ui/rows; pages that
 * change something are in ui/change. Read on in ui/app/page_class.h. logs.c is a short example of a
 * page. A page is named here only if another file opens it.
 */
#ifndef OPSDECK_UI_PAGE_PAGE_H
#define OPSDECK_UI_PAGE_PAGE_H

#include "ui/app/app.h"

struct runbook_pane;

extern const struct page_class page_home, page_host, page_list, page_finding, page_diff,
	page_drift_group, page_doc, page_commit, page_briefing, page_runbook, page_application;

/* Open a list, limited to `host` and `check`. Both strings are copied, and may be NULL. */
void page_open_list(
	struct app *a, const struct rows_source *source, const char *host, const char *check);
/* Open the page of the application that has this item of a finding. False if none has it, or if
 * that page is open already. */
bool page_open_application(struct app *a, const struct subject *item);
/* Return the open runbook (borrowed) if the action applies to the runbook's selected entry.
 * Otherwise show an error and return NULL. */
struct runbook_pane *page_runbook_for(const struct call *c);

#endif

/*
 * A runbook with the operator's ticks: on its own page, or beside a finding or a review.
 */
#ifndef OPSDECK_UI_PAGE_RUNBOOK_PANE_H
#define OPSDECK_UI_PAGE_RUNBOOK_PANE_H

#include "config/runbook.h"
#include "ui/list/list.h"
#include "ui/widget/doctext.h"

struct app;

/* The state of a runbook pane. Initialize with {0}. */
struct runbook_pane {
	char *name;
	char *source; /* the runbook's Markdown, or NULL if there is no such runbook */
	struct runbook book;
	struct strs hosts; /* the hosts that the runbook was opened for */
	struct strs scope; /* the hosts, and any proposal, for which steps are ticked */
	struct text text;
	struct doctext_place *places; /* text rows of each runbook line; NULL until drawn */
	size_t cursor;		      /* index of the selected runbook entry */
};

/* Read a runbook from the store, for the proposal or hosts in `about`. `name` may be NULL. Call
 * again after a new snapshot. */
void runbook_pane_load(
	struct runbook_pane *p, struct app *a, const char *name, const struct subject *about);
void runbook_pane_finish(struct runbook_pane *p);
/* Draw the runbook. With `focus`, draw a cursor, which stays visible when the text scrolls. */
void runbook_pane_draw(
	struct runbook_pane *p, struct app *a, struct draw *d, struct rect at, bool focus);
/* The entry with the cursor; NULL if none is on the screen. */
const struct runbook_entry *runbook_pane_entry(const struct runbook_pane *p);
void runbook_pane_move(struct runbook_pane *p, bool forward);
/* Count the ticked steps. Add any, with the runbook's name, to the request `args` unless NULL. */
size_t runbook_pane_ticked(const struct runbook_pane *p, struct app *a, struct doc *args);

#endif

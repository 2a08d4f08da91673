/*
 * Determines the hosts that an action applies to: the hosts of the marked rows in the current list,
 * or else of the selected row.
 */
#ifndef OPSDECK_UI_APP_SELECTION_H
#define OPSDECK_UI_APP_SELECTION_H

#include "ui/app/app.h"

/* If a range of rows is being marked, extend it to the cursor. */
void app_extend_range(struct app *a);
bool app_has_marks(struct app *a);
void app_unmark(struct app *a);
/* The finding that a row or page is about; for a host, its worst finding. The result is borrowed
 * from the snapshot, or NULL if there is none. */
const struct finding *app_finding(struct app *a, const struct subject *s);
bool call_has_drift(const struct call *c);

struct check_limits;
/* The limits of a check on a host, from the accepted fleet.yml; none if that file cannot be read.
 * Free *out with check_limits_finish. */
void app_limits(struct app *a, struct check_limits *out, const char *host, const char *check);

struct targets {
	struct strs hosts; /* host names, sorted */
	const char *check; /* the check's name, borrowed from the snapshot */
	bool mixed;	   /* true if the marked rows belong to more than one check */
};

/* Find the hosts of the marked rows that are shown; without marks, the hosts of `s`. If there are
 * no hosts, show an error and return false. Free the result with targets_finish. */
bool app_targets(struct app *a, const struct subject *s, struct targets *out);
void targets_finish(struct targets *t);
/*
 * Open a page for the marked or selected hosts, or show an error unless their rows belong to one
 * check. The page keeps these hosts even if the rows change.
 */
void app_open_for_targets(const struct call *c, const struct page_class *page);

#endif

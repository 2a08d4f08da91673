/*
 * The details of a finding, a host or a proposal as text: for full pages, and beside lists on wide
 * screens.
 */
#ifndef OPSDECK_UI_PAGE_DETAIL_H
#define OPSDECK_UI_PAGE_DETAIL_H

#include "ui/app/app.h"
#include "ui/widget/text.h"

struct series;

void detail_pair(struct text *t, const char *name, enum role_id role, const char *value);
/* Add a line with a time and its age, or "never" for 0; tail follows the age. */
void detail_age(struct text *t, struct draw *d, const char *name, int64_t at_ms, const char *tail);

/* Add the notes about a finding or, if `check` is NULL, about a host. */
void detail_notes(struct app *a, struct text *t, const char *host, const char *check);
/* Add the whole text and the values of a finding's item, if it has one of that name (or NULL). */
void detail_item(
	struct app *a, struct text *t, struct draw *d, const struct finding *f, const char *name);
/* Add the details of a finding. `past` holds the history of the finding's metrics, and `recent`
 * (may be NULL) the host's rows_recent. */
void detail_finding(struct app *a, struct text *t, struct draw *d, const struct finding *f,
	const struct series *past, size_t past_count, const struct list *recent);
void detail_proposal(struct text *t, struct draw *d, const struct snap_proposal *p);
void detail_title(const struct subject *about, char *out, size_t size);
/* Draw a frame with the details of the selected row; `t` is scratch space. */
void detail_draw(struct app *a, struct text *t, struct draw *d, struct rect at, struct list *l);
/* Count and name the hosts of an action, which are separated by blanks. */
void detail_hosts(struct text *t, const char *hosts);

#define DETAIL_MIN_H 12
/* Cut the area for a list's details off *at: below a short table, so that its columns get the whole
 * width, and else beside the list. */
struct rect detail_cut(struct rect *at, const struct list *l);

#endif

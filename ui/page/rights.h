/* What the agent may do on a host, as the server words it. */
#ifndef OPSDECK_UI_PAGE_RIGHTS_H
#define OPSDECK_UI_PAGE_RIGHTS_H

#include "ui/app/connection.h"

struct rights {
	struct doc *answer; /* see decide_rights; NULL until it has come */
	char *error;	    /* why it has not */
	int64_t asked_for;  /* the snapshot's fleet_seq, plus one; 0: ask again */
};

/* Ask once on each connection and for each accepted commit. `state` is that of the page on top;
 * `answer` must pass what it gets to rights_take. */
void rights_request(
	struct rights *r, struct app *a, void *state, const char *host, app_answer_fn *answer);
void rights_take(struct rights *r, const struct doc *result, const struct err *error);
void rights_finish(struct rights *r);
/* Open the page with all of it. Without a host, show an error. */
void rights_open(struct app *a, const char *host);

#endif

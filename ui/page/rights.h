/* The agent's rights on a host, as described by the server. */
#ifndef OPSDECK_UI_PAGE_RIGHTS_H
#define OPSDECK_UI_PAGE_RIGHTS_H

#include "ui/app/connection.h"

struct rights {
	struct doc *answer; /* the result of decide_rights; NULL until it arrives */
	char *error;	    /* why the request failed, or NULL */
	int64_t asked_for;  /* fleet version (fleet_seq + 1) at the last request; 0: ask again */
};

/*
 * Request the rights once on each connection and for each accepted commit. `state` is that of the
 * page on top; `answer` must pass what it gets to rights_take.
 */
void rights_request(
	struct rights *r, struct app *a, void *state, const char *host, app_answer_fn *answer);
void rights_take(struct rights *r, const struct doc *result, const struct err *error);
void rights_finish(struct rights *r);
/* Open the page that lists the agent's rights on a host. Without a host, show an error. */
void rights_open(struct app *a, const char *host);

#endif

/* The agent's rights on a host, as described by the server. */
#ifndef OPSDECK_UI_PAGE_RIGHTS_H
#define OPSDECK_UI_PAGE_RIGHTS_H

#include "ui/app/connection.h"

struct rights {
	struct doc *answer; /* the agent's rights; NULL until the server has sent them */
	char *error;	    /* why the request failed, or NULL */
	int64_t asked_for;  /* 1 + the fleet version at the last request; 0 forces a request */
};

/*
 * Ask the server for the agent's rights on a host, once per connection and version of the ops repo.
 * `state` is the top page's state. The callback must pass its result and error to rights_take.
 */
void rights_request(
	struct rights *r, struct app *a, void *state, const char *host, app_answer_fn *answer);
void rights_take(struct rights *r, const struct doc *result, const struct err *error);
void rights_finish(struct rights *r);
/* Open the page that lists the agent's rights on a host. Without a host, show an error. */
void rights_open(struct app *a, const char *host);

#endif

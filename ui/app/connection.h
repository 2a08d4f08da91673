/*
 * The connection to the server, which is started or reconnected as needed, and the requests that
 * pages send. a->server holds the connection's state.
 */
#ifndef OPSDECK_UI_APP_CONNECTION_H
#define OPSDECK_UI_APP_CONNECTION_H

#include "ui/app/app.h"

struct doc;
struct own_login;

/* Create a->connection. The status is "connecting" if a socket is configured. */
void connection_init(struct app *a);
/* Close and free the connection. Pending requests get no answer. */
void connection_finish(struct app *a);
/* Connect to the server, starting it if needed, without blocking. Errors appear on the screen. */
void connection_join(struct app *a);

/* Callbacks for the server's answer and progress reports. Arguments are valid only in the call. */
typedef void app_answer_fn(
	struct app *a, void *state, const struct doc *result, const struct err *error);
typedef void app_progress_fn(struct app *a, void *state, const struct doc *progress);
/* Send a request for the page on top; takes args. `answer` runs once, unless the page is closed
 * first; without a server `answer` runs immediately, with an error. `progress` may be NULL. */
void app_request(struct app *a, enum request request, struct doc *args, app_progress_fn *progress,
	app_answer_fn *answer);
/* Like app_request, but for the open page with this state, which need not be on top. */
void app_request_for(struct app *a, void *state, enum request request, struct doc *args,
	app_progress_fn *progress, app_answer_fn *answer);

/* A request in its general form. */
struct app_request {
	void *page; /* the state of the open page that gets the answer; NULL if none needs to be
		       open */
	enum request request;
	struct doc *args;
	app_progress_fn *progress;
	app_answer_fn *answer;
	void *arg;		 /* what `answer` gets instead of the page's state; or NULL */
	struct own_login *login; /* a login that several approvals share (own_login.h); or NULL */
};

void app_send(struct app *a, const struct app_request *r);

#endif

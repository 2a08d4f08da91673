/* How the cockpit is started. */
#ifndef OPSDECK_UI_APP_SPEC_H
#define OPSDECK_UI_APP_SPEC_H

#include <stdbool.h>
#include <stdint.h>

#include "model/permissions.h"

struct client_start;
struct clock;
struct doc;
struct err;
struct permit_session;
struct strs;

struct ui_spec {
	const char *state;		  /* the store's directory */
	const char *socket;		  /* NULL: work without a server */
	const struct client_start *start; /* how to start a server; NULL: never start one */
	const struct strs *command;	  /* argv that runs opsdeck on this ops repo; or NULL */
	/* Callbacks that leave permits on hosts. permit_answer is NULL if no host is reachable. */
	int (*permit_answer)(struct permit_session **session, enum request *request,
		struct doc *args, const struct doc *answer, struct err *e);
	void (*permit_session_free)(struct permit_session *s);
	bool read_only;	    /* send no request that changes anything, and start no server */
	const char *visit;  /* file that remembers the last visit; may be NULL */
	const char *theme;  /* theme name; NULL: the one in config.yml, or else "dark" */
	const char *open;   /* the first page (ui/site/address.h); NULL: home */
	const char *script; /* file of actions, for tests; NULL: interactive */
	int width, height;  /* screen size for the script */
	int64_t now_ms;	    /* frozen clock for the script; 0: the system's clock */
	const char *host;   /* this machine's name in the header; NULL: ask the system */

	/* The demo's clock, and the function that advances it; NULL outside the demo. */
	const struct clock *demo_clock;
	void (*skip)(const struct clock *clock, int64_t ms);
};

#endif

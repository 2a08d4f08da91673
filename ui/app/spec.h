/* How the cockpit is started. */
#ifndef OPSDECK_UI_APP_SPEC_H
#define OPSDECK_UI_APP_SPEC_H

#include <stdint.h>

#include "model/permissions.h"

struct client_start;
struct clock;
struct doc;
struct err;
struct permit_session;
struct strs;

struct ui_spec {
	const char *state;  /* the store's directory */
	const char *socket; /* path of the server's socket, or NULL to work without a server */
	const struct client_start *start; /* how to start a server; NULL: never start one */
	const struct strs *command;	  /* argv that runs opsdeck on this ops repo; or NULL */
	/* Callbacks that leave permits on hosts. permit_answer is NULL if no host is reachable. */
	int (*permit_answer)(struct permit_session **session, enum request *request,
		struct doc *args, const struct doc *answer, struct err *e);
	struct permit_session *(*permit_session_for_set)(const struct strs *hosts);
	void (*permit_session_free)(struct permit_session *s);
	bool read_only;	    /* true to send only read requests, and to start no server */
	const char *visit;  /* file that records when the cockpit was last used, or NULL */
	const char *theme;  /* theme name, or NULL for config.yml's theme (default "dark") */
	const char *open;   /* address of the first page (ui/site/address.h), or NULL for home */
	const char *script; /* file of actions, for tests; NULL: interactive */
	int width, height;  /* screen size when running a test script */
	int64_t now_ms;	    /* fixed time for a test script, or 0 for the system's clock */
	const char *host;   /* this machine's name in the header; NULL: ask the system */

	/* The demo's clock, and the function that advances it; NULL outside the demo. */
	const struct clock *demo_clock;
	void (*skip)(const struct clock *clock, int64_t ms);
};

#endif

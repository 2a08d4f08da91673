/*
 * src/server/ is the server's process: server.c starts the modules in order, runs the event loop,
 * and stops the modules again. The directory also handles host keys, silences and questions to the
 * agent. Read requests.h next, which passes each request to its handler.
 */
#ifndef OPSDECK_SERVER_SERVER_H
#define OPSDECK_SERVER_SERVER_H

#include <stdint.h>

#include "base/err.h"
#include "server/state/core.h"

#define SERVER_LINGER_MS ((int64_t)10 * 60 * 1000)

/* How to run the server. The paths are absolute, and stay owned by the caller. */
struct serve_spec {
	const char *repo, *state, *socket;
	const char *config;	   /* path of serve.yml; NULL = the state directory's, if any */
	const struct clock *clock; /* a clock that outlives the server; NULL = the system clock */
	bool on_demand;
	bool verbose;	   /* true to log at debug level, whatever serve.yml says */
	int64_t linger_ms; /* how long an on-demand server stays without clients; 0 = default */
	int ready_fd;	   /* pipe for "ready\n" or an error message after the start; -1 = none */
};

/* Run the server until it is stopped. Returns -1 if it could not start. */
int server_run(const struct serve_spec *spec, struct err *e) WARN_UNUSED;

/* These functions run the server step by step, so that the caller can act between events. */
struct server;
/* Start a server without signalling readiness. NULL on error; ERR_BUSY if a server runs already. */
struct server *server_new(const struct serve_spec *spec, struct err *e);
/* Handle events, waiting at most max_ms (-1 = forever). False once the server has stopped. */
bool server_step(struct server *s, int64_t max_ms);
/* Return the server's shared state, which is valid until server_free. */
struct server_core *server_core_of(struct server *s);
void server_free(struct server *s);

#endif

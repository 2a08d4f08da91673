/*
 * src/client/ is the clients' side of the socket: it sends requests, delivers answers, progress and
 * notifications of store updates, and can start the server (start.c). Subcommands use client_call,
 * the cockpit uses client_attach and client_send. Read sign.h next, for requests that commit.
 */
#ifndef OPSDECK_CLIENT_CLIENT_H
#define OPSDECK_CLIENT_CLIENT_H

#include <stddef.h>
#include <stdint.h>

#include "model/permissions.h"
#include "base/cleanup.h"
#include "base/err.h"

struct client;
struct doc;
struct loop;

/* Name of the marker file that `opsdeck setup` leaves after taking over a user's store. */
#define CLIENT_MOVED_FORMAT "%s.moved"

/* How to start the server. All strings are borrowed, all paths absolute. */
struct client_start {
	const char *program; /* path of the opsdeck executable */
	const char *repo;
	const char *state; /* the store's directory; created if missing */
	const char *socket;
	const char *linger; /* how long an idle server stays, such as "10m"; NULL = default */
	bool as_agent;	    /* true to connect with only an agent's rights, even as an operator */
};

/* Connect to the server; ERR_UNREACHABLE if none listens. *out is set only on success. */
int client_open(struct client **out, const char *socket, struct err *e) WARN_UNUSED;
/*
 * Connect to the server. If none listens, start `opsdeck server run --on-demand` and wait up to 20
 * s for it. A lock ensures that concurrent clients start only one server. Close *out with
 * client_close; on failure it is unchanged.
 */
int client_open_or_start(
	struct client **out, const struct client_start *how, struct err *e) WARN_UNUSED;
/* Return arguments for a `hello` request that offer the server $SSH_AUTH_SOCK. Caller frees. */
struct doc *client_hello(void);
/* Return arguments for a `hello` request that gives up an operator's rights. Caller frees. */
struct doc *client_hello_as_agent(void);
/* Close the connection. The callbacks of unanswered requests are not called. */
void client_close(struct client *c);
DEFINE_CLEANUP(struct client, client_close)

/* The callbacks only borrow `result` and `progress`. `error` is NULL if the request succeeded. */
typedef void client_answer_fn(void *arg, const struct doc *result, const struct err *error);
typedef void client_progress_fn(void *arg, const struct doc *progress);
typedef void client_update_fn(void *arg, int64_t seq);
typedef void client_closed_fn(void *arg, const struct err *why);

/*
 * Asynchronous use: serve the connection from a loop. Subscribes to store updates unless
 * `on_update` is NULL. When the connection ends, all open requests fail, then `closed` is called
 * once: call client_close there, not in the callback of a request.
 */
void client_attach(struct client *c, struct loop *loop, client_update_fn *on_update,
	client_closed_fn *closed, void *arg);
/* Send a request. Takes ownership of `args`; `args` and `progress` may be NULL. `answer` is always
 * called later, from the event loop. */
void client_send(struct client *c, enum request request, struct doc *args,
	client_progress_fn *progress, client_answer_fn *answer, void *arg);

/*
 * Synchronous use: send a request and wait for the answer. Takes ownership of args. `result` may be
 * NULL; otherwise the caller frees *result. Fails with the server's error, or if the connection
 * breaks; *result is then not set.
 */
int client_call(struct client *c, enum request request, struct doc *args,
	client_progress_fn *progress, void *arg, struct doc **result, struct err *e) WARN_UNUSED;

/* Without an event loop, wait until at most `most` requests with this callback are unanswered. */
void client_wait(struct client *c, client_answer_fn *answer, size_t most);
/* After a `stop` request, wait until the server has exited; ERR_TIMEOUT after `ms`. */
int client_wait_end(struct client *c, int64_t ms, struct err *e) WARN_UNUSED;
/* True if the answer to an approval asks for the operator's own login (cli/enrol/permit.h). */
bool client_login_is_asked(const struct doc *answer);

#endif

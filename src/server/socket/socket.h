/*
 * src/server/socket/ is the server's Unix socket. This module accepts connections, gives each a
 * role, calls the handler of each request and sends the answer. src/config/ decides which role that
 * is, and what each role may send. Read check_permissions.h next, then ratelimit.h.
 */
#ifndef OPSDECK_SERVER_SOCKET_SOCKET_H
#define OPSDECK_SERVER_SOCKET_SOCKET_H

#include <stddef.h>
#include <stdint.h>

#include "server/state/core.h"
#include "server/socket/ratelimit.h"

struct socket_server;

struct socket_spec {
	struct server_core *core;	 /* the server's shared state; must outlive the socket */
	void (*dispatch)(struct req *r); /* handler for every permitted request */
	int listen_fd;	 /* the listening socket, which is taken over; -1 if there is none */
	audit_fn *audit; /* writes an audit row; if that fails, the request is refused */
	/* Called with true when the last client left, with false when the first connected. */
	void (*idle)(void *arg, bool idle);
	void *arg;
};

struct socket_server *socket_server_new(const struct socket_spec *spec);
/* Close the listener and all connections. Unanswered requests stay valid; their answers are
 * dropped.
 */
void socket_server_close(struct socket_server *s);
/* Close the socket, and free unanswered requests. No handler may answer afterwards. */
void socket_server_free(struct socket_server *s);

/* Serve a connected fd with the given role. Takes ownership of the fd. */
void socket_adopt(struct socket_server *s, int fd, enum role role, long uid, const char *user);
size_t socket_client_count(const struct socket_server *s);
/* True while a request is unanswered, even if its client has left. */
bool socket_is_busy(const struct socket_server *s);

/* Send the store's sequence number, if changed, to the clients that have subscribed. */
void socket_send_update(struct socket_server *s, int64_t seq);
/* Keep the request's connection open until the server exits, so that the client that sent `stop`
 * knows when the server's locks are free. */
void socket_keep_until_exit(struct req *r);
/* Subscribe the request's connection to changes of the store, and answer the request. */
void socket_subscribe(struct req *r);

#endif

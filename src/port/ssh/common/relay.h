/*
 * A private socket that lets several logins share one open connection to an SSH agent. An agent
 * refuses connections from other users, but each login wants a connection of its own.
 *
 * Requests are passed on one at a time, and only those that list keys or sign.
 */
#ifndef OPSDECK_PORT_SSH_COMMON_RELAY_H
#define OPSDECK_PORT_SSH_COMMON_RELAY_H

#include "base/err.h"

struct loop;
struct relay;

/* Keeps a duplicate of `agent_fd`. NULL if the socket cannot be created in `folder`, to which no
 * other process may write. */
struct relay *relay_new(
	struct loop *loop, int agent_fd, const char *folder, struct err *e) WARN_UNUSED;
/* Close all connections and remove the socket. NULL is fine. */
void relay_free(struct relay *r);
const char *relay_socket(const struct relay *r);

#endif

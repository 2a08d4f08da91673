/*
 * Which SSH agent the server uses. An agent ends with the login that it belongs to, so a server
 * that runs on demand learns the agents of its clients, and uses the newest that has a key.
 */
#ifndef OPSDECK_SERVER_STATE_SSH_AGENTS_H
#define OPSDECK_SERVER_STATE_SSH_AGENTS_H

#include "server/state/core.h"

/* Start with the SSH agent from serve.yml or SSH_AUTH_SOCK. Needs the SSH transport. */
void ssh_agents_start(struct server_core *core);
/* Free the state of the SSH agents. Waiting requests are not answered. */
void ssh_agents_stop(struct server_core *core);

/* Remember the SSH agent that the request names, if its sender may choose one. If the sender is an
 * operator, refresh the agents' key lists. Then pass the request to the callback. */
void ssh_agents_refresh(struct req *r, void (*then)(struct req *r));

/* The socket of the agent in use, or NULL. */
const char *ssh_agents_current(const struct server_core *core);

#endif

/*
 * Choose the server's SSH agent. SSH agents end at logout, so an on-demand server remembers each
 * client's SSH agent, and uses the newest agent that has a key.
 */
#ifndef OPSDECK_SERVER_STATE_SSH_AGENTS_H
#define OPSDECK_SERVER_STATE_SSH_AGENTS_H

#include "server/state/core.h"

/* Start with the SSH agent from serve.yml or SSH_AUTH_SOCK. Needs the SSH transport. */
void ssh_agents_start(struct server_core *core);
/* Free the state of the SSH agents. Waiting requests are not answered. */
void ssh_agents_stop(struct server_core *core);

/* Remember the SSH agent that the request names, if the sender may choose the server's SSH agent.
 * If the sender is an operator, refresh the agents' key lists. Then pass the request to the
 * callback. */
void ssh_agents_refresh(struct req *r, void (*then)(struct req *r));

/* Return the socket path of the SSH agent in use, or NULL. */
const char *ssh_agents_current(const struct server_core *core);

#endif

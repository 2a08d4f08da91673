/*
 * Tracks whether the agent has a uid of its own. An agent with an operator's uid could approve its
 * own proposals, so the cockpit warns. Unless noted otherwise, the functions fail only if the store
 * does.
 */
#ifndef OPSDECK_SERVER_STATE_AGENT_IDENTITY_H
#define OPSDECK_SERVER_STATE_AGENT_IDENTITY_H

#include "base/err.h"

struct req;
struct server_core;

/* At startup, store whether an agent is known, and whether the agent has a separate account. */
int agent_start(struct server_core *core, struct err *e) WARN_UNUSED;

/*
 * Set *out to the proposing agent's name (borrowed), or NULL if the request gives none. An unnamed
 * agent on an operator's connection is called "agent". ERR_INPUT for an invalid name.
 */
int agent_named(const struct req *r, const char **out, struct err *e) WARN_UNUSED;
/* Return the proposer's name: "LOGIN", or "AGENT (by LOGIN)" for a named agent. Caller frees. */
char *agent_proposer(const struct req *r, const char *agent);
/* Record that an agent runs under an operator's uid, even before any proposal. */
int agent_runs_as_operator(struct server_core *core, struct err *e) WARN_UNUSED;
/* After a proposal, record whether it came from an agent that shares an operator's account. */
int agent_proposed(const struct req *r, const char *agent, struct err *e) WARN_UNUSED;

#endif

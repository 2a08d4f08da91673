/*
 * Whether the agent has a uid of its own. If it shares one with an operator, it could approve its
 * own proposals, so the cockpit warns. serve.yml names agents; proposals show who really sent them.
 *
 * These fail only if the store does, unless they say otherwise.
 */
#ifndef OPSDECK_SERVER_STATE_AGENT_IDENTITY_H
#define OPSDECK_SERVER_STATE_AGENT_IDENTITY_H

#include "base/err.h"

struct req;
struct server_core;

/* At server start: set "agent_seen" and "agent_separated" in the store. */
int agent_start(struct server_core *core, struct err *e) WARN_UNUSED;

/*
 * Get the argument `agent` of a proposal request, borrowed, or NULL; "agent" if an operator's
 * connection acts as an unnamed agent. ERR_INPUT if it is not a valid name.
 */
int agent_named(const struct req *r, const char **out, struct err *e) WARN_UNUSED;
/* Return the proposer's name: "LOGIN", or "AGENT (by LOGIN)" for a named agent. Caller frees. */
char *agent_proposer(const struct req *r, const char *agent);
/* Record that an agent runs under an operator's uid, even if it has not proposed anything. */
int agent_runs_as_operator(struct server_core *core, struct err *e) WARN_UNUSED;
/* Update "agent_seen" and "agent_separated" after a proposal. `agent` is from agent_named. */
int agent_proposed(const struct req *r, const char *agent, struct err *e) WARN_UNUSED;

#endif

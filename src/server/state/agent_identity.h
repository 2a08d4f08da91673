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

/* Get the argument `agent` of a proposal request, borrowed, or NULL; "agent" if the connection is
 * lowered and names none. ERR_INPUT if it is not a valid name. */
int agent_named(const struct req *r, const char **out, struct err *e) WARN_UNUSED;
/* The proposer as shown and committed: "luna", or "luna (by max)" if the login max named the
 * agent. Heap. */
char *agent_proposer(const struct req *r, const char *agent);
/* Note that an agent has an operator's uid, although it may never propose as an agent. */
int agent_runs_as_operator(struct server_core *core, struct err *e) WARN_UNUSED;
/* Update both settings after a proposal arrived. agent: as returned by agent_named. */
int agent_proposed(const struct req *r, const char *agent, struct err *e) WARN_UNUSED;

#endif

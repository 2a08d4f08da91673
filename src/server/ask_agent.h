/*
 * The operator asks the agent about a finding, or a rule does (ask_agent_rules.c). The server
 * starts the program that serve.yml names, with the finding on its standard input, and stores the
 * program's output (store/changes/memory.h).
 *
 * The agent must not run with the server's keys. To ensure that, the server builds the sudo or ssh
 * command itself, for the login that serve.yml names.
 */
#ifndef OPSDECK_SERVER_ASK_AGENT_H
#define OPSDECK_SERVER_ASK_AGENT_H

#include "server/state/core.h"

/* Under sudo, timeout(1) limits the agent, since the server cannot kill another user's process. */
#define ASK_TIMEOUT_PROGRAM "/usr/bin/timeout"

struct alarm;
struct snapshot;

/* Start the agent once for all alarms that match a rule in serve.yml. This is an alarms_fn. */
void ask_on_alarms(struct server_core *core, const struct snapshot *problems,
	const struct alarm *alarms, size_t n);
/* Start the agent for these findings, each "HOST CHECK", the most important first. */
int ask_by_rule(struct server_core *core, const struct strs *findings, struct err *e) WARN_UNUSED;
/* Store with these findings why the agent was not started to diagnose them. */
void ask_note_refusal(struct server_core *core, const struct strs *findings, const struct err *why);

/* True while the agent works on a question. */
bool ask_is_busy(const struct server_core *core);
/* Kill the running agents, and mark the questions put to them as abandoned. */
void ask_stop(struct server_core *core);
/* True if ask.user in serve.yml has an agent's role, and is neither root nor the server's user. */
bool ask_user_is_agent(const struct server_config *config);

#endif

/*
 * Tells the operator that a proposal or question of an agent is waiting. Each is announced once,
 * unless already opened by an operator. The message waits until quiet hours end, unless the
 * proposal fixes an urgent finding.
 */
#ifndef OPSDECK_SERVER_NOTIFY_WAITING_PROPOSALS_H
#define OPSDECK_SERVER_NOTIFY_WAITING_PROPOSALS_H

#include "base/err.h"
#include "server/notify/decide.h"

struct server_core;

/* Announce waiting proposals if a message is due, or else set the time to try again. Call this
 * within a store transaction. Fails only if the store does. */
int waiting_announce(struct alert_output *out, struct server_core *core,
	const struct alert_input *in, struct err *e) WARN_UNUSED;

#endif

/*
 * src/server/notify/deliver/ decides how a message reaches a channel, retries failed deliveries,
 * and sends the heartbeat. Read delivery.h next, which makes one attempt.
 *
 * The outbox delivers messages at least once. Each channel has a queue in the store, which is sent
 * in order; a message leaves the queue only when delivered, or when replaced by a digest.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_OUTBOX_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_OUTBOX_H

#include <stdint.h>

#include "server/state/core.h"

struct message;

/*
 * Queue a message for the channels that it names, by default all. Only writes to the store: call
 * within the transaction that marks the problem as reported. Fails only if the store does.
 */
int outbox_add(struct server_core *core, const struct message *m, struct err *e) WARN_UNUSED;
/* Append the names of the channels in serve.yml. */
void outbox_channels(const struct server_core *core, struct strs *names);

/* Start delivering messages, also those queued before a restart. Always call outbox_stop later. */
int outbox_start(struct server_core *core, struct err *e) WARN_UNUSED;
void outbox_stop(struct server_core *core);
/* True if an on-demand server whose last client left `idle_ms` ago still has messages to send. */
bool outbox_keeps_server(const struct server_core *core, int64_t idle_ms);

#endif

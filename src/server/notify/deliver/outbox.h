/*
 * src/server/notify/deliver/ decides how a message reaches a channel, and when it is tried again;
 * it also sends the heartbeat. Read delivery.h next, which makes one attempt.
 *
 * The outbox delivers messages at least once. Each channel has a queue in the store, which is sent
 * in order; a message leaves it only after it was delivered, or when a summary of the queue
 * replaces it.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_OUTBOX_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_OUTBOX_H

#include <stdbool.h>
#include <stdint.h>

#include "server/state/core.h"

struct message;

/*
 * Queue a message for its channels, or for all if it names none. This only writes to the store:
 * call it between store_begin and store_commit, together with the note that it was reported. Fails
 * only if the store does.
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

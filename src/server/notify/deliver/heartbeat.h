/*
 * Pings a URL after each sweep of the whole fleet that was stored, so that an outside service
 * notices when opsdeck no longer works. Only sweeps cause pings: a timer would hide a hung sweep.
 */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_HEARTBEAT_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_HEARTBEAT_H

struct server_core;

/* Send a heartbeat ping if due and configured in serve.yml. Call after each event. */
void heartbeat_send(struct server_core *core);
/* True while a heartbeat ping is due or being sent. */
bool heartbeat_is_busy(const struct server_core *core);
void heartbeat_stop(struct server_core *core);

#endif

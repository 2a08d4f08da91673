/*
 * Tells every channel when opsdeck itself has stopped watching: the store fails, or checks are
 * overdue. These messages wait in memory, because the outbox is part of the store.
 */
#ifndef OPSDECK_SERVER_NOTIFY_WATCHDOG_H
#define OPSDECK_SERVER_NOTIFY_WATCHDOG_H

#include <stdbool.h>

struct err;
struct server_core;
struct watchdog;

/* Returns NULL if serve.yml has no channels. The other functions accept that. `core` must outlive
 * the watchdog. */
struct watchdog *watchdog_new(struct server_core *core);
/* Drops the messages that were not delivered. */
void watchdog_free(struct watchdog *w);
/* True until each channel has had one attempt at the latest message. */
bool watchdog_is_busy(const struct watchdog *w);

/* Report that the server could not start, if its disk is full. Waits for one attempt on each
 * channel; failures are logged. Uses only the paths, settings, clock and log of `core`. */
void watchdog_failed_start(const struct server_core *core, const struct err *why);

#endif

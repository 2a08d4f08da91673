/*
 * Tells every channel when opsdeck itself has stopped watching: the store fails, or checks are
 * overdue. These messages wait in memory, because the outbox is part of the store.
 */
#ifndef OPSDECK_SERVER_NOTIFY_WATCHDOG_H
#define OPSDECK_SERVER_NOTIFY_WATCHDOG_H

struct err;
struct server_core;
struct watchdog;

/* Start the watchdog, which borrows `core`. With no channels, return NULL, which is safe to use. */
struct watchdog *watchdog_new(struct server_core *core);
/* Free the watchdog, dropping any undelivered messages. */
void watchdog_free(struct watchdog *w);
/* True until delivery of the latest watchdog message has been tried on every channel. */
bool watchdog_is_busy(const struct watchdog *w);

/* Report that the server could not start, if the disk is full. Waits for one attempt on each
 * channel; failures are logged. Uses only the paths, settings, clock and log of `core`. */
void watchdog_failed_start(const struct server_core *core, const struct err *why);

#endif

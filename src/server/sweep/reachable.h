/*
 * The built-in check `reachable`, which is judged from the connection itself. One failure makes a
 * host unreachable; server/notify/decide.h decides when to send an alarm.
 */
#ifndef OPSDECK_SERVER_SWEEP_REACHABLE_H
#define OPSDECK_SERVER_SWEEP_REACHABLE_H

#include <stdint.h>

struct catalogue;
struct check;
struct collect_access;
struct err;
struct finding;
struct host;

/* Make a host's `reachable` finding; `error` is NULL on success. The caller finishes *f. */
void reachable_judge(struct finding *f, const struct host *host, const struct check *check,
	const struct err *error, int64_t at_ms, int64_t connect_ms);
/*
 * Report in a reachable host's summary whether the server's key has a shell, whether the gate is
 * out of date, and which checks cannot run without sudo.
 */
void reachable_note_access(struct finding *f, const struct catalogue *all, const struct host *host,
	const struct collect_access *access);

#endif

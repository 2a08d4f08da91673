/*
 * Starts and ends silences on time: the server's timer for silences, exceptions and
 * planned windows.
 */
#ifndef OPSDECK_SERVER_NOTIFY_SILENCE_TIMER_H
#define OPSDECK_SERVER_NOTIFY_SILENCE_TIMER_H

struct server_core;

/* Bring the store in line with the accepted commit and the time, and set the timer to do it again.
 * A failure is logged and retried. */
void planned_enforce(struct server_core *core);

#endif

/* The timer that starts and ends silences, exceptions and maintenance windows. */
#ifndef OPSDECK_SERVER_NOTIFY_SILENCE_TIMER_H
#define OPSDECK_SERVER_NOTIFY_SILENCE_TIMER_H

struct server_core;

/* Start and end the silences that are due, and set a timer for the next call. Errors are logged. */
void planned_enforce(struct server_core *core);

#endif

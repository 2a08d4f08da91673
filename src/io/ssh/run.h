/* Queues of runs (scripts sent to a host), and the delivery of their results. */
#ifndef OPSDECK_IO_SSH_RUN_H
#define OPSDECK_IO_SSH_RUN_H

#include "io/ssh/common/shared.h"

void run_append(struct transport_run **list, struct transport_run *r);
void run_take_out(struct transport_run **list, struct transport_run *r);
void run_free(struct transport_run *r);

/* Remove a finished script from the queue. The event loop then runs the callback and frees `r`. */
void run_finish(struct session *s, struct transport_run *r);
void run_fail(struct session *s, struct transport_run *r, const struct err *why);

#endif

/*
 * Passes a run's input from a socket, or its output to one; see transport_spec. Only a small part
 * is in memory at a time, so the slower side sets the pace.
 */
#ifndef OPSDECK_IO_SSH_STREAM_H
#define OPSDECK_IO_SSH_STREAM_H

#include "io/ssh/common/shared.h"

/* Give the run the socket that `spec` names, if any. `wake` gets the session when that is ready. */
void stream_open(
	struct transport_run *r, const struct transport_spec *spec, void (*wake)(void *session));
void stream_close(struct transport_run *r);

/* Refill r->input once all of it is sent. True if the socket may bring still more. */
bool stream_fill(struct transport_run *r);

/* Append to the run's stdout or stderr. */
void stream_take(struct transport_run *r, struct buf *into, const void *data, size_t n);
/* Hand the buffered stdout to its receiver. STEP_WAIT means that the receiver is full: read no more
 * until the session is woken. */
enum step_result stream_flush(struct transport_run *r, struct err *e);

#endif

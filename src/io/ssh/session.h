/*
 * An SSH session is one login to a host, with a queue of scripts. Scripts run one at a time,
 * because sshd's MaxSessions may be 1.
 *
 * When one SSH channel closes, the next is opened in advance: that saves a round trip, and libssh2
 * reads what the host sends only through a channel.
 */
#ifndef OPSDECK_IO_SSH_SESSION_H
#define OPSDECK_IO_SSH_SESSION_H

#include <stdint.h>

#include "io/ssh/common/shared.h"

/* Find or create the SSH session for the requested host and login. `ssh` owns the session. */
struct session *session_for(struct ssh *ssh, const struct transport_spec *spec);
/* Close the session. Queued scripts fail with the error `why`, or are dropped if `why` is NULL. */
void session_free(struct session *s, const struct err *why);

/* Queue a script. The script's callback runs later from the event loop, never during this call. */
void session_add(struct session *s, struct transport_run *r, int64_t deadline_ms);
/* Go on with the session, after something that it waits for has happened. */
void session_advance(void *arg);
/* Stop and free a queued or running script, without calling its callback. */
void session_cancel(struct transport_run *r);
/* True while the run's host has not answered the connection attempt. */
bool session_unanswered(const struct transport_run *r);

#endif

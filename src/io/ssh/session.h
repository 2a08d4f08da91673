/*
 * An SSH session is one login to a host, with a queue of scripts. They run one at a time, because
 * sshd's MaxSessions may be 1.
 *
 * When one SSH channel closes, the next is opened in advance: that saves a round trip, and libssh2
 * reads what the host sends only through a channel.
 */
#ifndef OPSDECK_IO_SSH_SESSION_H
#define OPSDECK_IO_SSH_SESSION_H

#include <stdint.h>

#include "io/ssh/common/shared.h"

/* Find the session for the spec's host and identity, or create it. It belongs to `ssh`. */
struct session *session_for(struct ssh *ssh, const struct transport_spec *spec);
/* Close the session and fail the runs in its queue with `why`. Without `why` drop them silently. */
void session_free(struct session *s, const struct err *why);

/* Queue a run. Its callback is called from the loop, never from here. */
void session_add(struct session *s, struct transport_run *r, int64_t deadline_ms);
/* Stop a run and free it, without its callback. */
void session_cancel(struct transport_run *r);
/* True while the run's host has not answered the connection attempt. */
bool session_unanswered(const struct transport_run *r);

#endif

/*
 * src/io/ssh/ is the SSH transport: one event loop, many hosts, and one login per host that stays
 * open between scripts. Nothing is sent to a host whose key is unknown.
 *
 * Read session.h next (one login, its queue of runs, deadlines and retries), then dial.h (the way
 * to the host, and which client reaches it). The two clients are in libssh2/ and mux/; common/ has
 * what they share.
 */
#ifndef OPSDECK_IO_SSH_SSH_H
#define OPSDECK_IO_SSH_SSH_H

#include "base/err.h"
#include "model/fleet/host.h"
#include "io/transport.h"

struct log;
struct loop;

/* Settings for the SSH transport. Strings are copied, and paths must be absolute. */
struct ssh_config {
	struct loop *loop;
	const struct log *log;	 /* where to log connections and commands; may be NULL */
	const char *known_hosts; /* path of known_hosts; reread when it changes */
	const char *user_config; /* path of the user's ssh_config, which need not exist; or NULL */
	/* A temporary directory for ssh's control sockets. If NULL, ssh is never run. */
	const char *directory;

	/* Paths of the read key and the apply key. The SSH agent signs instead if only the public
	 * key is available or the key has a passphrase. For a NULL path, try the SSH agent's keys
	 * and then the user's default key file. */
	const char *key[IDENTITY_COUNT];
	const char *agent; /* socket of the SSH agent; or NULL */
};

/* Create the transport; free it with ops->free. NULL if libssh2 cannot be initialized. */
struct transport *ssh_transport_new(const struct ssh_config *config, struct err *e) WARN_UNUSED;

/* Set the path of the SSH agent's socket (copied) for later logins. Pass `new_keys` if keys were
 * added, so that hosts that refused a login are tried again. */
void ssh_use_agent(struct transport *t, const char *agent, bool new_keys);
/* Stop reusing the open connections to or through this host, because a change to authorized_keys
 * only affects new logins. Running scripts may finish. */
void ssh_reconnect(struct transport *t, const char *host);
/* End the pause after a refused login, so that the next script for this host logs in again. */
void ssh_unblock(struct transport *t, const char *host);

#endif

/*
 * Fetches a host's key through the SSH transport.
 */
#ifndef OPSDECK_IO_SSH_KEYSCAN_H
#define OPSDECK_IO_SSH_KEYSCAN_H

#include "io/transport.h"

struct ssh;

/* The key that a host offers; for `opsdeck proposal review key:HOST`. */
struct ssh_host_key {
	const struct hop *of; /* the machine that has this key; valid during the callback */
	bool of_jump_host;
	char type[64];	    /* key type, such as "ssh-ed25519" */
	unsigned char *key; /* the key in SSH wire format; freed after the callback */
	size_t n;
	char fingerprint[64]; /* the key's fingerprint, "SHA256:..." */
};
/* Receives a fetched host key. On failure, `key` is NULL and `e` has the error. */
typedef void ssh_key_fn(void *arg, const struct ssh_host_key *key, const struct err *e);

/* Fetch a host's key without logging in to it. If a jump host on the way has a key that is not
 * trusted, fetch the jump host's key instead. Calls fn once, and never before returning. */
void ssh_fetch_key(struct transport *t, const struct host *host, int64_t deadline_ms,
	ssh_key_fn *fn, void *arg);

/* Abort all pending host key fetches, and pass an error to each callback. */
void keyscan_fail_all(struct ssh *ssh);

#endif

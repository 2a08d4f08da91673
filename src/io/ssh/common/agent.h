/*
 * Ask the SSH agent for its keys and for signatures, without blocking (draft-miller-ssh-agent).
 */
#ifndef OPSDECK_IO_SSH_COMMON_AGENT_H
#define OPSDECK_IO_SSH_COMMON_AGENT_H

#include <stddef.h>

#include "base/buf.h"
#include "base/err.h"

struct agent_call;
struct loop;

#define AGENT_KEYS_MAX 16
#define AGENT_MESSAGE_MAX ((size_t)256 << 10) /* message size limit in bytes, as in OpenSSH */

struct agent_keys {
	struct buf blobs[AGENT_KEYS_MAX]; /* public keys in SSH wire format */
	size_t count, left_out;
};

/* Receives the SSH agent's reply without the length prefix; on failure, NULL and the error `e`. */
typedef void agent_fn(void *arg, const struct buf *answer, const struct err *e);

/* Send a request. Calls fn once, from the loop; with ERR_REFUSED for another user's agent. The call
 * is freed after fn, or by agent_cancel. */
struct agent_call *agent_ask(
	struct loop *loop, const char *socket, const struct buf *request, agent_fn *fn, void *arg);
/* Cancel a request whose callback has not run yet. Accepts NULL. */
void agent_cancel(struct agent_call *c);

/* Build the request for the SSH agent's keys. Parsing the reply skips keys libssh2 cannot use. */
void agent_write_list(struct buf *request);
/* Parse the agent's key list; *out is empty on failure. Free *out with agent_keys_finish. */
int agent_read_list(struct agent_keys *out, const struct buf *answer, struct err *e) WARN_UNUSED;
void agent_keys_finish(struct agent_keys *k);
/* True if the SSH agent's reply lists at least one key, of any type. */
bool agent_lists_a_key(const struct buf *answer);

/*
 * Build the request to sign a login with the key `blob`. `data` is the login request from libssh2
 * (RFC 4252 7), which names the algorithm. Fails if `data` is anything else.
 */
int agent_write_sign(struct buf *request, const struct buf *blob, const void *data, size_t n,
	struct err *e) WARN_UNUSED;
/* Extract the bare signature from the answer. ERR_REFUSED if the agent did not sign. */
int agent_read_sign(struct buf *signature, const struct buf *answer, const void *data, size_t n,
	struct err *e) WARN_UNUSED;

#endif

/* Negotiates SSH algorithms, and explains failures, for which libssh2 gives no details. */
#ifndef OPSDECK_IO_SSH_LIBSSH2_NEGOTIATE_H
#define OPSDECK_IO_SSH_LIBSSH2_NEGOTIATE_H

#include <stddef.h>

#include "base/err.h"
#include "base/strs.h"

struct conn;

/* Ask for these host key algorithms, best first, separated by commas. ERR_REFUSED if libssh2
 * supports none of them. */
int negotiate_prefer(struct conn *c, const char *algorithms, struct err *e) WARN_UNUSED;
/* Explain a failed handshake, given the host key algorithms that we asked for. Sets c->unsupported
 * if libssh2 lacks an algorithm. */
void negotiate_explain(struct conn *c, int rc, const char *algorithms, struct err *e);

enum kex_class {
	KEX_METHOD,
	KEX_HOST_KEY,
	KEX_CIPHER_OUT,
	KEX_CIPHER_IN,
	KEX_MAC_OUT,
	KEX_MAC_IN,
	KEX_CLASS_COUNT
};

struct kex_offer {
	struct strs lists[KEX_CLASS_COUNT];
};
void kex_offer_finish(struct kex_offer *o);

/* Parse what a host sends first: its banner and KEXINIT (RFC 4253 7.1). Return false if the data is
 * incomplete or invalid. The caller finishes `out` in any case. */
bool kex_read(struct kex_offer *out, const void *p, size_t n);

/* If the host and we share no algorithm of some category (such as ciphers), describe that in `e`
 * and return true. `library` is the name of our SSH library, for the message. */
bool kex_explain(struct err *e, const struct kex_offer *host, const struct kex_offer *ours,
	const char *library);

#endif

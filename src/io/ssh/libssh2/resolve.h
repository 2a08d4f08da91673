/* Resolves a host name without blocking, by running getent(1) in a child process. */
#ifndef OPSDECK_IO_SSH_LIBSSH2_RESOLVE_H
#define OPSDECK_IO_SSH_LIBSSH2_RESOLVE_H

#include <stddef.h>
#include <sys/socket.h>

#include "base/err.h"

struct loop;
struct resolve;

#define ADDRESSES_MAX 8

struct addresses {
	struct sockaddr_storage v[ADDRESSES_MAX];
	size_t count;
};

/* Receives the addresses of a host name. On failure, `found` is NULL and `e` has the error. */
typedef void resolve_fn(void *arg, const struct addresses *found, const struct err *e);

/* Start resolving a host name or numeric address; the event loop calls fn once. The returned handle
 * is freed after fn, or by resolve_cancel. */
struct resolve *resolve_start(
	struct loop *loop, const char *name, int port, resolve_fn *fn, void *arg);
/* Cancel a lookup whose callback has not run yet. Accepts NULL. */
void resolve_cancel(struct resolve *r);

#endif

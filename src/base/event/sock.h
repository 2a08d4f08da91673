/*
 * Unix stream sockets: connect, listen, and ask who connected.
 */
#ifndef OPSDECK_BASE_EVENT_SOCK_H
#define OPSDECK_BASE_EVENT_SOCK_H

#include <stddef.h>
#include <sys/types.h>

#include "base/err.h"

/* Connect to a Unix socket. The fd is non-blocking and close-on-exec, as with sock_listen.
 * ERR_UNREACHABLE if no server listens, ERR_BUSY if the server accepts no connection for 10 s. */
int sock_connect(int *fd, const char *path, struct err *e) WARN_UNUSED;
/* Listen on a Unix socket. This replaces an existing socket file, so hold a lock that excludes
 * other servers. The caller closes *fd; on failure *fd is unchanged. */
int sock_listen(int *fd, const char *path, mode_t mode, struct err *e) WARN_UNUSED;

/* Connect without waiting. Return the socket, or -1, also if `path` is NULL. */
int sock_connect_now(const char *path);
/* Close *fd unless it is -1, and set it to -1. */
void sock_close(int *fd);

/* Like send(2), without SIGPIPE. The peer also gets a duplicate of `passed`, unless that is -1. */
ssize_t sock_send(int fd, const void *p, size_t n, int passed);

struct sock_peer {
	uid_t uid;
	gid_t gid;
	pid_t pid;
	gid_t *groups; /* the peer's primary and supplementary groups; caller frees */
	size_t group_count;
};

/* Get the ids that the peer had when it connected (SO_PEERCRED). *out is empty on failure. */
int sock_peer(struct sock_peer *out, int fd, struct err *e) WARN_UNUSED;

#endif

/*
 * src/io/ssh/libssh2/ reaches a host with libssh2. After this header, read login.h (handshake,
 * host key, user key) and channel.h (one run).
 *
 * A conn is one TCP connection with a libssh2 session on it: resolve the name, connect, move bytes
 * without blocking the event loop.
 */
#ifndef OPSDECK_IO_SSH_LIBSSH2_CONN_H
#define OPSDECK_IO_SSH_LIBSSH2_CONN_H

#include <libssh2.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"
#include "io/ssh/libssh2/resolve.h"

struct loop;
struct loop_io;
struct loop_timer;

enum conn_state {
	CONN_RESOLVING,
	CONN_CONNECTING,
	CONN_OPEN, /* connected, and ready for libssh2 calls */
	CONN_FAILED
};

/* Called when the state changes, or when libssh2 can go on. */
typedef void conn_fn(void *arg);

struct conn {
	/* Callers may read these members. */
	enum conn_state state;
	struct err error;
	LIBSSH2_SESSION *ssh;
	int fd;
	bool ended;	  /* true if the connection broke or the host closed it */
	bool unsupported; /* true if libssh2 lacks an algorithm or key type that the login needs */
	uint64_t sent, received; /* bytes sent and received on this connection */
	struct buf greeting;	 /* the first bytes received: banner and KEXINIT, not encrypted */

	/* The remaining members are private to conn.c. */
	struct loop *loop;
	char *address;
	int port;
	struct resolve *resolve;
	struct addresses addresses;
	size_t next_address;
	struct loop_io *io;
	struct loop_timer *timer;
	conn_fn *fn;
	void *arg;
	size_t round_left; /* bytes left to read before other connections get a turn */
	int errnum;	   /* errno of the failed read or write; 0 = end of file */
	bool closing;
	size_t ahead_at, ahead_len; /* position and length of the data in the read-ahead buffer */
	char ahead[1024];
};

struct conn *conn_new(struct loop *loop, const char *address, int port, conn_fn *fn, void *arg);
/* Take over a connected, non-blocking socket. The result is CONN_OPEN or CONN_FAILED. */
struct conn *conn_adopt(struct loop *loop, int fd, conn_fn *fn, void *arg);
/* Close the connection and free its libssh2 session and channels, without blocking. `goodbye` sends
 * a disconnect message first. */
void conn_free(struct conn *c, bool goodbye);

/* Call this before a series of libssh2 calls. It resets the limit on bytes read, which keeps a host
 * that sends endlessly from delaying other hosts. */
void conn_start_round(struct conn *c);
/* After LIBSSH2_ERROR_EAGAIN: call fn when libssh2 can go on. */
void conn_wait(struct conn *c);
/* Call fn when the host sends something or closes the connection. */
void conn_listen(struct conn *c);
/* Suspend the connection's callback until conn_wait or conn_listen is called. */
void conn_pause(struct conn *c);
/* Call the connection's callback now. */
void conn_resume(struct conn *c);

/* Set `e` to `what` and the reason: errno, a closed connection, or libssh2's last error. */
void conn_explain(const struct conn *c, struct err *e, const char *what);

#endif

/*
 * One connection to the control socket of an ssh master (OpenSSH's PROTOCOL.mux, version 4). A
 * connection carries one command or one forwarding, whose data flows through descriptors that we
 * hand over.
 */
#ifndef OPSDECK_IO_SSH_MUX_MUX_H
#define OPSDECK_IO_SSH_MUX_MUX_H

#include "base/buf.h"

struct loop_io;
struct master;

struct mux {
	/* The messages received from the ssh master so far. */
	bool greeted;
	bool opened, refused; /* true if ssh opened the channel, or refused and ran nothing */
	bool exited;
	int exit_status;
	bool closed; /* true if the connection has ended, or was never made */
	bool busy;   /* true if connecting failed because the socket's backlog is full */

	/* The remaining members are private to mux.c. */
	int fd;
	struct loop_io *io;
	struct buf in;
	void (*fn)(void *arg);
	void *arg;
};

/* Connect to an ssh master's control socket. The optional callback runs for each message. */
struct mux *mux_new(const struct master *master, void (*fn)(void *arg), void *arg);
/* Close the connection, which ends its command or forwarding. Accepts NULL. */
void mux_free(struct mux *m);
/* Read what has arrived, without waiting for the loop. */
void mux_read(struct mux *m);

/* Ask the ssh master to run a command or forward a connection. `ends` receives non-blocking sockets
 * that the caller closes: stdin, stdout and stderr, or the forwarded stream. If the result is
 * false, there are no sockets and nothing was started. */
bool mux_command(struct mux *m, const char *command, int ends[3]);
bool mux_forward(struct mux *m, const char *address, int port, int *end);

#endif

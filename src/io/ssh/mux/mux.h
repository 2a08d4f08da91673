/*
 * One connection to the control socket of an ssh master (OpenSSH's PROTOCOL.mux, version 4). It
 * carries one command or one forwarding, whose data flows through descriptors that we hand over.
 */
#ifndef OPSDECK_IO_SSH_MUX_MUX_H
#define OPSDECK_IO_SSH_MUX_MUX_H

#include <stdbool.h>

#include "base/buf.h"

struct loop_io;
struct master;

struct mux {
	/* What the master has said so far. */
	bool greeted;
	bool opened, refused; /* the request; after `refused` nothing was started */
	bool exited;
	int exit_status;
	bool closed; /* nothing more will come; also if there never was a connection */
	bool busy;   /* not connected: too many others are waiting */

	/* For mux.c only. */
	int fd;
	struct loop_io *io;
	struct buf in;
	void (*fn)(void *arg);
	void *arg;
};

/* Connect. The loop calls fn, unless it is NULL, whenever the master has said something. */
struct mux *mux_new(const struct master *master, void (*fn)(void *arg), void *arg);
/* This ends the command's channel, or the forwarding. NULL is fine. */
void mux_free(struct mux *m);
/* Read what has arrived, without waiting for the loop. */
void mux_read(struct mux *m);

/* Send the one request. `ends` get non-blocking sockets that the caller closes: the command's
 * stdin, stdout and stderr, or the stream to the address. On false there are none, and the master
 * has started nothing. */
bool mux_command(struct mux *m, const char *command, int ends[3]);
bool mux_forward(struct mux *m, const char *address, int port, int *end);

#endif

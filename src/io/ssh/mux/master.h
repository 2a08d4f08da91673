/*
 * src/io/ssh/mux/ keeps an installed ssh logged in, and runs commands through its control socket.
 * After this header, read mux.h (the protocol), muxrun.h (one run) and jump.h (jump hosts).
 *
 * A master is one `ssh -M -N`: it logs in to one machine, and then serves a control socket.
 */
#ifndef OPSDECK_IO_SSH_MUX_MASTER_H
#define OPSDECK_IO_SSH_MUX_MASTER_H

#include "io/ssh/common/route.h"

/* Why a connection was not made, as far as that decides what happens next. */
enum fault {
	FAULT_OTHER,
	FAULT_DROPPED,	/* closed before any key was offered: trying again does no harm */
	FAULT_BUSY,	/* the same, and sshd said that it admits no login now */
	FAULT_HOST_KEY, /* unknown or changed; see known_add_remedy for the message */
	FAULT_REFUSED,	/* the login */
	FAULT_FORWARD	/* the jump host before it did not connect to it */
};

/* Borrowed for the call. */
struct master_spec {
	const struct stop *to;
	const struct master *via; /* of the jump host before it; or NULL */
	const char *key;	  /* as in struct ssh_config */
	bool key_only;		  /* accept any host key, for master_read_key, and offer nothing */
};

struct master {
	struct ssh *ssh;
	char socket[16];     /* in the directory */
	struct child *child; /* NULL once it has ended; then `fault` and `error` say why */
	bool was_up;
	enum fault fault;
	struct err error;
	char *user;
};

/* Never fails: master_poll reports all errors. */
struct master *master_new(struct ssh *ssh, const struct master_spec *spec);
/* End the process. NULL is fine. */
void master_free(struct master *m);
/* STEP_DONE while it is logged in. After STEP_WAIT, call it again later: there is no callback. */
enum step_result master_poll(struct master *m);
/* With key_only: append the host key in wire format. False if ssh saw none. */
bool master_read_key(const struct master *m, struct buf *key);

#endif

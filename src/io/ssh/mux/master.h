/*
 * src/io/ssh/mux/ keeps an installed ssh logged in, and runs commands through its control socket.
 * After this header, read mux.h (the protocol), muxrun.h (one run) and jump.h (jump hosts).
 *
 * A master is one `ssh -M -N`: it logs in to one machine, and then serves a control socket.
 */
#ifndef OPSDECK_IO_SSH_MUX_MASTER_H
#define OPSDECK_IO_SSH_MUX_MASTER_H

#include "io/ssh/common/route.h"

/* The reasons for a failed connection that are handled differently. */
enum fault {
	FAULT_OTHER,
	FAULT_DROPPED,	/* sshd disconnected before we offered a key, so a retry is safe */
	FAULT_BUSY,	/* sshd disconnected, and reported that it is too busy */
	FAULT_HOST_KEY, /* the host key is unknown or has changed */
	FAULT_REFUSED,
	FAULT_FORWARD /* the jump host could not connect to the destination */
};

/* The arguments of master_new, which keeps none of the pointers. */
struct master_spec {
	const struct stop *to;
	const struct master *via; /* the connection to the preceding jump host; or NULL */
	const char *key;	  /* path of the key file, or NULL for the default keys */
	bool key_only;		  /* true to fetch only the host key, without logging in */
};

struct master {
	struct ssh *ssh;
	char socket[16];     /* name of the control socket in openssh.directory */
	struct child *child; /* the ssh process; NULL after it has exited */
	bool was_up;
	enum fault fault;
	struct err error;
	char *user;
};

/* Start an ssh master process. This never fails: master_poll reports all errors. */
struct master *master_new(struct ssh *ssh, const struct master_spec *spec);
/* Kill the ssh master process and remove its control socket. Accepts NULL. */
void master_free(struct master *m);
/* Return STEP_DONE while ssh is logged in. After STEP_WAIT, poll again: there is no callback. */
enum step_result master_poll(struct master *m);
/* True if Tailscale SSH has asked for a check in a browser. */
bool master_waits_for_check(const struct master *m);
/* Append the host key that ssh was started to fetch, in wire format. False if none arrived. */
bool master_read_key(const struct master *m, struct buf *key);

#endif

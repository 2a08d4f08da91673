/*
 * Reach a host: consult ssh_config, connect to its jump hosts, and choose the client. The result is
 * a connection for libssh2, or an ssh master that is logged in. dial_free closes either.
 */
#ifndef OPSDECK_IO_SSH_DIAL_H
#define OPSDECK_IO_SSH_DIAL_H

#include "io/ssh/mux/master.h"

struct dial_spec {
	const char *key;  /* path of the key file, or NULL; borrowed until dial_free */
	bool use_openssh; /* true if the host needs the ssh program instead of libssh2 */
	/* Only a host key is wanted. Stop at the first jump host whose own key is not trusted. */
	bool key_only;
	void (*fn)(void *arg); /* called by the event loop when the connection can proceed */
	void *arg;
};

struct dial {
	struct conn *conn; /* the established connection, if libssh2 is used */
	struct master *master;
	enum fault fault; /* why connecting failed; set after STEP_FAILED */
	struct route *route;
	size_t target; /* route index of the machine to connect to; 0 is the destination */

	/* The remaining members are private to dial.c. */
	struct ssh *ssh;
	struct dial_spec spec;
	struct jump *jumps[HOPS_MAX + 2]; /* the connection to each jump host on the route */
	size_t waits_for;		  /* route index of the machine being connected to */
	struct mux *forward;
	int forward_fd;
	struct loop_timer *timer;
	int64_t pause_ms;
};

/* Start connecting along `route`, which is copied. */
struct dial *dial_new(struct ssh *ssh, const struct route *route, const struct dial_spec *spec);
/* Close the connection; `goodbye` sends an SSH disconnect message first. Accepts NULL. */
void dial_free(struct dial *d, bool goodbye);
/* Continue connecting without blocking. After STEP_FAILED, `e` and d->fault give the reason. */
enum step_result dial_step(struct dial *d, struct err *e);
/* True if libssh2 lacks a needed feature, and the host may fall back to OpenSSH. */
bool dial_wants_openssh(const struct dial *d);
/* True while the host, or a jump host, has not answered. */
bool dial_unanswered(const struct dial *d);
/* Set a timeout error that says at which stage the connection attempt is stuck. */
void dial_explain_deadline(const struct dial *d, struct err *e);

#endif

/*
 * Connections to jump hosts. All hosts behind the same jump host share one ssh master process,
 * which logs in with the read-only key.
 */
#ifndef OPSDECK_IO_SSH_MUX_JUMP_H
#define OPSDECK_IO_SSH_MUX_JUMP_H

#include "io/ssh/mux/master.h"

struct jump {
	struct master *master;

	/* The remaining members are private to jump.c. */
	struct jump *next;
	char *id; /* lookup key made of the user, the jump host and the route */
	int users;
	int64_t started_ms; /* when connecting began (monotonic clock) */
	bool retired;	    /* true if the connection must not be reused */
	struct mux *first_command;
	struct loop_timer *unused;
};

/* Find or start the connection to a jump host. `via` is the open connection to the previous jump
 * host, or NULL. The result is shared, never NULL, and valid until jump_release. */
struct jump *jump_acquire(struct ssh *ssh, const struct stop *to, const struct master *via);
/* Release a connection from jump_acquire. Accepts NULL. */
void jump_release(struct jump *j);
/* Return the state of the login to the jump host, like master_poll. */
enum step_result jump_poll(struct jump *j);
/*
 * Stop reusing jump host connections that are not logged in, or with `all` every connection.
 * Sessions that already use such a connection may finish.
 */
void jump_retire(struct ssh *ssh, bool all);

#endif

/*
 * The route to a host: the jump hosts from fleet.yml, and those that ssh_config adds. The output of
 * `ssh -G` is cached until an ssh_config file changes.
 */
#ifndef OPSDECK_IO_SSH_COMMON_ROUTE_H
#define OPSDECK_IO_SSH_COMMON_ROUTE_H

#include "io/ssh/common/shared.h"

struct stop {
	struct hop at;
	bool has_proxy;	    /* true if ssh_config sets a ProxyCommand */
	bool needs_openssh; /* true if ssh_config sets an option that libssh2 lacks */
	bool has_key; /* true if ssh_config names an IdentityFile that libssh2 would not try */
};

struct route {
	struct stop stops[HOPS_MAX + 1]; /* the destination, then its jump hosts in reverse order */
	size_t count;
	size_t resolved; /* number of machines on the route already looked up in ssh_config */
	enum ssh_client client;
};

/* Create the route to a host. The route keeps no pointers into `h`. */
struct route *route_new(const struct host *h, enum identity identity);
/* Free the copy with route_free. */
struct route *route_copy(const struct route *from);
void route_free(struct route *r);
bool route_equal(const struct route *a, const struct route *b);

/* Complete the route from ssh_config. After STEP_WAIT, poll again: there is no callback. */
enum step_result route_resolve(struct route *r, struct ssh *ssh, struct err *e);
void route_forget_answers(struct ssh *ssh);

#define ROUTE_TAILSCALE_CHECK                                                                      \
	"Tailscale SSH holds the login for a check in a browser: give the bastion an SSH rule "    \
	"with the action accept, or run sshd on another port and enrol that"

#endif

/*
 * The machines on the way to a host: those that fleet.yml names, and those that ssh_config adds.
 * The answers of `ssh -G` are kept until an ssh_config file changes.
 */
#ifndef OPSDECK_IO_SSH_COMMON_ROUTE_H
#define OPSDECK_IO_SSH_COMMON_ROUTE_H

#include "io/ssh/common/shared.h"

struct stop {
	struct hop at;
	bool needs_client; /* its ssh_config asks for what libssh2 cannot do */
	bool has_key;	   /* its ssh_config names an IdentityFile that libssh2 would not try */
};

struct route {
	struct stop stops[HOPS_MAX + 1]; /* the host first, the nearest jump host last */
	size_t count;
	size_t resolved; /* stops for which ssh_config was consulted */
	enum ssh_client client;
};

/* Both copy all that they need. */
struct route *route_new(const struct host *h, enum identity identity);
/* Free the copy with route_free. */
struct route *route_copy(const struct route *from);
void route_free(struct route *r);
bool route_equal(const struct route *a, const struct route *b);

/* Add what ssh_config says. After STEP_WAIT, call it again later: there is no callback. */
enum step_result route_resolve(struct route *r, struct ssh *ssh, struct err *e);
void route_forget_answers(struct ssh *ssh);

#endif

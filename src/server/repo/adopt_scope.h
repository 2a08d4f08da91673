/* Chooses the hosts and checks that an adoption reads, from the arguments of its request. */
#ifndef OPSDECK_SERVER_REPO_ADOPT_SCOPE_H
#define OPSDECK_SERVER_REPO_ADOPT_SCOPE_H

#include <stddef.h>

struct batch_item;
struct doc;
struct host;
struct server_core;

/* Return the argument `path` with a leading slash, or NULL. Caller frees. */
char *adopt_named_path(const struct doc *args);
/* Fill in the checks to run on a host, and return their number. If it is 0, *item owns nothing. */
size_t adopt_plan_host(struct batch_item *item, const struct server_core *core,
	const struct doc *args, const struct host *h);

#endif

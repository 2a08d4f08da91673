/* Copies all of git's log into the store, where clients and agents search it. */
#ifndef OPSDECK_SERVER_REPO_LOG_H
#define OPSDECK_SERVER_REPO_LOG_H

#include "base/err.h"

struct server_core;

/* Store the commits up to `commit` that the store lacks. Call within a store transaction. The files
 * of the newest commits are listed at once, and those of the others from a timer. */
int opsrepo_store_log(struct server_core *core, const char *commit, struct err *e) WARN_UNUSED;

#endif

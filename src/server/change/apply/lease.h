/*
 * Keeps a job's timer from running out while the server is still busy with the change. If the
 * server dies or cannot reach the host, the renewals end, and the host rolls the job back.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_LEASE_H
#define OPSDECK_SERVER_CHANGE_APPLY_LEASE_H

#include "server/change/apply/jobs.h"

struct lease;

/* Renew from now on; with `at_once`, without waiting first. NULL if the job has no timer, or its
 * host is unknown. `env` and `job` are borrowed until lease_end. */
struct lease *lease_start(const struct apply_env *env, const struct job *job, bool at_once);
void lease_end(struct lease *l); /* NULL is allowed */

#endif

/*
 * Keeps a job's rollback timer from running out while the server is still busy with the change. If
 * the server dies or cannot reach the host, the renewals end, and the host rolls the job back.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_ROLLBACK_TIMER_H
#define OPSDECK_SERVER_CHANGE_APPLY_ROLLBACK_TIMER_H

#include "server/change/apply/jobs.h"

struct lease;

/*
 * Start renewing the job's timer; with `immediately`, the first renewal is not delayed. Return NULL
 * if there is no timer or no such host. `env` and `job` must stay valid until lease_end.
 */
struct lease *lease_start(const struct apply_env *env, const struct job *job, bool immediately);
void lease_end(struct lease *l); /* does nothing if given NULL */

#endif

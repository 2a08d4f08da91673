/*
 * Divides an approved plan into jobs, and says who must leave a permit for each. No I/O.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_JOBS_H
#define OPSDECK_SERVER_CHANGE_APPLY_JOBS_H

#include "server/change/apply/request.h"
#include "config/proposal/job.h"
#include "model/proposal/change.h"

enum permit {
	PERMIT_NONE,	 /* it is inside the boundary */
	PERMIT_SERVER,	 /* the runner has only the server's own rights */
	PERMIT_APPROVER, /* with their own login */
};

enum permit permit_for(const struct host *h, const struct step *s);

/* For how long a host waits for word from the server before it rolls a change back. */
int64_t confirm_seconds(const struct host *h);
/* True if a timer can take this step of the plan back, by its type or by rollback steps. Then all
 * jobs on its host have a timer. */
bool step_has_timer(const struct proposal *p, const struct step *s, const struct catalogue *c);
/* True if the approver leaves a permit on this host, and a step there can lock people out. Then the
 * approver's own new login must confirm it too. `targets` has one for each step. */
bool proposal_needs_own_login(
	const struct proposal *p, const struct host *h, const struct target *targets);

/* The salt for `text` in the targets of this host. It is not stored, so the store confirms no
 * guesses of a secret. */
void text_salt(char out[SHA256_HEX], const struct apply_env *env, const char *host);

struct planned_job {
	struct job job;
	size_t wave;
	enum permit permit;
	int64_t longest_ms, total_ms; /* of its steps' time limits */
	bool reboots;
	bool access; /* a step can lock people out */
};

/* In the order in which they start. */
struct job_list {
	struct planned_job *v;
	size_t n, cap;
};

/* The same plan, binding and nonce always give the same jobs. The binding must have a target for
 * each step. */
void job_list_make(struct job_list *out, const struct apply_env *env, const struct binding *b,
	const char *nonce);
void job_list_finish(struct job_list *jobs);

#endif

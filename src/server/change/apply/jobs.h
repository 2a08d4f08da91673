/* Divide an approved plan into jobs, and decide who must grant a permit for each. No I/O. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_JOBS_H
#define OPSDECK_SERVER_CHANGE_APPLY_JOBS_H

#include "server/change/apply/request.h"
#include "config/proposal/job.h"
#include "model/proposal/change.h"

enum permit {
	PERMIT_NONE,	 /* the host's boundary allows the step */
	PERMIT_SERVER,	 /* the job runs under the server's account, so the server permits it */
	PERMIT_APPROVER, /* the approver's own login must leave a permit on the host */
};

/* `t` is what the review has found, or NULL for a rollback step, about which no host is asked. */
enum permit permit_for(const struct host *h, const struct step *s, const struct target *t);

/* Return how long a host waits to hear from the server before it rolls a change back. */
int64_t confirm_seconds(const struct host *h);
/* True if a step goes on without a complete copy of its data. Only an operator may then undo the
 * change, since an old image could start on migrated data. */
bool proposal_lacks_backup(const struct proposal *p);
/* True if the host's timer can roll this step back. All jobs on that host then get a timer. */
bool step_has_timer(const struct proposal *p, const struct step *s, const struct catalogue *c);
/*
 * True if the change must be confirmed by a new login of the approver: the approver grants a permit
 * on this host, and a step there can lock people out. `targets` has one entry for each step.
 */
bool proposal_needs_own_login(
	const struct proposal *p, const struct host *h, const struct target *targets);

/*
 * Derive the salt for the hashes of this host's file contents. The salt is not stored, so readers
 * of the store cannot test guesses of a secret.
 */
void text_salt(char out[SHA256_HEX], const struct apply_env *env, const char *host);

struct planned_job {
	struct job job;
	size_t wave;
	enum permit permit;
	int64_t longest_ms, total_ms; /* the maximum and the sum of the steps' timeouts */
	bool reboots;
	/* The jobs between which a project is copied before this one starts, counted from 1; or 0.
	 */
	size_t sender, receiver;
	bool is_precaution; /* it only takes snapshots, which expire once it is kept */
	bool lacks_backup;  /* true if a step goes on without a complete copy of its data */
	bool access;	    /* true if a step of the job could break logins to the host */
};

/* The jobs of a plan, in starting order. */
struct job_list {
	struct planned_job *v;
	size_t n, cap;
};

/* Divide a plan into jobs, deterministically. `b` must have a target for each step. */
void job_list_make(struct job_list *out, const struct apply_env *env, const struct binding *b,
	const char *nonce);
void job_list_finish(struct job_list *jobs);

#endif

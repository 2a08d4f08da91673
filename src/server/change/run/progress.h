/* A change that is being applied: stores its progress, reports it to the approver, and ends it. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_PROGRESS_H
#define OPSDECK_SERVER_CHANGE_RUN_PROGRESS_H

#include "server/change/apply/apply.h"
#include "server/change/apply/waves.h"
#include "server/change/run/retired.h"
#include "server/change/state/state.h"

struct change_run {
	struct server_core *core;
	struct change_run *next; /* the next running change */
	struct change c;
	struct req *req;	   /* request to answer when the change ends; or NULL */
	const struct waves *waves; /* the approved order of the hosts; borrowed from the change */
	struct outcome *outcome;   /* the change's results so far; borrowed */
	size_t done;		   /* number of waves of hosts that are verified */
	struct plan_part wave;	   /* the part of the plan for the current wave of hosts */
	struct job_list jobs;	   /* the jobs for all hosts of the change */
	struct apply *apply;
	struct strmap repairs;	     /* the alarms that it should end; see repairs_find */
	struct plan_effects effects; /* the plan by which lost services are judged */
	struct proposal references;  /* what the commit will write, during the last checks */
	bool resumed;		/* true if the change was interrupted, and is now being resumed */
	bool may_go_on;		/* true if it was interrupted by a reboot, and not long ago */
	bool may_have_verified; /* true if the current wave's verification may have begun earlier */
	int64_t applied_ms;	/* monotonic time when the current wave of hosts began */
	bool lost_login;	/* true if the verification could not log in */
	bool is_still_down;	/* true if an operator's rollback has not brought a service back */
	bool lost_own_login;	/* true if the approver could not log in */
	enum proposal_state rollback_to; /* the proposal's state after a successful rollback */
	char *why;	    /* reason for the rollback, or the operator's reason for resolving */
	struct strs broken; /* the units or packages that have failed; see change_find_suspects */
	struct err error;   /* if set, the client's request fails with this error */
};

/* Return the run of a proposal, or NULL. */
struct change_run *changes_find_run(struct server_core *core, const char *id);
/* True if the store says that a change is under way on its hosts, but it has no run. */
bool change_is_stalled(struct server_core *core, const struct snap_proposal *p);
/* Say which change is stalled, or return NULL. The caller frees the result. */
char *change_find_stalled(struct server_core *core);

/* Store the change's new state and results. If that fails, stop the change and return false. */
bool run_set_state(struct change_run *run, enum proposal_state to, const char *note);
/* Store that a step of the change has begun or ended. `arg` is the struct change_run. */
void run_on_step(void *arg, const struct step_run *s);

/* Revoke unused permits, answer the approver with the result or the error `e`, and free the run. */
void run_end(struct change_run *run, const struct err *e);
/* End a change whose next wave must not start. */
void run_end_outdated(struct change_run *run, const struct err *why);
/* The same if a host is not ready, as during a backup. But a scheduled change that has not begun
 * keeps its permits, and returns to the queue. */
void run_end_unready(struct change_run *run, const struct err *why);
void run_commit_and_end(struct change_run *run);
/* Like run_commit_and_end, but first start the time of the snapshots of a verified change. */
void run_end_verified(struct change_run *run);
/* Stop applying a change whose state cannot be stored. upkeep() later resumes the change from the
 * last stored state. */
void run_abort(struct change_run *run, const struct err *e);

/* Return the end of a sentence with all reasons why packages were not downgraded. Free it. */
char *run_reasons_to_hold(const struct change_run *run);
/* Note in the outcome which packages of an update its failure points to, and return `why` with
 * their names in front. The caller frees the result. */
char *run_name_suspects(struct change_run *run, const char *why);

/* True if a restarted server finds that the current wave has just rebooted the bastion. */
bool run_follows_own_reboot(struct change_run *run);
/* Fail unless a restarted server may start the current wave under the same approval. */
int run_check_resumed(struct change_run *run, struct err *e) WARN_UNUSED;
/* Say why the current wave must not start now, or return NULL. The caller frees the result. */
char *run_find_obstacle(struct change_run *run);

#endif

/*
 * What a proposal gains on its way: the binding at its review, the decision of an operator, and the
 * outcome of applying it. Each struct owns its members, and is empty when it is {0}.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_CHANGE_H
#define OPSDECK_MODEL_PROPOSAL_CHANGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/fields.h"
#include "base/strs.h"
#include "model/proposal/proposal.h"
#include "model/proposal/target.h"

/* The hosts of each wave. */
struct waves {
	struct strs *v;
	size_t n, cap;
};

/* What an approval binds in addition to the plan. */
struct binding {
	struct target *targets; /* one for each step, without contents */
	size_t target_count, target_cap;
	struct strmap programs; /* "HOST:PATH" to a line that changes when the program does */
	struct strmap blobs;	/* a path of the ops repo to its id */
	struct strmap hostkeys; /* a host to the hash of its keys, address and login */
	struct waves waves;
};

/* Who agreed to a commit, or rejected a proposal, and why. */
struct decision {
	char *by;    /* a login, or "policy"; NULL while there is no decision */
	int64_t uid; /* -1 for the policy */
	int64_t at_ms;
	bool rejected;
	bool waits; /* for a second person */
	char *reason;
	char *reason_by;	    /* who wrote that, if not `by` alone; or NULL */
	struct strs ticked;	    /* the steps of the runbook that were ticked */
	char *plan, *shown;	    /* the hashes of what was read */
	char *typed;		    /* to confirm it; or NULL */
	char *git_name, *git_email; /* from the operator's git config; or NULL */
	bool signs;		    /* the operator signs commits */
	char *nonce;		    /* random; part of the names of its jobs */
	char *permits;		    /* "web1 (max), pve1 (the server)"; or NULL */
	char *rule, *rule_commit;   /* if the policy approved: its rule, and its approval */
	struct decision *first;	    /* the first of two approvals; or NULL */
};

/* A command that ran; see struct step_run. */
struct command_result {
	int index;
	char *phase, *host, *title, *state;
	int exit_status;
	int64_t ms;
	char *output;
};

/* An entry of the plan's verification that has ended. */
struct verify_result {
	char *what, *host;
	bool ok;
	char *said;
};

/* Texts are NULL unless that has happened. */
struct outcome {
	struct command_result *steps;
	size_t step_count, step_cap;
	struct verify_result *checks;
	size_t check_count, check_cap;
	struct strmap events;  /* for each job, how many of its events are in `steps` */
	struct strmap results; /* "KIND HOST:OBJECT" to what its step has printed after "result" */
	/* "HOST/CHECK" to the lines of a diff: before the change, and those that follow it. */
	struct strmap drifted, followed;
	int64_t checks_planned; /* in all waves */
	char *unverified;	/* why the verification failed */
	char *failed;		/* why the change stopped */
	char *rollback;		/* "done", or why the rollback failed */
	char *interrupted;	/* why it is not known how a job ended */
	char *resolved;		/* the reason of the operator who closed it */
	char *rest;		/* the proposal of the waves that did not run */
	int64_t waves_done;
	struct strmap hosts; /* what became of each, in words; only if there are several */
	struct strs undone;  /* the hosts on which a step was undone */
};

extern const struct field_info binding_fields[], decision_fields[], outcome_fields[], step_fields[];

void binding_finish(struct binding *b);
void decision_finish(struct decision *d);
void outcome_finish(struct outcome *o);

/* What the step has printed after "result", or NULL. Borrowed. */
const char *outcome_result(const struct outcome *o, const struct step *s);
/* Why a change that has ended in `state` did not succeed. On the heap; NULL if it did. */
char *outcome_note(const struct outcome *o, enum proposal_state state);

#endif

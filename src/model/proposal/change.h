/*
 * The data that a proposal collects: the state of the hosts at the review, the operator's decision,
 * and the outcome of the change. Each struct owns its members; {0} is empty.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_CHANGE_H
#define OPSDECK_MODEL_PROPOSAL_CHANGE_H

#include <stddef.h>
#include <stdint.h>

#include "base/fields.h"
#include "base/strs.h"
#include "model/proposal/proposal.h"
#include "model/proposal/target.h"

#define KEEP_SECONDS 30 /* how long an approver has to keep a change that a probe objects to */
#define QUEUE_WAIT_MS 21600000 /* how long a change that is approved for now may wait */

/* The groups of hosts (waves) to which a change is applied, one group after another. */
struct waves {
	struct strs *v;
	size_t n, cap;
};

/* The state of hosts and repo that the approver saw. Any change in it voids the approval. */
struct binding {
	struct target *targets; /* state of each file, unit etc. at the review, without content */
	size_t target_count, target_cap;
	struct strmap programs; /* "HOST:PATH" -> fingerprint of a program that the change runs */
	struct strmap blobs;	/* path in the ops repo -> git blob id */
	struct strmap hostkeys; /* maps each host to a hash of its SSH keys, address and login */
	struct waves waves;
	struct strs failed;	/* changes and rehearsals that had failed by then; not compared */
	struct strmap unprobed; /* host -> the touched services that no probe tests; not compared */
	struct strs untestable; /* "HOST/CHECK" of the tests that were not promised; not compared */
};

#define DECISION_ROLLS_BACK "allowed by the approver, even if data was converted"

/* Who agreed to a commit, or rejected a proposal, and why. */
struct decision {
	char *by;    /* who decided on the proposal: a login or "policy"; NULL if undecided */
	int64_t uid; /* the approver's uid; -1 if the policy approved */
	int64_t at_ms;
	bool rejected;
	bool waits; /* true if a second approval is still needed */
	char *reason;
	char *reason_by;    /* author of the approval's reason, if not just the approver; or NULL */
	struct strs ticked; /* the runbook's checklist steps that the approver ticked off */
	char *plan, *shown; /* hashes of the plan and of the review text */
	char *typed;	    /* the confirmation text that the operator typed; or NULL */
	char *git_name, *git_email; /* the operator's git identity; or NULL */
	bool signs;		    /* true if the operator signs git commits */
	char *nonce;		    /* random text that makes the change's job names unique */
	char *permits;		  /* who issued permits: "web1 (max), pve1 (the server)"; or NULL */
	char *rule, *rule_commit; /* automatic approval: the policy rule, and its commit id */
	char *params;		  /* automatic update: the host's params at the approval */
	char *part_of;		  /* the approved proposal of which this one is a part */
	char *program;		  /* the version of opsdeck at the approval */
	int64_t action;		  /* the enum action that the policy required */
	int64_t from_ms;	  /* start of the maintenance window; 0 if approved for now */
	int64_t until_ms;	  /* the change does not start after this time */
	int64_t retry_ms;	  /* when to try again, after a host was not ready */
	bool unattended;	  /* true if the approver does not wait for the change */
	bool rolls_back;	  /* true to roll back a failure even if data may be converted */
	bool cancelled;		  /* true if an operator has taken the approval back */
	struct decision *first;	  /* the earlier approval, if two are needed; or NULL */
};

/* A command that ran; see struct step_run. */
struct command_result {
	int index;
	char *phase, *host, *title, *state;
	int exit_status;
	int64_t ms;
	char *output;
};

/* The result of one check or command that verifies a change. */
struct verify_result {
	char *what, *host;
	bool ok;
	char *said;
};

/* The result of applying a change. Strings that do not apply to the result are NULL. */
struct outcome {
	struct command_result *steps;
	size_t step_count, step_cap;
	struct verify_result *checks;
	size_t check_count, check_cap;
	struct strmap events;  /* maps each job on a host to the number of events recorded */
	struct strmap results; /* "TYPE HOST:OBJECT" -> the "result" line that the step printed */
	/* Diff lines by "HOST/CHECK": drift from before the change, and drift caused by it. */
	struct strmap drifted, followed;
	/* By "HOST/CHECK": the items with their states, and the lines, before the current wave. */
	struct strmap items_before, lines_before;
	struct strs probed;   /* the changed hosts whose services have answered probes afterwards */
	struct strs untested; /* the hosts whose services could not be read before the change */
	char *why_untested;   /* the cause on the last of them */
	struct strmap unprobed; /* as in the binding, without the hosts that a command verifies */
	char *answering;	/* the first host's latest probes; see auto_list_probed */
	struct strs suspects; /* "NAME=VERSION" of the packages that a failure points to, if any */
	char *overruled; /* what had stopped working when the approver kept the change anyway */
	int64_t checks_planned; /* total number of verifications planned for the change */
	char *still_open;	/* an alarm that the change should have ended, but has not */
	char *unverified;	/* why the verification failed */
	char *failed;		/* why the change stopped */
	char *rollback;		/* "done", or why the rollback failed */
	char *interrupted;	/* why the result of a job on a host is unknown */
	char *resolved;		/* the operator's reason for closing the change by hand */
	char *rest;	    /* id of the follow-up proposal for the hosts that were not reached */
	bool awaits_reboot; /* the current wave reboots a host, and no verify entry has begun */
	bool revertible;    /* true if a revert would undo anything on a host */
	struct strs unaffected;	     /* the hosts on which no step can cause a problem */
	struct strs only_containers; /* the hosts on which the steps act only on containers */
	struct strs bystanders; /* "HOST OWNER" for what they leave alone there; see cause_owner */
	int64_t waves_done;
	struct strmap hosts; /* maps each host to its outcome in words, if there are several */
	struct strs undone;  /* the hosts on which a step was undone */
};

extern const struct field_info binding_fields[], decision_fields[], outcome_fields[], step_fields[];

void binding_finish(struct binding *b);
void decision_finish(struct decision *d);
void outcome_finish(struct outcome *o);

/* Return the value of the "result" line in a step's output, or NULL. Borrowed. */
const char *outcome_result(const struct outcome *o, const struct step *s);
/* Note the services that the review found no probe for, unless a verify command tests their host.
 */
void outcome_note_unprobed(struct outcome *o, const struct proposal *p, const struct binding *b);
/* True if a verify entry, or a probe of a service, has tested the change on this host. */
bool outcome_is_verified(const struct outcome *o, const struct proposal *p, const char *host);
/* Explain why a change that ended in `state` failed; NULL if it succeeded. Caller frees. */
char *outcome_note(const struct outcome *o, enum proposal_state state);

#endif

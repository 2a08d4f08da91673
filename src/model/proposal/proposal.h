/*
 * src/model/proposal/ says what a proposal is: a proposed change, the policy that judges it, and
 * the states that it goes through. The allowed moves are a table in proposal.c. Read change.h next,
 * for binding, decision and outcome.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_PROPOSAL_H
#define OPSDECK_MODEL_PROPOSAL_PROPOSAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

enum step_kind {
	STEP_FILE,
	STEP_REFERENCE,
	STEP_COMMAND,
	STEP_SERVICE,
	STEP_PACKAGE,
	STEP_KIND_COUNT
};

struct step {
	enum step_kind kind;
	char *host;    /* NULL for STEP_REFERENCE */
	char *path;    /* file: absolute on the host; reference: relative in the ops repo */
	char *content; /* file, reference: the new bytes */
	size_t content_len;
	char *from_reference; /* file: take the content from this path in the ops repo; or NULL */
	bool remove;	      /* file, reference: delete it */
	bool secret;
	char salt[33]; /* secret: random, so that the plan's hash tells nothing of the content */
	char *owner, *group; /* file; NULL if it is removed */
	unsigned mode;	     /* file */
	/* command; service: unit, then "restart" or "reload"; package: name, perhaps a version */
	struct strs argv;
	int64_t timeout_ms;
	int expect_exit; /* command */
};

enum verify_kind { VERIFY_CHECK, VERIFY_COMMAND };

struct verify {
	enum verify_kind kind;
	char *host;
	char *check; /* VERIFY_CHECK: must be ok */
	char *place; /* FILE:LINE:COL of the check's name, for messages; or NULL */
	struct strs argv;
	int64_t timeout_ms;
	struct patience given; /* -1 for a time that the proposal leaves open */
};

/* The entry's own times, or else its check's. By default a command runs once. `c` may be NULL. */
struct patience verify_patience(
	const struct verify *v, const struct fleet *f, const struct catalogue *c);
/* True for a check, and for a command whose entry gives a time. Other commands run only once. */
bool verify_may_repeat(const struct verify *v);

#define PROPOSAL_STATES(X)                                                                         \
	X(PROPOSED, "proposed")                                                                    \
	X(APPROVED, "approved")                                                                    \
	X(APPLYING, "applying")                                                                    \
	X(APPLIED, "applied")                                                                      \
	X(WAVE_DONE, "wave-done")                                                                  \
	X(VERIFIED, "verified")                                                                    \
	X(COMMITTED, "committed")                                                                  \
	X(REJECTED, "rejected")                                                                    \
	X(WITHDRAWN, "withdrawn")                                                                  \
	X(OUTDATED, "outdated")                                                                    \
	X(EXPIRED, "expired")                                                                      \
	X(FAILED, "failed")                                                                        \
	X(ROLLED_BACK, "rolled-back")                                                              \
	X(PARTIAL, "partial")                                                                      \
	X(HELD, "held")                                                                            \
	X(INTERRUPTED, "interrupted")                                                              \
	X(RESOLVED, "resolved")                                                                    \
	X(UNCOMMITTED, "uncommitted")

enum proposal_state {
#define X(id, name) PROPOSAL_##id,
	PROPOSAL_STATES(X)
#undef X
		PROPOSAL_STATE_COUNT
};

struct proposal {
	char *id; /* "P-12"; NULL until the server assigns one */
	char *title;
	char *reason;
	char *what_changed; /* since a rejection; or NULL */
	char *runbook;	    /* or NULL */
	struct strs hosts;  /* of all steps and verifications, sorted */
	bool personal;	    /* the approver's own login takes the place of the apply login */
	struct step *steps;
	size_t step_count, step_cap;
	struct verify *verify;
	size_t verify_count, verify_cap;
	struct step *rollback; /* in addition to restoring the old files */
	size_t rollback_count, rollback_cap;
	int64_t expires_in_ms; /* 0 = the policy's default */
};

/* The server as proposer, when it acts by itself and when it asks a person. Not valid logins. */
#define PROPOSER_POLICY "(policy)"
#define PROPOSER_SERVER "(opsdeck)"

/* The end of the text that the operator types to approve a personal plan. */
#define CONFIRM_PERSONAL " as myself"

enum action { ACTION_APPROVE, ACTION_TYPED, ACTION_TWO_PERSON, ACTION_FORBID, ACTION_COUNT };

/* Which steps a rule or a limit is about; an empty list matches all. */
struct policy_scope {
	struct strs kinds; /* names of step kinds */
	struct strs hosts, groups, tags;
	struct strs paths;     /* fnmatch(3) patterns, FNM_PATHNAME */
	struct strs services;  /* the same for units that a step restarts or reloads */
	struct strs proposers; /* logins */
	struct strs hours;     /* see model/fleet/hours.h */
	bool destructive;      /* only destructive steps */
};

/* A limit on the number of changes in a period; 0 = no limit. */
struct budget {
	int changes;
	int64_t in_ms;
};

struct policy_rule {
	char *name;
	struct policy_scope scope;
	enum action action;
	/* `action: auto`, see change/auto/auto.h. Its scope has one path or service, and one group
	 * or host. It has no effect on how a person approves. */
	bool automatic;
	struct budget host, all;
	int sample; /* one change in this many waits for a person; 0 = none */
	int64_t expires_ms;
};

/* A condition that applies in addition to the rules. Every limit whose scope fits the change must
 * hold, or the change is refused. */
struct policy_limit {
	char *name;
	struct policy_scope scope;
	struct strs window;	 /* hours in which it may happen; empty = always */
	struct budget host, all; /* for one host, and for the whole estate */
	bool runbook;		 /* the proposal must name one */
	int64_t fresh_backup_ms; /* the host's last backup may be this old; 0 = not asked */
	int keep_quorum;	 /* votes that the cluster can still lose without the host; -1 */
};

struct policy {
	struct policy_rule *rules; /* the first match decides; without one, ACTION_TYPED */
	size_t rule_count, rule_cap;
	struct policy_limit *limits;
	size_t limit_count, limit_cap;
	bool freeze; /* no approvals now */
	char *freeze_reason;
	int64_t expires_default_ms;
	int64_t eligible_decisions, eligible_days; /* before a promotion is offered */
};

/* How a plan can be approved. The server computes this itself. */
struct verdict {
	enum action action;
	char *rule;	       /* "rule 7: sudoers, any host" */
	char *reason;	       /* why the action is this strict */
	char *confirm;	       /* ACTION_TYPED: the text to type, a host's name or "N hosts" */
	bool boundary_ok;      /* the hosts' sudoers references permit every command */
	char *boundary;	       /* "3 exact lines, refs/web1/sudoers/...", or what is missing */
	struct strs uncovered; /* the host of each command that no sudoers line permits */
	size_t auto_rule;      /* the number of an automatic rule that matched first; or 0 */
	/* How the verdict came about: each step, the rules up to the one that decided and why the
	 * others did not, the limits. */
	struct strs explain;
};

void proposal_finish(struct proposal *p);
void policy_free(struct policy *p);
void verdict_finish(struct verdict *v);

/* Both "max" and "luna (by max)" have the login max. The name before a login proves nothing, since
 * the sender chose it. */
bool proposer_has_login(const char *proposer, const char *login);
/* The " (by max)" that follows a name which the sender chose, inside `proposer`; or NULL. */
const char *proposer_by(const char *proposer);

/* True if a rollback runs this step again: it makes a service read files that are then restored,
 * and the plan has no rollback steps of its own for that host. */
bool proposal_rollback_repeats(const struct proposal *p, const struct step *s);

const char *proposal_state_name(enum proposal_state s);
bool proposal_state_parse(const char *s, enum proposal_state *out);
/* True if a proposal may go from one state to the other. A person closes a held or interrupted
 * change by resolving it; reviewing an outdated one opens it again. "committed" means
 * applied, verified and in git: the record of a failed change is committed without a change of
 * state. */
bool proposal_may_move(enum proposal_state from, enum proposal_state to);
/* True if the proposal waits for a person. */
bool proposal_state_waits(enum proposal_state s);
bool proposal_state_is_final(enum proposal_state s);
/* Rollback steps do not count. */
bool proposal_has_step_on(const struct proposal *p, const char *host);
/* True if a verify entry runs on the host, or on one without steps, such as a load balancer. */
bool proposal_verifies(const struct proposal *p, const char *host);
/* True if a command or service step runs on the host and nothing verifies that host. Other steps
 * read back what they have changed. */
bool proposal_is_unchecked(const struct proposal *p, const char *host);
/* True if a change that ran and is now in this state has ended, so that its record is due in git.
 */
bool proposal_state_needs_record(enum proposal_state s);

const char *step_kind_name(enum step_kind k);
bool step_kind_parse(const char *s, enum step_kind *out);
const char *action_name(enum action a);
bool action_parse(const char *s, enum action *out);

#endif

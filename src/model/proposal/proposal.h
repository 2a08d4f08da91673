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

/* A step is TYPE VERB OBJECT with params. Types are data (model/fleet/step_type.h). C knows only
 * these, because they carry more than words. A reference changes the ops repo, not a host. */
#define TYPE_FILE "file"
#define TYPE_PATH "path"
#define TYPE_PACKAGE "package"
#define TYPE_REBOOT "reboot"
#define TYPE_COMMAND "command"
#define TYPE_SECRET "secret"
#define TYPE_REFERENCE "reference"
#define EDITED_NONE "none" /* step.edited of a reference that must not exist yet */

struct step {
	char *type, *verb;
	char *object; /* file: an absolute path; reference: a path in the ops repo; command: argv[0]
		       */
	struct strmap params; /* in the order of its type */
	char *host;	      /* NULL for a reference */
	int64_t timeout_ms;
	char *content; /* file, reference: the new bytes; NULL if it is removed */
	size_t content_len;
	char *from_reference; /* file: take the content from this path in the ops repo; or NULL */
	char *edited;	  /* file, reference: it is only for the content with this id; or NULL */
	char *copy_text;  /* file with a copy: its text with tokens, if the server knows that; or
			     NULL */
	bool harmless;	  /* file: the proposer says that what looks like a secret in it is none */
	struct strs argv; /* command */
	char *undoes;	  /* rollback step: a part of the text of its step; or NULL */
};

void step_finish(struct step *s);
bool step_is(const struct step *s, const char *type);
/* True for a file or reference that is removed. */
bool step_removes(const struct step *s);
/* True for the types file and path, whose object is the entry of a directory on the host. */
bool step_changes_path(const struct step *s);
/* True if the approver's client supplies the step's data, the value of a secret. */
bool step_fetches(const struct step *s);
/* True for a file step whose content is all of the new file, with at most tokens in it. */
bool step_shows_file(const struct step *s);
/* The script of a command [SHELL, -ec, SCRIPT], for /bin/sh or /bin/bash; or NULL. */
const char *step_script(const struct step *s);
/* The id of the host's copy that a file step writes in place of a content; or NULL. */
const char *step_copy(const struct step *s);
/* "file write /etc/motd mode=0644": as the runner, the boundary and the review have it. Heap. */
char *step_words(const struct step *s);
/* Append a file's content, the text that its copy must have, or a command's argv as a line for the
 * shell. False if it has none of them. */
bool step_data(struct buf *out, const struct step *s);

enum verify_type { VERIFY_CHECK, VERIFY_COMMAND };

struct verify {
	enum verify_type type;
	char *host;
	char *check;	   /* VERIFY_CHECK: must be ok, unless there are `lines` */
	struct strs lines; /* patterns: such lines must appear or go, and its reference follows */
	char *place;	   /* FILE:LINE:COL of the check's name, for messages; or NULL */
	struct strs argv;
	int64_t timeout_ms;
	struct patience given; /* -1 for a time that the proposal leaves open */
};

/* The entry's own times, or else its check's. By default a command runs once. `c` may be NULL. */
struct patience verify_patience(
	const struct verify *v, const struct fleet *f, const struct catalogue *c);
/* True for a check, and for a command whose entry gives a time. Other commands run only once. */
bool verify_may_repeat(const struct verify *v);

/* Id, name in the store and for programs, and what users see: one of six states, and its reason. */
#define PROPOSAL_STATES(X)                                                                         \
	X(PROPOSED, "proposed", waiting, "for approval")                                           \
	X(APPROVED, "approved", queued, "approved")                                                \
	X(APPLYING, "applying", running, "applying")                                               \
	X(APPLIED, "applied", running, "verifying")                                                \
	X(WAVE_DONE, "wave-done", running, "between waves")                                        \
	X(VERIFIED, "verified", running, "committing")                                             \
	X(COMMITTED, "committed", done, "committed")                                               \
	X(REJECTED, "rejected", closed, "rejected")                                                \
	X(WITHDRAWN, "withdrawn", closed, "withdrawn")                                             \
	X(OUTDATED, "outdated", waiting, "outdated")                                               \
	X(EXPIRED, "expired", closed, "expired")                                                   \
	X(FAILED, "failed", running, "rolling back")                                               \
	X(ROLLED_BACK, "rolled-back", failed, "aborted")                                           \
	X(PARTIAL, "partial", failed, "partly applied")                                            \
	X(HELD, "held", waiting, "check the host")                                                 \
	X(INTERRUPTED, "interrupted", waiting, "interrupted")                                      \
	X(RESOLVED, "resolved", closed, "checked by hand")                                         \
	X(UNCOMMITTED, "uncommitted", waiting, "commit missing")                                   \
	X(ANSWERED, "answered", done, "answered")

enum proposal_state {
#define X(id, ...) PROPOSAL_##id,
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
	struct step *steps;
	size_t step_count, step_cap;
	struct verify *verify;
	size_t verify_count, verify_cap;
	struct step *rollback; /* each runs after the undo, if its step has begun */
	size_t rollback_count, rollback_cap;
	int64_t expires_in_ms; /* 0 = the policy's default */
};

/* The server as proposer, when it acts by itself and when it asks a person. Not valid logins. */
#define PROPOSER_POLICY "(policy)"
#define PROPOSER_SERVER "(opsdeck)"

/* The end of the text that the operator types if their own login leaves a permit. */
#define CONFIRM_PERSONAL " as myself"

enum action { ACTION_APPROVE, ACTION_TYPED, ACTION_TWO_PERSON, ACTION_FORBID, ACTION_COUNT };

/* Which steps a rule or a limit is about; an empty list matches all. */
struct policy_scope {
	struct strs types; /* names of step types */
	struct strs hosts, groups, tags;
	struct strs paths;     /* fnmatch(3) patterns, FNM_PATHNAME */
	struct strs units;     /* the same for the objects of unit steps */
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
	/* `action: auto`, see server/change/auto/auto.h. Its scope has one path or unit, and one
	 * group or host. It has no effect on how a person approves. */
	bool automatic;
	struct budget host, all;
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
};

/* How a plan can be approved. The server computes this itself. */
struct verdict {
	enum action action;
	char *rule;    /* "rule 7: sudoers, any host" */
	char *reason;  /* why the action is this strict */
	char *confirm; /* ACTION_TYPED: the text to type, a host's name or "N hosts" */
	char *outside; /* which steps leave a boundary; NULL if none does */
	struct strs permit_by_approver, permit_by_server; /* the hosts of those steps */
	struct strs risks; /* REASON TAB OBJECT, for each step that must be typed in any case */
	bool is_final; /* ACTION_FORBID: waiting will not help, as it may with a freeze or a limit
			*/
	bool from_policy_file; /* `rule` names a rule or limit of policy.yml */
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

/* For users, such as "waiting (outdated)". Prefer proposal_status in model/snapshot.h. */
const char *proposal_state_text(enum proposal_state s);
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
bool proposal_verifies_with(const struct proposal *p, const char *host, const char *check);
/* True if a verify entry runs on the host, or on one without steps, such as a load balancer. */
bool proposal_verifies(const struct proposal *p, const char *host);
/* True if a command runs on the host and nothing verifies that host. Other types test what they
 * have changed. */
bool proposal_is_unchecked(const struct proposal *p, const char *host);
/* True if a change that ran and is now in this state has ended, so that its record is due in git.
 */
bool proposal_state_needs_record(enum proposal_state s);

const char *action_name(enum action a);
bool action_parse(const char *s, enum action *out);

#endif

/*
 * src/model/proposal/ defines proposed changes, their states, and the policy that judges them.
 * proposal.c lists the allowed state transitions. Read change.h next, for the data recorded when a
 * proposal is reviewed, approved and applied.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_PROPOSAL_H
#define OPSDECK_MODEL_PROPOSAL_PROPOSAL_H

#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

/*
 * A step is TYPE VERB OBJECT with params. Step types are data (model/fleet/step_type.h); only these
 * need special handling in C. A reference step changes the ops repo, not a host.
 */
#define TYPE_FILE "file"
#define TYPE_PATH "path"
#define TYPE_BACKUP "backup"
#define TYPE_COMPOSE "compose"
#define TYPE_CHECKOUT "checkout"
#define TYPE_CONTAINER "container"
#define TYPE_PACKAGE "package"
#define TYPE_REBOOT "reboot"
#define TYPE_COMMAND "command"
#define TYPE_SECRET "secret"
#define TYPE_REFERENCE "reference"
#define EDITED_NONE "none" /* used in place of a content id if the file must not exist yet */

struct step {
	char *type, *verb;
	/* What the step acts on, such as a file's absolute path, a reference or a program. */
	char *object;
	struct strmap params; /* the step's parameters, in the order declared by the step type */
	char *host;	      /* the host to change; NULL if the step edits the ops repo */
	int64_t timeout_ms;
	char *content; /* new content of the file or reference; NULL to remove it */
	size_t content_len;
	char *from_reference; /* ops repo path that supplies the file's content; or NULL */
	char *edited;	      /* id of the file content that this edit is based on; or NULL */
	char *copy_text; /* redacted text of the saved copy that a file step restores; or NULL */
	bool harmless; /* true if the proposer says that the file's apparent secrets are not real */
	struct strs argv; /* program and arguments of a command step */
	char *guest_of;	  /* for a guest step, the host whose guest is meant; or NULL */
	char *undoes;	  /* for a rollback step, text that identifies the step to undo; or NULL */
};

void step_finish(struct step *s);
bool step_is(const struct step *s, const char *type);
/* Return the number of the guest that a guest step, or a command of pct or qm, names; or NULL. */
const char *step_guest(const struct step *s);
/* True for a guest step that takes a snapshot without a name, which protects the other steps. */
bool step_is_precaution(const struct step *s);
/* True for a guest step with this verb, and for pct or qm with the verb or an abbreviation. */
bool step_does_to_guest(const struct step *s, const char *verb);
/* True if the step removes a file or a reference. */
bool step_removes(const struct step *s);
/* True if the step has the type "file" or "path", and so changes a path on the host. */
bool step_changes_path(const struct step *s);
/* True if the approver's client supplies the step's data, the value of a secret. */
bool step_fetches(const struct step *s);
/* True if the step contains the complete new file, apart from redacted secrets. */
bool step_shows_file(const struct step *s);
/* Return SCRIPT if the step runs `/bin/sh -ec SCRIPT` or the same with bash; otherwise NULL. */
const char *step_script(const struct step *s);
/* Return the id of the saved copy on the host that a file step restores, or NULL. */
const char *step_copy(const struct step *s);
/* Format a step as one line: "file write /etc/motd mode=0644". Caller frees. */
char *step_words(const struct step *s);
/* True for the compose steps of a move or a recovery. Their directory may have blanks, for which
 * their words have %20. */
bool step_relocates(const struct step *s);
/* Return the object as the step's words have it. Caller frees. */
char *step_object_word(const struct step *s);
/* Append a step's data: a file's new content, the expected text of a saved copy to restore, or a
 * shell-quoted command. Return false if the step has no data. */
bool step_data(struct buf *out, const struct step *s);

enum verify_type { VERIFY_CHECK, VERIFY_COMMAND };

struct verify {
	enum verify_type type;
	char *host;
	char *check;
	/* If set, reference lines matching these patterns must change; the check need not be ok. */
	struct strs lines;
	char *place; /* FILE:LINE:COL of the check's name, for messages; or NULL */
	struct strs argv;
	int64_t timeout_ms;
	struct patience given; /* the proposal's waiting times for this verification; -1 = unset */
};

/* Return how soon a verification must pass, and for how long. The catalogue may be NULL. */
struct patience verify_patience(
	const struct verify *v, const struct fleet *f, const struct catalogue *c);
/* True if a verification may run more than once: any check, or a command with `within` or `stays`.
 */
bool verify_may_repeat(const struct verify *v);

/* Columns: id, name in the store and in JSON, state shown to users, and the reason shown. */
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
	char *id; /* proposal id such as "P-12"; NULL until assigned */
	char *title;
	char *reason;
	char *what_changed; /* how this proposal differs from a rejected one; or NULL */
	char *runbook;	    /* name of the runbook followed; or NULL */
	struct strs hosts;  /* the hosts of all steps and verifications, sorted */
	struct step *steps;
	size_t step_count, step_cap;
	struct verify *verify;
	size_t verify_count, verify_cap;
	struct step *rollback; /* the proposer's extra steps for a rollback */
	size_t rollback_count, rollback_cap;
	int64_t expires_in_ms; /* the proposal's lifetime; 0 means the policy's default */
};

/* The proposer names that the server uses for automatic changes, and for changes to be approved. */
#define PROPOSER_POLICY "(policy)"
#define PROPOSER_SERVER "(opsdeck)"
/* The proposer names of routine updates, and of updates to a new major version. */
#define PROPOSER_UPDATES "(updates)"
#define PROPOSER_MAJOR "(major updates)"
/* The proposer name of the part of a routine update that an auto rule installs. */
#define PROPOSER_AUTO_UPDATES "(auto updates)"

/* The operator must also type these words to approve a change that uses their own SSH login. */
#define CONFIRM_PERSONAL " as myself"

enum action { ACTION_APPROVE, ACTION_TYPED, ACTION_TWO_PERSON, ACTION_FORBID, ACTION_COUNT };

/* Which steps a rule or a limit is about; an empty list matches all. */
struct policy_scope {
	struct strs types;
	struct strs hosts, groups, tags;
	struct strs paths;     /* patterns of the paths that a rule covers; * matches no slash */
	struct strs units;     /* fnmatch(3) patterns of unit names */
	struct strs proposers; /* login names that the rule applies to */
	struct strs hours;     /* when the rule applies, such as "mon-fri 08:00-18:00" */
	bool destructive;      /* true if the rule applies only to destructive steps */
	bool covers_below;     /* true if a directory in `paths` stands for all that is below it */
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
	/* The rule approves changes automatically (server/change/auto/auto.h), for one path or unit
	 * on one host or group. Manual approvals are not affected. */
	bool automatic;
	struct budget host, all;
	int64_t expires_ms;
};

/* A condition that applies in addition to the rules. Every limit whose scope fits the change must
 * hold, or the change is refused. */
struct policy_limit {
	char *name;
	struct policy_scope scope;
	struct strs window;	 /* hours in which changes are allowed; empty = always */
	struct budget host, all; /* rate limits for changes: per host, and for the fleet */
	bool runbook;		 /* true if the proposal must name a runbook */
	int64_t fresh_backup_ms; /* maximum age of the host's last backup; 0 = no limit */
	int keep_quorum; /* spare votes that the cluster must have without the host; -1 = unset */
};

struct policy {
	struct policy_rule *rules; /* the approval rules, of which the first match decides */
	size_t rule_count, rule_cap;
	struct policy_limit *limits;
	size_t limit_count, limit_cap;
	bool freeze; /* true if changes are frozen, so that all approvals are refused */
	char *freeze_reason;
	int64_t expires_default_ms;
	struct strs maintenance; /* the hours in which scheduled changes start; never empty */
};

/* The policy's verdict on whether and how a proposal can be approved. */
struct verdict {
	enum action action;
	char *rule;    /* the deciding rule: "rule 7: sudoers, any host" */
	char *reason;  /* why this level of approval is required, or why the proposal is refused */
	char *confirm; /* the text that the approver must type: a host's name or "N hosts" */
	char *outside; /* the steps that a host's boundary does not allow; or NULL */
	/* Hosts that need a one-time permit to exceed their boundary, by who issues the permit. */
	struct strs permit_by_approver, permit_by_server;
	struct strs risks; /* "REASON\tOBJECT" for each risky step; approval must then be typed */
	bool is_final;	   /* true if the refusal is permanent, unlike a freeze or rate limit */
	bool from_policy_file; /* true if the deciding rule or limit comes from policy.yml */
	size_t auto_rule;      /* number of the matching rule for automatic approval; or 0 */
	/* Lines that explain the verdict: which policy rules and limits were tried for each step,
	 * and why they did or did not match. */
	struct strs explain;
};

void proposal_finish(struct proposal *p);
void policy_free(struct policy *p);
void verdict_finish(struct verdict *v);

/*
 * True if the proposer is this login: "max" and "luna (by max)" both match max. The agent name
 * "luna" is ignored, since a client can claim any name.
 */
bool proposer_has_login(const char *proposer, const char *login);
/* True for PROPOSER_UPDATES, PROPOSER_MAJOR and PROPOSER_AUTO_UPDATES. */
bool proposer_is_updates(const char *proposer);
/* In a proposer name of the form "AGENT (by LOGIN)", find the " (by LOGIN)"; or return NULL. */
const char *proposer_by(const char *proposer);

/* Return a state's display text, such as "waiting (outdated)". Prefer proposal_status. */
const char *proposal_state_text(enum proposal_state s);
const char *proposal_state_name(enum proposal_state s);
bool proposal_state_parse(const char *s, enum proposal_state *out);
/* True if a proposal may go from one state to the other. Only a successful change becomes
 * "committed"; a failed change keeps its state when recorded in git. */
bool proposal_may_move(enum proposal_state from, enum proposal_state to);
/* True if the proposal waits for a person. */
bool proposal_state_waits(enum proposal_state s);
bool proposal_state_is_final(enum proposal_state s);
/* True if the proposal has a step on the host, not counting rollback steps. */
bool proposal_has_step_on(const struct proposal *p, const char *host);
/* Add "HOST:DIRECTORY" for each Compose project whose containers the proposal changes. An update of
 * one of several projects in a directory has its name too. */
void proposal_list_projects(struct strs *out, const struct proposal *p);
bool proposal_verifies_with(const struct proposal *p, const char *host, const char *check);
/* True if a verification runs on this host, or on a host that the proposal does not change. */
bool proposal_verifies(const struct proposal *p, const char *host);
/* True if the proposal runs a command on the host, and nothing verifies the result. */
bool proposal_is_unchecked(const struct proposal *p, const char *host);
/* True if a change in this state has ended and its record must still be committed to git. */
bool proposal_state_needs_record(enum proposal_state s);

const char *action_name(enum action a);
bool action_parse(const char *s, enum action *out);

#endif

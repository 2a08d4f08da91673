/*
 * Load and store proposals, the state that an approval depends on (the binding), and the facts that
 * the policy needs. The other directories of change/ use this module. Read binding.c next.
 */
#ifndef OPSDECK_SERVER_CHANGE_STATE_STATE_H
#define OPSDECK_SERVER_CHANGE_STATE_STATE_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "server/change/apply/targets.h"
#include "server/change/policy/policy.h"
#include "server/state/core.h"
#include "model/snapshot.h"
#include "store/read.h"
#include "store/write.h"

struct diff;
struct doc;
struct change;
struct repo_change;

/* ---- state.c ---- */

struct changes {
	struct change_run *runs;      /* the list of changes that are being applied */
	struct own_login *own_logins; /* the list of questions that approvers have not answered */
	struct strs proven; /* each version, once for each recent change that has installed it */
	void (*on_end)(struct server_core *core); /* called when a change has ended */
	int (*check_auto)(struct server_core *core, const struct change *c, struct err *e);
	struct loop_timer *upkeep;
	char *unsaved_freeze; /* the reason for a freeze that the store has not taken yet */
	size_t attempting;    /* the number of reviews after which the server itself may approve */
	struct doc *bases;    /* cached hashes of what the approvals of auto rules depend on */
};
#define HALTED_KEY "halted %s"	     /* in the store, for the id of a change that was stopped */
#define CANCELLED_KEY "cancelled_ms" /* in the store: when an operator last tried to cancel */
#define AUTO_HALTED "an operator ended all automatic changes"
/* Return the server's state for changes, which `core` owns. Never NULL. */
struct changes *changes_of(struct server_core *core);

/* Return why changes are frozen, or NULL. Caller frees. */
char *change_frozen(struct server_core *core);
/* The same, but also say if the running change `id` alone was stopped. */
char *change_halted(struct server_core *core, const char *id);

struct change {
	struct proposal_row row;
	struct proposal p;     /* steps from the plan file, title and reason from the store */
	struct strmap secrets; /* secret values from the approver, by name; never stored */
	struct doc
		*programs; /* program fingerprints (program_hashes.h); set only during a review */
};
/*
 * Read a proposal from the store, and the plan file, which must match the stored hash. The caller
 * finishes *out, which is empty after a failure. ERR_MISSING if the proposal or file does not
 * exist, ERR_CONFLICT if the plan was modified or the proposal is withdrawn or expired.
 */
int change_load(
	struct server_core *core, const char *id, struct change *out, struct err *e) WARN_UNUSED;
void change_finish(struct change *c);
/* Write the plan file, named by its hash (0400 in a 0700 directory), unless it exists. Fails as
 * file_write does. */
int change_put_plan(struct server_core *core, const void *bytes, size_t n, const char *hash,
	struct err *e) WARN_UNUSED;
/*
 * Delete the plan files of withdrawn and expired proposals, and files that no proposal names. Call
 * this only from the event loop, never between the writing of a plan and of the proposal's row.
 * Stops at the first failure; the next call deletes the rest.
 */
int change_drop_plans(struct server_core *core, struct err *e) WARN_UNUSED;
/* Parse a JSON column of a proposal. NULL or invalid text gives an empty map. Caller frees. */
struct doc *change_json(const char *text);
/* Return the drift that this check last found on the host, or NULL. Caller frees. */
struct diff *change_read_drift(struct server_core *core, const char *host, const char *check);

/* True if the first of two persons has approved this plan and review. */
bool change_has_first_approval(const struct change *c);
/* Name the first approver in a waiting proposal's note; clear the note if nobody has approved. */
void change_note_approvals(struct change *c);
/* True if the commit that records the change still needs the approver's signature. */
bool change_is_unsigned(const struct proposal_row *row);

/* Return what is needed to apply `c` to hosts. The result points into `c`. */
struct apply_env change_env(struct server_core *core, const struct change *c);
/* If a waiting proposal is past its expiry time, mark it expired and fail with ERR_CONFLICT. */
int change_not_expired(
	struct server_core *core, const struct snap_proposal *p, struct err *e) WARN_UNUSED;
/* Respond with a proposal's status: {id, plan, state, commit, note, unsigned}. */
void change_answer(struct req *r, const struct proposal_row *row);

/* The files of the ops repo that the plan changes. The caller frees the array, which borrows from
 * `p`. */
struct repo_change *change_references(const struct proposal *p, size_t *n);

/*
 * Fail with ERR_LIMIT if `more` bytes would exceed a user's quota for undecided proposals.
 * Proposals that the user makes as an agent have a separate quota.
 */
int change_check_room(
	struct server_core *core, long uid, bool by_agent, size_t more, struct err *e) WARN_UNUSED;

/* ---- binding.c ---- */

/* Record the state that an approval will depend on. The caller finishes *out, even on error. */
int binding_make(struct binding *out, struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e) WARN_UNUSED;
/* Compare the state at the review with the present; ERR_CONFLICT names the first difference. */
int binding_check(struct server_core *core, const struct change *c, const struct target *targets,
	struct err *e) WARN_UNUSED;
/* Fail with ERR_CONFLICT if a program that the change runs was modified since the review. */
int binding_check_programs(
	const struct change *c, const struct doc *now, struct err *e) WARN_UNUSED;
/* True if an update may convert data, and nothing else keeps it from being rolled back. */
bool binding_offers_rollback(const struct server_core *core, const struct change *c);
/* Let such an update be rolled back like any other. The next review takes this back. */
void binding_allow_rollback(struct binding *b);
/*
 * Fail with ERR_CONFLICT unless `part` is one step that changes only packages of the first step of
 * `whole`, from and to the same versions, and under the same conditions.
 */
int binding_check_part(
	const struct binding *whole, const struct binding *part, struct err *e) WARN_UNUSED;
/* Fail with ERR_CONFLICT unless the review recorded the state of each step's file or unit. */
int binding_check_size(const struct change *c, struct err *e) WARN_UNUSED;
/* Compare n files or units with the reviewed state; ERR_CONFLICT names the first difference. */
int binding_compare_targets(
	const struct target *bound, const struct target *now, size_t n, struct err *e) WARN_UNUSED;

/* ---- facts.c ---- */

/* The facts needed to enforce any limits in policy.yml. Borrows from the proposal. */
struct change_facts {
	const struct snapshot *snap; /* borrowed; see core_snapshot */
	char *own_macs;
	struct decide_host *hosts;
	size_t host_count;
	struct applied_change *applied;
	size_t applied_count;
};
/* Gather the facts that the policy needs to judge a proposal. The caller finishes *out, which is
 * empty if the store cannot be read. */
int change_facts_read(struct change_facts *out, struct server_core *core, const struct proposal *p,
	struct err *e) WARN_UNUSED;
void change_facts_finish(struct change_facts *f);
/* Append the quorum and backup risks of a proposal, even if the policy has no limits. */
void change_risks(struct review *out, const struct server_core *core, const struct snapshot *snap,
	const struct proposal *p, const struct target *targets);
/* Return the bastion's MAC addresses, separated by blanks. The caller frees the result. */
char *change_own_macs(void);
/* Take the votes from a finding of a check with the role voter. */
void change_read_quorum(struct decide_host *h, const struct finding *f, int64_t now_ms);

/*
 * If the policy has keep_quorum and `wave` changes a member of a cluster or stops its quorum
 * device, count the votes again. `fn` is called once, perhaps immediately, with the refusal or
 * NULL. Borrows `c` and `wave` until then.
 */
typedef void quorum_fn(void *arg, const struct err *e);
void change_check_quorum(struct server_core *core, const struct change *c,
	const struct proposal *wave, quorum_fn *fn, void *arg);

/* ---- failures.c ---- */

/* Append what a reviewed change installs: "NAME=VERSION" of packages, and the digests of images. */
void change_versions(struct strs *out, const struct binding *b);
/*
 * Append "NAME=VERSION" for the packages of an update that come from the same source as the units
 * or packages in `broken`. Append nothing if one of those has another source, since any package of
 * the update may then be at fault.
 */
void change_find_suspects(struct strs *out, const struct target *t, const struct strs *broken);
/* True if the change has ended because a registry limits the number of pulls. */
bool change_was_limited(const struct proposal_row *row);
/* Append the ids of the recent changes that have failed. */
void change_list_failed(struct strs *out, struct server_core *core);
/* List {id, host, at, versions} for each update of packages that was rolled back. Caller frees. */
struct doc *change_list_undone_updates(struct server_core *core);
/* Say where one of the bound versions has failed or was downgraded by hand, or return NULL. With
 * `only_new`, consider only the failures since the review. The caller frees the result. */
char *change_find_failed_version(struct server_core *core, const struct binding *b, bool only_new);

/* ---- restores.c ---- */

/* For each step, return whether the step restores a file exactly to the reference. Caller frees. */
bool *change_restores(const struct server_core *core, const struct proposal *p);

#endif

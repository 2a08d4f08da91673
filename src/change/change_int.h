/*
 * Private to src/change/change*.c: a stored proposal, and the steps it goes through.
 */
#ifndef OPSDECK_CHANGE_CHANGE_INT_H
#define OPSDECK_CHANGE_CHANGE_INT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "change/decide.h"
#include "change/targets.h"
#include "core/core.h"
#include "model/proposal.h"
#include "model/snapshot.h"
#include "store/read.h"
#include "store/write.h"

struct doc;

/* ---- change_load.c ---- */

struct changes {
	struct change_run *run; /* the change that is being applied, or NULL: one at a time */
	struct loop_timer *upkeep;
	bool attempting;   /* the policy's own proposal is being reviewed */
	bool by_policy;	   /* the policy has approved `run` ... */
	bool halted;	   /* ... and an operator has stopped it */
	struct doc *bases; /* the cache of auto_basis */
};
#define AUTO_HALTED "an operator ended all automatic changes"
struct changes *changes_of(struct server_core *core);

/* Why an operator froze the estate or halted the running change, or NULL. Heap. */
char *change_frozen(struct server_core *core);

struct change {
	struct proposal_row row;
	struct proposal p;	   /* steps from the plan file, title and rationale from the row */
	struct doc *programs;	   /* see programs.h; NULL except in a review */
	struct personal *personal; /* the approver's logins while they are lent; or NULL */
};
/* Read a proposal from the store, and its plan file, whose hash must match the row. */
int change_load(
	struct server_core *core, const char *id, struct change *out, struct err *e) WARN_UNUSED;
void change_finish(struct change *c);
/* Write the plan file, named by its hash (0400 in a 0700 folder), unless it exists. */
int change_put_plan(struct server_core *core, const void *bytes, size_t n, const char *hash,
	struct err *e) WARN_UNUSED;
/* Delete the plan files of withdrawn and expired proposals, and files that no proposal names. Only
 * the event loop may call this: a proposal writes its plan and then its row in one go. */
int change_drop_plans(struct server_core *core, struct err *e) WARN_UNUSED;
/* Parse a JSON column of the row; an empty map when it is NULL or broken. */
struct doc *change_json(const char *text);
/* The diff of the last sweep, or NULL. The caller frees it. */
struct diff *change_read_drift(struct server_core *core, const char *host, const char *check);

/* True if the first of two persons has approved this plan and view. */
bool change_has_first_approval(const struct change *c);
/* Set the note of a proposal that waits: it names that person, or is empty. */
void change_note_approvals(struct change *c);
/* True if the record waits for the approver's signature. */
bool change_is_unsigned(const struct proposal_row *row);

/* Borrows `c` and `targets`. */
struct apply_env change_env(
	struct server_core *core, const struct change *c, const struct target *targets);
/* ERR_CONFLICT when a proposal that still waits is past its time; it becomes expired. */
int change_not_expired(
	struct server_core *core, const struct snap_proposal *p, struct err *e) WARN_UNUSED;
/* Answer {id, plan, state, commit, note, unsigned}. */
void change_answer(struct req *r, const struct proposal_row *row);

/* ---- change_binding.c ---- */

/* Bind the present state. The caller finishes *out, also after an error. */
int binding_make(struct binding *out, struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e) WARN_UNUSED;
/* Compare the stored binding with the present: ERR_CONFLICT names the first difference. */
int binding_check(struct server_core *core, const struct change *c, const struct target *targets,
	struct err *e) WARN_UNUSED;
/* ERR_CONFLICT if one of the programs in `now` (see programs.h) is not as it was bound. */
int binding_check_programs(
	const struct change *c, const struct doc *now, struct err *e) WARN_UNUSED;
/* The targets of the stored binding, without content: enough to undo. Free with targets_free. */
int binding_targets(struct target **out, const struct change *c, struct err *e) WARN_UNUSED;

/* Compare n targets with those that were bound: ERR_CONFLICT names the first difference. */
int binding_compare_targets(
	const struct target *bound, const struct target *now, size_t n, struct err *e) WARN_UNUSED;

/* ---- change_archives.c ----
 *
 * A file that is removed from a managed folder leaves no copy on the host, so the server keeps one
 * on disk until the change is over. `bound` has one target for each step. */

/* Move the archives from `targets`, which were read just now, to `bound`, and write them to disk.
 */
int archives_keep(const struct server_core *core, const struct change *c, struct target *bound,
	struct target *targets, struct err *e) WARN_UNUSED;
/* Read them after a restart. If one is missing, its undo fails and says so. */
void archives_load(const struct server_core *core, const struct change *c, struct target *bound);
void archives_forget(
	const struct server_core *core, const struct change *c, const struct target *bound);

/* ---- change_propose.c ---- */

/* ERR_LIMIT if `more` bytes would make the undecided proposals of a uid too large. What it proposes
 * as an agent is counted separately. */
int change_check_room(
	struct server_core *core, long uid, bool by_agent, size_t more, struct err *e) WARN_UNUSED;

/* Store `rest`, the part of `c` that was not carried out, as a new proposal by the same proposer.
 * Call it within a store transaction. *id is on the heap. */
int change_propose_rest(char **id, struct server_core *core, const struct change *c,
	const struct proposal *rest, struct err *e) WARN_UNUSED;

/* Complete and check a proposal that the server wrote; the second function also stores it. The
 * caller starts the review, and finishes *row also after an error. */
int change_check_own(struct server_core *core, struct proposal *p, const char *proposer,
	struct err *e) WARN_UNUSED;
int change_propose_own(struct proposal_row *row, struct server_core *core, struct proposal *p,
	const char *proposer, long uid, struct err *e) WARN_UNUSED;

/* Read the content of each step with `from_reference` from the accepted commit. */
int change_fill_references(struct server_core *core, struct proposal *p, struct err *e) WARN_UNUSED;

/* ---- change_short.c ---- */

/* Must answer `r`. Borrows `full`. */
typedef void expanded_fn(struct req *r, const struct doc *full);
/* Replace the short steps of a proposal by full ones, then call `fn` or fail `r`, now or later. A
 * short step can also be the whole proposal. Takes `given`; `name` must live as long as `r`. */
void change_expand(struct req *r, struct doc *given, const char *name, expanded_fn *fn);

/* ---- change_put_back.c ---- */

/* Make a whole proposal from the short form {put_back: CHECK, host: HOST}: one step for each file
 * that differed at the last sweep, verified by that check. ERR_INPUT lists everything that is
 * missing. `name` is for messages. The caller finishes *out, also after a failure.
 * Files whose reference lacks their secrets are skipped, and added to `left_out` unless that is
 * NULL. */
int change_put_back(struct proposal *out, struct strs *left_out, struct server_core *core,
	const struct doc *given, const char *name, struct err *e) WARN_UNUSED;

/* True if a path that is managed like this (`m` may be NULL) can have this owner and mode. */
bool change_is_managed_as(const struct managed *m, int64_t uid, int64_t gid, unsigned mode);
/*
 * Give a file step the owner, group and mode of `m`, or those passed as arguments if `m` is NULL.
 */
void change_set_owner(
	struct doc *step, const struct managed *m, int64_t uid, int64_t gid, unsigned mode);
/* Mark the drift findings for the files of a committed change as being checked. */
void change_expect_mended(struct server_core *core, const struct proposal *p);

/* ---- change_undo.c ---- */

/* Before a change is applied, keep the contents of its targets for as long as its plan. Contents
 * with secrets are not kept. */
int undo_keep(const struct server_core *core, const struct change *c, const struct target *targets,
	struct err *e) WARN_UNUSED;
/* Make a whole proposal from the short form {undo: P-12} or {undo: COMMIT}. Its rationale names
 * later changes of the same files, and what cannot be undone. Otherwise as change_put_back. */
int change_undo(struct proposal *out, const struct req *r, const struct doc *given,
	const char *name, struct err *e) WARN_UNUSED;

/* ---- change_sudoers.c ---- */

/* Check a change to sudoers before it is applied: fetch the host's sudoers files, put the plan's on
 * top, and run visudo over the result on this machine. A mistake there would lock everybody out.
 * `e` says why the result is refused, or is NULL. `warnings` (borrowed) belong into the view. */
typedef void sudoers_tried_fn(void *arg, const struct strs *warnings, const struct err *e);

/* Return false, and never call `fn`, if the plan does not change /etc/sudoers or /etc/sudoers.d.
 * Otherwise call it once, from the loop. */
bool sudoers_try_start(const struct apply_env *env, sudoers_tried_fn *fn, void *arg);

/* ---- change_facts.c ---- */

/* What the limits of policy.yml ask about; empty if it has none. Borrows `p`. */
struct change_facts {
	struct decide_host *hosts;
	size_t host_count;
	struct applied_change *applied;
	size_t applied_count;
};
int change_facts_read(struct change_facts *out, struct server_core *core, const struct proposal *p,
	struct err *e) WARN_UNUSED;
void change_facts_finish(struct change_facts *f);
/* Call decide_radius with these facts, even if the policy has no limits. */
int change_radius(struct strs *out, struct server_core *core, const struct proposal *p,
	struct err *e) WARN_UNUSED;
/* Take the votes from a finding of the check "quorum". */
void change_read_quorum(struct decide_host *h, const struct finding *f, int64_t now_ms);

/* If the policy has keep_quorum and `wave` changes a member of a cluster, count its votes again.
 * `fn` is called once, perhaps at once, with the refusal or NULL. Borrows `c` and `wave` until
 * then. */
typedef void quorum_fn(void *arg, const struct err *e);
void change_check_quorum(struct server_core *core, const struct change *c,
	const struct proposal *wave, quorum_fn *fn, void *arg);

/* ---- change_restores.c ---- */

/* For each step, whether it puts a file back to bytes, owner and mode of an accepted reference.
 * Caller frees. */
bool *change_restores(const struct server_core *core, const struct proposal *p);

/* ---- change_drift.c ---- */

/* Add a warning for each verify entry that may see the plan's own files as drift. */
void drift_warn(struct strs *warnings, const struct server_core *core, const struct proposal *p);
/* The summary of a finding that verifies a change; for drift, also what to propose instead. Heap.
 */
char *drift_explain(const struct finding *f, const char *host, const struct check *check);

/* ---- change_review.c ---- */

/* Judge the plan by the policy and sudoers references of the accepted commit. */
int change_verdict(struct verdict *out, struct server_core *core, const struct change *c,
	struct err *e) WARN_UNUSED;
/* The verdict as it is stored and sent. The caller frees it. */
struct doc *change_verdict_doc(const struct verdict *v);
/* Answer `r` with the review of a change that is not stored, and store nothing. Takes `c`. */
void change_try(struct change *c, struct req *r);
/* Called with the error, or with NULL and the updated change (borrowed). */
typedef void reviewed_fn(void *arg, struct change *c, const struct err *e);
/*
 * Read the targets, and store the view and the binding that an approval must match. An outdated
 * proposal becomes proposed again. Everybody can read the view, so unless an operator requested it,
 * it omits local files that the proposer cannot read. `fn` is NULL for the automatic review of a
 * new proposal, whose error is only stored as its note.
 */
void change_review_start(
	struct server_core *core, const char *id, bool by_operator, reviewed_fn *fn, void *arg);

/* ---- change_approve.c ---- */

/* Store the approval in c->row.decision, together with its audit row and its case for the automatic
 * rules. `r` is NULL if the policy approves. Unless the decision waits for a second person, the
 * change becomes approved. */
int change_store_approval(
	struct server_core *core, struct change *c, const struct req *r, struct err *e) WARN_UNUSED;

/* ---- change_commit.c ---- */

/* Fail if the record of a change with this decision could not be committed. */
int change_preflight(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/* If the proposal replaces fleet.yml, fail for the mistakes that the ops repo would then have. */
int change_try_fleet(struct server_core *core, const struct proposal *p, struct err *e) WARN_UNUSED;
/* Commit the record, and accept that commit. A verified or uncommitted change becomes committed; if
 * the commit fails, verified becomes uncommitted. `r` (may be NULL) is named in the audit log. If
 * the approver signs and `r` is theirs, *offer may become an answer that asks for the signature. */
int change_record(struct server_core *core, struct change *c, struct req *r, struct doc **offer,
	struct err *e) WARN_UNUSED;

/* ---- change_login.c ---- */

/* True if a step is a command that is known to reboot this host. */
bool change_reboots(const struct proposal *p, const char *host);

/* Show that an SSH host is up, is not shutting down, and admits new logins, the look login first. A
 * connection that is already open would outlive a lock-out. All pointers are borrowed until on_end.
 */
struct login_spec {
	struct server_core *core;
	struct apply_env env;
	const struct host *host;
	bool personal;	    /* try the approver's login, which `env` and `host` then have */
	bool apply;	    /* try the apply login of fleet.yml */
	bool may_reboot;    /* if it does, wait until it is back or the estate is frozen */
	int64_t applied_ms; /* monotonic: a reboot counts if it came after this time */
	/* Called once, from the loop. `failed` (borrowed) is NULL on success. */
	void (*on_end)(void *arg, const char *failed);
	void *arg;
};

void login_start(const struct login_spec *spec);

/* ---- change_verify.c ---- */

/* Verify a wave: the changed hosts must admit new logins, checks must be ok, and commands must exit
 * with 0, each in time and for long enough (struct patience). Checks see the references and params
 * that the change brings. Checks and commands use the look login. A freeze fails the verification.
 * All pointers are borrowed until on_end. */
struct verify_spec {
	struct server_core *core;
	const struct change *change;
	struct apply_env env; /* its plan is the wave */
	int64_t applied_ms;   /* as in struct login_spec */
	bool resumed;	 /* after a restart: leave out the commands, which may have run already */
	bool after_undo; /* only try the logins */
	struct outcome *outcome; /* gets the result of each entry that has ended */
	int (*on_step)(void *arg, const struct step_run *r);
	/* Called once, from the loop. `failed` says what went wrong, or is NULL; `lost_login` is
	 * true if that was a login. */
	void (*on_end)(void *arg, const char *failed, bool lost_login);
	void *arg;
};

void verify_start(const struct verify_spec *spec);

/* ---- change_expect.c ---- */

struct plan_part;
/* If the wave is being applied or verified, expect changes of state on the hosts and checks that it
 * concerns. Once it has ended, in any way, stop expecting them. */
int change_expect(struct server_core *core, const struct change *c, const struct plan_part *wave,
	struct err *e) WARN_UNUSED;
/* Name the copies that lie beside each target until the change is verified, so that no check
 * reports them as drift. */
void change_expect_copies(struct server_core *core, const struct proposal *p);

/* ---- change_run.c: these take over `c` and answer `r` at the end ---- */

/* Compare everything that was bound with the present, then apply, verify and commit. */
void change_run_start(struct server_core *core, struct change *c, struct req *r);
/* Send no further command of the change that is being applied, if any, and undo what was done. */
void change_run_stop(struct server_core *core, const char *why);
/* Continue an applied or verified change after a restart. */
void change_run_resume(struct server_core *core, struct change *c);
/* Close an interrupted or held change: `undo` restores the kept copies; the record is committed. */
void change_run_reconcile(
	struct server_core *core, struct change *c, bool undo, const char *reason, struct req *r);

#endif

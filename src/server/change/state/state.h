/*
 * A proposal as the server works with it: its row in the store, its plan, what its approval binds,
 * and the facts that the policy asks about. The other directories of change/ build on this one.
 * Read binding.c next.
 */
#ifndef OPSDECK_SERVER_CHANGE_STATE_STATE_H
#define OPSDECK_SERVER_CHANGE_STATE_STATE_H

#include <stdbool.h>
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
struct repo_change;

/* ---- state.c ---- */

struct changes {
	struct change_run *run;	     /* the change that is being applied, or NULL: one at a time */
	struct own_login *own_login; /* that run waits for its approver to log in; or NULL */
	struct loop_timer *upkeep;
	bool attempting;   /* the policy's own proposal is being reviewed */
	bool by_policy;	   /* the policy has approved `run` ... */
	bool halted;	   /* ... and an operator has stopped it */
	struct doc *bases; /* the cache of auto_basis */
};
#define AUTO_HALTED "an operator ended all automatic changes"
/* Borrowed from `core`; never NULL. */
struct changes *changes_of(struct server_core *core);

/* Why an operator froze the estate or halted the running change, or NULL. Heap. */
char *change_frozen(struct server_core *core);

struct change {
	struct proposal_row row;
	struct proposal p;     /* steps from the plan file, title and reason from the row */
	struct strmap secrets; /* by name, as the approver has sent them; never stored */
	struct doc *programs;  /* see programs.h; NULL except in a review */
};
/*
 * Read a proposal from the store, and its plan file, whose hash must match the row. The caller
 * finishes *out; after a failure it is empty. ERR_MISSING if either does not exist, ERR_CONFLICT if
 * the plan was modified or the proposal is withdrawn or expired.
 */
int change_load(
	struct server_core *core, const char *id, struct change *out, struct err *e) WARN_UNUSED;
void change_finish(struct change *c);
/* Write the plan file, named by its hash (0400 in a 0700 directory), unless it exists. Fails as
 * file_write does. */
int change_put_plan(struct server_core *core, const void *bytes, size_t n, const char *hash,
	struct err *e) WARN_UNUSED;
/*
 * Delete the plan files of withdrawn and expired proposals, and files that no proposal names. Only
 * the event loop may call this: a proposal writes its plan and then its row in one go. Stops at the
 * first failure; the next call deletes the rest.
 */
int change_drop_plans(struct server_core *core, struct err *e) WARN_UNUSED;
/* Parse a JSON column of the row; an empty map when it is NULL or broken. Caller frees. */
struct doc *change_json(const char *text);
/* The diff of the last sweep, or NULL. The caller frees it. */
struct diff *change_read_drift(struct server_core *core, const char *host, const char *check);

/* True if the first of two persons has approved this plan and review. */
bool change_has_first_approval(const struct change *c);
/* Set the note of a proposal that waits: it names that person, or is empty. */
void change_note_approvals(struct change *c);
/* True if the record waits for the approver's signature. */
bool change_is_unsigned(const struct proposal_row *row);

/* Borrows `c`. */
struct apply_env change_env(struct server_core *core, const struct change *c);
/* ERR_CONFLICT when a proposal that still waits is past its time; it becomes expired. */
int change_not_expired(
	struct server_core *core, const struct snap_proposal *p, struct err *e) WARN_UNUSED;
/* Answer {id, plan, state, commit, note, unsigned}. */
void change_answer(struct req *r, const struct proposal_row *row);

/* The files of the ops repo that the plan changes. The caller frees the array, which borrows from
 * `p`. */
struct repo_change *change_references(const struct proposal *p, size_t *n);

/* ERR_LIMIT if `more` bytes would make the undecided proposals of a uid too large. What it proposes
 * as an agent is counted separately. */
int change_check_room(
	struct server_core *core, long uid, bool by_agent, size_t more, struct err *e) WARN_UNUSED;

/* ---- binding.c ---- */

/* Bind the present state. The caller finishes *out, also after an error. */
int binding_make(struct binding *out, struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e) WARN_UNUSED;
/* Compare the stored binding with the present: ERR_CONFLICT names the first difference. */
int binding_check(struct server_core *core, const struct change *c, const struct target *targets,
	struct err *e) WARN_UNUSED;
/* ERR_CONFLICT if one of the programs in `now` (see programs.h) is not as it was bound. */
int binding_check_programs(
	const struct change *c, const struct doc *now, struct err *e) WARN_UNUSED;
/* ERR_CONFLICT unless the stored binding has a target for each step. */
int binding_check_size(const struct change *c, struct err *e) WARN_UNUSED;
/* Compare n targets with those that were bound: ERR_CONFLICT names the first difference. */
int binding_compare_targets(
	const struct target *bound, const struct target *now, size_t n, struct err *e) WARN_UNUSED;

/* ---- facts.c ---- */

/* What the limits of policy.yml ask about; empty if it has none. Borrows `p`. */
struct change_facts {
	struct decide_host *hosts;
	size_t host_count;
	struct applied_change *applied;
	size_t applied_count;
};
/* The caller finishes *out. Fails if the store cannot be read; *out is then empty. */
int change_facts_read(struct change_facts *out, struct server_core *core, const struct proposal *p,
	struct err *e) WARN_UNUSED;
void change_facts_finish(struct change_facts *f);
/* Call decide_risks with these facts, even if the policy has no limits. */
void change_risks(struct review *out, const struct server_core *core, const struct snapshot *snap,
	const struct proposal *p);
/* Take the votes from a finding of the check "quorum". */
void change_read_quorum(struct decide_host *h, const struct finding *f, int64_t now_ms);

/* If the policy has keep_quorum and `wave` changes a member of a cluster, count its votes again.
 * `fn` is called once, perhaps at once, with the refusal or NULL. Borrows `c` and `wave` until
 * then. */
typedef void quorum_fn(void *arg, const struct err *e);
void change_check_quorum(struct server_core *core, const struct change *c,
	const struct proposal *wave, quorum_fn *fn, void *arg);

/* ---- restores.c ---- */

/* For each step, whether it restores a file to bytes, owner and mode of an accepted reference.
 * Caller frees. */
bool *change_restores(const struct server_core *core, const struct proposal *p);

#endif

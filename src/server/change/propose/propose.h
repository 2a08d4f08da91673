/*
 * What may be proposed. This directory expands shorthand steps into full steps, checks a proposal
 * against fleet.yml and the proposer's limits, and stores the proposal. Read propose.c next, then
 * shorthand.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_PROPOSE_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_PROPOSE_H

#include "server/change/state/state.h"
#include "server/repo/adopt.h"

/* ---- propose.c ---- */

/* Store `rest`, the part of `c` that was not carried out, as a new proposal by the same proposer.
 * Call within a store transaction. The caller frees *id, which is NULL after a failure. */
int change_propose_rest(char **id, struct server_core *core, const struct change *c,
	const struct proposal *rest, struct err *e) WARN_UNUSED;

/* Complete and check a proposal that the server wrote; change_propose_own also stores it. The
 * caller must start the review, and free the members of *row even after an error. */
int change_check_own(struct server_core *core, struct proposal *p, const char *proposer,
	struct err *e) WARN_UNUSED;
int change_propose_own(struct proposal_row *row, struct server_core *core, struct proposal *p,
	const char *proposer, long uid, struct err *e) WARN_UNUSED;

/* Read the content of each step with `from_reference` from the accepted commit. Fails as repo_read
 * does; steps that were already read keep their content. */
int change_fill_references(struct server_core *core, struct proposal *p, struct err *e) WARN_UNUSED;

/* ---- add_implied_steps.c ---- */

/* Add what a proposal implies: steps that install changed boundaries, a compose file's new images,
 * and default verification checks. ERR_INPUT if a step would run during a reboot. */
int change_complete(struct server_core *core, struct proposal *p, struct err *e) WARN_UNUSED;

/* ---- shorthand.c ---- */

/* Receives the expanded proposal, which is valid only during the call. Must answer `r`. */
typedef void expanded_fn(struct req *r, const struct doc *full);
/*
 * Expand the abbreviated steps of proposal `given`, which may be just one such step, and take
 * ownership of `given`. Then call `fn` or fail the request, now or later. `name` labels errors, and
 * must live as long as the request.
 */
void change_expand(struct req *r, struct doc *given, const char *name, expanded_fn *fn);

/* ---- repo_steps.c ---- */

struct load;

/* True for a shorthand step that edits a file of the ops repo. */
bool repo_step_is(const struct doc *step);
/*
 * Apply a step to pending edits of the ops repo; `texts` maps paths to contents. *prose receives a
 * copy of the step with a title and a reason added, or NULL on error; the caller frees *prose.
 */
int repo_step_apply(struct doc **prose, struct strmap *texts, struct server_core *core,
	const struct doc *step, const struct load *l) WARN_UNUSED;
/* Append a step that writes each edited file of the ops repo. ERR_INPUT if the list stays empty. */
int repo_steps_add(struct doc *steps, const struct strmap *texts, struct server_core *core,
	struct err *e) WARN_UNUSED;

/* ---- edit.c ---- */

/* Expand {file: PATH, edit: [{old, new}], host or hosts} into a proposal that writes the whole file
 * on each host, and pass that to `fn`, now or later. `name` labels error messages. */
void edit_as_proposal(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

/* ---- restore.c ---- */

/*
 * Expand {restore: CHECK, host: HOST} into a proposal with one step for each drifted file, verified
 * by that check. ERR_INPUT if nothing can be restored on a host; `name` labels errors. The caller
 * always finishes *out. `left_out` maps HOST:PATH to the reason why it is skipped. It gets the
 * paths that no step can restore, and those that it already has are skipped too.
 */
int change_restore(struct proposal *out, struct strmap *left_out, struct server_core *core,
	const struct doc *given, const char *name, struct err *e) WARN_UNUSED;
/* The same as a step, without what the hosts refuse and with the reloads that they need. The
 * proposal for `fn` has the key `not_restored`. In restore_step.c. */
void change_expand_restore(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

/* After a change is committed, show the changed files' drift findings as awaiting a new check. */
void change_expect_fixed(struct server_core *core, const struct proposal *p);

/* ---- move_step.c and recover_step.c ---- */

/* Expand {move: PROJECT, host, to} and {recover: PROJECT, host, to}, as edit_as_proposal does. */
void change_expand_move(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);
void change_expand_recover(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

/* ---- revert.c ---- */

/*
 * Before a change is applied, save the old contents of the affected files beside the plan. Private
 * files are saved only on their host. Fails as file_write does.
 */
int revert_keep(const struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e) WARN_UNUSED;
/* True if a revert of this approved change would undo anything on a host. */
bool revert_is_possible(const struct change *c);
/*
 * Make a whole proposal from the shorthand form {revert: P-12} or {revert: COMMIT}; see also
 * revert_choice.h. The proposal's reason names later changes of the same files, and what cannot be
 * reverted. `name` labels error messages. ERR_REFUSED unless an operator asks. The caller finishes
 * *out.
 */
int change_revert(struct proposal *out, const struct req *r, const struct doc *given,
	const char *name, struct err *e) WARN_UNUSED;

/* ---- options.c ---- */

/*
 * List the steps that `proposer` can propose for a finding, or with `check` NULL all that the
 * host's boundary allows: [{step, verdict or problem}]. Asks no host. The caller frees *out.
 * ERR_MISSING for an unknown host or check; after a failure *out is NULL.
 */
int change_options(struct doc **out, struct server_core *core, const char *host, const char *check,
	const char *proposer, struct err *e) WARN_UNUSED;

#endif

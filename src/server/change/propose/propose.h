/*
 * What may be proposed. This directory expands shorthand steps into full ones, checks a proposal
 * against fleet.yml and the limits of its proposer, and stores it. Read propose.c next, then
 * shorthand.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_PROPOSE_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_PROPOSE_H

#include "server/change/state/state.h"
#include "server/repo/adopt.h"

/* ---- propose.c ---- */

/* Store `rest`, the part of `c` that was not carried out, as a new proposal by the same proposer.
 * Call it within a store transaction. *id is on the heap. It is NULL after a failure. */
int change_propose_rest(char **id, struct server_core *core, const struct change *c,
	const struct proposal *rest, struct err *e) WARN_UNUSED;

/* Complete and check a proposal that the server wrote; change_propose_own also stores it. The
 * caller starts the review, and finishes *row also after an error. */
int change_check_own(struct server_core *core, struct proposal *p, const char *proposer,
	struct err *e) WARN_UNUSED;
int change_propose_own(struct proposal_row *row, struct server_core *core, struct proposal *p,
	const char *proposer, long uid, struct err *e) WARN_UNUSED;

/* Read the content of each step with `from_reference` from the accepted commit. Fails as repo_read
 * does; the steps before that one stay filled. */
int change_fill_references(struct server_core *core, struct proposal *p, struct err *e) WARN_UNUSED;

/* ---- add_implied_steps.c ---- */

/* Add the step that copies a changed boundary to its host, the new images of a compose file, and
 * the checks that the types name in `verify`. ERR_INPUT if a step would run during a reboot. */
int change_complete(struct server_core *core, struct proposal *p, struct err *e) WARN_UNUSED;

/* ---- shorthand.c ---- */

/* Receives the expanded proposal, which is valid only during the call. Must answer `r`. */
typedef void expanded_fn(struct req *r, const struct doc *full);
/*
 * Replace the shorthand steps of a proposal by full ones, then call `fn` or fail `r`, now or later.
 * A shorthand step can also be the whole proposal. Takes ownership of `given`; `name` must live as
 * long as `r`.
 */
void change_expand(struct req *r, struct doc *given, const char *name, expanded_fn *fn);

/* ---- repo_steps.c ---- */

struct load;

/* True for a shorthand step that edits a file of the ops repo. */
bool repo_step_is(const struct doc *step);
/*
 * Apply a step that edits the ops repo to `texts`, which maps paths to their contents so far.
 * *prose is set to a copy of the step with a title and a reason, or NULL on error; caller frees.
 */
int repo_step_apply(struct doc **prose, struct strmap *texts, struct server_core *core,
	const struct doc *step, const struct load *l) WARN_UNUSED;
/* Append a reference step for each text that has changed. ERR_INPUT if `steps` then has none. */
int repo_steps_add(struct doc *steps, const struct strmap *texts, struct server_core *core,
	struct err *e) WARN_UNUSED;

/* ---- edit.c ---- */

/* Call `fn` once, now or later, with a proposal for {file: PATH, edit: [{old, new}], host or
 * hosts}: a step for each host, with the whole new text of its file. `name` is for messages. */
void edit_as_proposal(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

/* ---- restore.c ---- */

/*
 * Make a whole proposal from the shorthand form {restore: CHECK, host: HOST}: one step for each
 * file that differed at the last sweep, verified by that check. ERR_INPUT lists everything that is
 * missing. `name` is for messages. The caller finishes *out, also after a failure. Files whose
 * secrets neither the host nor git has are skipped, and added to `left_out` unless that is NULL.
 */
int change_restore(struct proposal *out, struct strs *left_out, struct server_core *core,
	const struct doc *given, const char *name, struct err *e) WARN_UNUSED;

/* Mark the drift findings for the files of a committed change as being checked. */
void change_expect_fixed(struct server_core *core, const struct proposal *p);

/* ---- revert.c ---- */

/*
 * Before a change is applied, save the old contents of its files beside its plan. Private files are
 * saved only on their host. Fails as file_write does.
 */
int revert_keep(const struct server_core *core, const struct change *c,
	const struct target *targets, struct err *e) WARN_UNUSED;
/*
 * Make a whole proposal from the shorthand form {revert: P-12} or {revert: COMMIT}. Its reason
 * names later changes of the same files, and what cannot be reverted. Otherwise as change_restore.
 * ERR_REFUSED unless an operator asks. The caller finishes *out.
 */
int change_revert(struct proposal *out, const struct req *r, const struct doc *given,
	const char *name, struct err *e) WARN_UNUSED;

/* ---- options.c ---- */

/*
 * List the steps that `proposer` can propose for a finding, or with `check` NULL all that its
 * boundary allows: [{step, verdict or problem}]. Asks no host. The caller frees *out. ERR_MISSING
 * for an unknown host or check; after a failure *out is NULL.
 */
int change_options(struct doc **out, struct server_core *core, const char *host, const char *check,
	const char *proposer, struct err *e) WARN_UNUSED;

#endif

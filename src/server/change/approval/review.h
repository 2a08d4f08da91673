/*
 * What an operator sees before approving a proposal, including the policy's verdict. A review reads
 * the hosts, and stores the text and the hosts' state that an approval must match. Read
 * rejections.h next, for what earlier rejections mean.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPROVAL_REVIEW_H
#define OPSDECK_SERVER_CHANGE_APPROVAL_REVIEW_H

#include "model/fleet/hours.h"
#include "server/change/state/state.h"

/* ---- drift_warnings.c ---- */

/*
 * Add a warning for each file whose drift the change would copy into the reference, and for each
 * private file whose text a reference step would make public.
 */
void drift_warn(struct strs *warnings, const struct server_core *core, const struct proposal *p,
	const struct target *targets);
/* Explain why a check failed to verify a change; for drift, add what to propose. Caller frees. */
char *drift_explain(const struct finding *f, const struct check *check);

/* ---- verdict.c ---- */

/*
 * Judge the plan by the policy and boundaries of the accepted commit. The caller finishes *out. A
 * failure may leave *out untouched or filled, so begin with {0}.
 */
int change_verdict(struct verdict *out, struct server_core *core, const struct change *c,
	struct err *e) WARN_UNUSED;
/* Like change_verdict, but judge the policy's hours for the time at_ms, unless that is past. */
int change_verdict_at(struct verdict *out, struct server_core *core, const struct change *c,
	int64_t at_ms, struct err *e) WARN_UNUSED;

/* ---- review.c ---- */

/* Convert a verdict to the form that is stored and sent to clients. The caller frees the result. */
struct doc *change_verdict_doc(const struct verdict *v);
/* Respond with the review that change `c` would get, but store nothing. Takes ownership of `c`. */
void change_try(struct change *c, struct req *r);
/* Called when a review ends, with either an error or the updated change (borrowed). */
typedef void reviewed_fn(void *arg, struct change *c, const struct err *e);
/*
 * Read the hosts, then store the proposal's review and the state that an approval must match. An
 * outdated proposal can then be approved again. Without a callback, an error is only stored as the
 * proposal's note.
 */
void change_review_start(
	struct server_core *core, const char *id, bool by_operator, reviewed_fn *fn, void *arg);

/* ---- permits.c ---- */

/*
 * Return the response that asks the approver to log in to the hosts and leave permits there, or
 * NULL if no permits are needed. The caller frees the result.
 */
struct doc *change_ask_permits(struct server_core *core, const struct change *c);
/*
 * Copy the secret values that the plan needs from the request's `secrets`. If some are missing,
 * return the answer that asks for the missing values, which the caller frees; otherwise NULL.
 */
struct doc *change_ask_secrets(struct change *c, const struct req *r);

/* ---- schedule.c ---- */

/* Return the next maintenance window, or the rest of the present one. */
struct period change_next_window(const struct server_core *core);
/* Say why a plan can run only while its approver is connected (a static string), or return NULL. */
const char *change_needs_approver(
	const struct server_core *core, const struct proposal *p, const struct target *targets);
/* Say why a reviewed change must not run while nobody watches, or return NULL. Caller frees. */
char *change_explain_attended(struct server_core *core, const struct change *c);
/* Add `window: {start_ms, end_ms}` or `unschedulable: WHY` to the answer to a review. */
void change_offer_window(struct doc *answer, struct server_core *core, const struct change *c);
/* Read `window` and `detach` from an approval. ERR_REFUSED if somebody must attend the change,
 * ERR_CONFLICT if the window is not one that a review could have offered. */
int change_read_schedule(
	struct decision *d, const struct change *c, const struct req *r, struct err *e) WARN_UNUSED;

/* ---- approval.c ---- */

/* Return a random nonce, which makes the job names of an approval unique. Caller frees. */
char *change_new_nonce(void);

/* Validate an operator's approval and attach it to the change, in memory only. An overdue proposal
 * is stored as expired. ERR_CONFLICT if the approval does not match the review, ERR_REFUSED if the
 * policy does not allow the approval. */
int change_take_approval(struct change *c, const struct req *r, struct err *e) WARN_UNUSED;

/*
 * Store a change's approval, with an audit row and an entry in the history of the auto rules. The
 * request `r` is NULL if the server approves it. The change becomes approved unless it needs a
 * second person. On failure nothing is stored, but the change is still modified in memory.
 */
int change_store_approval(
	struct server_core *core, struct change *c, const struct req *r, struct err *e) WARN_UNUSED;

#endif

/*
 * The short form of a review. The client shortens the full, hashed text itself, so the server
 * cannot choose what is left out. Nothing that a change adds or removes is left out.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_FOLD_REVIEW_H
#define OPSDECK_CONFIG_PROPOSAL_FOLD_REVIEW_H

#include "model/proposal/review.h"

struct buf;

#define FOLD_CONTEXT 3 /* default number of unchanged lines shown around a change */

/* Append a shortened review to *out, which the caller finishes. Unchanged lines more than `context`
 * lines from a change are collapsed (-1 keeps them all). Steps that are then identical on several
 * hosts appear once, unless that would reorder the steps of a host. */
void review_fold(struct review *out, const struct review *v, int context);

/* Append a review to *out, which the caller finishes, without its details unless they are wanted.
 */
void review_choose_details(struct review *out, const struct review *v, bool wanted);

/* Append ascending numbers as "1-3, 7". */
void fold_numbers(struct buf *out, const size_t *numbers, size_t n);

#endif

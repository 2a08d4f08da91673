/*
 * The short form of a review. The client makes it from the whole text, which the hash covers, so
 * the server cannot choose what is left out. Nothing that a change adds or removes is left out.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_FOLD_H
#define OPSDECK_CONFIG_PROPOSAL_FOLD_H

#include "model/proposal/review.h"

struct buf;

#define FOLD_CONTEXT 3 /* the usual number of lines around a change */

/*
 * Append the review to *out, which the caller finishes. Foldable lines that are more than `context`
 * lines away from any other become a REVIEW_FOLD; with -1 they all stay. Steps that then read the
 * same on several hosts appear once, unless that would reorder the steps of a host.
 */
void review_fold(struct review *out, const struct review *v, int context);

/* Append ascending numbers as "1-3, 7". */
void fold_numbers(struct buf *out, const size_t *numbers, size_t n);

#endif

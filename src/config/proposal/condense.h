/*
 * One text for the reviews of several proposals. As with fold_review.h, the client derives it from
 * the hashed reviews, so the server cannot choose what is left out.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_CONDENSE_H
#define OPSDECK_CONFIG_PROPOSAL_CONDENSE_H

#include "base/groups.h"
#include "model/proposal/review.h"

/* The routine updates of a set. Each is known by a label such as "P-4 web1". Start with {0}. */
struct condensed {
	struct groups steps;	/* each sequence of steps, with the labels of its updates */
	struct groups lines;	/* each version or warning, with the labels of its updates */
	struct groups restarts; /* the updates that restart each service */
	struct strs hosts;
	bool rest_goes_on; /* true if a review has the line REVIEW_REST_GOES_ON */
};

void condensed_finish(struct condensed *c);
/*
 * Add a review, if it is that of a routine update on one host. Otherwise return false: the caller
 * must then show that review in full.
 */
bool condensed_add(struct condensed *c, const char *id, const struct review *v);
/*
 * Append every step, version, removal and warning to *out, each only once. Notes, the reason, and
 * the descriptions of the verification and the rollback are left out, and digests are abbreviated.
 */
void condensed_write(struct review *out, const struct condensed *c);

#endif

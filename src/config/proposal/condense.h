/*
 * One text for the reviews of several proposals: a row for each thing that changes, and each
 * warning once. As with fold_review.h, the client derives it from the hashed reviews, so the server
 * cannot choose what is left out.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_CONDENSE_H
#define OPSDECK_CONFIG_PROPOSAL_CONDENSE_H

#include "base/groups.h"
#include "config/proposal/set_row.h"

/* A proposal of a set. All members are borrowed, and `review` must outlive the rows. */
struct condense_input {
	const char *id, *title;
	const struct strs *hosts;
	const struct review *review; /* empty if the proposal has not been reviewed */
	bool left_out, is_major;
	/* While its review is out of date: the packages that are to be left out. Otherwise NULL, so
	 * that the rows say what the review does. */
	const struct strs *wanted_out;
	const char *only_now; /* why it cannot wait for the window; or NULL */
};

/* Start with {0}, add the proposals, and call condensed_close. */
struct condensed {
	struct review common; /* the warnings that hold for every row */
	struct set_rows rows;
	struct review notes; /* all other lines, each with the hosts that it is about */

	/* These are private. */
	struct condensed_part *parts;
	size_t part_count, part_cap;
	struct groups lines, restarts; /* each text, with the numbers of its parts */
	bool rest_goes_on;
};

void condensed_finish(struct condensed *c);
/*
 * Add a proposal. Of a routine update on one host, every version, removal and warning is kept, and
 * the reason and the descriptions of the verification and the rollback are dropped. Any other
 * proposal becomes one row with its whole review.
 */
void condensed_add(struct condensed *c, const struct condense_input *in);
void condensed_close(struct condensed *c);
/* Append the packages that a review upgrades, and those that an operator has left out of it. */
void condense_list_packages(struct strs *upgraded, struct strs *left_out, const struct review *v);

#endif

/*
 * An offer without the packages that an operator has left out. Such a choice is a map from each
 * package to the version that is not wanted. It always has all of a source's packages, as apt does.
 */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_LEAVE_OUT_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_LEAVE_OUT_H

struct doc;
struct strs;

/* Return the choice that follows `before` if the operator names these packages. Caller frees. */
struct doc *leave_out_choose(
	const struct doc *offer, const struct doc *before, const struct strs *packages);
/* Return what an earlier choice means for a new offer: a newer version is not left out, and neither
 * is the whole offer. Caller frees. */
struct doc *leave_out_carry_over(const struct doc *offer, const struct doc *before);
/* Return the offer without the chosen packages; NULL if it upgrades no packages. Caller frees. */
struct doc *leave_out_apply(const struct doc *offer, const struct doc *choice);

#endif

/* What the proposer of a revert has chosen: which part of the change, and which data. */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_REVERT_CHOICE_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_REVERT_CHOICE_H

#include "server/change/state/state.h"

struct revert_choice {
	struct strs only; /* packages and applications; empty for the whole change */
	bool old_data;
};

/* Read the keys `only` and `data` of `given`. ERR_INPUT if the change has no such part or data.
 * The caller always finishes *out. */
int revert_choice_read(struct revert_choice *out, const struct doc *given, const struct change *c,
	struct err *e) WARN_UNUSED;
void revert_choice_finish(struct revert_choice *choice);
/* True if this step of the change is to be reverted. NULL stands for the change as a whole. */
bool revert_choice_has(
	const struct revert_choice *choice, const struct change *c, const struct step *s);
/* Fit the words "VERB OBJECT [NAME=VALUE...]" that revert `s` to the choice. Say in `notes` what
 * else could be chosen. */
void revert_choice_apply(struct strs *words, struct strs *notes, const struct revert_choice *choice,
	const struct change *c, const struct step *s);
/* Append the version of each chosen package or image that the step has updated. */
void revert_choice_versions(struct strs *out, const struct revert_choice *choice,
	const struct change *c, const struct step *s);

#endif

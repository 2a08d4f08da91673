/*
 * Messages suggest steps, and people and agents send them back as they stand. This puts such a step
 * into the form that the parser of proposals expects.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_LOOSE_FORM_H
#define OPSDECK_CONFIG_PROPOSAL_LOOSE_FORM_H

#include "base/err.h"

struct catalogue;
struct doc;

/* The reason of a proposal that the cockpit has written. Only its approver gives one. */
#define PROPOSAL_NO_REASON "(no reason yet)"

/*
 * Make a lone step a proposal, and a lone `revert` among the steps a revert. Give a single step a
 * title, and a step without a host that of the other steps, if they all have the same. Steps for
 * which `is_short` is true bring their own title. May replace *given, which the caller still frees.
 * ERR_INPUT if a revert has other steps beside it.
 */
int proposal_complete_form(struct doc **given, bool (*is_short)(const struct doc *step),
	const struct catalogue *all, struct err *e) WARN_UNUSED;

#endif

/*
 * Updates arrive as proposals. A check whose view is "updates" lists offers in its facts (see
 * opsdeck-check(5)), and the server keeps one waiting proposal for each. These proposals are not
 * announced, and no host is asked about them until somebody reviews them.
 */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_OFFERS_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_OFFERS_H

#include "server/state/core.h"

struct finding;
struct proposal;

/* Make, replace and withdraw proposals for the checks that have run since the last call. */
void offers_after_sweep(struct server_core *core);
/* Read a part of one of the finding's offers, which has that offer's name. Fail unless the proposal
 * of the whole offer waits for a decision. The caller always finishes *p. */
int offers_read_part(struct proposal *p, struct server_core *core, const struct finding *f,
	const struct doc *part, struct err *e) WARN_UNUSED;

#endif

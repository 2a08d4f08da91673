/*
 * Updates arrive as proposals. A check whose view is "updates" lists offers in its facts (see
 * opsdeck-check(5)), and the server keeps one waiting proposal for each. These proposals are not
 * announced, and no host is asked about them until somebody reviews them.
 */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_OFFERS_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_OFFERS_H

#include "server/state/core.h"

/* Make, replace and withdraw proposals for the checks that have run since the last call. */
void offers_after_sweep(struct server_core *core);

#endif

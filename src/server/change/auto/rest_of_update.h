/*
 * When a version fails at night, the other updates of each host that was to get it become a new
 * proposal. The server queues that under the earlier approval, for the same maintenance window, if
 * it does nothing that the operator has not approved. Otherwise it waits like any other update.
 */
#ifndef OPSDECK_SERVER_CHANGE_AUTO_REST_OF_UPDATE_H
#define OPSDECK_SERVER_CHANGE_AUTO_REST_OF_UPDATE_H

#include "server/state/core.h"

/* Review each such proposal once, and queue it if the earlier approval covers it. */
void rest_of_update_after_sweep(struct server_core *core);

#endif

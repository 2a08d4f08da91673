/*
 * Passes a request to its handler, as its row in model/permissions.h says.
 */
#ifndef OPSDECK_SERVER_REQUESTS_H
#define OPSDECK_SERVER_REQUESTS_H

#include "server/state/core.h"

/* Takes `r`, which is answered now or later. */
void request_dispatch(struct req *r);

#endif

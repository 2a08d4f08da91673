/* Pass each request to its handler, according to the table in model/permissions.h. */
#ifndef OPSDECK_SERVER_REQUESTS_H
#define OPSDECK_SERVER_REQUESTS_H

#include "server/state/core.h"

/* Pass a request to its handler, which answers and frees it, now or later. */
void request_dispatch(struct req *r);

#endif

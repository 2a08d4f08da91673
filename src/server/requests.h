/* Pass each request to its handler, according to the table in model/permissions.h. */
#ifndef OPSDECK_SERVER_REQUESTS_H
#define OPSDECK_SERVER_REQUESTS_H

#include "server/state/core.h"

/* Call the handler of a request. The handler answers and frees the request, now or later. */
void request_dispatch(struct req *r);

#endif

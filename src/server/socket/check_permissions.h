/*
 * Check a client's permissions before a request is handled. Every refusal, and every request that
 * does more than read, becomes an audit row.
 */
#ifndef OPSDECK_SERVER_SOCKET_CHECK_PERMISSIONS_H
#define OPSDECK_SERVER_SOCKET_CHECK_PERMISSIONS_H

#include <stddef.h>

#include "base/err.h"

struct ratelimit;
struct req;

/* Fail if the request's sender lacks permission or has too many unanswered requests, or if the
 * request cannot be written to the audit log. */
int admit_request(struct ratelimit *f, const struct req *r, size_t open, struct err *e) WARN_UNUSED;
/* Record a refused request in the audit log. Other failures are not recorded. */
void admit_failed(struct ratelimit *f, const struct req *r, const struct err *why);

#endif

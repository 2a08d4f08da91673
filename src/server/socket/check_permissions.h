/*
 * The checks before a client's request reaches its handler. Every refusal, and every request that
 * does more than read, becomes an audit row.
 */
#ifndef OPSDECK_SERVER_SOCKET_CHECK_PERMISSIONS_H
#define OPSDECK_SERVER_SOCKET_CHECK_PERMISSIONS_H

#include <stddef.h>

#include "base/err.h"

struct ratelimit;
struct req;

/* Fail if r's sender may not send it, already has too many unanswered requests (`open`), or if it
 * cannot be written to the audit log. */
int admit_request(struct ratelimit *f, const struct req *r, size_t open, struct err *e) WARN_UNUSED;
/* Report that r failed, here or in its handler. If `why` is a refusal rather than a fault, it
 * becomes an audit row. */
void admit_failed(struct ratelimit *f, const struct req *r, const struct err *why);

#endif

/*
 * Keeps one user from holding up the others: whoever uses much of the server's time waits before
 * the next request is read, and audit rows that repeat are summed up. Operators are never held
 * back.
 */
#ifndef OPSDECK_SERVER_SOCKET_RATELIMIT_H
#define OPSDECK_SERVER_SOCKET_RATELIMIT_H

#include <stdint.h>

#include "base/err.h"
#include "server/state/core.h"

/* Append an audit row. Takes ownership of detail. */
typedef int audit_fn(struct server_core *core, const struct req *r, const char *what,
	const char *subject, bool allowed, struct doc *detail, struct err *e);

struct ratelimit;

struct ratelimit *ratelimit_new(struct server_core *core, audit_fn *audit);
/* Write the pending summary rows to the audit log, and free `f`, which may be NULL. */
void ratelimit_free(struct ratelimit *f);

/* Charge a user for server time, which delays that user's next request, and for the time that
 * hosts have worked. */
void ratelimit_spent(
	struct ratelimit *f, enum role role, long uid, int64_t server_ms, int64_t hosts_ms);
/* Fail with ERR_LIMIT if the sender has used up their share of the hosts' time. */
int ratelimit_check_hosts(
	const struct ratelimit *f, const struct req *r, struct err *e) WARN_UNUSED;
/* Return how long the user's next request must wait; 0 for no delay. */
int64_t ratelimit_wait(const struct ratelimit *f, enum role role, long uid);

/*
 * Append an audit row for a request, or only count the request if the same user sent the same
 * request many times within a minute. At the end of that minute one row says how many more there
 * were. `why` (may be NULL) is the reason for a refusal. Fails only if the row cannot be written.
 */
int ratelimit_audit(struct ratelimit *f, const struct req *r, const char *what, const char *subject,
	bool allowed, const char *why, struct err *e) WARN_UNUSED;

#endif

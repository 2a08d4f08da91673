/* Append rows to the audit log: who asked for what, and whether the request was allowed. */
#ifndef OPSDECK_SERVER_STATE_AUDIT_H
#define OPSDECK_SERVER_STATE_AUDIT_H

#include "base/err.h"
#include "server/state/core.h"

/* Append an audit row for r's sender, and free `detail`. `subject` and `detail` may be NULL. */
int audit_append(struct server_core *core, const struct req *r, const char *what,
	const char *subject, bool allowed, struct doc *detail, struct err *e) WARN_UNUSED;

/* The detail of a refusal: {"why":TEXT}, without secrets. The caller frees the result. */
struct doc *audit_why(const char *text);

#endif

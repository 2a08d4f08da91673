/*
 * Leaves the permits that the server asks for after an approval, with the operator's own ssh and
 * sudo. The server is not trusted: it gets a permit only for what its review has shown.
 */
#ifndef OPSDECK_ENROL_PERMIT_H
#define OPSDECK_ENROL_PERMIT_H

#include "base/err.h"

struct doc;

/*
 * `args` are those of the request `approve`, and `answer` has "permit": [{job, route}], with
 * `seconds`, `nonce` and the review. May ask for passwords on the terminal. On success, add the
 * nonce to `args`, which are then to be sent again. After a failure, some hosts may have a permit
 * for a job that will never come.
 */
int permit_leave(struct doc *args, const struct doc *answer, struct err *e) WARN_UNUSED;

#endif

/*
 * The plan is what a proposal would do, as canonical bytes. An approval binds these bytes, and
 * nothing else is applied. Title, reason, runbook, id and expiry are not part of the plan.
 *
 * The plan is JSON with sorted keys and no blanks:
 * {"hosts":[..],"rollback":[..],"steps":[..],"v":2, "verify":[..]}. A step has the members of
 * struct step that are set; its content is in base64.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_PLAN_H
#define OPSDECK_CONFIG_PROPOSAL_PLAN_H

#include <stddef.h>

#include "base/err.h"
#include "model/proposal/proposal.h"

struct buf;

#define PLAN_VERSION 2

/* Serialize a proposal's plan. The content of `from_reference` steps must already be loaded. */
void plan_encode(struct buf *out, const struct proposal *p);
/* Parse a serialized plan into a proposal. ERR_INPUT unless plan_encode would write the same bytes.
 * Free *out with proposal_finish; after a failure *out is empty. */
int plan_decode(struct proposal *out, const char *bytes, size_t n, struct err *e) WARN_UNUSED;

#endif

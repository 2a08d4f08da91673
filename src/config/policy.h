/* Parses policy.yml into a struct policy. server/change/policy/policy.h applies it. */
#ifndef OPSDECK_CONFIG_POLICY_H
#define OPSDECK_CONFIG_POLICY_H

#include <stddef.h>

#include "base/err.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"

/*
 * Parse policy.yml. Hosts and groups in rules must be in `fleet`, unless that is NULL. With an
 * empty text, every change needs a typed confirmation. Free *out with policy_free; after an error
 * (ERR_INPUT) *out is NULL.
 */
int policy_read(struct policy **out, const char *text, size_t n, const char *name,
	const struct fleet *fleet, const struct catalogue *catalogue, struct err *e) WARN_UNUSED;

struct buf;

/* The functions below edit a policy.yml and write the new text to `out`, which must be empty. They
 * fail with ERR_INPUT if the file's layout does not allow the edit. */

/*
 * Insert an automatic rule first in policy.yml. `rule` is YAML with one key per line. ERR_INPUT if
 * `text` or the result is not a valid policy; do not use `out` then.
 */
int policy_add_rule(struct buf *out, const char *text, const char *rule, struct err *e) WARN_UNUSED;
/* Set the expiry date of an auto rule, counted from 0. Fails as policy_add_rule does. */
int policy_set_expiry(struct buf *out, const char *text, size_t rule, const char *date,
	struct err *e) WARN_UNUSED;

#endif

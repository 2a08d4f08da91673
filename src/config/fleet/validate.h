/* Validates the tags, params and check names in fleet.yml against the available checks. */
#ifndef OPSDECK_CONFIG_FLEET_VALIDATE_H
#define OPSDECK_CONFIG_FLEET_VALIDATE_H

#include <stddef.h>

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

struct doc;

/* Validate a fleet, parsed from the YAML `top`, against the available checks. Fail with ERR_INPUT
 * and the first error, and add every error message to the optional list `all`. */
int fleet_fit(const struct fleet *f, const struct doc *top, const struct catalogue *c,
	struct strs *all, struct err *e) WARN_UNUSED;

/*
 * Validate the tags in the rules and limits of the file `name`. Each must be a check's tag or a
 * host's label, because a rule with a misspelt tag silently matches nothing. Invalid YAML is not
 * reported here.
 */
int fleet_fit_rules(const struct fleet *f, const char *name, const char *text, size_t n,
	const struct catalogue *c, struct strs *all, struct err *e) WARN_UNUSED;

/* ERR_INPUT unless the check exists and runs on the host, so that it can verify a change there. The
 * message says what to do; the caller adds file and line. */
int fleet_fit_verify(const struct host *h, const struct catalogue *c, const char *check,
	struct err *e) WARN_UNUSED;

/* Fail with this code because there is no such check, and suggest a similar name. */
int fleet_no_check(const struct catalogue *c, const char *name, enum err_code code, struct err *e);

#endif

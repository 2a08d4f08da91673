/* Validates host and check names in a query, since a typo would seem to mean "no problems". */
#ifndef OPSDECK_CONFIG_KNOWN_NAMES_H
#define OPSDECK_CONFIG_KNOWN_NAMES_H

#include "base/err.h"
#include "model/snapshot.h"

/* Fail with ERR_MISSING and a suggestion if the host or check is unknown. Either may be NULL. */
int known_names(
	const struct snapshot *s, const char *host, const char *check, struct err *e) WARN_UNUSED;

#endif

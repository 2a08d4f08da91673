/*
 * Checks the names in a query, because the empty answer to a misspelt name looks like good news.
 */
#ifndef OPSDECK_CONFIG_KNOWN_NAMES_H
#define OPSDECK_CONFIG_KNOWN_NAMES_H

#include "base/err.h"
#include "model/snapshot.h"

/* ERR_MISSING, with the most similar name, unless the host exists and has the check. Either may be
 * NULL. */
int known_names(
	const struct snapshot *s, const char *host, const char *check, struct err *e) WARN_UNUSED;

#endif

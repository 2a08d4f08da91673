/*
 * Opens a window of expected change for the upgrades that the check package-log has found.
 */
#ifndef OPSDECK_SERVER_SWEEP_PACKAGE_LOG_H
#define OPSDECK_SERVER_SWEEP_PACKAGE_LOG_H

#include "base/err.h"

struct finding;
struct store;

/* Ignores the findings of other checks, and facts that make no sense. Fails only if the store
 * does. */
int package_log_expect(struct store *s, const struct finding *f, struct err *e) WARN_UNUSED;

#endif

/* Record the upgrades that the check package-log has found as periods of expected change. */
#ifndef OPSDECK_SERVER_SWEEP_PACKAGE_LOG_H
#define OPSDECK_SERVER_SWEEP_PACKAGE_LOG_H

#include "base/err.h"

struct finding;
struct reader;
struct store;

/* Record the upgrades in a package-log finding; ignore others. Fails only if the store does. */
int package_log_expect(
	struct store *s, struct reader *r, const struct finding *f, struct err *e) WARN_UNUSED;

#endif

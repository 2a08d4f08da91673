/*
 * Makes sure that --script cannot touch real hosts: a script needs a store of its own in the
 * temporary directory, and all hosts must be recordings.
 */
#ifndef OPSDECK_CLI_COMMON_SCRIPT_ISOLATION_H
#define OPSDECK_CLI_COMMON_SCRIPT_ISOLATION_H

#include "base/err.h"
#include "cli/common/paths.h"

/* Fail with ERR_REFUSED if `opsdeck --script` could reach real hosts or a real store. */
int script_check_isolation(const struct paths *place, struct err *e) WARN_UNUSED;

#endif

/*
 * The subcommands that show the estate. These are the parts of them that have a file of their own.
 */
#ifndef OPSDECK_CMD_SHOW_SHOW_H
#define OPSDECK_CMD_SHOW_SHOW_H

#include "cmd/common/common.h"

extern const struct cmd_option opt_only;

/* List the findings that the arguments of `status` select. Fails as cmd_known. */
int findings_run(struct cmd *c, struct err *e) WARN_UNUSED;
/* Write the estate's state in Prometheus's format to `file`, or to stdout if that is "". Fails as
 * cmd_snapshot and file_write. */
int prometheus_write(struct cmd *c, const char *file, struct err *e) WARN_UNUSED;

#endif

/*
 * Reads the hosts for a new ops repo from the user's ssh: names from ssh_config, everything else
 * from `ssh -G`.
 */
#ifndef OPSDECK_CLI_INIT_SSH_H
#define OPSDECK_CLI_INIT_SSH_H

#include "base/err.h"
#include "cli/import/hosts.h"

/* `file` is an ssh_config, or NULL for the user's own. The caller finishes *out, also after an
 * error. */
int init_from_ssh_config(struct import_hosts *out, const char *file, struct err *e) WARN_UNUSED;

/*
 * Add the names on the Host lines of an ssh_config, each with FILE:LINE. ERR_MISSING if there is no
 * file.
 */
int init_ssh_names(
	struct strs *names, struct strs *places, const char *file, struct err *e) WARN_UNUSED;

#endif

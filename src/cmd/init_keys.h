/*
 * Copies the fleet's host keys from the operator's known_hosts, after showing them.
 */
#ifndef OPSDECK_CMD_INIT_KEYS_H
#define OPSDECK_CMD_INIT_KEYS_H

#include "base/err.h"

struct cmd;

/* Copy from the --known-hosts file to known_hosts in the repo's state folder. Keeps existing keys.
 */
int init_take_keys(struct cmd *c, const char *file, const char *repo, struct err *e) WARN_UNUSED;

#endif

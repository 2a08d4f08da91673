/*
 * `opsdeck check new`: writes a small check that works, for its author to change. Overwrites no
 * file.
 */
#ifndef OPSDECK_CLI_CHECK_SKELETON_H
#define OPSDECK_CLI_CHECK_SKELETON_H

#include "base/err.h"

struct strs;

/* Writes DIR/NAME/ and RUNBOOKS/NAME.md; adds the path of each new file to `made`. ERR_INPUT for an
 * invalid name, ERR_CONFLICT if the directory exists. Files written before a failure stay. */
int check_skeleton(struct strs *made, const char *dir, const char *runbooks, const char *name,
	struct err *e) WARN_UNUSED;

#endif

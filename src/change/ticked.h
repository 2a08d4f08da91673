/*
 * The runbook steps that an operator ticked before approving or adopting, for the commit.
 */
#ifndef OPSDECK_CHANGE_TICKED_H
#define OPSDECK_CHANGE_TICKED_H

#include "base/err.h"

struct doc;
struct server_core;

/* Fail unless `ticked` is NULL, or lists steps of the accepted runbook (estate/runbook.h) in their
 * order. `runbook` may be NULL. */
int ticked_check(struct server_core *core, const char *runbook, const struct doc *ticked,
	struct err *e) WARN_UNUSED;

#endif

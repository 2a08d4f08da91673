/*
 * Finds the checks that do not fit this machine, by looking for their `detect` paths.
 */
#ifndef OPSDECK_INIT_FIT_H
#define OPSDECK_INIT_FIT_H

#include "base/strs.h"

/* List the shipped checks for these tags that have no `detect` path on this machine, sorted. Checks
 * that cannot be read are skipped; the server reports them. */
void init_unfit(struct strs *out, const struct strs *tags);

#endif

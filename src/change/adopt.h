/*
 * Make the present state of hosts their reference: first show what would change, then commit it
 * with the operator's rationale.
 */
#ifndef OPSDECK_CHANGE_ADOPT_H
#define OPSDECK_CHANGE_ADOPT_H

#include "core/core.h"

/* {preview:true, host? or hosts?, check?, path?, missing?, after?} -> {page} (codec/pages.h; head
 * {problems, accepted}), then {shown, rationale} -> {commit, left}. `path` takes one file of a
 * folder; `missing` takes only checks that have no reference yet, and therefore no drift. */
req_handler adopt_request;
void adopt_free(struct adopt *a);

#endif

/*
 * Looks: run the read-only commands that check.yml lists under `look:`, such as a unit's log. The
 * caller's item never reaches the host; it only selects among the commands and their lines.
 */
#ifndef OPSDECK_SWEEP_LOOK_H
#define OPSDECK_SWEEP_LOOK_H

#include "core/core.h"

/*
 * {host, check, item} -> {parts: [{name, command, lines, omitted, problem}]}
 *
 * Without `item`, the look is about the items that are not ok and the entries that drifted; if
 * there are none, about everything. `lines` are the last ones, and `omitted` counts those before
 * them. `lines` and `problem` come from the host, with secrets replaced. Nothing is stored.
 * ERR_MISSING if there is no such host or check, or the check has no look.
 */
req_handler look_request;

#endif

/*
 * Says what would be reported about a check of a host at this hour, where, and by which rule.
 */
#ifndef OPSDECK_NOTIFY_EXPLAIN_H
#define OPSDECK_NOTIFY_EXPLAIN_H

#include "core/core.h"

/* The request `notify-explain`: {host, check} -> {state, notes: [TEXT], cases: [{state, says,
 * current, notify, channels, rule, effect}]}. */
req_handler notify_explain;

#endif

/*
 * The requests that start and end silences (model/silence.h). `for` is a duration such as "8h".
 * Each of `findings` is "HOST CHECK", or what silence_target gives. A request succeeds for all its
 * targets or for none.
 */
#ifndef OPSDECK_CHANGE_SILENCE_H
#define OPSDECK_CHANGE_SILENCE_H

#include "core/core.h"

/* {findings, reason, for?} -> {count, until} */
req_handler silence_ack_request;
/* {findings, reason, for?, item?, tag?} -> {count, until, commit}. The waiver covers the present
 * causes, or only `item`; with `tag`, on all hosts that have it. */
req_handler silence_waive_request;
/* {hosts?, tag?, check?, reason, for?} -> {count, until} */
req_handler silence_maintenance_request;
/* {id, reason} -> {commit?} */
req_handler silence_end_request;

#endif

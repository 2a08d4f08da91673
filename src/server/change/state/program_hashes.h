/*
 * Fingerprint the programs that a plan's commands run, to detect changes after the review. Programs
 * in /bin, /sbin, /usr/bin and /usr/sbin come from the distribution and are skipped.
 */
#ifndef OPSDECK_SERVER_CHANGE_STATE_PROGRAM_HASHES_H
#define OPSDECK_SERVER_CHANGE_STATE_PROGRAM_HASHES_H

#include "server/change/apply/targets.h"

struct doc;

/*
 * Called once, from the event loop. `programs` belongs to the callee, and is NULL on an error.
 * `programs` maps "HOST:PATH" to one line of text that changes when the program does.
 */
typedef void programs_done_fn(void *arg, struct doc *programs, const struct err *e);

/* Start fingerprinting. A host refuses programs that ordinary accounts can change (may_obey). */
void programs_read_start(const struct apply_env *env, programs_done_fn *fn, void *arg);

#endif

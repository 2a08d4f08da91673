/*
 * Recorded samples in place of a real host: for tests, golden screens and the demo.
 *
 * A host's `replay` names a directory with CHECK.COMMAND.out, .err and .rc. The .rc file holds a
 * decimal exit status, "absent" or "timeout"; without it the status is 0. Samples of an `each:`
 * item are named CHECK.COMMAND@ITEM, with bytes other than a-z, A-Z, 0-9, '.', '_' and '-' written
 * as %XX; CHECK.COMMAND.rc answers for the items without a sample. A file `unreachable` makes the
 * host unreachable; its first line is the reason.
 */
#ifndef OPSDECK_IO_REPLAY_H
#define OPSDECK_IO_REPLAY_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "model/finding/sample.h"

/* Fail with ERR_UNREACHABLE if the recording is missing or has a file named `unreachable`. */
int replay_reach(const char *directory, struct err *e) WARN_UNUSED;

/* Read one recorded sample, at most `cap` bytes of its stdout. The status is SAMPLE_NOT_MADE, with
 * a note, if nothing was recorded. The caller finishes *out. */
void replay_sample(struct sample *out, const char *directory, const char *check,
	const char *command, const char *item, size_t cap, int64_t now_ms);

#endif

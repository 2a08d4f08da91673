/*
 * A recorded sample of a check, turned into a request to judge it. Reads no file itself.
 *
 *   about: what was done to the host to get this
 *   now: 2026-11-22T01:00:00Z
 *   origin: made, by running the tool; or written, from its documentation
 *   params: {...}, of the host
 *   previous: {...}, the facts of the finding before
 *   samples:
 *     COMMAND: {exit: 0, stdout: text, stderr: text}
 *     OTHER: {status: absent}
 *     MANY: {each: [{name: ITEM, exit: 0, stdout: text}]}
 *   reference: {PATH BELOW refs/HOST/: text}
 *   secrets: [texts that must be redacted]
 *   expected: {...}, the finding that test.h compares
 *
 * A sample may also have stdout_base64 (for binary output), truncated and note.
 */
#ifndef OPSDECK_CLI_CHECK_SAMPLE_H
#define OPSDECK_CLI_CHECK_SAMPLE_H

#include "base/err.h"
#include "base/strs.h"
#include "judge/judge.h"

struct doc;

struct check_sample {
	struct judge_request request;
	char *params, *previous;
	struct sample *samples;
	struct reference_file *refs;
	struct strs secrets;
};

/* Parse a sample; *out borrows `check`. Call check_sample_finish, also after a failure. */
int check_sample_read(struct check_sample *out, const char *check, const struct doc *yaml,
	const char *name, struct err *e) WARN_UNUSED;
void check_sample_finish(struct check_sample *s);

#endif

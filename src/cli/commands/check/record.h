/*
 * Turns the output of a check run into a recorded sample (see cli/check/sample.h). The server
 * has already replaced secrets; the user has to replace names and addresses.
 */
#ifndef OPSDECK_CLI_COMMANDS_CHECK_RECORD_H
#define OPSDECK_CLI_COMMANDS_CHECK_RECORD_H

struct doc;

/* Build a sample from `result`, the response to check.run with `explain`. Prints a warning on
 * stderr if output is truncated or not text, because the sample is then incomplete. The caller
 * frees the result. */
struct doc *check_record(const struct doc *result, const char *host);

#endif

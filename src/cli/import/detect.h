/*
 * Builds checks that find out what a host runs, from the `detect` maps of the catalogue. They are
 * collected and judged like any other check; their facts are the answer.
 *
 * Finish each check with check_finish; after a failure it is empty.
 */
#ifndef OPSDECK_IMPORT_DETECT_H
#define OPSDECK_IMPORT_DETECT_H

#include <stdbool.h>

#include "base/err.h"
#include "model/fleet/check.h"

struct doc;

/* Return a copy of the check's `detect`, or NULL. Caller frees. */
struct doc *detect_of(const struct check *c);
/* The program without which the command makes its check unknown; borrowed, or NULL. */
const char *detect_program(const struct check_command *cmd);

#define DETECT_SCAN "scan" /* name of the check that looks for paths */

/* Make a check whose facts are the list of those paths that exist. ERR_LIMIT for more than 1,920
 * paths. */
int detect_paths_check(struct check *out, const struct strs *paths, struct err *e) WARN_UNUSED;
/* Make a check that asks for the `params` of a `detect`. Its facts are
 * {PARAM: {value: X} or {why: TEXT}}. */
int detect_params_check(
	struct check *out, const char *name, const struct doc *params, struct err *e) WARN_UNUSED;

/* True if a value that a host sent may go into fleet.yml: a word, a number, or a short list of them
 * or of flat maps. Otherwise *why explains. */
bool detect_value_ok(const struct doc *value, const char **why);

#endif

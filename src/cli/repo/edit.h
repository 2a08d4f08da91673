/* Edits files of the ops repo with the operator's editor, and commits them. */
#ifndef OPSDECK_CLI_REPO_EDIT_H
#define OPSDECK_CLI_REPO_EDIT_H

#include <stdbool.h>

#include "base/err.h"

struct clone;
struct strs;

/*
 * Open the files in the editor until they have no error, show the difference, ask for a reason
 * unless `reason` gives one, and commit. `paths` are relative to the top of the work tree. Without
 * a terminal it needs `reason` and `assume_yes`. After a failure the edits stay in the work tree.
 */
int clone_edit(struct clone *c, const struct strs *paths, const char *reason, bool assume_yes,
	struct err *e) WARN_UNUSED;

#endif

/*
 * src/cli/check/ has the tools for people who write checks, `opsdeck check new|lint|test|table`,
 * each in a file of its own. Read test.h next. This file reads directories of checks
 * (DIR/NAME/check.yml) for those tools.
 *
 * The functions fail with ERR_MISSING if the file or directory does not exist, and with ERR_INPUT
 * if a file is invalid. There is then nothing to free.
 */
#ifndef OPSDECK_CLI_CHECK_DIRECTORY_H
#define OPSDECK_CLI_CHECK_DIRECTORY_H

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/check.h"

struct doc;

/* Reads DIR/NAME/check.yml. Finish with check_finish. */
int check_dir_read(struct check *out, const char *dir, const char *name, struct err *e) WARN_UNUSED;
/* Copies `names`; if there are none, lists all checks in dir, sorted. */
int check_dir_names(
	struct strs *out, const char *dir, const struct strs *names, struct err *e) WARN_UNUSED;
/* Reads any YAML file. Free with doc_free. */
int check_dir_yaml(struct doc **out, const char *path, struct err *e) WARN_UNUSED;

#endif

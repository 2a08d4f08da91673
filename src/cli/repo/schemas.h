/*
 * JSON Schemas (draft 07) with which an editor completes the files of an ops repo. The schemas are
 * made from data/schemas.yml, with the names of this ops repo's hosts, checks and params.
 */
#ifndef OPSDECK_CLI_REPO_SCHEMAS_H
#define OPSDECK_CLI_REPO_SCHEMAS_H

#include "base/err.h"

struct estate;

#define SCHEMAS_DIR ".schemas"

/*
 * Write the schemas into SCHEMAS_DIR below `dir`, where git ignores them. Does nothing if
 * data/schemas.yml is not installed. Fails as file_write does.
 */
int schemas_write(const char *dir, const struct estate *in, struct err *e) WARN_UNUSED;
/* The comment that leads yaml-language-server to the schema for this path of the ops repo, with a
 * newline; "" if there is no schema. Caller frees. */
char *schemas_modeline(const char *path);

#endif

/*
 * The demo's temporary directory, which is the working directory of its server:
 *
 *   ops/         the ops repo, from demo/ops/
 *   data/        links to the runbooks, and to those checks that the hosts have samples for
 *   hosts/NAME/  a host's samples (io/replay.h), and its files below root/
 *   state/       the store
 *   NAME.sock    the server's socket for the person of that name (people.h)
 */
#ifndef OPSDECK_CLI_DEMO_DIRECTORY_H
#define OPSDECK_CLI_DEMO_DIRECTORY_H

#include <stdint.h>

#include "base/err.h"

#define DIR_REPO "ops"
#define DIR_STATE "state"
#define DIR_VISIT "visit"
#define DIR_OPERATOR "mira"
#define DIR_AGENT "wren"

struct doc;

/* Create data/ from opsdeck's data directory, and make this process use it. `checks` is a list of
 * names. A failure of these functions leaves what was written so far. */
int dir_fill(const char *data, const struct doc *checks, struct err *e) WARN_UNUSED;
/* Create ops/, with a first commit at that time. */
int dir_make_repo(const char *data, int64_t at_ms, struct err *e) WARN_UNUSED;
/* Write or read an archive of all that the story changes. No server may be running. */
int dir_pack(const char *archive, struct err *e) WARN_UNUSED;
int dir_unpack(const char *archive, struct err *e) WARN_UNUSED;

#endif

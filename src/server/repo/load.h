/*
 * Read one commit of the ops repo: its fleet, policy and checks.
 */
#ifndef OPSDECK_SERVER_REPO_LOAD_H
#define OPSDECK_SERVER_REPO_LOAD_H

#include <stddef.h>

#include "base/err.h"
#include "base/strs.h"

struct estate;
struct refs;
struct repo;
struct repo_change;
struct server_core;

/* Fail if a file at this path would be where opsdeck needs a directory, or the reverse. */
int opsrepo_check_path(const char *path, struct err *e) WARN_UNUSED;
/* Fail if the changes, applied to the commit, would break fleet.yml, policy.yml or a check. */
int opsrepo_validate(struct repo *repo, const char *commit, const struct repo_change *changes,
	size_t n, const char *datadir, struct err *e) WARN_UNUSED;
/* The same in the server, for changes that it may commit next. */
int opsrepo_try(struct server_core *core, const char *parent, const struct repo_change *changes,
	size_t n, struct err *e) WARN_UNUSED;
/* estate_load for a commit, with the same owner and failures. */
int opsrepo_load(struct estate **out, struct repo *repo, const char *commit, const char *datadir,
	struct err *e) WARN_UNUSED;

/* A commit, as far as it differs from the one in force. */
struct commit_data {
	char *commit;
	struct estate *estate; /* NULL if it stays as it is */
	struct refs *refs;     /* as refs_read gives them */
	struct strs paths;     /* sorted; outside refs/. Empty if no commit is in force */
};
/* Fails as estate_load and repo_changes do, and then leaves *out empty. */
int commit_data_read(struct commit_data *out, struct server_core *core, const char *commit,
	struct err *e) WARN_UNUSED;
void commit_data_finish(struct commit_data *l);

#endif

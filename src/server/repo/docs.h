/* Copy documents of the accepted commit into the store, for clients and agents to read. */
#ifndef OPSDECK_SERVER_REPO_DOCS_H
#define OPSDECK_SERVER_REPO_DOCS_H

#include "base/err.h"

struct commit_data;
struct estate;
struct fleet;
struct server_core;

/* Store runbooks (shipped and the repo's), memory notes, references, policy.yml, fleet.yml and the
 * git log, before the commit comes into force. Call within a store transaction, and roll back on
 * failure. */
int opsrepo_store_docs(
	struct server_core *core, const struct commit_data *l, struct err *e) WARN_UNUSED;
/* Store which notes apply to which hosts and checks. Fails only if the store does. */
int opsrepo_store_notes(
	struct server_core *core, const struct estate *in, struct err *e) WARN_UNUSED;

/* True if agents and viewers may read this file of the repo, in addition to references. Other files
 * are not opsdeck's, and may hold secrets that redaction does not recognize. `f` may be NULL. */
bool opsrepo_is_shared(const struct fleet *f, const char *path);
/* Return the path below the runbook directory, or NULL if not a runbook. `f` may be NULL. */
const char *opsrepo_runbook_name(const struct fleet *f, const char *path);
/* Return a runbook's path in the accepted commit, or the path for a new runbook. Caller frees. */
char *opsrepo_runbook_path(const struct server_core *core, const char *name);

#endif

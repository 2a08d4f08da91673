/* Prepares serve.yml for `opsdeck setup`: the users of each role, and the server's paths. */
#ifndef OPSDECK_CLI_SETUP_ROLES_H
#define OPSDECK_CLI_SETUP_ROLES_H

#include "model/permissions.h"
#include "base/err.h"
#include "base/strs.h"
#include "server/state/serve_file.h"

#define SETUP_DEPLOY_KEY "/etc/opsdeck/deploy"

struct setup_roles {
	struct serve_file file;
	char *text;			      /* the text of serve.yml */
	struct strs secrets_from, secrets_to; /* sources and targets of the secret files to copy */
	char *new_secret;     /* contents for the new channel's secret file; or NULL */
	char *old_secret;     /* contents of the replaced channel's secret file; or NULL */
	struct strs left_out; /* keys of the old serve.yml that were not taken over */
};

/*
 * Add users to the roles in the serve.yml at `path`, which need not exist. Keeps the rest of the
 * text. If there is no operator then, `caller` (may be NULL) becomes operator. Fails if a name has
 * two roles. The caller finishes *out; after a failure *out is empty.
 */
int setup_roles_read(struct setup_roles *out, const char *path, const struct strs add[ROLE_COUNT],
	const char *caller, struct err *e) WARN_UNUSED;
/* Take over channels and heartbeat from the text of an on-demand server's serve.yml, unless they
 * are set already. The secret files get paths in /etc/opsdeck, since the server cannot read a home
 * directory. With `deploy`, also configure an SSH key for the git remote. Fails if the text is
 * invalid; the caller finishes `r` in any case. */
int setup_roles_take_over(struct setup_roles *r, const char *old_text, const char *old_path,
	bool deploy, struct err *e) WARN_UNUSED;
void setup_roles_finish(struct setup_roles *r);

#endif

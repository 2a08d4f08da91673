/*
 * Compares this machine with what opsdeck.service needs, and lists the commands that are missing.
 * It changes nothing; run.c shows the commands and runs them.
 */
#ifndef OPSDECK_CLI_SETUP_STEPS_H
#define OPSDECK_CLI_SETUP_STEPS_H

#include <stddef.h>

#include "base/err.h"
#include "base/strs.h"
#include "cli/setup/repo_access.h"

struct setup_roles;

#define SETUP_UNIT "opsdeck.service"
#define SETUP_SITE_UNIT "opsdeck-site.service"

/* The desired state of the bastion. All pointers are borrowed. */
struct setup {
	const struct setup_roles *roles;
	const char *serve_yml;
	const char *self; /* path of the running program */
	struct setup_git git;
	/* The ops repo and store to take over, and the user who owns both; or NULL. */
	const char *old_repo, *old_state, *old_user;
	const char *old_remote; /* the URL of old_repo's remote; or NULL */
	const char *backup;	/* directory of an unpacked backup to restore; or NULL */
	bool new_keys;
};

struct setup_step {
	const char *title; /* heading to print before this setup command, or NULL */
	struct strs argv;
	char *input;
	bool secret; /* true if the command's input is secret and must not be shown */
};

struct setup_steps {
	struct setup_step *v;
	size_t n, cap;
	const char *title; /* heading for the next command that is added */
};

/*
 * List the commands that set up the bastion. The caller finishes *out. After a failure *out is
 * empty: ERR_MISSING if the unit is not installed or a name with a role does not exist.
 */
int setup_steps_find(struct setup_steps *out, const struct setup *s, struct err *e) WARN_UNUSED;
/* Plan to run the script `installer` if this machine's gate or sudoers file is out of date. */
void setup_steps_checks(struct setup_steps *out, const char *text, const char *installer);
/* List the commands that install a site's publisher or, if `service` is NULL, uninstall it. */
void setup_steps_site(struct setup_steps *out, const char *service);
void setup_steps_finish(struct setup_steps *steps);

bool setup_has_systemd(void);

#endif

/*
 * Compares this machine with what opsdeck.service needs, and lists the commands that are missing.
 * Only looks; setup.c shows the commands and runs them.
 */
#ifndef OPSDECK_CLI_SETUP_STEPS_H
#define OPSDECK_CLI_SETUP_STEPS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/strs.h"
#include "cli/setup/repo_access.h"

struct setup_roles;

#define SETUP_UNIT "opsdeck.service"
#define SETUP_SITE_UNIT "opsdeck-site.service"

/* What to make. Borrowed. */
struct setup {
	const struct setup_roles *roles;
	const char *serve_yml; /* path */
	const char *self;      /* this program */
	struct setup_git git;
	/* An ops repo and its on-demand store to take over, and whose they are; or NULL. */
	const char *old_repo, *old_state, *old_user;
	const char *old_remote; /* the URL of its remote; or NULL */
	const char *backup;	/* as in setup_options; it takes the place of old_state */
	bool new_keys;
};

struct setup_step {
	const char *title; /* of the group that begins here; or NULL */
	struct strs argv;
	char *input; /* or NULL */
	bool secret; /* do not show the input */
};

struct setup_steps {
	struct setup_step *v;
	size_t n, cap;
	const char *title; /* for the next step */
};

/* The caller finishes *out. After a failure it is empty: ERR_MISSING if the unit is not installed
 * or a name with a role does not exist. */
int setup_steps_find(struct setup_steps *out, const struct setup *s, struct err *e) WARN_UNUSED;
/* The same for the sudoers file that the checks of this machine need, with the script that installs
 * it. The caller finishes *out. */
void setup_steps_checks(struct setup_steps *out, const char *text, const char *installer);
/* The same for the publisher of a site, with the text of its service file; or with NULL, to take it
 * off this machine. */
void setup_steps_site(struct setup_steps *out, const char *service);
void setup_steps_finish(struct setup_steps *steps);

/* Whether systemd runs this machine. */
bool setup_has_systemd(void);

#endif

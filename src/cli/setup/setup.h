/*
 * Makes this machine the bastion. This directory decides which accounts, groups, files and systemd
 * unit the server needs, who may push to the ops repo, and what is taken over from an on-demand
 * server. Setup shows the needed commands before running them, and can be run again at any time.
 * Read steps.h next, which finds those commands.
 */
#ifndef OPSDECK_CLI_SETUP_SETUP_H
#define OPSDECK_CLI_SETUP_SETUP_H

#include "model/permissions.h"
#include "base/err.h"

/* Options of `opsdeck setup`. All strings are borrowed. */
struct setup_options {
	const char *names[ROLE_COUNT]; /* users to add to each role, as "max,@adm"; or NULL */
	const char *serve_yml;	       /* path of serve.yml; NULL = the system's */
	const char *self;	       /* path of the running program */
	bool assume_yes;	       /* true to run the setup commands without asking */

	bool new_channel;   /* true to ask for a channel even if there is one, and replace it */
	bool new_keys;	    /* true to replace the server's SSH keys */
	const char *backup; /* the directory of an unpacked backup to restore (backup.h), or NULL */

	const char *old_repo;  /* an ops repo to take over, or NULL */
	const char *old_state; /* the state directory of old_repo; NULL = use default_state */
	/* Return a repo's state directory, given the owner's home directory. Caller frees. */
	char *(*default_state)(const char *home, const char *repo);
};

/* Run `opsdeck setup` interactively. ERR_REFUSED unless the user is root and confirms. A failure
 * undoes nothing; the next run continues from there. */
int setup_run(const struct setup_options *options, struct err *e) WARN_UNUSED;

#endif

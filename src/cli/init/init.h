/*
 * Makes an ops repo. This directory decides which files a new repo has (read files.h next), and
 * which checks fit this machine. src/cli/import/ supplies the other hosts.
 */
#ifndef OPSDECK_CLI_INIT_INIT_H
#define OPSDECK_CLI_INIT_INIT_H

#include "base/err.h"

enum init_source {
	INIT_NO_HOSTS,
	INIT_FROM_SSH_CONFIG,
	INIT_FROM_ANSIBLE,
};

/* Options of `opsdeck init`. All strings are borrowed. */
struct init_options {
	const char *dir;	 /* the ops repo's directory; created if missing */
	enum init_source source; /* where to import further hosts from */
	const char *file;	 /* ssh_config or inventory to import, or NULL for the default */
	bool run_inventory;	 /* true to let Ansible run the inventory's scripts and plugins */
	bool has_keys;		 /* true if host keys were given, so the hosts need no enrolment */
};

/* Make the ops repo, or add the hosts that an existing repo lacks, and print what was done. Fails
 * with ERR_CONFLICT if the directory is another repository, and ERR_MISSING if no host is found. */
int init_run(const struct init_options *options, struct err *e) WARN_UNUSED;

/* True if `dir` has a fleet.yml. */
bool init_is_ops_repo(const char *dir);

/* Copy the keys of the repo's hosts from the known_hosts `file` to the known_hosts in the directory
 * `state`. Keeps existing keys. Shows the new keys, and fails with ERR_REFUSED unless they are
 * confirmed. */
int init_take_keys(const char *repo, const char *file, const char *state, bool assume_yes,
	struct err *e) WARN_UNUSED;

/* existing.c: commit the files that a repository with other contents lacks, and say what was added.
 * *made is false if the repository has no commit yet. After a failure nothing has changed. */
int init_existing(bool *made, const char *dir, const char *name, const char *hosts,
	struct err *e) WARN_UNUSED;

#endif

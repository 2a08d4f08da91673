/*
 * Enrolment brings hosts into the fleet. This directory decides how a new host is reached and its
 * key trusted, which logins, tags, sudoers file and boundary it gets, and what is written to
 * fleet.yml. It logs in with the operator's own ssh, and shows every change before it makes it.
 * Read steps.h next. permit.h logs in the same way when a change needs a permit.
 */
#ifndef OPSDECK_CLI_ENROL_ENROL_H
#define OPSDECK_CLI_ENROL_ENROL_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

struct client;
struct doc;

/* Options for enrolment. All strings are borrowed. */
struct enrol_options {
	char *const *hosts; /* host names from ssh_config or fleet.yml */
	size_t host_count;
	bool all;		/* enrol all hosts of fleet.yml instead of `hosts` */
	bool no_sudo;		/* never call sudo on the hosts */
	bool keep_sudo;		/* keep `sudo: none` even for hosts named on the command line */
	bool assume_yes;	/* do not ask, except about unknown host keys */
	const char *ssh_config; /* NULL = the operator's default ssh_config */

	const char *worktree; /* the operator's clone of the ops repo; NULL if there is none */
	const char *state;    /* the server's state directory */
	bool system;	      /* the server is opsdeck.service, with an account of its own */
};

/*
 * Enrol the hosts, printing and asking on the console. Fails with ERR_REFUSED if the operator says
 * no, and with ERR_FAIL if some hosts failed; the others are enrolled then. *report is the result
 * for each host, or NULL if the run stopped early. The caller frees it in any case.
 */
int enrol_run(struct doc **report, struct client *client, const struct enrol_options *options,
	struct err *e) WARN_UNUSED;

/*
 * enrol_rename and enrol_remove work on the one host in `options`, and commit with `reason`, which
 * may be NULL. They fail with ERR_CONFLICT while a proposal for it is open, and with ERR_REFUSED if
 * the operator says no.
 */
/* Rename a host, and enrol it again, because the files installed on it contain its name. */
int enrol_rename(struct client *client, const struct enrol_options *options, const char *to,
	const char *reason, struct err *e) WARN_UNUSED;
/*
 * Remove the host from the fleet, and uninstall opsdeck from it. If anything remains, print it and
 * fail with ERR_FAIL. This also cleans a host that was removed earlier.
 */
int enrol_remove(struct client *client, const struct enrol_options *options, const char *reason,
	struct err *e) WARN_UNUSED;

#endif

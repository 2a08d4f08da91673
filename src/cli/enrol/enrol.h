/*
 * Enrolment brings hosts into the fleet. This directory decides how a new host is reached and its
 * key trusted, which logins, tags, sudoers file and boundary the host gets, and what is written to
 * fleet.yml. Enrolment logs in with the operator's own ssh, and shows every change in advance. Read
 * steps.h next. permit.h logs in the same way when a change needs a permit.
 */
#ifndef OPSDECK_CLI_ENROL_ENROL_H
#define OPSDECK_CLI_ENROL_ENROL_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct client;
struct doc;

/* Options for enrolment. All strings are borrowed. */
struct enrol_options {
	char *const *hosts; /* host names from ssh_config or fleet.yml */
	size_t host_count;
	bool all;		/* true to enrol all hosts of fleet.yml instead of `hosts` */
	bool no_sudo;		/* true if sudo must never be used on the hosts */
	bool keep_sudo;		/* true to keep `sudo: none` even for explicitly named hosts */
	bool assume_yes;	/* true to skip all questions except about unknown host keys */
	const char *ssh_config; /* path of ssh_config, or NULL for ssh's default */

	const char *worktree; /* the operator's clone of the ops repo; NULL if there is none */
	const char *state;    /* the server's state directory */
	bool system; /* true if the server runs as opsdeck.service, under its own account */
};

/*
 * Enrol the hosts, printing and asking on the console. Fails with ERR_REFUSED if the operator says
 * no, and with ERR_FAIL if some hosts failed; the others are enrolled then. *report is the result
 * for each host, or NULL if the run stopped early. The caller frees *report in any case.
 */
int enrol_run(struct doc **report, struct client *client, const struct enrol_options *options,
	struct err *e) WARN_UNUSED;

/*
 * enrol_rename and enrol_remove work on the one host in `options`, and commit with `reason`, which
 * may be NULL. They fail with ERR_CONFLICT while a proposal for the host is open, and with
 * ERR_REFUSED if the operator says no.
 */
/* Rename a host and repeat the enrolment, because the installed files contain the host's name. */
int enrol_rename(struct client *client, const struct enrol_options *options, const char *to,
	const char *reason, struct err *e) WARN_UNUSED;
/*
 * Remove the host from the fleet, and uninstall opsdeck from the host. Print any leftovers, and
 * fail with ERR_FAIL. This also cleans a host that was removed earlier.
 */
int enrol_remove(struct client *client, const struct enrol_options *options, const char *reason,
	struct err *e) WARN_UNUSED;
/* Append the shell function `uninstall`, whose body is src/host/remove.sh. */
void enrol_define_uninstaller(struct buf *script, bool over_ssh);

#endif

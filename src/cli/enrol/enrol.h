/*
 * Enrolment brings hosts into the fleet. This directory decides how a new host is reached and its
 * key trusted, which logins, tags, sudoers file and boundary it gets, and what is written to
 * fleet.yml. It logs in with the operator's own ssh, and shows every change before it makes it.
 * Read steps.h next. permit.h uses the same way to a host when a change needs a permit.
 */
#ifndef OPSDECK_CLI_ENROL_ENROL_H
#define OPSDECK_CLI_ENROL_ENROL_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

struct client;
struct doc;

/* All borrowed. */
struct enrol_options {
	char *const *hosts; /* as the operator's ssh or fleet.yml names them */
	size_t host_count;
	bool all;		/* every host of the fleet instead */
	bool no_sudo;		/* never call sudo on the hosts */
	bool keep_sudo;		/* a host with `sudo: none` stays so, although it is named */
	bool assume_yes;	/* do not ask, except about unknown host keys */
	const char *ssh_config; /* NULL = the operator's own */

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
 * The next two work on the one host in `options`, and commit with `reason`, which may be NULL. They
 * fail with ERR_CONFLICT while a proposal for it is open, and with ERR_REFUSED if the operator says
 * no.
 */
/* Give the host another name, and enrol it again, since its runner knows the name too. */
int enrol_rename(struct client *client, const struct enrol_options *options, const char *to,
	const char *reason, struct err *e) WARN_UNUSED;
/* Take the host out of the fleet, and all that opsdeck has installed off the host. If something is
 * left, that is printed and it fails with ERR_FAIL. It also cleans a host that was removed before.
 */
int enrol_remove(struct client *client, const struct enrol_options *options, const char *reason,
	struct err *e) WARN_UNUSED;

#endif

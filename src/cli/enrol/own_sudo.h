/*
 * Runs a script on a machine with the operator's own login and sudo. A password is sent only in
 * answer to sudo's prompt, so a machine that needs none never gets one.
 */
#ifndef OPSDECK_CLI_ENROL_OWN_SUDO_H
#define OPSDECK_CLI_ENROL_OWN_SUDO_H

#include <stdbool.h>

#include "base/err.h"

struct buf;
struct machine;

#define PASSWORD_MAX 1024

/* A password that was typed for one host. */
struct own_password {
	struct own_password *next;
	const struct machine *machine; /* only compared */
	char text[PASSWORD_MAX];
};

/* The password that the operator typed for all hosts. Start with {0}. */
struct own_sudo {
	char password[PASSWORD_MAX];
	struct own_password *others; /* of the hosts that refused it */
	bool remember;		     /* keep those; the machines must then outlive this */
	const char *withhold;	     /* why the next machine must get no password; or NULL */
	bool forget_tickets;	     /* have sudo authenticate, even if it did so a moment ago */
	bool worked;		     /* on some host */
	bool refused;		     /* the last run lacked a password, or the right to use sudo */
};

/* `m` is NULL for this machine; `name` is for questions. Without `as_root`, or if the login is
 * root, sudo is not called. The script gets no input. Its last line of output is the error.
 * What it printed is appended to `output`, which may be NULL. */
int own_sudo_run(struct own_sudo *s, const struct machine *m, const char *name, const char *script,
	bool as_root, struct buf *output, struct err *e) WARN_UNUSED;
/* Wipe the passwords. */
void own_sudo_finish(struct own_sudo *s);

#endif

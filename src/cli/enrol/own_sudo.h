/*
 * Runs a script on a machine with the operator's own login and sudo. A password is sent only in
 * answer to sudo's prompt, so a machine that needs no password never receives any.
 */
#ifndef OPSDECK_CLI_ENROL_OWN_SUDO_H
#define OPSDECK_CLI_ENROL_OWN_SUDO_H

#include "base/err.h"

struct buf;
struct machine;
struct strs;

#define PASSWORD_MAX 1024

/* A password that was typed for one host. */
struct own_password {
	struct own_password *next;
	char *host;
	bool asked;  /* true if the operator need not be asked whether to share the password */
	bool shared; /* true if it may be offered to other hosts that refuse the first password */
	char text[PASSWORD_MAX];
};

/* The password that the operator typed for all hosts. Start with {0}. */
struct own_sudo {
	char password[PASSWORD_MAX];
	struct own_password *others; /* passwords of hosts that refused the shared password */
	bool remember;		     /* true to keep per-host passwords */
	bool may_share; /* true to ask whether such a password may be tried on further hosts */
	const struct strs *hosts; /* if set, the only hosts that may get the shared password */
	bool ask_each;		  /* true if the operator has declined to share a password */
	const char *withhold;	  /* if set, the reason not to send a sudo password to the host */
	bool forget_tickets;	  /* true to ignore cached credentials (sudo -k) */
	bool worked;		  /* true if some host has accepted the shared sudo password */
	bool refused; /* true if the last script lacked a sudo password or sudo rights */
};

/*
 * Run a script on `m`, or locally if that is NULL; `name` appears in prompts. sudo is used if
 * `as_root` is set and the login is not root. The script gets no input. The output is appended to
 * `output`, which may be NULL, and on failure the last line becomes the error.
 */
int own_sudo_run(struct own_sudo *s, const struct machine *m, const char *name, const char *script,
	bool as_root, struct buf *output, struct err *e) WARN_UNUSED;
/* Wipe the passwords. */
void own_sudo_finish(struct own_sudo *s);

#endif

/*
 * A rough reading of ssh_config(5) files and what they include: enough to notice a change, and to
 * tell for which hosts it is worth running `ssh -G`. Only ssh knows what the files really mean.
 */
#ifndef OPSDECK_IO_SSH_OPENSSH_CONFIG_WATCH_H
#define OPSDECK_IO_SSH_OPENSSH_CONFIG_WATCH_H

#include "base/buf.h"
#include "base/strs.h"
#include "model/fleet/hop.h"

#define SETTINGS_SYSTEM "/etc/ssh/ssh_config"
#define SETTINGS_USUAL_KEY "~/.ssh/id_ed25519" /* default key with both ssh and libssh2 */
/* ssh_config options that need OpenSSH instead of libssh2. `ssh -G` prints them only if set. */
#define SETTINGS_CLIENT_ONLY                                                                       \
	"proxycommand", "certificatefile", "pkcs11provider", "identityagent", "bindaddress",       \
		"bindinterface"

struct config_watch {
	unsigned version;  /* counts changes to the ssh_config files; 0 = not read yet */
	struct strs globs; /* glob patterns of all configuration files */
	struct buf stamp;  /* the files' names, sizes and times, to detect changes */
	/* The following lists hold patterns from the Host lines of ssh_config. */
	struct strs named;    /* all Host patterns in ssh_config except "*" */
	struct strs special;  /* Host patterns with an option that libssh2 may not support */
	struct strs keyed;    /* Host patterns with a non-default IdentityFile */
	struct strs kerberos; /* Host patterns with GSSAPIAuthentication in the user's ssh_config */
};

/* Read `file` (may be NULL or missing) and the system's file again if anything changed. */
void config_watch_update(struct config_watch *s, const char *file);
void config_watch_finish(struct config_watch *s);

/* Return the destination to pass to ssh: the machine's name if ssh_config has a Host line for it,
 * otherwise its address. The string is borrowed from one of the arguments. */
const char *config_watch_alias(const struct config_watch *s, const struct hop *at);
/* True if one of the patterns matches the machine's name or address. */
bool config_watch_match(const struct strs *patterns, const struct hop *at);

#endif

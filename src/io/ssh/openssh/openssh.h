/*
 * src/io/ssh/openssh/ decides with which options the installed ssh runs: with the user's
 * ssh_config (config_watch.h), but never with a prompt, a forwarding, or host keys other than
 * opsdeck's.
 */
#ifndef OPSDECK_IO_SSH_OPENSSH_OPENSSH_H
#define OPSDECK_IO_SSH_OPENSSH_OPENSSH_H

#include "base/event/child.h"
#include "model/fleet/hop.h"
#include "io/ssh/openssh/config_watch.h"

struct openssh {
	struct loop *loop;
	char *directory, *user_config, *known_hosts; /* paths copied from struct ssh_config */
	struct config_watch settings;
	char *program; /* path of ssh; NULL until it is first needed */
	int dir_fd;    /* fd of the control socket directory; opened when ssh is first needed */
};

/* Free the members, and remove the directory of control sockets. */
void openssh_finish(struct openssh *o);
/* Check the ssh_config files for changes, and return a number that grows with each. */
unsigned openssh_config_version(struct openssh *o);

/* Append "-oOPTION=PATH", so that ssh takes the path literally. */
void openssh_add_path(struct strs *args, const char *option, const char *path);
/* Append the ssh arguments that name the destination. For a jump host that is known only from a
 * ProxyJump line, ssh_config may supply the remaining settings. */
void openssh_add_target(struct strs *args, const struct openssh *o, const struct hop *at);

/* Start ssh in the control socket directory, as a child that dies with this process. `agent` is the
 * SSH agent's socket, or NULL. Fails, without calling fn, if ssh is not installed or cannot be
 * started; *out is freed when fn returns. */
int openssh_start(struct child **out, struct openssh *o, const struct strs *args, const char *agent,
	child_done_fn *fn, void *arg, struct err *e) WARN_UNUSED;
/* Return ssh's stderr after the server's banner, since an attacker can forge the banner. */
const char *openssh_after_greeting(const char *output);
/* Set `e` to the last messages of an ssh that has exited, in one line. */
void openssh_explain(const struct child_result *r, struct err *e);

#endif

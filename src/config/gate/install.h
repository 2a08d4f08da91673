/* The shell script that installs the gate on a host, with all that the gate can start. */
#ifndef OPSDECK_CONFIG_GATE_INSTALL_H
#define OPSDECK_CONFIG_GATE_INSTALL_H

#include "config/gate/gate.h"

/* True if the host's login cannot become root, so its gate is installed in GATE_HOME_DIR. */
bool gate_is_in_home(const struct host *h);
/* True if enrolment installs the runner on this host, so that the server can apply changes. */
bool gate_has_runner(const struct host *h);
/* Add all files that are installed in the gate's directory: each relative path with its text. */
void gate_files(struct strmap *out, const struct catalogue *c, const struct host *h);

/*
 * Append one shell command, to be run on the host once its logins exist: as root, or as the login
 * if gate_is_in_home. It installs the gate and its lists, and tests them. As root, it also installs
 * the accounts that run commands, the helpers, and the runner and the sudoers file if the host
 * needs them. It reads no input. If it fails, it says why on stderr.
 */
void gate_installer(struct buf *out, const struct catalogue *c, const struct host *h);

#endif

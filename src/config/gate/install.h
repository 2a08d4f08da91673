/* The shell script that installs the gate on a host, with all that the gate can start. */
#ifndef OPSDECK_CONFIG_GATE_INSTALL_H
#define OPSDECK_CONFIG_GATE_INSTALL_H

#include "config/gate/gate.h"

/* True if the host's login cannot become root, so the gate is installed in GATE_HOME_DIR. */
bool gate_is_in_home(const struct host *h);
/* True if enrolment installs the runner on this host, so that the server can apply changes. */
bool gate_has_runner(const struct host *h);
/* Add all files that are installed in the gate's directory: each relative path with its text. */
void gate_files(struct strmap *out, const struct catalogue *c, const struct host *h);

/*
 * Append a shell command that installs and tests the gate and its allow-lists. Run the command once
 * the host's logins exist: as root, or as the login if gate_is_in_home. Root also installs the
 * accounts that run commands, the helpers and, where needed, the runner and the sudoers file. The
 * command reads no input, and reports errors on stderr.
 */
void gate_installer(struct buf *out, const struct catalogue *c, const struct host *h);

#endif

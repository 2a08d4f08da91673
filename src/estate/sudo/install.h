/*
 * The shell script that installs opsdeck's sudoers file on a host, and the stamp that it leaves
 * there.
 *
 * The functions that can fail do so as those of sudoers.h.
 */
#ifndef OPSDECK_ESTATE_SUDO_INSTALL_H
#define OPSDECK_ESTATE_SUDO_INSTALL_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

struct buf;

#define SUDO_STAMP_DIR "/var/lib/opsdeck-sudo"
/* Readable by all: the SHA-256 of the sudoers file, then a line "LOGIN:ID" for each rule. */
#define SUDO_STAMP SUDO_STAMP_DIR "/stamp"
/*
 * Append a login to get the path of a file that it owns. The file is empty until sudo refuses that
 * login.
 */
#define SUDO_REFUSED SUDO_STAMP_DIR "/refused."

/*
 * Append the ID under which the stamp lists a line from sudo_line. It does not depend on the login.
 */
void sudo_rule_id(struct buf *out, const char *line);

/* False if sudoers_installer has nothing to do on this host. */
bool sudoers_installs(const struct catalogue *c, const struct host *h);
/* Append one shell command, to be run as root on the host once its logins exist. It installs the
 * runner and the helpers if the host needs them, and the file (or removes it, if none is needed),
 * has visudo check the whole set, and leaves the stamp. On failure it restores the old file,
 * explains on stderr and has status 1. It reads no input. */
int sudoers_installer(struct buf *out, const struct catalogue *c, const struct host *h,
	struct err *e) WARN_UNUSED;
/* Append a script that does the same for the host that its argument names. */
int sudoers_installer_all(struct buf *out, const struct fleet *f, const struct catalogue *c,
	struct err *e) WARN_UNUSED;
/* Append a shell command that any login can run. It succeeds if the stamp is that of `rendered`,
 * and sudo has refused nothing since. It cannot see whether root has edited the file. */
void sudoers_installed_test(struct buf *out, const char *rendered);

#endif

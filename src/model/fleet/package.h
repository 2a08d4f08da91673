/*
 * Names and versions of Debian packages, and the commands that root runs to upgrade one.
 */
#ifndef OPSDECK_MODEL_FLEET_PACKAGE_H
#define OPSDECK_MODEL_FLEET_PACKAGE_H

#include <stdbool.h>

#include "base/strs.h"
#include "model/fleet/host.h"

#define PACKAGE_WORD_MAX 127 /* bytes of a name or a version */
#define PACKAGE_WANT "the name of a Debian package, like nginx"
#define PACKAGE_LOCK_SECONDS "60" /* how long apt waits for the dpkg lock */

/* Debian Policy 5.6.1, with an optional ":ARCH". A final '-' is refused: apt reads it as "remove".
 */
bool package_is_name(const char *s);
/* Debian Policy 5.6.12. */
bool package_is_version(const char *s);

/* Sudoers permits exactly the argv of package_argv. Versions change, so they cannot be arguments:
 * apt reads them from stdin, as pins (apt_preferences(5)). Unlike options, pins can only choose
 * among the versions that the host's archives offer. */
enum package_act {
	PACKAGE_USERS, /* print /proc/PID/maps of the processes that match the patterns on stdin */
	PACKAGE_SIMULATE,
	PACKAGE_INSTALL,
	PACKAGE_ACT_COUNT
};
/* Append the command to `out`. */
void package_argv(struct strs *out, const char *name, enum package_act act);
enum identity package_identity(enum package_act act);

/* True if a sudoers rule is exactly one of these apt commands. Although they start with env, they
 * cannot start a shell. `args` may be NULL. */
bool package_is_rule(const char *path, const char *args);

#endif

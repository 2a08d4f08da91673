/*
 * The shell function through which scripts call sudo on a host. A refused sudo, even `sudo -n -l`,
 * may be logged and mailed to root as an attack. So the function consults the stamp of
 * install.h first, and if sudo refuses all the same, stops calling it until the host is
 * enrolled again. This only avoids false alarms; the sudoers file is the security boundary.
 */
#ifndef OPSDECK_ESTATE_SUDO_WRAPPER_H
#define OPSDECK_ESTATE_SUDO_WRAPPER_H

#include <stdbool.h>

#include "model/fleet/host.h"

struct buf;

/* Flags for a call. */
enum {
	SUDO_FOREIGN = 1 << 0, /* another sudoers file allows it, so the stamp does not list it */
	SUDO_FINISH = 1 << 1, /* it completes or rolls back a change: run it even after a refusal */
};

/* Append the function's definition. `host` is the name for messages, or NULL. */
void sudo_wrapper_define(struct buf *out, enum sudo_mode mode, const char *host);
/* Append a call that runs argv as root. `wrapper` is shell text, without quotes, to put before
 * sudo, such as a timeout command, or "". If sudo is not called, the status is 1, and 127 for a
 * missing program. */
void sudo_wrapper_call(
	struct buf *out, const struct strs *argv, const char *wrapper, unsigned flags);

/* True if a failed command's stderr says that sudo refused it or was not called. */
bool sudo_refused(const char *err);
/* True only for the latter. That line says what to do. */
bool sudo_not_called(const char *err);

#endif

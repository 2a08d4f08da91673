/*
 * src/estate/sudo/ decides which sudoers lines a host gets, and when sudo may be called. This
 * writes the sudoers file that opsdeck's two logins need on a host: one exact line for each command
 * that runs with sudo. Read install.h next, then wrapper.h.
 *
 * These fail with ERR_MISSING if the host lacks a parameter, and with ERR_INPUT if a value is
 * invalid or no sudoers line can match it exactly. A list may then have grown.
 */
#ifndef OPSDECK_ESTATE_SUDO_SUDOERS_H
#define OPSDECK_ESTATE_SUDO_SUDOERS_H

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

struct buf;

#define SUDOERS_FILE "/etc/sudoers.d/zz-opsdeck" /* sorts last; sudo skips names with a dot */
/* What `opsdeck setup` allows on the bastion, and a copy of it that the server can read. */
#define SETUP_SUDOERS_FILE "/etc/sudoers.d/opsdeck"
#define SETUP_SUDOERS_COPY "/etc/opsdeck/sudoers"

/* Write "LOGIN ALL=(root) NOPASSWD: ARGV", escaped, without a newline. ERR_INPUT if a word cannot
 * be matched exactly. */
int sudo_line(
	struct buf *out, const char *login, const struct strs *argv, struct err *e) WARN_UNUSED;
/* Add the lines that the check needs on this host. */
int sudo_lines_for_check(
	struct strs *out, const struct check *c, const struct host *h, struct err *e) WARN_UNUSED;
/* Add all lines that the host needs, those of the read login first. */
int sudo_lines_for_host(struct strs *out, const struct catalogue *c, const struct host *h,
	struct err *e) WARN_UNUSED;

/* Append the whole file for one host; nothing if the host needs none. Hosts with the same needs get
 * the same text. */
int sudoers_render(struct buf *out, const struct catalogue *c, const struct host *h,
	struct err *e) WARN_UNUSED;
/* True if the text ends with the checksum that sudoers_render gives it. This tells an older file
 * from an edited one, but anybody can compute it. */
bool sudoers_is_intact(const char *text, size_t n);
/*
 * True if `text` may be an earlier version of `wanted`. It must be intact. Any additional lines
 * must be for the same logins, and allow only exact commands that are not as good as root. *surplus
 * counts these lines.
 */
bool sudoers_is_older(
	size_t *surplus, const char *text, size_t n, const char *wanted, size_t wanted_n);

/* True if /etc/sudoers ends by including /etc/sudoers.d. Otherwise lines after that could override
 * opsdeck's own file there. */
bool sudoers_drop_ins_last(const char *text);

/* Add the paths on which the lines of a host depend, and sort `out`. Those that exist there belong
 * in its `found`. If `h` is NULL, add those of all checks. */
void sudoers_paths(struct strs *out, const struct catalogue *c, const struct host *h);

#endif

/*
 * Takes hosts from an ssh_config(5). opsdeck reads only the names on Host lines itself, and asks
 * `ssh -G NAME` for the rest.
 */
#ifndef OPSDECK_CLI_IMPORT_SSHCONFIG_H
#define OPSDECK_CLI_IMPORT_SSHCONFIG_H

#include "base/err.h"
#include "base/codec/ssh_config.h"
#include "cli/import/hosts.h"

/* Add name and text of each file that the pattern of an Include matches. */
typedef int ssh_include_fn(
	void *arg, const char *pattern, struct strs *names, struct strs *texts, struct err *e);

/* Add each name on Host lines, except patterns, and its place as "FILE:LINE". Fails for endless
 * includes and for too many hosts. `include` may be NULL. */
int ssh_config_names(struct strs *names, struct strs *places, const char *text, const char *file,
	ssh_include_fn *include, void *arg, struct err *e) WARN_UNUSED;

/* Add the host that `ssh -G` described in `answer`. `user` is the login, or NULL. */
void ssh_config_take(struct import_hosts *out, const char *name, const char *place,
	const char *answer, const char *user);

/* Import hosts from the ssh_config `file` (NULL: the user's default). The caller finishes *out,
 * also after an error. */
int import_from_ssh_config(struct import_hosts *out, const char *file, struct err *e) WARN_UNUSED;

/*
 * Add the names on the Host lines of an ssh_config, each with FILE:LINE. ERR_MISSING if there is no
 * file.
 */
int import_ssh_names(
	struct strs *names, struct strs *places, const char *file, struct err *e) WARN_UNUSED;

#endif

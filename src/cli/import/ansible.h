/*
 * Reads the output of `ansible-inventory --list`. Takes only names, groups, addresses, ports and
 * logins: other variables may be secrets.
 */
#ifndef OPSDECK_CLI_IMPORT_ANSIBLE_H
#define OPSDECK_CLI_IMPORT_ANSIBLE_H

#include <stddef.h>

#include "base/err.h"
#include "cli/import/hosts.h"

/* The settings of ansible.cfg that apply to a host without such a variable. Each may be NULL. */
struct ansible_defaults {
	char *user, *port;
};

/* True if the text looks like the output of `ansible-inventory --list`. */
bool ansible_is_list(const char *text);

/*
 * Add the hosts of an Ansible inventory. Groups and parent groups become tags. `name` is the file's
 * name for messages. ERR_INPUT if the text is not an inventory, ERR_LIMIT if it is too large; no
 * host is added then.
 */
int ansible_hosts(struct import_hosts *out, const char *text, size_t n, const char *name,
	const struct ansible_defaults *defaults, struct err *e) WARN_UNUSED;

/*
 * Import hosts from `inventory`: an Ansible inventory, a file with the output of `ansible-inventory
 * --list`, "-" for such output on stdin, or NULL for Ansible's default. `run` lets Ansible run
 * scripts and plugins. The caller finishes *out, also after an error.
 */
int import_from_ansible(
	struct import_hosts *out, const char *inventory, bool run, struct err *e) WARN_UNUSED;

#endif

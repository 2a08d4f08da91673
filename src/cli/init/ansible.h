/*
 * Reads the hosts for a new ops repo from `ansible-inventory --list`.
 */
#ifndef OPSDECK_CLI_INIT_ANSIBLE_H
#define OPSDECK_CLI_INIT_ANSIBLE_H

#include <stdbool.h>

#include "base/err.h"
#include "cli/import/hosts.h"

/* `inventory` is an inventory for Ansible, a file with the output of that command, or "-" to read
 * such output from stdin. NULL means Ansible's default. `run` lets Ansible run the inventory's
 * scripts and plugins. The caller finishes *out, also after an error. */
int init_from_ansible(
	struct import_hosts *out, const char *inventory, bool run, struct err *e) WARN_UNUSED;

#endif

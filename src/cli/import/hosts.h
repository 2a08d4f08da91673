/*
 * src/cli/import/ makes a fleet.yml from what is known already. Hosts come from ssh_config
 * (sshconfig.h) or from Ansible (ansible.h) and are collected here; choose_checks.h proposes tags
 * and params for a host from the detected software.
 */
#ifndef OPSDECK_CLI_IMPORT_HOSTS_H
#define OPSDECK_CLI_IMPORT_HOSTS_H

#include <stddef.h>

#include "base/strs.h"

struct buf;
struct doc;

#define IMPORT_HOSTS_MAX 5000

struct import_host {
	char *name;
	char *address;
	char *user; /* the login, or NULL */
	int port;
	bool not_enrolled; /* true to write `enrolled: false` in the host's entry */
	struct strs tags;
	struct strs notes; /* notes about settings that were not imported */
};

struct import_hosts {
	struct import_host *v;
	size_t n, cap;
	struct strs left_out; /* "FILE:LINE: reason" for each skipped entry */
};

void import_hosts_finish(struct import_hosts *f);

/* A host from ssh_config or Ansible, not yet validated. Only `name` and `place` are required. */
struct import_entry {
	const char *place; /* "FILE:LINE" of the host's definition, for messages */
	const char *name, *address, *port, *user;
};

/* Add the host, or explain in left_out why fleet.yml cannot list the host, and return NULL. The
 * pointer is valid until the next host is added. */
struct import_host *import_host_add(struct import_hosts *f, const struct import_entry *entry);
/* Remove a host by name. Returns false if there is none. */
bool import_host_drop(struct import_hosts *f, const char *name);

/* Return a copy in lower case, as names in fleet.yml must be. Caller frees. */
char *import_name(const char *s);

/* Return the host's entry for fleet.yml, as a map. Caller frees. */
struct doc *import_host_entry(const struct import_host *h);
/* Write the hosts as entries below `hosts:`, indented by `indent` blanks. */
void import_hosts_write(struct buf *out, const struct import_hosts *f, size_t indent);

#endif

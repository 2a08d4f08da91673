/*
 * Edits the server's known_hosts. Host names must come from host_key_name. The functions fail on
 * I/O errors, and with ERR_LIMIT if the file would be too large.
 */
#ifndef OPSDECK_SERVER_STATE_HOST_KEYS_H
#define OPSDECK_SERVER_STATE_HOST_KEYS_H

#include "base/err.h"

struct fleet;
struct known_hosts;
struct server_core;

/* The trusted keys; none if the file cannot be read. Free with known_hosts_free. */
struct known_hosts *host_keys_load(const struct server_core *core);
int host_keys_add(const struct server_core *core, const char *lines, struct err *e) WARN_UNUSED;
/* Replace the known_hosts lines for exactly this host name and port with `lines`. */
int host_keys_replace(const struct server_core *core, const char *name, int port, const char *lines,
	struct err *e) WARN_UNUSED;
/*
 * Copy the trusted keys of each host whose address, port or jump host has changed, unless the new
 * address already has trusted keys.
 */
int host_keys_follow(struct server_core *core, const struct fleet *was, const struct fleet *is,
	struct err *e) WARN_UNUSED;

#endif

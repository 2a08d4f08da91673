/*
 * src/io/ssh/hostkey/ decides whether a host key is trusted. This module caches the known_hosts
 * file, and reloads it after a change. Read known_hosts.h next, for the file format.
 */
#ifndef OPSDECK_IO_SSH_HOSTKEY_KNOWN_CACHE_H
#define OPSDECK_IO_SSH_HOSTKEY_KNOWN_CACHE_H

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/hop.h"

struct known_cache;
struct log;

struct known_cache *known_cache_new(const char *path, const struct log *log);
void known_cache_free(struct known_cache *c);

/* Append the algorithms of a machine's known keys, best first. If there are none, fail with
 * ERR_REFUSED and a message for known_add_remedy to complete. */
int known_cache_algorithms(
	struct strs *out, struct known_cache *c, const struct hop *at, struct err *e) WARN_UNUSED;
/* Fail with ERR_REFUSED unless the key that a machine offers is trusted. Also fails if the file
 * cannot be read. The installed ssh makes the same test by itself. */
int known_cache_verify(struct known_cache *c, const struct hop *at, const void *key, size_t n,
	struct err *e) WARN_UNUSED;
/* Append to the error the command with which an operator reviews the host's key. */
void known_add_remedy(struct err *e, const char *host);

#endif

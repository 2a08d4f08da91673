/*
 * The known_hosts file, read again whenever it changes.
 */
#ifndef OPSDECK_PORT_SSH_COMMON_KNOWN_CACHE_H
#define OPSDECK_PORT_SSH_COMMON_KNOWN_CACHE_H

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/hop.h"

struct known_cache;
struct known_hosts;
struct log;

struct known_cache *known_cache_new(const char *path, const struct log *log);
void known_cache_free(struct known_cache *c);
/* Return the current contents, borrowed until the next call; none if the file does not exist. NULL
 * if it cannot be read. */
const struct known_hosts *known_cache_get(struct known_cache *c, struct err *e);

/* Append the algorithms of a machine's known keys, best first. If there are none, fail with
 * ERR_REFUSED and a message for known_add_remedy to complete. */
int known_cache_algorithms(
	struct strs *out, struct known_cache *c, const struct hop *at, struct err *e) WARN_UNUSED;
/* Append the command that trusts a host of the fleet and its jump hosts. */
void known_add_remedy(struct err *e, const char *host);

#endif

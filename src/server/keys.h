/*
 * The exchange of keys with `opsdeck enrol`, which reaches hosts before the server does.
 */
#ifndef OPSDECK_SERVER_KEYS_H
#define OPSDECK_SERVER_KEYS_H

#include "core/core.h"

/* Keys travel as lines of a known_hosts file for this name. */
#define KEYS_ALIAS "host"
#define KEYS_PORT 22

/*
 * {} -> {look, apply}: the server's public keys, or {} if serve.yml names none.
 * {name, port, add?, host?} -> {keys}: the keys that were trusted for that name in known_hosts. If
 * there were none, trust those in `add`. Only `opsdeck trust` replaces a key. With `host`, try its
 * login again even if it was refused a moment ago.
 */
req_handler keys_request;

#endif

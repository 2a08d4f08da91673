/*
 * The exchange of keys with `opsdeck host enrol`, which reaches hosts before the server does.
 */
#ifndef OPSDECK_SERVER_KEYS_H
#define OPSDECK_SERVER_KEYS_H

/* Keys travel as lines of a known_hosts file for this name. */
#define KEYS_ALIAS "host"
#define KEYS_PORT 22

#endif

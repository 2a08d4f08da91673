/*
 * A jump host on the way to another host, written as for ssh's ProxyJump.
 */
#ifndef OPSDECK_MODEL_FLEET_HOP_H
#define OPSDECK_MODEL_FLEET_HOP_H

#include "base/strs.h"

#define HOPS_MAX 8

struct hop {
	char *name;	      /* a host name from fleet.yml, or an address */
	struct strs formerly; /* the host's former names, which ssh_config may still use */
	char *address;
	int port;
	char *user;	/* the login name; NULL lets ssh choose */
	char *key_name; /* the machine's name in opsdeck's known_hosts; see host_key_name */
};

/* Parse [USER@]NAME[:PORT]; an IPv6 address stands in brackets. Without PORT, `port` is 0. No part
 * of a valid text can pass for an option of ssh or mean anything to a shell. The caller finishes
 * `out` in any case. */
bool hop_parse(struct hop *out, const char *text);
void hop_copy(struct hop *to, const struct hop *from);
void hop_finish(struct hop *h);

#endif

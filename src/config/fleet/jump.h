/*
 * The key `jump` of fleet.yml: the jump hosts through which a host is reached. For fleet.c.
 */
#ifndef OPSDECK_CONFIG_FLEET_JUMP_H
#define OPSDECK_CONFIG_FLEET_JUMP_H

#include "config/load.h"
#include "model/fleet/host.h"

/* Set `hops` and `key_name` of all hosts. `hosts` is the map that they were read from. */
int fleet_read_jumps(const struct load *l, const struct doc *hosts, struct fleet *f) WARN_UNUSED;

#endif

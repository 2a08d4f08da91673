/*
 * The settings of a host that `defaults` in fleet.yml can also give to a group or to all hosts:
 * params, intervals, checks that are off, watched files, and whether the host is usually off.
 */
#ifndef OPSDECK_CONFIG_FLEET_SETTINGS_H
#define OPSDECK_CONFIG_FLEET_SETTINGS_H

#include <stddef.h>

#include "config/load.h"
#include "model/fleet/host.h"

#define SETTINGS_KEYS "params", "every", "without", "with", "watch", "usually_off"

/* One source of a host's settings in fleet.yml: global or group defaults, or the host's entry. */
struct settings_layer {
	const struct doc *map; /* the settings; borrowed from the parsed fleet.yml */
	char what[96];	       /* for messages: "host web1", "the defaults for web" */
};

/* Return the sources of a host's settings, lowest priority first: the global defaults, the group
 * defaults in file order, and the host's own entry. `top` is the parsed fleet.yml. The caller frees
 * the array. */
struct settings_layer *settings_layers(
	const struct doc *top, const struct fleet *f, const struct host *h, size_t *n);
/* Merge the params from a host's defaults and its own entry into one map. Caller frees. */
struct doc *settings_params(const struct settings_layer *layers, size_t n);

/* Like doc_only_keys, for a map that can have `params`: the error also says where params go. */
int settings_only_keys(const struct load *l, const struct doc *map, const char *what,
	const char *const *keys) WARN_UNUSED;

/* Read every host's settings. Groups must be loaded first. Errors are ERR_INPUT in l->e. */
int settings_read(const struct load *l, const struct doc *top, struct fleet *f) WARN_UNUSED;

/* Add the fleet.yml edits to `changes` that disable exactly the checks in `off` on this host. */
void settings_set_without(struct doc *changes, const struct host *h, const struct strs *off);

#endif

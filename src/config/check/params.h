/*
 * The params that a check declares under `params:` in check.yml. `declared` is that map, or NULL
 * for a check without params; `given` is the map of a host's params, or NULL.
 */
#ifndef OPSDECK_CONFIG_CHECK_PARAMS_H
#define OPSDECK_CONFIG_CHECK_PARAMS_H

#include <stdbool.h>

#include "config/load.h"

/* The keys allowed in a param declaration in check.yml, ending with NULL. */
extern const char *const params_keys[];

/* Validate the param declarations of a check.yml; the error goes to l->e. */
int params_read(const struct load *l, const struct doc *declared) WARN_UNUSED;

/* Return the next name that follows `before`, such as "$params.", in a program's text, and move *at
 * past it. Built-in names are skipped. The caller frees it. At the end, the result and *at are
 * NULL. */
char *params_next_use(const char **at, const char *before);

/* ERR_INPUT with the line if the text of a check.yml reads a $params.NAME that `json` does not
 * declare. jq would give null for it, and a rule would never fire. */
int params_check_uses(
	const char *text, const char *source, const char *json, struct err *e) WARN_UNUSED;

/* True for the params that opsdeck sets itself, which need no declaration. */
bool params_is_builtin(const char *name);
/* Refuse a value that does not fit its declaration. `what` is "disk_warn of host web1". */
int params_check_value(const struct load *l, const struct doc *declaration, const struct doc *value,
	const char *what) WARN_UNUSED;
/* Refuse a given param like "disk_warn" that lies beyond its "disk_crit", with the error in l->e.
 * Their defaults show which direction is worse. */
int params_check_order(const struct load *l, const struct doc *declared, const struct doc *given,
	const char *name, const char *what) WARN_UNUSED;
/* Add the names of the required params that are not given. */
void params_missing(struct strs *out, const struct doc *declared, const struct doc *given);

/* Return a copy of `given` with the defaults, whose names are listed under "opsdeck_defaults". In a
 * list with declared keys, every entry becomes a map with its defaults. Caller frees. */
struct doc *params_with_defaults(const struct doc *declared, const struct doc *given);

#endif

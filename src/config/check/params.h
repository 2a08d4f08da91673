/*
 * The params that a check declares under `params:` in check.yml. `declared` is that map, or NULL
 * for a check without params; `given` is the map of a host's params, or NULL.
 */
#ifndef OPSDECK_CONFIG_CHECK_PARAMS_H
#define OPSDECK_CONFIG_CHECK_PARAMS_H

#include "config/load.h"

/* The keys allowed in a param declaration in check.yml, ending with NULL. */
extern const char *const params_keys[];

/* Validate the param declarations of a check.yml; the error goes to l->e. */
int params_read(const struct load *l, const struct doc *declared) WARN_UNUSED;

/* Return the next name that follows `before`, such as "$params.", in a program's text, and move *at
 * past the name. Built-in names are skipped. Caller frees. At the end, the result and *at are
 * NULL. */
char *params_next_use(const char **at, const char *before);

/* ERR_INPUT with the line if the text of a check.yml reads a $params.NAME that `json` does not
 * declare. jq would give null for that name, and a rule would never fire. */
int params_check_uses(
	const char *text, const char *source, const char *json, struct err *e) WARN_UNUSED;

/* True for the params that opsdeck sets itself, which need no declaration. */
bool params_is_builtin(const char *name);
/* Refuse a parameter value of the wrong form. `what` is for errors: "disk_warn of host web1". */
int params_check_value(const struct load *l, const struct doc *declaration, const struct doc *value,
	const char *what) WARN_UNUSED;
/* Refuse a warning threshold ("disk_warn") that lies beyond the critical threshold ("disk_crit"),
 * with the error in l->e. The two default values show which direction is worse. */
int params_check_order(const struct load *l, const struct doc *declared, const struct doc *given,
	const char *name, const char *what) WARN_UNUSED;
/* Add the names of the required params that are not given. */
void params_missing(struct strs *out, const struct doc *declared, const struct doc *given);

/* Copy a host's parameters and fill in defaults, also within the entries of lists. The key
 * "opsdeck_defaults" names the parameters that were filled in. Caller frees. */
struct doc *params_with_defaults(const struct doc *declared, const struct doc *given);
/* Fail unless the value, or each entry of a list, matches the declaration's `pattern`. */
int params_check_pattern(const struct load *l, const struct doc *declaration,
	const struct doc *value, const char *what) WARN_UNUSED;

#endif

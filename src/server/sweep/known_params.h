/* The "opsdeck_*" params, with which the server passes its own knowledge to checks. */
#ifndef OPSDECK_SERVER_SWEEP_KNOWN_PARAMS_H
#define OPSDECK_SERVER_SWEEP_KNOWN_PARAMS_H

#define FAILED_PARAM "opsdeck_failed" /* also the key under which the store has its JSON */
#define RETIRED_KEY "retired %s"      /* in the store, for a host: the JSON of opsdeck_retired */

struct buf;
struct check;
struct fleet;
struct host;
struct server_core;
struct strs;

/*
 * Return the parameters for a host's checks as JSON, extended with what the server knows, such as
 * opsdeck's own logins and the secret and watched files. The caller frees the result.
 */
char *known_params(const struct server_core *core, const struct host *host);
/*
 * Extend a host's usual check parameters with the long lists that only some checks need. Return
 * NULL if this check needs none. The caller frees the result.
 */
char *known_params_for(struct server_core *core, const struct host *host, const struct check *c,
	const char *usual);
/* Add the hosts for which the backup of their guest has changed since a check was told of it. */
void known_params_outdated(struct strs *hosts, struct server_core *core);

/* Append the word "peers", and NAME=ADDRESS for each other host that runs the check. See `input`
 * in opsdeck-check(5). */
void known_peers(
	struct buf *out, const struct fleet *f, const struct host *host, const struct check *c);

#endif

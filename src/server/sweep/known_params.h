/* The "opsdeck_*" params, with which the server passes its own knowledge to checks. */
#ifndef OPSDECK_SERVER_SWEEP_KNOWN_PARAMS_H
#define OPSDECK_SERVER_SWEEP_KNOWN_PARAMS_H

struct check;
struct host;
struct server_core;

/*
 * The host's params as JSON, with opsdeck's own logins there, its secret and watched files, the
 * tokens of a lost key, and `release` (see batch_spec), which may be NULL. The caller frees the
 * result.
 */
char *known_params(const struct server_core *core, const struct host *host, const char *release);
/*
 * Extend `usual`, a result of known_params, with the long lists that only some checks need. Return
 * NULL if this check needs none. The caller frees the result.
 */
char *known_params_for(const struct server_core *core, const struct host *host,
	const struct check *c, const char *usual);

#endif

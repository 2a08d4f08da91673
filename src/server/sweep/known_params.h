/* The params whose names begin with "opsdeck_": what only the server can tell a check. */
#ifndef OPSDECK_SERVER_SWEEP_KNOWN_PARAMS_H
#define OPSDECK_SERVER_SWEEP_KNOWN_PARAMS_H

struct check;
struct host;
struct server_core;

/* The host's params as JSON, with opsdeck's own logins there, its secret and watched files, the
 * tokens of a lost key, and `release` (see batch_spec), which may be NULL. Caller frees. */
char *known_params(const struct server_core *core, const struct host *host, const char *release);
/* `usual`, a result of that, with the long lists that few checks want; NULL for the other checks.
 * Caller frees. */
char *known_params_for(const struct server_core *core, const struct host *host,
	const struct check *c, const char *usual);

#endif

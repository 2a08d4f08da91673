/*
 * Reads serve.yml, the server's own configuration. The file is next to the store or in
 * /etc/opsdeck, never in the ops repo: whoever can write to that could otherwise give themselves a
 * role.
 */
#ifndef OPSDECK_SERVER_STATE_SERVE_FILE_H
#define OPSDECK_SERVER_STATE_SERVE_FILE_H

#include <stddef.h>

#include "base/err.h"
#include "server/state/core.h"

#define UNIT_USER "opsdeck" /* the account of the systemd unit */
#define UNIT_SSH_CONFIG "/etc/opsdeck/ssh_config"
/* Name of a file with the backup's time, which marks a restored state directory until startup. */
#define STATE_BACKUP_MARK "backup-time"
#define SERVE_FILE_SYSTEM "/etc/opsdeck/serve.yml"

/* The parsed serve.yml. Members for missing keys are NULL. */
struct serve_file {
	char *repo, *state, *socket, *known_hosts;
	struct server_config config;
};

/*
 * Parse serve.yml (see opsdeck-serve(5)). Errors name line and column. The caller finishes *out,
 * which is empty after a failure (ERR_INPUT).
 */
int serve_file_read(struct serve_file *out, const char *text, size_t n, const char *name,
	struct err *e) WARN_UNUSED;
/*
 * Read serve.yml from a file, which must belong to this user or root and be writable by its owner
 * only; else ERR_REFUSED. ERR_MISSING if there is no such file. The caller finishes *out, which is
 * empty after a failure.
 */
int serve_file_load(struct serve_file *out, const char *path, struct err *e) WARN_UNUSED;
void config_finish(struct server_config *c);
void serve_file_finish(struct serve_file *f);

#endif

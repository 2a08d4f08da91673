/*
 * A backup of the bastion: a tar archive, compressed with gzip, of all that a new bastion needs. It
 * has no SSH keys, because a recovery replaces those.
 *
 *   state/       the store, the redaction key, the trusted host keys, the plans
 *   etc/         serve.yml and ssh_config of the systemd unit; otherwise serve.yml is in state/
 *   named/       the files that serve.yml names, such as the secrets of channels
 *   repo.bundle  the ops repo; HEAD names its branch, and `remote` has the URL of its remote
 */
#ifndef OPSDECK_CLI_SETUP_BACKUP_H
#define OPSDECK_CLI_SETUP_BACKUP_H

#include "base/err.h"

struct serve_file;
struct strmap;

#define BACKUP_BUNDLE "repo.bundle"
#define BACKUP_UNIT_SETTINGS "etc/serve.yml"

/* The paths of a server's ops repo, state and settings. All strings are borrowed. */
struct backup_place {
	const char *repo, *state;
	const char *config; /* path of serve.yml; NULL = look in the state directory */
	bool system;
};

/* Write the archive to standard output. The caller must be the owner of the state directory. Fails
 * with ERR_MISSING if there is no store, and with ERR_FAIL if git or tar does. */
int backup_write(const struct backup_place *from, struct err *e) WARN_UNUSED;

/* Unpack an archive into a new private directory. The caller removes and frees *dir, also after a
 * failure. ERR_INPUT if the file is no such archive. */
int backup_unpack(char **dir, const char *file, struct err *e) WARN_UNUSED;
/* For each file that serve.yml refers to, map the name in the backup archive to the path. */
void backup_named_files(struct strmap *out, const struct serve_file *f);
/* Restore an unpacked backup for a server that runs on demand. ERR_CONFLICT if a store exists. */
int backup_restore_own(const char *dir, const struct backup_place *to, struct err *e) WARN_UNUSED;

#endif

/*
 * Read the files that a plan changes, as they are on the hosts now. Changes nothing there.
 */
#ifndef OPSDECK_CHANGE_APPLY_TARGETS_H
#define OPSDECK_CHANGE_APPLY_TARGETS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "codec/redact/redact.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"
#include "model/proposal/target.h"
#include "port/transport.h"

struct buf;
struct folders;
struct clock;
struct loop;

/* A plan, and what is needed to carry it out. All borrowed. */
struct apply_env {
	struct loop *loop;
	const struct clock *clock;
	struct transport *const *transports; /* by transport_kind; NULL if not built in */
	const struct fleet *fleet;
	const struct proposal *plan;
	const struct target *targets; /* one for each step; NULL before they are read */
	bool root;		      /* the server runs as root */
	struct redact redact;	      /* for all that hosts say */
};

/* Called once. Fails if somebody could replace a file while it is changed: see path_safety.h.
 * `targets` (one for each step; TARGET_NONE if it has no file) belongs to the callee, who frees it
 * with targets_free. On an error it is NULL. */
typedef void targets_done_fn(void *arg, struct target *targets, const struct err *e);
void targets_read_start(const struct apply_env *env, targets_done_fn *fn, void *arg);
void targets_free(struct target *t, size_t n);

/* ---- one file ---- */

/* Run a script that only reads, and finish `script`. The host's transport must be built in. */
void target_ask(const struct apply_env *env, const struct host *host, enum identity id,
	struct buf *script, transport_done_fn *fn, void *arg);

/* Could this user of this machine read the file by himself? Groups and ACLs do not count for him.
 */
bool target_readable_by(const struct target *t, long uid);

/* False if the login is root, or the path (may be NULL) is in the host's scratch directory. `root`:
 * the server runs as root, which decides for local hosts. */
bool target_needs_sudo(const struct host *h, enum identity id, const char *path, bool root);

/* The script prints the file and the folders above it as a tar archive. */
void target_read_script(struct buf *script, const struct host *h, enum identity id,
	const char *path, bool sudo, unsigned sudo_flags);

/* Append commands that enter the folder of a file in a scratch directory, and fail if that leads
 * anywhere else. Somebody may replace a folder with a link at any moment, so what follows must use
 * names relative to the current folder. */
void target_enter_script(struct buf *script, const char *path);

/* The path for managed_argv: "./NAME" in a scratch directory, "DIR/asterisk" if only the folder is
 * managed. Caller frees. */
char *target_argv_path(const struct host *h, const char *path);

/*
 * The hash that identifies a file in the store and in views: an HMAC with the estate's key over the
 * 64 digits of its SHA-256. From the SHA-256 itself, readers could guess the secrets in a file
 * whose other text they see. The hash also covers the path, so that they cannot test guesses with
 * files of their own.
 */
void target_hash(
	char out[SHA256_HEX], const struct redact *redact, const char *path, const char *sum);

/* Parse the script's output. With `secret` the content is not kept. Fails if the folder is reached
 * through a symbolic link. `folders` may be NULL. */
int target_parse(struct target *t, struct folders *folders, const struct redact *redact,
	const struct host *host, const char *path, bool secret, int exit_status, const char *out,
	size_t out_len, const char *errtext, struct err *e) WARN_UNUSED;
/* Parse what MANAGED_TAKE printed: the file that was removed. The caller frees *t with
 * target_release. Fails if the archive is damaged; *t is then empty. */
int target_parse_taken(struct target *t, const struct redact *redact, const struct host *host,
	const char *path, const char *out, size_t out_len, struct err *e) WARN_UNUSED;

#endif

/*
 * The MANIFEST file beside a reference copy of a directory: mode, owner and type of each entry,
 * which git does not store.
 *
 * There is one line for each entry, sorted by path: "PATH MODE UID GID TYPE LINK", such as
 * "etc/sudoers.d/luna 0440 0 0 file -". In PATH and LINK, blanks, '%' and bytes that are not
 * printable ASCII are written as %XX. A file with secrets can have a seventh word, the id of the
 * copy that its host keeps.
 */
#ifndef OPSDECK_CONFIG_MANIFEST_H
#define OPSDECK_CONFIG_MANIFEST_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"

struct buf;

#define MANIFEST_HEAD "# path mode uid gid type link; contents lie beside this file\n"
#define MANIFEST_COPY_LEN 16

struct manifest_entry {
	char *path; /* relative path without ".", ".." or empty components */
	unsigned mode;
	int64_t uid, gid;
	char *type; /* "file", "dir", "symlink", "hardlink", "device", "fifo" (tar_type_name) */
	char *link; /* the target of a link; or NULL */
	char copy[MANIFEST_COPY_LEN + 1]; /* id of the file's saved copy on the host; or "" */
};

/* Set the id of the file's copy on its host. False if `text` is not a valid hexadecimal id. */
bool manifest_set_copy(struct manifest_entry *entry, const char *text);
/* False if git cannot store this path, or if the path clashes with the MANIFEST file. */
bool manifest_fits_git(const char *path);

struct manifest {
	struct manifest_entry *entries; /* the manifest's entries, sorted by path */
	size_t count, cap;
};

/* True for a relative path without empty components, "." and "..". Control characters are allowed,
 * because hosts have such files. */
bool manifest_path_ok(const char *path);

void manifest_finish(struct manifest *m);
/* Parse a MANIFEST, called `name` in messages. Skips blank lines and comments (#). The caller
 * finishes *out. Fails at the first invalid line; *out is then empty. */
int manifest_read(struct manifest *out, const char *text, size_t n, const char *name,
	struct err *e) WARN_UNUSED;
void manifest_write(struct buf *out, const struct manifest *m);
/*
 * Write the manifest `old` to `out`, updating `path` and its new parent directories from the host's
 * manifest `live`. ERR_CONFLICT if a file would become a directory, or the reverse.
 */
int manifest_merge(struct buf *out, const struct manifest *old, const struct manifest *live,
	const char *path, struct err *e) WARN_UNUSED;
/* Add a copy of the entry to the manifest, replacing any entry with the same path. */
void manifest_put(struct manifest *m, const struct manifest_entry *entry);
void manifest_remove(struct manifest *m, const char *path);
/* Find the entry for a path. The result is borrowed, or NULL. */
const struct manifest_entry *manifest_get(const struct manifest *m, const char *path);

#endif

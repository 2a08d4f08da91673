/*
 * Files and paths: bounded reads, atomic writes, checks of names.
 */
#ifndef OPSDECK_BASE_FILE_H
#define OPSDECK_BASE_FILE_H

#include <stddef.h>
#include <sys/types.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"

/* Append a regular file's content to `out`. ERR_MISSING if absent, ERR_LIMIT above max bytes. */
int file_read(struct buf *out, const char *path, size_t max, struct err *e) WARN_UNUSED;
int file_read_stdin(struct buf *out, size_t max, struct err *e) WARN_UNUSED;
/*
 * Replace the file atomically: write and fsync a temporary file, then rename it. Ignores the umask.
 * Replaces a symlink instead of following it. On failure the old file stays, unless only the final
 * fsync of the directory failed.
 */
int file_write(const char *path, const void *p, size_t n, mode_t mode, struct err *e) WARN_UNUSED;
/* Write all n bytes to a blocking descriptor. On failure, return -1 with errno set. */
int file_write_all(int fd, const char *p, size_t n);
bool file_exists(const char *path);
bool file_is_dir(const char *path);
/* Create a directory like mkdir -p. Parents already created remain after a failure. */
int dir_make(const char *path, mode_t mode, struct err *e) WARN_UNUSED;
/* Write the directory to disk, so that a rename in it survives a power cut. */
int dir_sync(const char *dir, struct err *e) WARN_UNUSED;
/* Remove a directory and its contents, as far as possible. Does not follow links. */
void dir_remove(const char *path);
/* Append a directory's entries, sorted, without "." and "..". ERR_MISSING if it is absent. */
int dir_list(struct strs *out, const char *path, struct err *e) WARN_UNUSED;

/* Join two paths with a slash; caller frees. */
char *path_join(const char *a, const char *b);
/* Return a pointer to the last component of the path. */
const char *path_base(const char *path);
/* Return everything before the last slash: "/" for "/x", "." for "x"; caller frees. */
char *path_dir(const char *path);
/* True if the path is absolute, has no ".", ".." or empty component (so is not "/"), no control
 * byte, and at most 1024 bytes. */
bool path_is_clean_absolute(const char *path);
/* Like path_is_clean_absolute, for a relative path. Such a path cannot leave its root. */
bool path_is_clean_relative(const char *path);
/* True if the path equals the directory `top` or lies below it. Both paths must be normalized. */
bool path_is_within(const char *path, const char *top);
/* True if the path lies below `top`, and is not `top` itself. False if `top` is NULL. */
bool path_is_below(const char *path, const char *top);
/* True for a valid name of a host, check or group: [a-z0-9][a-z0-9._-]{0,63}. */
bool name_is_valid(const char *name);

/* Return the path of $XDG_CONFIG_HOME/opsdeck/NAME, or NULL without a home. Caller frees. */
char *user_config_path(const char *name);

#endif

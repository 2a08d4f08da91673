/*
 * Reads tar archives in memory: ustar, GNU and pax (see POSIX "pax", and tar(5) of libarchive). It
 * writes no files.
 *
 * We do not use libarchive: it loads twelve more libraries, and accepts entries that we refuse.
 */
#ifndef OPSDECK_BASE_CODEC_TAR_H
#define OPSDECK_BASE_CODEC_TAR_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"

enum tar_type {
	TAR_FILE,
	TAR_HARDLINK,
	TAR_SYMLINK,
	TAR_DIR,
	TAR_DEVICE, /* a character or block device */
	TAR_FIFO,
	TAR_TYPE_COUNT
};

#define TAR_PATH_MAX 4096
#define TAR_ENTRIES_MAX 100000

/* All pointers are borrowed until the next tar_next or tar_finish. Paths may be hostile: check them
 * before use. */
struct tar_entry {
	const char *path; /* the entry's path, without a trailing slash */
	enum tar_type type;
	unsigned mode; /* permission bits, at most 07777 */
	int64_t uid, gid;
	const char *link; /* target of a symlink or hard link; or NULL */
	const char *data; /* a regular file's content; points into the archive */
	size_t size;
};

struct tar {
	const char *bytes; /* the whole tar archive in memory; borrowed */
	size_t len, at;
	size_t entries;
	struct buf path, link;
};

void tar_init(struct tar *t, const void *bytes, size_t n);
void tar_finish(struct tar *t);
/* Read the next tar entry. Return 1 on success, 0 at the end, or -1 if the archive is damaged,
 * incomplete or has unsupported entries (sparse, multi-volume). */
int tar_next(struct tar *t, struct tar_entry *out, struct err *e) WARN_UNUSED;

const char *tar_type_name(enum tar_type t);

#endif

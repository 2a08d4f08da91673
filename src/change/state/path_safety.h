/*
 * Who can replace a program, or a folder above it? Such a person could put a link there
 * between the moment when opsdeck looks and the moment when it acts. Works on its arguments alone:
 * no I/O.
 */
#ifndef OPSDECK_CHANGE_STATE_PATH_SAFETY_H
#define OPSDECK_CHANGE_STATE_PATH_SAFETY_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

struct folder {
	char *path;
	unsigned mode;
	long uid, gid;
	bool has_acl; /* hosts need not have getfacl, so it may let anybody write whom the mask lets
		       */
};

/* The folders and links on the way to a program, "/" first, and the program itself. */
struct folders {
	struct folder *v;
	size_t n, cap;
};

void folders_finish(struct folders *f);

/* Refuse if anybody but root, `own_uid` and those who may become root anyway can replace the
 * program `path`. `accounts` has lines of passwd and group, and may be NULL. The message
 * says how to mend it. */
int folders_check(const struct folders *f, const char *path, const char *accounts, long own_uid,
	struct err *e) WARN_UNUSED;

#endif

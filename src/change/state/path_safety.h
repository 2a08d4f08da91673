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

struct buf;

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

/* True if others than root own a folder, or may write in one: folders_check needs `accounts`. */
bool folders_need_accounts(const struct folders *f);
/* A script that prints the accounts and groups of the host, as getent(1) does. */
void folders_accounts_script(struct buf *script, const struct folders *f);

/* Refuse if anybody but root, `own_uid` and those who may become root anyway can replace the
 * program `path`. `accounts` is the output of that script, or NULL if it is not needed. The message
 * says how to mend it. */
int folders_check(const struct folders *f, const char *path, const char *accounts, long own_uid,
	struct err *e) WARN_UNUSED;

#endif

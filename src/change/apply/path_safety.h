/*
 * Who can replace a managed file, or a folder above it? Such a person could put a link there
 * between the moment when opsdeck looks and the moment when it acts. Works on its arguments alone:
 * no I/O.
 */
#ifndef OPSDECK_CHANGE_APPLY_PATH_SAFETY_H
#define OPSDECK_CHANGE_APPLY_PATH_SAFETY_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

struct buf;

struct folder {
	char *path;
	unsigned mode;
	long uid, gid;
	char *acl; /* as in struct tar_entry */
};

/* The folders above a file, "/" first. In a scratch directory only its own folder: commands run in
 * there. */
struct folders {
	struct folder *v;
	size_t n, cap;
};

void folders_finish(struct folders *f);

/* True if others than root own a folder, or may write in one: folders_check needs `accounts`. */
bool folders_need_accounts(const struct folders *f);
/* A script that prints the accounts and groups of the host, as getent(1) does. */
void folders_accounts_script(struct buf *script, const struct folders *f);

struct folders_who {
	const char *owner;    /* of the file, as planned: name or number */
	long file_uid;	      /* its owner now; -1 if it does not exist */
	const char *accounts; /* output of the script; NULL if not needed */
	long own_uid;	      /* opsdeck's own on this machine; 0 for other hosts */
	bool program; /* the file is run, not changed: the last of the folders is the file itself */
};
/* Refuse if anybody but root, the file's owner, and those who may become root anyway can replace
 * `path`. The message names the command that mends it. *by_owner: the owner can, and is not root.
 */
int folders_check(const struct folders *f, const char *path, const struct folders_who *who,
	bool *by_owner, struct err *e) WARN_UNUSED;

#endif

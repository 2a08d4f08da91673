/*
 * A managed file as it is on a host. An approval is valid only while the file stays the same.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_TARGET_H
#define OPSDECK_MODEL_PROPOSAL_TARGET_H

#include <stdbool.h>
#include <stddef.h>

#include "base/hash.h"

enum target_kind {
	TARGET_NONE, /* the step concerns no file */
	TARGET_ABSENT,
	TARGET_FILE,
	TARGET_OTHER,	/* link, folder, device: opsdeck does not replace it */
	TARGET_PACKAGE, /* `path` is its name; `hash` covers what apt would do */
};

struct target {
	enum target_kind kind;
	char *host;
	char *path;
	unsigned mode;
	long uid, gid;
	char hash[SHA256_HEX]; /* TARGET_FILE: of the content, see target_hash */
	char *attrs;	       /* its ACL and extended attributes, one a line; NULL if none */
	bool by_owner;	       /* its owner, who is not root, could replace it at any moment */
	char *what;	       /* TARGET_OTHER: its kind in words */
	char *content;	       /* NULL if secret or not a file */
	size_t content_len;
	/* In a managed folder: the file as a tar archive, to restore it. NULL elsewhere. */
	char *archive;
	size_t archive_len;
	char *upgrade; /* TARGET_PACKAGE: see change/apply/upgrade_facts.h */
};

void target_release(struct target *t);
/* Compare kind, content, mode, owner and attributes. If they differ, *why is the reason; caller
 * frees. */
bool target_same(const struct target *bound, const struct target *now, char **why);

#endif

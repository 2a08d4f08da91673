/*
 * Internals of src/io/git/: the libgit2 handle, error messages, and the update of the work tree.
 * The functions fail with the error codes listed in repo.h.
 */
#ifndef OPSDECK_IO_GIT_GIT_H
#define OPSDECK_IO_GIT_GIT_H

#include <stddef.h>

#include <git2.h>

#include "base/cleanup.h"
#include "base/err.h"
#include "io/git/repo.h"

DEFINE_CLEANUP(git_commit, git_commit_free)
DEFINE_CLEANUP(git_filter_list, git_filter_list_free)
DEFINE_CLEANUP(git_index, git_index_free)
DEFINE_CLEANUP(git_odb, git_odb_free)
DEFINE_CLEANUP(git_odb_object, git_odb_object_free)
DEFINE_CLEANUP(git_reference, git_reference_free)
DEFINE_CLEANUP(git_signature, git_signature_free)
DEFINE_CLEANUP(git_tree, git_tree_free)
DEFINE_CLEANUP(git_tree_entry, git_tree_entry_free)

#define INDEX_COPY "index.opsdeck" /* in the git directory, while the work tree is updated */

struct repo {
	git_repository *git;
	char *path;
	char *worktree; /* work tree path with a trailing slash; NULL in a bare repository */
};

/* ---- repo.c ---- */

/* Set `e` to the formatted message, followed by libgit2's last error. Returns -1. */
int git_fail(struct err *e, int rc, const char *fmt, ...) __attribute__((format(printf, 3, 4)));

int git_id(git_oid *out, const char *hex, struct err *e) WARN_UNUSED;
void git_hex(char out[REPO_ID_HEX], const git_oid *id);
/* Return a value from git's configuration, or NULL. Caller frees. */
char *git_setting(struct repo *r, const char *key);

/* Point a ref at an object, whatever it pointed at before. `log` is the text for the reflog. */
int git_set_ref(struct repo *r, const char *name, const git_oid *id, const char *log,
	struct err *e) WARN_UNUSED;

/* Look up a commit by its hex id. The caller frees *out. */
int git_commit_of(git_commit **out, struct repo *r, const char *commit, struct err *e) WARN_UNUSED;
/* Look up a commit's tree; the caller frees *out. If `commit` is NULL or "", *out is NULL. */
int git_tree_of(git_tree **out, struct repo *r, const char *commit, struct err *e) WARN_UNUSED;
/* Look up a path in a git tree. The caller frees *out, which is NULL if the path is missing. */
int git_entry_of(git_tree_entry **out, git_tree *tree, const char *path, struct err *e) WARN_UNUSED;

/* ---- read.c ---- */

/* Get a commit's directory `under` ("" = the top), or NULL. The caller frees *out. */
int git_dir_of(git_tree **out, struct repo *r, const char *commit, const char *under,
	struct err *e) WARN_UNUSED;

/* ---- tree.c ---- */

/* Apply the changes to the git tree `parent` (NULL = empty), and store the new tree and blobs. */
int git_build_tree(git_oid *out, struct repo *r, git_tree *parent,
	const struct repo_change *changes, size_t n, struct err *e) WARN_UNUSED;

/* ---- worktree.c ---- */

/* One path before and after a commit. */
struct path_update {
	const char *path;
	bool existed, exists;
	git_oid old, new;
	git_filemode_t mode;
};

/* Fail with ERR_CONFLICT or ERR_INPUT if the file has uncommitted changes or is unwritable. */
int worktree_check_clean(
	struct repo *r, git_index *index, const struct path_update *p, struct err *e) WARN_UNUSED;
/* ERR_BUSY if a git command holds index.lock. */
int worktree_check_lock(struct repo *r, struct err *e) WARN_UNUSED;
/* True if the path is a regular file, and none of its components is a symbolic link. */
bool worktree_has_file(struct repo *r, const char *path);

struct worktree; /* an update of the git work tree, which holds the index lock */

struct journal;

/* Lock the index, or fail with ERR_BUSY and *out = NULL. Free *out with worktree_free. */
int worktree_begin(
	struct worktree **out, struct repo *r, struct journal *j, struct err *e) WARN_UNUSED;
/* Update a file and its index entry to the committed version; else add the reason to `skipped`. */
void worktree_update(struct worktree *w, const struct path_update *p, struct strs *skipped);
int worktree_commit(struct worktree *w, struct err *e) WARN_UNUSED;
/* Release git's index lock. The index is unchanged unless worktree_commit was called. */
void worktree_free(struct worktree *w);
DEFINE_CLEANUP(struct worktree, worktree_free)

#endif

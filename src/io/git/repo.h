/*
 * Read and write the git repository (ops repo): read files of a commit, make a commit, and update
 * the index and work tree to match. This directory is the only user of libgit2. It runs no hook, no
 * filter and no program, and does not interpret the files.
 *
 * The functions fail with ERR_INPUT for an id that is not a git id, ERR_MISSING for a commit that
 * is not there, ERR_BUSY if git holds a lock, or as noted below. The caller frees a struct or an
 * array with the function declared beside it; after a failure it is empty.
 *
 * repo.c opens a repository, read.c reads commits, compare.c compares commits, commit.c creates
 * commits, worktree.c updates the user's files, and journal.c cleans up after a crash.
 */
#ifndef OPSDECK_IO_GIT_REPO_H
#define OPSDECK_IO_GIT_REPO_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"

struct repo;

#define REPO_ID_HEX 41 /* buffer size for a git commit or blob id in hex */

/* An author or committer. The struct owns its strings. */
struct repo_person {
	char *name, *email;
};
void repo_person_finish(struct repo_person *p);

/* One file to write or remove in a new commit. */
struct repo_change {
	const char *path; /* the file's normalized path, relative to the repository */
	const void *bytes;
	size_t len;
	bool remove;
};

/* Open the repository at `path`, with a work tree or bare. ERR_REFUSED unless the repository
 * belongs to the current user or to root. */
int repo_open(struct repo **out, const char *path, struct err *e) WARN_UNUSED;
void repo_close(struct repo *r);
/* Free the cached objects and close the packs, if possible. libgit2 holds even deleted packs open.
 */
void repo_reopen(struct repo *r);

/* Create a repository at `path` on branch main, or open the existing one. If there is no commit
 * yet, commit `files`; a file that already exists in the work tree is committed as it is.
 * *committed says whether there is a new commit. */
int repo_init(const char *path, const struct repo_change *files, size_t n, const char *message,
	int64_t at_ms, bool *committed, struct err *e) WARN_UNUSED;

/* Return whether `path` looks like the top of a repository, without opening it. */
bool repo_is_at(const char *path);

/* Fail if the index cannot be read, so that no commit can be made. */
int repo_check_index(struct repo *r, struct err *e) WARN_UNUSED;

const char *repo_worktree(const struct repo *r); /* the work tree's path; NULL if bare */

struct repo_head {
	char *branch;	       /* short branch name, such as "main" */
	char *ref;	       /* full branch name, such as "refs/heads/main" */
	char tip[REPO_ID_HEX]; /* id of the branch's last commit; "" if there is none */
};
/* The current branch. ERR_INPUT if HEAD is detached. */
int repo_head(struct repo *r, struct repo_head *out, struct err *e) WARN_UNUSED;
void repo_head_finish(struct repo_head *h);

/* ---- reading commits ---- */

/* Append a file of a commit to `out`. ERR_MISSING if there is none, ERR_INPUT if it is a link,
 * directory or submodule, ERR_LIMIT if it is longer than `max`. */
int repo_read(struct repo *r, const char *commit, const char *path, size_t max, struct buf *out,
	struct err *e) WARN_UNUSED;
/* The blob id of a file in a commit; "" if there is none. */
int repo_blob(struct repo *r, const char *commit, const char *path, char out[REPO_ID_HEX],
	struct err *e) WARN_UNUSED;

struct repo_entry {
	char *path;
	char id[REPO_ID_HEX];
	unsigned mode; /* git file mode: 0100644, 0100755, 0120000 or 0160000 */
};
/* List the files below `under` ("" = all), sorted by path. ERR_LIMIT past `max` files. */
int repo_list(struct repo *r, const char *commit, const char *under, size_t max,
	struct repo_entry **out, size_t *n, struct err *e) WARN_UNUSED;
/*
 * List the files that differ between the commits `from` (NULL or "" = empty) and `to`. A deleted
 * file has the id "" and the mode 0. ERR_INPUT if a directory is malformed.
 */
int repo_changes(struct repo *r, const char *from, const char *to, const char *under, size_t max,
	struct repo_entry **out, size_t *n, struct err *e) WARN_UNUSED;
/* Read the content of a file that repo_list or repo_changes returned. Fails like repo_read. */
int repo_read_entry(struct repo *r, const struct repo_entry *entry, size_t max, struct buf *out,
	struct err *e) WARN_UNUSED;
/* Add the names of the files and directories directly in `directory` ("" = the top). A missing
 * directory is empty. ERR_LIMIT if there are more than `max`. */
int repo_names(struct repo *r, const char *commit, const char *directory, size_t max,
	struct strs *out, struct err *e) WARN_UNUSED;
void repo_entries_free(struct repo_entry *v, size_t n);

struct repo_commit {
	char id[REPO_ID_HEX];
	char parent[REPO_ID_HEX]; /* id of the commit's first parent; "" if there is none */
	char *author;
	char *email;
	char *subject; /* first line of the commit message */
	char *body;    /* the commit message after the subject, including trailers */
	int64_t at_ms; /* the commit's author date */
};
/* The last `limit` commits up to `from`, newest first. */
int repo_log(struct repo *r, const char *from, size_t limit, struct repo_commit **out, size_t *n,
	struct err *e) WARN_UNUSED;
/* The same without `known`, which may be NULL, and its ancestors. */
int repo_log_after(struct repo *r, const char *from, const char *known, size_t limit,
	struct repo_commit **out, size_t *n, struct err *e) WARN_UNUSED;
/* Get a commit's first parent, or "" if it has none. */
int repo_parent(
	struct repo *r, const char *commit, char out[REPO_ID_HEX], struct err *e) WARN_UNUSED;
void repo_commits_free(struct repo_commit *v, size_t n);

struct repo_delta {
	char *path;
	char status; /* the file was Added, Modified or Deleted, or its Type changed: A, M, D, T */
	unsigned old_mode, new_mode;
	char *old, *new; /* the file's text before and after, NUL-terminated; NULL if absent */
	size_t old_len, new_len;
	bool old_left_out, new_left_out; /* true if the file's text was too large to load */
};
#define REPO_TEXT_MAX ((size_t)4 << 20)
/* Compare the files of two commits, sorted by path. `from` NULL or "" is an empty tree. Renames
 * are a deletion and an addition. ERR_LIMIT if the contents have more than 32 MiB in all. */
int repo_diff(struct repo *r, const char *from, const char *to, struct repo_delta **out, size_t *n,
	struct err *e) WARN_UNUSED;
void repo_deltas_free(struct repo_delta *v, size_t n);
/* Append the paths that differ between two commits, one per line. A hostile tree can be huge, so
 * stop when the output has `max` bytes or *budget is 0. Each tree entry read decrements *budget. */
int repo_changed_paths(struct repo *r, const char *from, const char *to, size_t max, size_t *budget,
	struct buf *out, struct err *e) WARN_UNUSED;
int repo_count_changes(
	struct repo *r, const char *from, const char *to, size_t *n, struct err *e) WARN_UNUSED;

/* Set *out to true if `commit` equals `ancestor` or is a descendant of `ancestor`. */
int repo_descends(struct repo *r, const char *commit, const char *ancestor, bool *out,
	struct err *e) WARN_UNUSED;
bool repo_has_commit(struct repo *r, const char *commit);

/* ---- remotes (the git program does the fetching and pushing) ---- */

/* Return the branch's remote (default "origin"), or NULL if it has none. Caller frees. */
char *repo_remote(struct repo *r, const char *branch);
/* Get the commit of the remote-tracking branch, or "" if there is none. */
void repo_remote_tip(struct repo *r, const char *remote, const char *branch, char out[REPO_ID_HEX]);
/* Update the remote-tracking branch after a push. */
int repo_set_remote_tip(struct repo *r, const char *remote, const char *branch, const char *commit,
	struct err *e) WARN_UNUSED;
/* Create a merge commit without moving any branch. The same parents always give the same id.
 * ERR_CONFLICT names a file that both sides changed. */
int repo_merge(struct repo *r, const char *ours, const char *theirs, char out[REPO_ID_HEX],
	struct err *e) WARN_UNUSED;

/* Point refs/opsdeck/accepted at a commit, to protect the commit from garbage collection. */
int repo_pin(struct repo *r, const char *commit, struct err *e) WARN_UNUSED;
/* Get the commit that refs/opsdeck/accepted points at, or "". */
void repo_pinned(struct repo *r, char out[REPO_ID_HEX]);

/* Record why all changes are frozen in the git ref refs/opsdeck/frozen; NULL deletes the ref.
 * ERR_BUSY if git holds a lock on that ref. */
int repo_set_frozen(struct repo *r, const char *why, struct err *e) WARN_UNUSED;
/* Return the reason for a freeze, or NULL. An unreadable ref counts as frozen. Caller frees. */
char *repo_frozen(struct repo *r);

/* List modified, staged and untracked files; with `paths`, only those at or below them. */
int repo_edits(
	struct repo *r, const struct strs *paths, struct strs *out, struct err *e) WARN_UNUSED;

/* Read user.name and user.email from the git config. ERR_MISSING names the missing setting. */
int repo_author(struct repo *r, struct repo_person *out, struct err *e) WARN_UNUSED;

/* ---- making a commit ---- */

/* Learn the id of a commit before the branch moves to it. A failure prevents the move. */
typedef int repo_announce_fn(void *arg, const char *commit, struct err *e);

struct repo_commit_spec {
	const char *ref;    /* full name of the branch, from repo_head */
	const char *parent; /* the expected tip of the branch; "" for the first commit */
	const struct repo_change *changes;
	size_t change_count;
	const struct repo_person *author, *committer;
	int64_t at_ms;
	const char *message; /* the commit message, in UTF-8 */
	/*
	 * To accept an existing commit, put its id in `take` and list the files that it changes.
	 * The branch is fast-forwarded to that commit, unless `merge` names a second parent: then a
	 * merge commit with the same tree is made.
	 */
	const char *take, *merge;
	/* The signed commit: the output of repo_unsigned plus a gpgsig header. Any other difference
	 * gives ERR_CONFLICT. NULL makes an unsigned commit. */
	const char *signed_commit;
	size_t signed_len;
	repo_announce_fn *announce; /* or NULL */
	void *announce_arg;
};

/* The raw git objects needed to sign a commit: the unsigned commit, the commit's tree, and the
 * parent commit. */
struct repo_unsigned {
	struct buf commit, tree, parent;
	struct buf merge; /* the second parent of a merge commit; otherwise empty */
};
void repo_unsigned_finish(struct repo_unsigned *u);
int repo_unsigned(struct repo *r, const struct repo_commit_spec *spec, struct repo_unsigned *out,
	struct err *e) WARN_UNUSED;
void repo_strip_signature(struct buf *out, const char *commit, size_t n);

/*
 * Check everything that could make repo_commit fail, and return the id of the tree it would commit.
 * ERR_CONFLICT if the branch has moved, is not checked out or is in a merge or rebase, or if a file
 * has uncommitted changes; ERR_BUSY if git holds index.lock; ERR_INPUT if a path leads through a
 * link or submodule, is .git, .gitmodules or .gitattributes, or if git's attributes (line ends,
 * filters) would change the contents.
 */
int repo_check_commit(struct repo *r, const struct repo_commit_spec *spec, char tree[REPO_ID_HEX],
	struct err *e) WARN_UNUSED;

/*
 * Make the commit and advance the branch. On failure nothing has changed: ERR_CONFLICT if the
 * branch has moved, ERR_BUSY if git holds a lock. Then update the changed files in index and work
 * tree; files with uncommitted changes stay, and are added to `skipped` as "PATH: why".
 */
int repo_commit(struct repo *r, const struct repo_commit_spec *spec, char id[REPO_ID_HEX],
	struct strs *skipped, struct err *e) WARN_UNUSED;

/* Update index and work tree for a commit whose repo_commit was interrupted. Does nothing if the
 * commit is no longer the tip of the branch. */
int repo_update_worktree(
	struct repo *r, const char *commit, struct strs *skipped, struct err *e) WARN_UNUSED;

/*
 * Clean up after an opsdeck that was killed while it wrote: remove its locks and temporary files,
 * and update index and work tree if it has moved the branch. Call this before any other write. It
 * also removes the locks of refs that a killed git has left, once they are ten minutes old.
 */
int repo_recover(struct repo *r, struct strs *skipped, struct err *e) WARN_UNUSED;

#endif

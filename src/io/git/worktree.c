#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "io/git/git.h"
#include "io/git/journal.h"

/* ---- file access that never follows symbolic links ---- */

enum type {
	TYPE_NONE, /* the path does not exist */
	TYPE_FILE,
	TYPE_LINK,  /* the path or one of its parent directories is a symbolic link */
	TYPE_REPO,  /* the path lies in another repository */
	TYPE_OTHER, /* a directory, or a file in place of a directory */
};

/* The directory that holds the last component of a path. */
struct parent {
	int fd;		  /* the open parent directory, or -1 if it cannot be opened */
	const char *name; /* the file's base name; points into the full path */
	enum type type;	  /* why the directory cannot be opened */
};

static int open_dir(int fd, const char *name, bool create)
{
	int flags = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
	int next = openat(fd, name, flags);

	if (next < 0 && errno == ENOENT && create &&
		(mkdirat(fd, name, 0777) == 0 || errno == EEXIST))
		next = openat(fd, name, flags);
	return next;
}

static struct parent open_parent(struct repo *r, const char *path, bool create)
{
	struct parent p = {.name = path, .type = TYPE_OTHER};
	const char *slash;
	struct stat st;

	p.fd = open(r->worktree, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	while (p.fd >= 0 && (slash = strchr(p.name, '/')) != NULL) {
		char *directory = xstrndup(p.name, (size_t)(slash - p.name));
		int next = open_dir(p.fd, directory, create);

		if (next < 0 && errno == ENOENT)
			p.type = TYPE_NONE;
		else if (next < 0 && fstatat(p.fd, directory, &st, AT_SYMLINK_NOFOLLOW) == 0 &&
			 S_ISLNK(st.st_mode))
			p.type = TYPE_LINK;
		free(directory);
		close(p.fd);
		p.fd = next;
		p.name = slash + 1;
		if (next >= 0 && fstatat(next, ".git", &st, AT_SYMLINK_NOFOLLOW) == 0) {
			close(next);
			p.fd = -1;
			p.type = TYPE_REPO;
		}
	}
	return p;
}

static enum type type_at(struct repo *r, const char *path)
{
	struct parent p = open_parent(r, path, false);
	struct stat st;
	int rc;

	if (p.fd < 0)
		return p.type;
	rc = fstatat(p.fd, p.name, &st, AT_SYMLINK_NOFOLLOW);
	close(p.fd);
	if (rc != 0)
		return errno == ENOENT ? TYPE_NONE : TYPE_OTHER;
	if (S_ISREG(st.st_mode))
		return TYPE_FILE;
	return S_ISLNK(st.st_mode) ? TYPE_LINK : TYPE_OTHER;
}

bool worktree_has_file(struct repo *r, const char *path)
{
	return type_at(r, path) == TYPE_FILE;
}

#define TEMP_NAME ".opsdeck.new"

/* Create the temporary file. For a symbolic link, `bytes` is the link's target. */
static int write_temp(int dir, const void *bytes, size_t n, git_filemode_t mode, struct err *e)
{
	int fd, errnum;

	if (unlinkat(dir, TEMP_NAME, 0) != 0 && errno != ENOENT)
		return err_sys(e, errno, "cannot remove an old %s", TEMP_NAME);
	if (mode == GIT_FILEMODE_LINK) {
		CLEANUP_FREE char *target = xstrndup(bytes, n);

		errnum = symlinkat(target, dir, TEMP_NAME) == 0 ? 0 : errno;
		return errnum == 0 ? 0 : err_sys(e, errnum, "cannot make the link");
	}
	fd = openat(dir, TEMP_NAME, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC,
		mode == GIT_FILEMODE_BLOB_EXECUTABLE ? 0777 : 0666);
	if (fd < 0)
		return err_sys(e, errno, "cannot write");
	errnum = file_write_all(fd, bytes, n) == 0 && fsync(fd) == 0 ? 0 : errno;
	close(fd);
	if (errnum == 0)
		return 0;
	unlinkat(dir, TEMP_NAME, 0);
	return err_sys(e, errnum, "cannot write");
}

/* Write a file or link atomically, creating its parent directories. */
static int write_file(struct repo *r, const struct path_update *u, struct err *e)
{
	struct parent p;
	git_blob *blob;
	int rc = git_blob_lookup(&blob, r->git, &u->new);

	if (rc != 0)
		return git_fail(e, rc, "cannot read the file from git");
	p = open_parent(r, u->path, true);
	if (p.fd < 0) {
		git_blob_free(blob);
		return err_set(e, ERR_FAIL, "cannot open the file's directory");
	}
	rc = write_temp(
		p.fd, git_blob_rawcontent(blob), (size_t)git_blob_rawsize(blob), u->mode, e);
	git_blob_free(blob);
	if (rc == 0 && renameat(p.fd, TEMP_NAME, p.fd, p.name) != 0) {
		rc = err_sys(e, errno, "cannot replace the file");
		unlinkat(p.fd, TEMP_NAME, 0);
	}
	close(p.fd);
	return rc;
}

/* Remove the directories above a path that are empty now, as git does. */
static void remove_empty_dirs(struct repo *r, const char *path)
{
	CLEANUP_FREE char *directory = xstrdup(path);
	char *slash;

	while ((slash = strrchr(directory, '/')) != NULL) {
		struct parent p;
		int rc;

		*slash = '\0';
		p = open_parent(r, directory, false);
		if (p.fd < 0)
			break;
		rc = unlinkat(p.fd, p.name, AT_REMOVEDIR);
		close(p.fd);
		if (rc != 0)
			break;
	}
}

static int remove_file(struct repo *r, const char *path, struct err *e)
{
	struct parent p = open_parent(r, path, false);
	int rc = 0;

	if (p.fd < 0)
		return p.type == TYPE_NONE
			       ? 0
			       : err_set(e, ERR_FAIL, "cannot open the file's directory");
	if (unlinkat(p.fd, p.name, 0) != 0 && errno != ENOENT)
		rc = err_sys(e, errno, "cannot remove the file");
	close(p.fd);
	if (rc == 0)
		remove_empty_dirs(r, path);
	return rc;
}

/* ---- uncommitted changes ---- */

/* Whether git would see the file as unmodified. */
static bool is_blob(struct repo *r, const char *path, const git_oid *id)
{
	CLEANUP_FREE char *full = xasprintf("%s%s", r->worktree, path);
	git_oid now;
	int rc = git_repository_hashfile(&now, r->git, full, GIT_OBJECT_BLOB, path);

	return rc == 0 && git_oid_equal(&now, id);
}

/* Whether git would see the symbolic link as unmodified. */
static bool is_link(struct repo *r, const char *path, const git_oid *id)
{
	struct parent p = open_parent(r, path, false);
	char target[4096];
	git_oid now;
	ssize_t n;

	if (p.fd < 0)
		return false;
	n = readlinkat(p.fd, p.name, target, sizeof target);
	close(p.fd);
	return n >= 0 && git_odb_hash(&now, target, (size_t)n, GIT_OBJECT_BLOB) == 0 &&
	       git_oid_equal(&now, id);
}

/* True if the git index entry has this blob id or, if `exists` is false, is absent. */
static bool entry_is(const git_index_entry *entry, bool exists, const git_oid *id)
{
	return exists ? entry != NULL && git_oid_equal(&entry->id, id) : entry == NULL;
}

/* True if a sparse checkout leaves this file out of the work tree. */
static bool is_sparse(const git_index_entry *entry)
{
	return entry != NULL && (entry->flags_extended & GIT_INDEX_ENTRY_SKIP_WORKTREE) != 0;
}

/* True if git's index has a directory at this file's path, or a file at a parent's path. */
static bool is_blocked_in_index(git_index *index, const char *path)
{
	CLEANUP_FREE char *text = xasprintf("%s/", path);
	char *slash = text;
	size_t at;
	bool blocked = git_index_find_prefix(&at, index, text) == 0;

	text[strlen(text) - 1] = '\0';
	while (!blocked && (slash = strchr(slash, '/')) != NULL) {
		*slash = '\0';
		blocked = git_index_get_bypath(index, text, 0) != NULL;
		*slash++ = '/';
	}
	return blocked;
}

int worktree_check_clean(
	struct repo *r, git_index *index, const struct path_update *p, struct err *e)
{
	const git_index_entry *entry = git_index_get_bypath(index, p->path, 0);

	if (!entry_is(entry, p->existed, &p->old) || is_blocked_in_index(index, p->path))
		return err_set(e, ERR_CONFLICT, "%s is staged: commit or unstage it", p->path);
	switch (type_at(r, p->path)) {
	case TYPE_LINK:
		return err_set(
			e, ERR_INPUT, "%s leads through a symbolic link in the work tree", p->path);
	case TYPE_REPO:
		return err_set(
			e, ERR_INPUT, "%s lies in another repository in the work tree", p->path);
	case TYPE_OTHER:
		return err_set(e, ERR_CONFLICT,
			"cannot write %s: a directory or file of the work tree is in the way",
			p->path);
	case TYPE_NONE:
		if (!p->existed || is_sparse(entry))
			return 0;
		return err_set(
			e, ERR_CONFLICT, "%s is deleted in the work tree: restore it", p->path);
	case TYPE_FILE:
		break;
	}
	if (!p->existed && !(p->exists && is_blob(r, p->path, &p->new)))
		return err_set(e, ERR_CONFLICT,
			"%s is in the work tree but not in git: move it away", p->path);
	if (p->existed && !is_blob(r, p->path, &p->old) &&
		!(p->exists && is_blob(r, p->path, &p->new)))
		return err_set(e, ERR_CONFLICT,
			"%s is edited in the work tree: commit or restore it", p->path);
	return 0;
}

/* ---- the lock and the copy of the index ---- */

/* libgit2 can only write an index under a lock that it takes and releases itself. To hold the lock
 * over the whole commit, we take the lock ourselves and let libgit2 write a copy of the index. */
struct worktree {
	struct repo *r;
	char *index_path, *lock_path, *copy_path;
	bool locked;
	git_index *index;
	git_index_time mtime; /* modification time of the original index */
};

#define INDEX_MAX ((size_t)256 << 20)

static int fail_locked(const char *lock, struct err *e)
{
	return err_set(e, ERR_BUSY,
		"git is busy in this repository: %s exists; if no git command runs, remove it",
		lock);
}

int worktree_check_lock(struct repo *r, struct err *e)
{
	CLEANUP_FREE char *lock = xasprintf("%sindex.lock", git_repository_path(r->git));

	return file_exists(lock) ? fail_locked(lock, e) : 0;
}

static int take_lock(struct worktree *w, struct err *e)
{
	int fd = open(w->lock_path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);

	if (fd < 0)
		return errno == EEXIST ? fail_locked(w->lock_path, e)
				       : err_sys(e, errno, "cannot create %s", w->lock_path);
	w->locked = true;
	close(fd);
	return 0;
}

static int copy_index(struct worktree *w, struct err *e)
{
	CLEANUP(buf_finish) struct buf b = {0};
	struct stat st;
	int fd, errnum;

	if (stat(w->index_path, &st) != 0)
		return 0; /* a new repository has no index */
	w->mtime.seconds = (int32_t)st.st_mtim.tv_sec;
	w->mtime.nanoseconds = (uint32_t)st.st_mtim.tv_nsec;
	buf_init(&b, INDEX_MAX);
	if (file_read(&b, w->index_path, INDEX_MAX, e) != 0)
		return -1;
	fd = open(w->copy_path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, st.st_mode & 0777);
	errnum = fd >= 0 && file_write_all(fd, b.data, b.len) == 0 ? 0 : errno;
	if (fd >= 0)
		close(fd);
	return errnum == 0 ? 0 : err_sys(e, errnum, "cannot write %s", w->copy_path);
}

/* Avoid the "racy git" problem: rewriting the index makes it newer, which could hide an edit made
 * just after a file was staged. So clear the recorded size of entries as new as the index, which
 * makes git compare those files by content. */
static int clear_racy_sizes(struct worktree *w)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < git_index_entrycount(w->index); i++) {
		const git_index_entry *entry = git_index_get_byindex(w->index, i);
		git_index_entry copy = *entry;

		if (entry->mtime.seconds < w->mtime.seconds ||
			(entry->mtime.seconds == w->mtime.seconds &&
				entry->mtime.nanoseconds < w->mtime.nanoseconds) ||
			GIT_INDEX_ENTRY_STAGE(entry) != 0 || entry->file_size == 0)
			continue;
		copy.file_size = 0;
		copy.path = xstrdup(entry->path);
		rc = git_index_add(w->index, &copy);
		free((char *)copy.path);
	}
	return rc;
}

int worktree_begin(struct worktree **out, struct repo *r, struct journal *j, struct err *e)
{
	CLEANUP(worktree_freep) struct worktree *w = xcalloc(1, sizeof *w);
	const char *git = git_repository_path(r->git);
	int rc;

	*out = NULL;
	w->r = r;
	w->index_path = xasprintf("%sindex", git);
	w->lock_path = xasprintf("%sindex.lock", git);
	w->copy_path = xasprintf("%s" INDEX_COPY, git);
	/* Do not note the lock of a running git command as ours. */
	if (worktree_check_lock(r, e) != 0)
		return -1;
	journal_note_lock(j, "index");
	if (take_lock(w, e) != 0 || copy_index(w, e) != 0)
		return -1;
	rc = git_index_open(&w->index, w->copy_path);
	if (rc == 0)
		rc = clear_racy_sizes(w);
	if (rc != 0)
		return git_fail(e, rc, "cannot read the index of %s", r->path);
	*out = TAKE(w);
	return 0;
}

int worktree_commit(struct worktree *w, struct err *e)
{
	int rc = git_index_write(w->index);

	if (rc != 0)
		return git_fail(e, rc, "cannot write the index of %s", w->r->path);
	if (rename(w->copy_path, w->index_path) != 0)
		return err_sys(e, errno, "cannot replace the index of %s", w->r->path);
	return 0;
}

void worktree_free(struct worktree *w)
{
	if (w == NULL)
		return;
	git_index_free(w->index);
	if (w->locked) {
		unlink(w->copy_path);
		unlink(w->lock_path);
	}
	free(w->index_path);
	free(w->lock_path);
	free(w->copy_path);
	free(w);
}

/* ---- updating a path ---- */

static void add_skipped(struct strs *skipped, const struct path_update *p, const char *why)
{
	strs_addf(skipped, "%s: %s", p->path, why);
}

/* True if the file is missing, or matches its version from before or after the commit. */
static bool is_unchanged(struct repo *r, const struct path_update *p)
{
	enum type type = type_at(r, p->path);
	bool (*is)(struct repo *, const char *, const git_oid *) =
		type == TYPE_LINK ? is_link : is_blob;

	if (type != TYPE_FILE && type != TYPE_LINK)
		return type == TYPE_NONE;
	return (p->existed && is(r, p->path, &p->old)) || (p->exists && is(r, p->path, &p->new));
}

/* Bring a file in the work tree to the committed version. Return true on success. */
static bool update_file(struct worktree *w, const struct path_update *p, struct strs *skipped)
{
	struct err e = {0};
	int rc;

	if (p->exists && p->mode == GIT_FILEMODE_COMMIT) {
		add_skipped(skipped, p, "is a submodule, not updated");
		return false;
	}
	if (!is_unchanged(w->r, p)) {
		add_skipped(skipped, p, "has uncommitted changes, not updated");
		return false;
	}
	rc = p->exists ? write_file(w->r, p, &e) : remove_file(w->r, p->path, &e);
	if (rc != 0)
		add_skipped(skipped, p, e.msg);
	return rc == 0;
}

/* Record the file's size and times in the index, so that `git status` need not read the file. */
static void set_stat(git_index_entry *entry, struct repo *r)
{
	CLEANUP_FREE char *full = xasprintf("%s%s", r->worktree, entry->path);
	struct stat st;

	if (lstat(full, &st) == 0) {
		entry->ctime.seconds = (int32_t)st.st_ctim.tv_sec;
		entry->ctime.nanoseconds = (uint32_t)st.st_ctim.tv_nsec;
		entry->mtime.seconds = (int32_t)st.st_mtim.tv_sec;
		entry->mtime.nanoseconds = (uint32_t)st.st_mtim.tv_nsec;
		entry->dev = (uint32_t)st.st_dev;
		entry->ino = (uint32_t)st.st_ino;
		entry->uid = st.st_uid;
		entry->gid = st.st_gid;
		entry->file_size = (uint32_t)st.st_size;
	}
}

static int update_entry(
	struct worktree *w, const struct path_update *p, bool sparse, bool file_updated)
{
	git_index_entry entry = {.path = p->path, .mode = p->mode, .id = p->new};

	if (!p->exists)
		return git_index_get_bypath(w->index, p->path, 0) == NULL
			       ? 0
			       : git_index_remove(w->index, p->path, 0);
	if (sparse) {
		entry.flags_extended = GIT_INDEX_ENTRY_SKIP_WORKTREE;
		entry.flags = GIT_INDEX_ENTRY_EXTENDED;
	} else if (file_updated) {
		set_stat(&entry, w->r);
	}
	return git_index_add(w->index, &entry);
}

void worktree_update(struct worktree *w, const struct path_update *p, struct strs *skipped)
{
	const git_index_entry *entry = git_index_get_bypath(w->index, p->path, 0);
	bool sparse;

	/* Keep the user's staged changes. After an interruption, ours may already be staged. */
	if (!entry_is(entry, p->exists, &p->new) &&
		(!entry_is(entry, p->existed, &p->old) || is_blocked_in_index(w->index, p->path))) {
		add_skipped(skipped, p, "has staged changes, not updated");
		return;
	}
	sparse = is_sparse(entry);
	/* Updating the index also rejects forbidden paths, such as .git/hooks/x. */
	if (update_entry(w, p, sparse, false) != 0)
		add_skipped(skipped, p, "cannot update the index");
	else if (!sparse && update_file(w, p, skipped) && p->exists &&
		 update_entry(w, p, false, true) != 0)
		add_skipped(skipped, p, "cannot update the index");
}

#include "config.h"

#include <string.h>
#include <strings.h>

#include "base/file.h"
#include "base/mem.h"
#include "io/git/git.h"

/* File names that must not be written, because they control git itself. */
static const char *const reserved[] = {".git", "git~1", ".gitmodules", ".gitattributes"};

static bool is_reserved(const char *name, size_t n)
{
	for (size_t i = 0; i < sizeof reserved / sizeof reserved[0]; i++)
		if (strlen(reserved[i]) == n && strncasecmp(name, reserved[i], n) == 0)
			return true;
	return false;
}

static const char *describe_mode(git_filemode_t mode)
{
	switch (mode) {
	case GIT_FILEMODE_LINK:
		return "a symbolic link";
	case GIT_FILEMODE_COMMIT:
		return "a submodule";
	case GIT_FILEMODE_TREE:
		return "a directory";
	case GIT_FILEMODE_UNREADABLE:
	case GIT_FILEMODE_BLOB:
	case GIT_FILEMODE_BLOB_EXECUTABLE:
		break;
	}
	return "a file";
}

/* Fail if a path component has the wrong type. Parents must be directories, the last a file. */
static int check_part(
	git_tree *parent, const char *path, const char *part, bool last, struct err *e)
{
	git_tree_entry *entry;
	git_filemode_t mode;

	if (git_entry_of(&entry, parent, part, e) != 0)
		return -1;
	if (entry == NULL)
		return 0;
	mode = git_tree_entry_filemode(entry);
	git_tree_entry_free(entry);
	if (last ? mode == GIT_FILEMODE_BLOB || mode == GIT_FILEMODE_BLOB_EXECUTABLE
		 : mode == GIT_FILEMODE_TREE)
		return 0;
	return err_set(e, ERR_INPUT, "cannot write %s: %s is %s", path, part, describe_mode(mode));
}

static int check_path(git_tree *parent, const char *path, struct err *e)
{
	const char *p = path;

	if (!path_is_clean_relative(path))
		return err_set(e, ERR_INPUT, "not a clean relative path: %s", path);
	for (;;) {
		size_t n = strcspn(p, "/");
		bool last = p[n] == '\0';
		CLEANUP_FREE char *part = NULL;
		int rc;

		if (is_reserved(p, n))
			return err_set(e, ERR_INPUT,
				"cannot write %s: %.*s controls git, so opsdeck never changes it",
				path, (int)n, p);
		part = xstrndup(path, (size_t)(p + n - path));
		rc = check_part(parent, path, part, last, e);
		if (rc != 0 || last)
			return rc;
		p += n + 1;
	}
}

static int make_update(git_tree_update *out, struct repo *r, git_tree *parent,
	const struct repo_change *c, struct err *e)
{
	CLEANUP(git_tree_entry_freep) git_tree_entry *old = NULL;
	int rc;

	if (check_path(parent, c->path, e) != 0 || git_entry_of(&old, parent, c->path, e) != 0)
		return -1;
	if (old == NULL && c->remove)
		return err_set(e, ERR_INPUT, "cannot remove %s: it is not in the commit", c->path);
	*out = (git_tree_update){
		.action = c->remove ? GIT_TREE_UPDATE_REMOVE : GIT_TREE_UPDATE_UPSERT,
		.filemode = old != NULL ? git_tree_entry_filemode(old) : GIT_FILEMODE_BLOB,
		.path = c->path};
	if (c->remove)
		return 0;
	rc = git_blob_create_from_buffer(&out->id, r->git, c->len > 0 ? c->bytes : "", c->len);
	return rc == 0 ? 0 : git_fail(e, rc, "%s", c->path);
}

/* Refuse a commit that changes a path twice, or changes both "a" and "a/b". */
static int check_distinct(const struct repo_change *changes, size_t n, struct err *e)
{
	for (size_t k = 0; k < n; k++) {
		size_t len = strlen(changes[k].path);

		for (size_t i = 0; i < n; i++)
			if (i != k && strncmp(changes[i].path, changes[k].path, len) == 0 &&
				(changes[i].path[len] == '\0' || changes[i].path[len] == '/'))
				return err_set(e, ERR_INPUT, "cannot write both %s and %s",
					changes[k].path, changes[i].path);
	}
	return 0;
}

int git_build_tree(git_oid *out, struct repo *r, git_tree *parent,
	const struct repo_change *changes, size_t n, struct err *e)
{
	CLEANUP_FREE git_tree_update *updates = xcalloc(n + 1, sizeof *updates);
	int rc;

	if (check_distinct(changes, n, e) != 0)
		return -1;
	for (size_t i = 0; i < n; i++)
		if (make_update(&updates[i], r, parent, &changes[i], e) != 0)
			return -1;
	rc = git_tree_create_updated(out, r->git, parent, n, updates);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot write the tree");
}

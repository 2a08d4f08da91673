#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "io/git/git.h"

#define NOT_A_FILE "not an ordinary file, but a link, directory or submodule"

static int object_size(struct repo *r, const git_oid *id, size_t *size, struct err *e)
{
	CLEANUP(git_odb_freep) git_odb *odb = NULL;
	git_object_t type;
	int rc = git_repository_odb(&odb, r->git);

	if (rc != 0)
		return git_fail(e, rc, "cannot read git objects");
	rc = git_odb_read_header(size, &type, odb, id);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot read a git object");
}

static int read_blob(struct repo *r, const git_oid *id, size_t max, struct buf *out, struct err *e)
{
	git_blob *blob;
	size_t size;
	int rc;

	if (object_size(r, id, &size, e) != 0)
		return -1;
	if (size > max)
		return err_set(e, ERR_LIMIT, "the file is too large: %zu bytes, the limit is %zu",
			size, max);
	rc = git_blob_lookup(&blob, r->git, id);
	if (rc != 0)
		return git_fail(e, rc, "cannot read a file from git");
	buf_add(out, git_blob_rawcontent(blob), size);
	git_blob_free(blob);
	return out->overflow ? err_set(e, ERR_LIMIT, "the file in git is too large to be read") : 0;
}

static int is_file(git_filemode_t mode)
{
	return mode == GIT_FILEMODE_BLOB || mode == GIT_FILEMODE_BLOB_EXECUTABLE;
}

/* Find a path in a commit. The caller frees *out, which is NULL if the path is missing. */
static int find_entry(
	git_tree_entry **out, struct repo *r, const char *commit, const char *path, struct err *e)
{
	CLEANUP(git_tree_freep) git_tree *tree = NULL;

	*out = NULL;
	if (!path_is_clean_relative(path))
		return err_set(e, ERR_INPUT, "not a clean relative path: %s", path);
	if (git_tree_of(&tree, r, commit, e) != 0)
		return -1;
	return git_entry_of(out, tree, path, e);
}

int repo_read(struct repo *r, const char *commit, const char *path, size_t max, struct buf *out,
	struct err *e)
{
	CLEANUP(git_tree_entry_freep) git_tree_entry *entry = NULL;
	int rc;

	if (find_entry(&entry, r, commit, path, e) != 0)
		return -1;
	if (entry == NULL)
		return err_set(e, ERR_MISSING, "no %s in commit %.12s", path, commit);
	if (is_file(git_tree_entry_filemode(entry)))
		rc = read_blob(r, git_tree_entry_id(entry), max, out, e);
	else
		rc = err_set(e, ERR_INPUT, NOT_A_FILE);
	return rc == 0 ? 0 : err_prefix(e, "%s", path);
}

int repo_read_entry(
	struct repo *r, const struct repo_entry *entry, size_t max, struct buf *out, struct err *e)
{
	git_oid id;

	if (!is_file(entry->mode))
		return err_set(e, ERR_INPUT, NOT_A_FILE);
	return git_id(&id, entry->id, e) != 0 ? -1 : read_blob(r, &id, max, out, e);
}

int repo_blob(
	struct repo *r, const char *commit, const char *path, char out[REPO_ID_HEX], struct err *e)
{
	CLEANUP(git_tree_entry_freep) git_tree_entry *entry = NULL;
	int rc = find_entry(&entry, r, commit, path, e);

	out[0] = '\0';
	if (entry != NULL && git_tree_entry_type(entry) == GIT_OBJECT_BLOB)
		git_hex(out, git_tree_entry_id(entry));
	return rc;
}

int git_dir_of(git_tree **out, struct repo *r, const char *commit, const char *under, struct err *e)
{
	CLEANUP(git_tree_entry_freep) git_tree_entry *entry = NULL;
	int rc = 0;

	*out = NULL;
	if (under[0] == '\0' || str_empty(commit))
		return git_tree_of(out, r, commit, e);
	if (find_entry(&entry, r, commit, under, e) != 0)
		return -1;
	if (entry != NULL && git_tree_entry_type(entry) == GIT_OBJECT_TREE)
		rc = git_tree_lookup(out, r->git, git_tree_entry_id(entry));
	return rc == 0 ? 0 : git_fail(e, rc, "%s", under);
}

int repo_names(struct repo *r, const char *commit, const char *directory, size_t max,
	struct strs *out, struct err *e)
{
	git_tree *tree;
	size_t n;

	if (git_dir_of(&tree, r, commit, directory, e) != 0)
		return -1;
	n = tree == NULL ? 0 : git_tree_entrycount(tree);
	for (size_t i = 0; n <= max && i < n; i++)
		strs_add(out, git_tree_entry_name(git_tree_entry_byindex(tree, i)));
	git_tree_free(tree);
	return n > max ? err_set(e, ERR_LIMIT, "the commit has more than %zu files in %s/", max,
				 directory)
		       : 0;
}

static void fill_commit(struct repo_commit *out, const git_commit *c)
{
	const char *message = git_commit_message(c), *end;
	const git_signature *author = git_commit_author(c);

	while (*message == '\n')
		message++;
	end = strchr(message, '\n');
	git_hex(out->id, git_commit_id(c));
	out->parent[0] = '\0';
	if (git_commit_parentcount(c))
		git_hex(out->parent, git_commit_parent_id(c, 0));
	out->author = xstrdup(author->name);
	out->email = xstrdup(author->email);
	out->at_ms = (int64_t)author->when.time * 1000;
	out->subject = end == NULL ? xstrdup(message) : xstrndup(message, (size_t)(end - message));
	while (end != NULL && *end == '\n')
		end++;
	out->body = xstrdup(end != NULL ? end : "");
}

int repo_parent(struct repo *r, const char *commit, char out[REPO_ID_HEX], struct err *e)
{
	git_commit *c;

	out[0] = '\0';
	if (git_commit_of(&c, r, commit, e) != 0)
		return -1;
	if (git_commit_parentcount(c))
		git_hex(out, git_commit_parent_id(c, 0));
	git_commit_free(c);
	return 0;
}

int repo_log(struct repo *r, const char *from, size_t limit, struct repo_commit **out, size_t *n,
	struct err *e)
{
	return repo_log_after(r, from, NULL, limit, out, n, e);
}

int repo_log_after(struct repo *r, const char *from, const char *known, size_t limit,
	struct repo_commit **out, size_t *n, struct err *e)
{
	git_revwalk *walk = NULL;
	git_commit *c;
	git_oid id, hidden;
	size_t cap = 0;
	int rc;

	*out = NULL;
	*n = 0;
	if (git_id(&id, from, e) != 0 || (known && git_id(&hidden, known, e) != 0))
		return -1;
	rc = git_revwalk_new(&walk, r->git);
	if (rc == 0)
		rc = git_revwalk_push(walk, &id);
	if (rc == 0 && known)
		rc = git_revwalk_hide(walk, &hidden);
	if (rc == 0)
		rc = git_revwalk_sorting(walk, GIT_SORT_TOPOLOGICAL | GIT_SORT_TIME);
	while (rc == 0 && *n < limit && (rc = git_revwalk_next(&id, walk)) == 0) {
		rc = git_commit_lookup(&c, r->git, &id);
		if (rc != 0)
			break;
		fill_commit(ARR_ADD(*out, *n, cap), c);
		git_commit_free(c);
	}
	git_revwalk_free(walk);
	if (rc == 0 || rc == GIT_ITEROVER)
		return 0;
	git_fail(e, rc, "cannot read the log from %s", from);
	repo_commits_free(*out, *n);
	*out = NULL;
	*n = 0;
	return -1;
}

void repo_commits_free(struct repo_commit *v, size_t n)
{
	size_t i;

	for (i = 0; i < n; i++) {
		free(v[i].author);
		free(v[i].email);
		free(v[i].subject);
		free(v[i].body);
	}
	free(v);
}

int repo_descends(
	struct repo *r, const char *commit, const char *ancestor, bool *out, struct err *e)
{
	git_oid a, b;
	int rc;

	*out = false;
	if (git_id(&a, commit, e) != 0 || git_id(&b, ancestor, e) != 0)
		return -1;
	rc = git_oid_equal(&a, &b) ? 1 : git_graph_descendant_of(r->git, &a, &b);
	if (rc < 0)
		return git_fail(e, rc, "cannot find the ancestors of %s", commit);
	*out = rc == 1;
	return 0;
}

bool repo_has_commit(struct repo *r, const char *commit)
{
	git_commit *c;

	if (git_commit_of(&c, r, commit, NULL) != 0)
		return false;
	git_commit_free(c);
	return true;
}

int repo_edits(struct repo *r, const struct strs *paths, struct strs *out, struct err *e)
{
	git_status_options opts;
	git_status_list *list;
	size_t i;
	int rc;

	if (r->worktree == NULL)
		return 0;
	git_status_options_init(&opts, GIT_STATUS_OPTIONS_VERSION);
	opts.show = GIT_STATUS_SHOW_INDEX_AND_WORKDIR;
	opts.flags = GIT_STATUS_OPT_INCLUDE_UNTRACKED | GIT_STATUS_OPT_RECURSE_UNTRACKED_DIRS |
		     GIT_STATUS_OPT_EXCLUDE_SUBMODULES;
	if (paths != NULL) {
		opts.flags |= GIT_STATUS_OPT_DISABLE_PATHSPEC_MATCH;
		opts.pathspec = (git_strarray){paths->v, paths->n};
	}
	rc = git_status_list_new(&list, r->git, &opts);
	if (rc != 0)
		return git_fail(e, rc, "cannot read the work tree of %s", r->path);
	for (i = 0; i < git_status_list_entrycount(list); i++) {
		const git_status_entry *s = git_status_byindex(list, i);
		const git_diff_delta *d =
			s->index_to_workdir != NULL ? s->index_to_workdir : s->head_to_index;

		if (d != NULL)
			strs_add(out,
				d->new_file.path != NULL ? d->new_file.path : d->old_file.path);
	}
	git_status_list_free(list);
	return 0;
}

#include "config.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "port/repo/git.h"

static int object_size(struct repo *r, const git_oid *id, size_t *size, struct err *e)
{
	git_odb *odb;
	git_object_t type;
	int rc = git_repository_odb(&odb, r->git);

	if (rc != 0)
		return git_fail(e, rc, "cannot read objects");
	rc = git_odb_read_header(size, &type, odb, id);
	git_odb_free(odb);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot read an object");
}

/* Append a blob to `out`. */
static int read_blob(struct repo *r, const git_oid *id, size_t max, struct buf *out, struct err *e)
{
	git_blob *blob;
	size_t size;
	int rc;

	if (object_size(r, id, &size, e) != 0)
		return -1;
	if (size > max)
		return err_set(e, ERR_LIMIT, "too large: %zu bytes, the limit is %zu", size, max);
	rc = git_blob_lookup(&blob, r->git, id);
	if (rc != 0)
		return git_fail(e, rc, "cannot read a file");
	buf_add(out, git_blob_rawcontent(blob), size);
	git_blob_free(blob);
	return out->overflow ? err_set(e, ERR_LIMIT, "too large") : 0;
}

static int is_file(git_filemode_t mode)
{
	return mode == GIT_FILEMODE_BLOB || mode == GIT_FILEMODE_BLOB_EXECUTABLE;
}

/* Find a path in a commit; *out is NULL if there is none. The caller frees it. */
static int find_entry(
	git_tree_entry **out, struct repo *r, const char *commit, const char *path, struct err *e)
{
	git_tree *tree;
	int rc;

	*out = NULL;
	if (!path_is_clean_relative(path))
		return err_set(e, ERR_INPUT, "not a clean relative path: %s", path);
	if (git_tree_of(&tree, r, commit, e) != 0)
		return -1;
	rc = git_entry_of(out, tree, path, e);
	git_tree_free(tree);
	return rc;
}

int repo_read(struct repo *r, const char *commit, const char *path, size_t max, struct buf *out,
	struct err *e)
{
	git_tree_entry *entry;
	int rc;

	if (find_entry(&entry, r, commit, path, e) != 0)
		return -1;
	if (entry == NULL)
		return err_set(e, ERR_MISSING, "no %s in commit %.12s", path, commit);
	if (is_file(git_tree_entry_filemode(entry)))
		rc = read_blob(r, git_tree_entry_id(entry), max, out, e);
	else
		rc = err_set(e, ERR_INPUT, "not an ordinary file, but a link, folder or submodule");
	git_tree_entry_free(entry);
	return rc == 0 ? 0 : err_prefix(e, "%s", path);
}

int repo_blob(
	struct repo *r, const char *commit, const char *path, char out[REPO_ID_HEX], struct err *e)
{
	git_tree_entry *entry;
	int rc = find_entry(&entry, r, commit, path, e);

	out[0] = '\0';
	if (entry != NULL && git_tree_entry_type(entry) == GIT_OBJECT_BLOB)
		git_hex(out, git_tree_entry_id(entry));
	git_tree_entry_free(entry);
	return rc;
}

struct listing {
	struct repo *r;
	const char *under;
	struct repo_entry *v;
	size_t n, cap, max;
	struct err *e;
};

static int list_one(const char *root, const git_tree_entry *entry, void *arg)
{
	struct listing *l = arg;
	struct repo_entry *row;
	size_t size = 0;

	if (git_tree_entry_type(entry) == GIT_OBJECT_TREE)
		return 0;
	if (l->n >= l->max) {
		err_set(l->e, ERR_LIMIT, "more than %zu files below %s", l->max,
			l->under[0] != '\0' ? l->under : "the top");
		return -1;
	}
	if (git_tree_entry_type(entry) == GIT_OBJECT_BLOB &&
		object_size(l->r, git_tree_entry_id(entry), &size, l->e) != 0)
		return -1;
	row = ARR_ADD(l->v, l->n, l->cap);
	row->path = xasprintf("%s%s%s%s", l->under, l->under[0] != '\0' ? "/" : "", root,
		git_tree_entry_name(entry));
	git_hex(row->id, git_tree_entry_id(entry));
	row->mode = git_tree_entry_filemode(entry);
	row->size = size;
	return 0;
}

/* The folder `under` of a commit; *out is NULL if there is none. */
static int find_folder(
	git_tree **out, struct repo *r, const char *commit, const char *under, struct err *e)
{
	git_tree_entry *entry;
	int rc = 0;

	*out = NULL;
	if (under[0] == '\0')
		return git_tree_of(out, r, commit, e);
	if (find_entry(&entry, r, commit, under, e) != 0)
		return -1;
	if (entry != NULL && git_tree_entry_type(entry) == GIT_OBJECT_TREE)
		rc = git_tree_lookup(out, r->git, git_tree_entry_id(entry));
	git_tree_entry_free(entry);
	return rc == 0 ? 0 : git_fail(e, rc, "%s", under);
}

int repo_list(struct repo *r, const char *commit, const char *under, size_t max,
	struct repo_entry **out, size_t *n, struct err *e)
{
	struct err why = {0};
	struct listing l = {.r = r, .under = under, .max = max, .e = &why};
	git_tree *tree;
	int rc;

	*out = NULL;
	*n = 0;
	if (find_folder(&tree, r, commit, under, e) != 0)
		return -1;
	rc = tree == NULL ? 0 : git_tree_walk(tree, GIT_TREEWALK_PRE, list_one, &l);
	git_tree_free(tree);
	if (rc != 0) {
		repo_entries_free(l.v, l.n);
		return why.code != ERR_NONE ? err_set(e, why.code, "%s", why.msg)
					    : git_fail(e, rc, "cannot list %s", commit);
	}
	*out = l.v;
	*n = l.n;
	return 0;
}

int repo_names(struct repo *r, const char *commit, const char *folder, size_t max, struct strs *out,
	struct err *e)
{
	git_tree *tree;
	size_t n;

	if (find_folder(&tree, r, commit, folder, e) != 0)
		return -1;
	n = tree == NULL ? 0 : git_tree_entrycount(tree);
	for (size_t i = 0; n <= max && i < n; i++)
		strs_add(out, git_tree_entry_name(git_tree_entry_byindex(tree, i)));
	git_tree_free(tree);
	return n > max ? err_set(e, ERR_LIMIT, "more than %zu files in %s/", max, folder) : 0;
}

void repo_entries_free(struct repo_entry *v, size_t n)
{
	size_t i;

	for (i = 0; i < n; i++)
		free(v[i].path);
	free(v);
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

int repo_log(struct repo *r, const char *from, size_t limit, struct repo_commit **out, size_t *n,
	struct err *e)
{
	git_revwalk *walk = NULL;
	git_commit *c;
	git_oid id;
	size_t cap = 0;
	int rc;

	*out = NULL;
	*n = 0;
	if (git_id(&id, from, e) != 0)
		return -1;
	rc = git_revwalk_new(&walk, r->git);
	if (rc == 0)
		rc = git_revwalk_push(walk, &id);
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

#define TEXTS_MAX ((size_t)32 << 20)
#define DELTAS_MAX 20000

static char status_letter(git_delta_t status)
{
	if (status == GIT_DELTA_ADDED)
		return 'A';
	if (status == GIT_DELTA_DELETED)
		return 'D';
	return status == GIT_DELTA_TYPECHANGE ? 'T' : 'M';
}

/* Copy the old or new contents, if there are any. Return false if they are too large. */
static bool take_text(
	struct repo *r, const git_diff_file *f, size_t *total, char **text, size_t *len)
{
	git_blob *blob;
	size_t size;

	if ((f->flags & GIT_DIFF_FLAG_EXISTS) == 0 || f->mode == GIT_FILEMODE_COMMIT)
		return true;
	if (git_blob_lookup(&blob, r->git, &f->id) != 0)
		return false;
	size = (size_t)git_blob_rawsize(blob);
	if (size <= REPO_TEXT_MAX) {
		*total += size;
		if (*total <= TEXTS_MAX) {
			*text = xmemdup(git_blob_rawcontent(blob), size);
			*len = size;
		}
	}
	git_blob_free(blob);
	return size <= REPO_TEXT_MAX;
}

static void fill_delta(
	struct repo_delta *out, struct repo *r, const git_diff_delta *d, size_t *total)
{
	bool existed = d->status != GIT_DELTA_ADDED, exists = d->status != GIT_DELTA_DELETED;

	out->path = xstrdup(exists ? d->new_file.path : d->old_file.path);
	out->status = status_letter(d->status);
	out->old_mode = existed ? d->old_file.mode : 0;
	out->new_mode = exists ? d->new_file.mode : 0;
	out->old_left_out = !take_text(r, &d->old_file, total, &out->old, &out->old_len);
	out->new_left_out = !take_text(r, &d->new_file, total, &out->new, &out->new_len);
}

static int compare(git_diff **out, struct repo *r, const char *from, const char *to, struct err *e)
{
	git_diff_options opts;
	git_tree *a = NULL, *b = NULL;
	int rc = -1;

	*out = NULL;
	git_diff_options_init(&opts, GIT_DIFF_OPTIONS_VERSION);
	opts.flags = GIT_DIFF_INCLUDE_TYPECHANGE | GIT_DIFF_SKIP_BINARY_CHECK;
	if (git_tree_of(&a, r, from, e) == 0 && git_tree_of(&b, r, to, e) == 0) {
		rc = git_diff_tree_to_tree(out, r->git, a, b, &opts);
		if (rc != 0)
			git_fail(e, rc, "cannot compare the commits");
	}
	git_tree_free(a);
	git_tree_free(b);
	return rc == 0 ? 0 : -1;
}

#define DEPTH_MAX 32 /* of folders */

struct path_walk {
	git_repository *git;
	struct buf *out;
	size_t max;
	size_t *budget;
};

/* NULL unless the entry is a folder that can be read. Caller frees. */
static git_tree *folder_of(const struct path_walk *w, const git_tree_entry *entry)
{
	git_tree *tree = NULL;

	if (entry && git_tree_entry_type(entry) == GIT_OBJECT_TREE)
		(void)git_tree_lookup(&tree, w->git, git_tree_entry_id(entry));
	return tree;
}

/* Either tree may be NULL. The second pass finds what only the old one has. */
static void add_paths(
	const struct path_walk *w, git_tree *old, git_tree *new, const char *prefix, int depth)
{
	size_t count = new ? git_tree_entrycount(new) : 0,
	       all = count + (old ? git_tree_entrycount(old) : 0);

	for (size_t i = 0; i < all && w->out->len < w->max && *w->budget; i++) {
		const char *name =
			git_tree_entry_name(i < count ? git_tree_entry_byindex(new, i)
						      : git_tree_entry_byindex(old, i - count));
		const git_tree_entry *a = old ? git_tree_entry_byname(old, name) : NULL,
				     *b = new ? git_tree_entry_byname(new, name) : NULL;
		CLEANUP_FREE char *below = NULL;
		git_tree *x, *y;

		--*w->budget;
		if ((b && i >= count) ||
			(a && b && git_oid_equal(git_tree_entry_id(a), git_tree_entry_id(b)) &&
				git_tree_entry_filemode(a) == git_tree_entry_filemode(b)))
			continue;
		x = folder_of(w, a);
		y = folder_of(w, b);
		below = xasprintf("%s%s/", prefix, name);
		if (((a && !x) || (b && !y)) && !strchr(below, '\n'))
			buf_addf(w->out, "%s%s\n", prefix, name);
		if ((x || y) && depth < DEPTH_MAX)
			add_paths(w, x, y, below, depth + 1);
		git_tree_free(x);
		git_tree_free(y);
	}
}

int repo_changed_paths(struct repo *r, const char *from, const char *to, size_t max, size_t *budget,
	struct buf *out, struct err *e)
{
	git_tree *old = NULL, *new = NULL;
	int rc = git_tree_of(&old, r, from, e) || git_tree_of(&new, r, to, e) ? -1 : 0;

	if (rc == 0)
		add_paths(&(struct path_walk){r->git, out, max, budget}, old, new, "", 0);
	git_tree_free(old);
	git_tree_free(new);
	return rc;
}

int repo_count_changes(struct repo *r, const char *from, const char *to, size_t *n, struct err *e)
{
	git_diff *diff;

	*n = 0;
	if (compare(&diff, r, from, to, e) != 0)
		return -1;
	*n = git_diff_num_deltas(diff);
	git_diff_free(diff);
	return 0;
}

int repo_diff(struct repo *r, const char *from, const char *to, struct repo_delta **out, size_t *n,
	struct err *e)
{
	CLEANUP(git_diff_freep) git_diff *diff = NULL;
	size_t i, cap = 0, total = 0;

	*out = NULL;
	*n = 0;
	if (compare(&diff, r, from, to, e) != 0)
		return -1;
	if (git_diff_num_deltas(diff) > DELTAS_MAX)
		return err_set(e, ERR_LIMIT, "more than %d paths differ", DELTAS_MAX);
	for (i = 0; i < git_diff_num_deltas(diff); i++)
		fill_delta(ARR_ADD(*out, *n, cap), r, git_diff_get_delta(diff, i), &total);
	if (total <= TEXTS_MAX)
		return 0;
	repo_deltas_free(TAKE(*out), *n);
	*n = 0;
	return err_set(e, ERR_LIMIT,
		"%zu MiB of files differ, which is too much to compare at once", total >> 20);
}

void repo_deltas_free(struct repo_delta *v, size_t n)
{
	size_t i;

	for (i = 0; i < n; i++) {
		free(v[i].path);
		free(v[i].old);
		free(v[i].new);
	}
	free(v);
}

int repo_edits(struct repo *r, struct strs *out, struct err *e)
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

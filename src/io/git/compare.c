/*
 * Compare two commits. libgit2's diff reads both trees whole; this code skips equal directories, so
 * the cost follows the size of the change.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/mem.h"
#include "base/strs.h"
#include "io/git/git.h"

#define DEPTH_MAX 100 /* maximum nesting of directories */
/* These limits are needed because a few small git objects can describe a huge tree. */
#define ENTRIES_MAX 10000000
#define TEXTS_MAX ((size_t)32 << 20)
#define DELTAS_MAX 20000

struct walk {
	struct repo *r;
	/* Called for each file that differs, in the order of paths. Either entry may be NULL. A
	 * nonzero result ends the walk. */
	int (*visit)(struct walk *w, const git_tree_entry *old, const git_tree_entry *new);
	void *arg;
	size_t budget; /* how many more git tree entries may be read */
	struct buf path;
	int depth;
	struct err *e;
};

static bool is_dir(const git_tree_entry *entry)
{
	return entry != NULL && git_tree_entry_type(entry) == GIT_OBJECT_TREE;
}

static int open_dir(git_tree **out, struct walk *w, const git_tree_entry *entry)
{
	int rc = entry != NULL ? git_tree_lookup(out, w->r->git, git_tree_entry_id(entry)) : 0;

	return rc == 0 ? 0 : git_fail(w->e, rc, "%s", buf_str(&w->path));
}

static int walk_trees(struct walk *w, git_tree *old, git_tree *new);

/* Compare two tree entries. Both are directories, or neither is; one may be NULL. */
static int walk_entries(struct walk *w, const git_tree_entry *old, const git_tree_entry *new)
{
	CLEANUP(git_tree_freep) git_tree *a = NULL, *b = NULL;
	size_t len = w->path.len;
	int rc;

	if (old != NULL && new != NULL &&
		git_oid_equal(git_tree_entry_id(old), git_tree_entry_id(new)) &&
		git_tree_entry_filemode(old) == git_tree_entry_filemode(new))
		return 0;
	buf_addf(&w->path, "%s%s", len ? "/" : "", git_tree_entry_name(new != NULL ? new : old));
	if (!is_dir(old) && !is_dir(new))
		rc = w->visit(w, old, new);
	else if (++w->depth > DEPTH_MAX)
		rc = err_set(w->e, ERR_LIMIT,
			"the commit has directories nested deeper than %d levels", DEPTH_MAX);
	else
		rc = open_dir(&a, w, old) || open_dir(&b, w, new) ? -1 : walk_trees(w, a, b);
	w->depth -= is_dir(old) || is_dir(new);
	w->path.data[w->path.len = len] = '\0';
	return rc;
}

static const git_tree_entry *entry_at(git_tree *tree, size_t i)
{
	return tree != NULL ? git_tree_entry_byindex(tree, i) : NULL;
}

/*
 * Reject invalid names and unsorted entries, which git accepts but never creates. Such trees could
 * make a review show one file while the server reads another. `last` is the previous entry.
 */
static bool is_well_formed(const git_tree_entry *entry, const git_tree_entry *last)
{
	const char *name = git_tree_entry_name(entry);

	if (strchr(name, '/') || str_empty(name) || str_eq(name, ".") || str_eq(name, ".."))
		return false;
	return last == NULL || git_tree_entry_cmp(last, entry) < 0;
}

/* Order two tree entries like strcmp. A missing entry comes last. */
static int order_of(const git_tree_entry *a, const git_tree_entry *b)
{
	int order = a == NULL ? 1 : b == NULL ? -1 : git_tree_entry_cmp(a, b);

	/* libgit2 compares a directory "x" as equal to an entry "x/y", so check the names too. */
	return order == 0 && !str_eq(git_tree_entry_name(a), git_tree_entry_name(b)) ? -1 : order;
}

/* Compare two directories recursively. Either tree may be NULL. */
static int walk_trees(struct walk *w, git_tree *old, git_tree *new)
{
	int rc = 0;

	for (size_t i = 0, k = 0; rc == 0 && (entry_at(old, i) || entry_at(new, k));) {
		const git_tree_entry *a = entry_at(old, i), *b = entry_at(new, k);
		int order = order_of(a, b);

		if (w->budget == 0)
			return err_set(
				w->e, ERR_LIMIT, "the commit has too many files and directories");
		w->budget--;
		if (b != NULL && !is_well_formed(b, k ? entry_at(new, k - 1) : NULL))
			return err_set(w->e, ERR_INPUT,
				"the commit has a malformed directory %s/, as `git fsck` shows: "
				"remove it",
				buf_str(&w->path));
		rc = walk_entries(w, order <= 0 ? a : NULL, order >= 0 ? b : NULL);
		i += order <= 0;
		k += order >= 0;
	}
	return rc;
}

static int walk_commits(struct walk *w, const char *from, const char *to, const char *under)
{
	CLEANUP(git_tree_freep) git_tree *old = NULL, *new = NULL;
	int rc;

	if (git_dir_of(&old, w->r, from, under, w->e) != 0 ||
		git_dir_of(&new, w->r, to, under, w->e) != 0)
		return -1;
	buf_init(&w->path, SIZE_MAX / 2);
	buf_adds(&w->path, under);
	rc = walk_trees(w, old, new);
	buf_finish(&w->path);
	return rc < 0 ? -1 : 0;
}

/* ---- entries ---- */

struct listing {
	struct repo_entry *v;
	size_t n, cap, max;
	const char *under;
};

static int add_entry(struct walk *w, const git_tree_entry *old, const git_tree_entry *new)
{
	struct listing *l = w->arg;
	struct repo_entry *row;

	(void)old;
	if (l->n >= l->max)
		return err_set(w->e, ERR_LIMIT, "the commit has more than %zu files below %s",
			l->max, l->under[0] != '\0' ? l->under : "the top directory");
	row = ARR_ADD(l->v, l->n, l->cap);
	row->path = xstrdup(buf_str(&w->path));
	if (new != NULL) {
		git_hex(row->id, git_tree_entry_id(new));
		row->mode = git_tree_entry_filemode(new);
	}
	return 0;
}

int repo_changes(struct repo *r, const char *from, const char *to, const char *under, size_t max,
	struct repo_entry **out, size_t *n, struct err *e)
{
	struct listing l = {.max = max, .under = under};
	struct walk w = {.r = r, .visit = add_entry, .arg = &l, .budget = ENTRIES_MAX, .e = e};
	int rc = walk_commits(&w, from, to, under);

	if (rc != 0)
		repo_entries_free(l.v, l.n);
	*out = rc == 0 ? l.v : NULL;
	*n = rc == 0 ? l.n : 0;
	return rc;
}

int repo_list(struct repo *r, const char *commit, const char *under, size_t max,
	struct repo_entry **out, size_t *n, struct err *e)
{
	return repo_changes(r, NULL, commit, under, max, out, n, e);
}

void repo_entries_free(struct repo_entry *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(v[i].path);
	free(v);
}

/* ---- paths ---- */

struct path_lines {
	struct buf *out;
	size_t max;
};

static int add_path(struct walk *w, const git_tree_entry *old, const git_tree_entry *new)
{
	const struct path_lines *lines = w->arg;

	(void)old;
	(void)new;
	if (!strchr(buf_str(&w->path), '\n'))
		buf_addf(lines->out, "%s\n", buf_str(&w->path));
	return lines->out->len >= lines->max;
}

int repo_changed_paths(struct repo *r, const char *from, const char *to, size_t max, size_t *budget,
	struct buf *out, struct err *e)
{
	struct path_lines lines = {out, max};
	struct walk w = {.r = r, .visit = add_path, .arg = &lines, .budget = *budget, .e = e};
	int rc = walk_commits(&w, from, to, "");

	*budget = w.budget;
	return w.budget == 0 ? 0 : rc;
}

static int count_one(struct walk *w, const git_tree_entry *old, const git_tree_entry *new)
{
	(void)old;
	(void)new;
	++*(size_t *)w->arg;
	return 0;
}

int repo_count_changes(struct repo *r, const char *from, const char *to, size_t *n, struct err *e)
{
	*n = 0;
	return walk_commits(
		&(struct walk){.r = r, .visit = count_one, .arg = n, .budget = ENTRIES_MAX, .e = e},
		from, to, "");
}

/* ---- contents ---- */

struct deltas {
	struct repo_delta *v;
	size_t n, cap;
	size_t total; /* total size of the file contents */
};

/* Copy one version of a changed file, if that version exists. Return false if it is too large. */
static bool take_text(struct walk *w, const git_tree_entry *entry, char **text, size_t *len)
{
	struct deltas *all = w->arg;
	git_blob *blob;
	size_t size;

	if (entry == NULL || git_tree_entry_type(entry) != GIT_OBJECT_BLOB)
		return true;
	if (git_blob_lookup(&blob, w->r->git, git_tree_entry_id(entry)) != 0)
		return false;
	size = (size_t)git_blob_rawsize(blob);
	if (size <= REPO_TEXT_MAX) {
		all->total += size;
		if (all->total <= TEXTS_MAX) {
			*text = xmemdup(git_blob_rawcontent(blob), size);
			*len = size;
		}
	}
	git_blob_free(blob);
	return size <= REPO_TEXT_MAX;
}

static int add_delta(struct walk *w, const git_tree_entry *old, const git_tree_entry *new)
{
	struct deltas *all = w->arg;
	struct repo_delta *d;

	if (all->n >= DELTAS_MAX)
		return err_set(w->e, ERR_LIMIT,
			"cannot compare the commits: more than %d paths differ", DELTAS_MAX);
	d = ARR_ADD(all->v, all->n, all->cap);
	d->path = xstrdup(buf_str(&w->path));
	d->old_mode = old != NULL ? git_tree_entry_filemode(old) : 0;
	d->new_mode = new != NULL ? git_tree_entry_filemode(new) : 0;
	if (old == NULL || new == NULL)
		d->status = old == NULL ? 'A' : 'D';
	else
		d->status = (d->old_mode ^ d->new_mode) & S_IFMT ? 'T' : 'M';
	d->old_left_out = !take_text(w, old, &d->old, &d->old_len);
	d->new_left_out = !take_text(w, new, &d->new, &d->new_len);
	return 0;
}

int repo_diff(struct repo *r, const char *from, const char *to, struct repo_delta **out, size_t *n,
	struct err *e)
{
	struct deltas all = {0};
	struct walk w = {.r = r, .visit = add_delta, .arg = &all, .budget = ENTRIES_MAX, .e = e};
	int rc = walk_commits(&w, from, to, "");

	if (rc == 0 && all.total > TEXTS_MAX)
		rc = err_set(e, ERR_LIMIT,
			"%zu MiB of files differ, which is too much to compare at once",
			all.total >> 20);
	if (rc != 0)
		repo_deltas_free(all.v, all.n);
	*out = rc == 0 ? all.v : NULL;
	*n = rc == 0 ? all.n : 0;
	return rc;
}

void repo_deltas_free(struct repo_delta *v, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(v[i].path);
		free(v[i].old);
		free(v[i].new);
	}
	free(v);
}

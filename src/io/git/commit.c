#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "io/git/git.h"
#include "io/git/journal.h"

/* ---- checks ---- */

struct commit_build {
	struct repo *r;
	const struct repo_commit_spec *spec;
	struct journal *journal; /* NULL unless the commit is being made */
	git_commit *parent, *merge;
	git_tree *old_tree, *new_tree;
	struct path_update *updates; /* one entry for each changed file */
};

static void commit_build_finish(struct commit_build *m)
{
	free(m->updates);
	git_tree_free(m->new_tree);
	git_tree_free(m->old_tree);
	git_commit_free(m->parent);
	git_commit_free(m->merge);
	journal_end(m->journal);
}

static int check_head(struct repo *r, const struct repo_commit_spec *spec, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};

	if (repo_head(r, &head, e) != 0)
		return -1;
	if (!str_eq(head.ref, spec->ref))
		return err_set(e, ERR_CONFLICT, "the repository is on branch %s now, not on %s",
			head.branch, spec->ref);
	if (head.tip[0] == '\0' && spec->parent[0] != '\0')
		return err_set(e, ERR_CONFLICT, "branch %s has no commit yet", head.branch);
	if (!str_eq(head.tip, spec->parent))
		return err_set(e, ERR_CONFLICT, "branch %s has moved to %.12s, expected %.12s",
			head.branch, head.tip, spec->parent);
	if (git_repository_state(r->git) != GIT_REPOSITORY_STATE_NONE)
		return err_set(e, ERR_CONFLICT,
			"a merge, rebase or similar is not finished in %s: finish or abort it "
			"first",
			r->path);
	return 0;
}

static int fill_update(struct path_update *u, const char *path, git_tree *old_tree,
	git_tree *new_tree, struct err *e)
{
	CLEANUP(git_tree_entry_freep) git_tree_entry *old = NULL, *new = NULL;

	if (git_entry_of(&old, old_tree, path, e) != 0 ||
		git_entry_of(&new, new_tree, path, e) != 0)
		return -1;
	*u = (struct path_update){.path = path, .existed = old != NULL, .exists = new != NULL};
	if (old != NULL)
		u->old = *git_tree_entry_id(old);
	if (new != NULL) {
		u->new = *git_tree_entry_id(new);
		u->mode = git_tree_entry_filemode(new);
	}
	return 0;
}

/* Get the tree to commit: that of spec->take, or the parent's tree with the changes applied. */
static int new_tree_id(git_oid *out, struct commit_build *m, struct err *e)
{
	const struct repo_commit_spec *spec = m->spec;
	git_tree *tree;

	if (spec->take == NULL)
		return git_build_tree(out, m->r, m->old_tree, spec->changes, spec->change_count, e);
	if (spec->merge != NULL && git_commit_of(&m->merge, m->r, spec->merge, e) != 0)
		return -1;
	if (git_tree_of(&tree, m->r, spec->take, e) != 0)
		return -1;
	*out = *git_tree_id(tree);
	git_tree_free(tree);
	return 0;
}

static int make_tree(
	struct commit_build *m, struct repo *r, const struct repo_commit_spec *spec, struct err *e)
{
	git_oid id;
	int rc;

	m->r = r;
	m->spec = spec;
	if ((spec->parent[0] != '\0' && git_commit_of(&m->parent, r, spec->parent, e) != 0) ||
		git_tree_of(&m->old_tree, r, spec->parent, e) != 0 || new_tree_id(&id, m, e) != 0)
		return -1;
	if (spec->take == NULL && m->old_tree != NULL &&
		git_oid_equal(&id, git_tree_id(m->old_tree)))
		return err_set(e, ERR_INPUT, "nothing to commit: the files are unchanged");
	rc = git_tree_lookup(&m->new_tree, r->git, &id);
	if (rc != 0)
		return git_fail(e, rc, "cannot read the new tree");
	m->updates = xcalloc(spec->change_count + 1, sizeof *m->updates);
	for (size_t i = 0; i < spec->change_count; i++)
		if (fill_update(&m->updates[i], spec->changes[i].path, m->old_tree, m->new_tree,
			    e) != 0)
			return -1;
	return 0;
}

/* Refuse a file that git attributes would convert, since the user's next commit would change it. */
static int check_attributes(struct repo *r, const struct repo_change *c, struct err *e)
{
	static const char *const refused[] = {"filter", "working-tree-encoding"};
	CLEANUP(git_filter_list_freep) git_filter_list *filters = NULL;
	CLEANUP(git_buf_dispose) git_buf out = {0};
	const char *value;
	int rc;

	for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++)
		if (git_attr_get(&value, r->git, 0, c->path, refused[i]) == 0 &&
			git_attr_value(value) == GIT_ATTR_VALUE_STRING)
			return err_set(e, ERR_INPUT,
				"%s has the git attribute %s, which opsdeck does not support",
				c->path, refused[i]);
	rc = git_filter_list_load(&filters, r->git, NULL, c->path, GIT_FILTER_TO_ODB, 0);
	if (rc != 0)
		return git_fail(e, rc, "%s", c->path);
	if (filters == NULL || c->len == 0)
		return 0;
	rc = git_filter_list_apply_to_buffer(&out, filters, c->bytes, c->len);
	if (rc != 0)
		return git_fail(e, rc, "%s", c->path);
	if (out.size != c->len || memcmp(out.ptr, c->bytes, c->len) != 0)
		return err_set(e, ERR_INPUT,
			"git would store %s with other bytes, because .gitattributes or "
			"core.autocrlf changes its line ends or contents",
			c->path);
	return 0;
}

static int check_worktree(struct commit_build *m, struct err *e)
{
	CLEANUP(git_index_freep) git_index *index = NULL;
	int rc;

	if (m->r->worktree == NULL)
		return 0;
	rc = git_repository_index(&index, m->r->git);
	if (rc == 0)
		rc = git_index_read(index, 0);
	if (rc != 0)
		return git_fail(e, rc, "cannot read the index of %s", m->r->path);
	for (size_t i = 0; i < m->spec->change_count; i++) {
		if (!m->spec->changes[i].remove && m->spec->take == NULL &&
			check_attributes(m->r, &m->spec->changes[i], e) != 0)
			return -1;
		if (worktree_check_clean(m->r, index, &m->updates[i], e) != 0)
			return -1;
	}
	return worktree_check_lock(m->r, e);
}

int repo_check_commit(
	struct repo *r, const struct repo_commit_spec *spec, char tree[REPO_ID_HEX], struct err *e)
{
	CLEANUP(commit_build_finish) struct commit_build m = {0};

	tree[0] = '\0';
	if (check_head(r, spec, e) != 0 || make_tree(&m, r, spec, e) != 0 ||
		check_worktree(&m, e) != 0)
		return -1;
	git_hex(tree, git_tree_id(m.new_tree));
	return 0;
}

/* ---- the commit ---- */

static int new_signature(
	git_signature **out, const struct repo_person *who, int64_t at_ms, struct err *e)
{
	int rc = git_signature_new(out, who->name, who->email, at_ms / 1000, 0);

	return rc == 0 ? 0 : git_fail(e, rc, "%s <%s>", who->name, who->email);
}

/* Serialize the commit in git's object format, without a signature. */
static int write_buffer(git_buf *out, const struct commit_build *m, struct err *e)
{
	const struct repo_commit_spec *spec = m->spec;
	CLEANUP(git_signature_freep) git_signature *author = NULL, *committer = NULL;
	const git_commit *list[] = {m->parent, m->merge};
	/* Use void *, because libgit2 versions declare the list of parents differently. */
	void *parents = (void *)list;
	size_t n = m->merge != NULL ? 2 : m->parent != NULL ? 1 : 0;
	int rc = -1;

	if (new_signature(&author, spec->author, spec->at_ms, e) == 0 &&
		new_signature(&committer, spec->committer, spec->at_ms, e) == 0) {
		rc = git_commit_create_buffer(out, m->r->git, author, committer, NULL,
			spec->message, m->new_tree, n, parents);
		if (rc != 0)
			git_fail(e, rc, "cannot write the commit");
	}
	return rc == 0 ? 0 : -1;
}

void repo_strip_signature(struct buf *out, const char *commit, size_t n)
{
	static const char header[] = "\ngpgsig ";
	const char *end = memmem(commit, n, "\n\n", 2), *from, *to;

	from = end != NULL ? memmem(commit, (size_t)(end - commit), header, sizeof header - 1)
			   : NULL;
	if (from == NULL) {
		buf_add(out, commit, n);
		return;
	}
	to = from + 1;
	do /* a header's continuation lines begin with a space */
		to = memchr(to, '\n', (size_t)(commit + n - to));
	while (*++to == ' ');
	buf_add(out, commit, (size_t)(from + 1 - commit));
	buf_add(out, to, (size_t)(commit + n - to));
}

static int write_commit(git_oid *out, struct commit_build *m, struct err *e)
{
	const struct repo_commit_spec *spec = m->spec;
	CLEANUP(buf_finish) struct buf stripped = {0};
	CLEANUP(git_buf_dispose) git_buf own = {0};
	CLEANUP(git_odb_freep) git_odb *odb = NULL;
	int rc;

	if (write_buffer(&own, m, e) != 0)
		return -1;
	if (spec->signed_commit != NULL) {
		repo_strip_signature(&stripped, spec->signed_commit, spec->signed_len);
		if (stripped.len != own.size || memcmp(stripped.data, own.ptr, own.size) != 0 ||
			stripped.len == spec->signed_len)
			return err_set(e, ERR_CONFLICT,
				"the client sent an invalid signed commit: the signature is "
				"missing or for a different commit");
	}
	rc = git_repository_odb(&odb, m->r->git);
	if (rc == 0)
		rc = git_odb_write(out, odb,
			spec->signed_commit != NULL ? spec->signed_commit : own.ptr,
			spec->signed_commit != NULL ? spec->signed_len : own.size,
			GIT_OBJECT_COMMIT);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot write the commit");
}

/* Move the branch from the parent to the new commit, unless the branch has moved meanwhile. The
 * first commit creates the branch. */
static int move_branch(struct commit_build *m, const git_oid *id, struct err *e)
{
	CLEANUP(git_reference_freep) git_reference *ref = NULL;
	CLEANUP_FREE char *log = xasprintf(
		"commit (opsdeck): %.*s", (int)strcspn(m->spec->message, "\n"), m->spec->message);
	int rc = git_reference_create_matching(&ref, m->r->git, m->spec->ref, id, m->parent != NULL,
		m->parent != NULL ? git_commit_id(m->parent) : NULL, log);

	if (rc == GIT_EMODIFIED || rc == GIT_EEXISTS)
		return err_set(e, ERR_CONFLICT,
			"the branch %s has moved in the meantime: nothing was committed",
			m->spec->ref);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot update the branch %s", m->spec->ref);
}

/* Record all that is needed to finish the commit after a crash, before the branch moves. */
static int announce(struct commit_build *m, const git_oid *id, struct err *e)
{
	const struct repo_commit_spec *spec = m->spec;
	char hex[REPO_ID_HEX];

	git_hex(hex, id);
	if (spec->announce != NULL && spec->announce(spec->announce_arg, hex, e) != 0)
		return -1;
	if (m->r->worktree != NULL)
		journal_note_checkout(m->journal, spec->parent, hex);
	return 0;
}

/* Commit while holding git's index lock, so that nobody can switch branches or stage files. */
static int commit_locked(struct commit_build *m, struct worktree *w, git_oid *id,
	struct strs *skipped, struct err *e)
{
	struct err why = {0};

	bool is_new = m->spec->take == NULL || m->spec->merge != NULL;

	if (check_head(m->r, m->spec, e) != 0 ||
		(is_new ? write_commit(id, m, e) : git_id(id, m->spec->take, e)) != 0 ||
		announce(m, id, e) != 0 || move_branch(m, id, e) != 0)
		return -1;
	if (w == NULL)
		return 0;
	/* The commit already exists, so work tree errors are only reported, and are not fatal. */
	for (size_t i = 0; i < m->spec->change_count; i++)
		worktree_update(w, &m->updates[i], skipped);
	if (worktree_commit(w, &why) != 0)
		strs_add(skipped, why.msg);
	return 0;
}

int repo_commit(struct repo *r, const struct repo_commit_spec *spec, char id[REPO_ID_HEX],
	struct strs *skipped, struct err *e)
{
	CLEANUP(commit_build_finish) struct commit_build m = {0};
	CLEANUP(worktree_freep) struct worktree *w = NULL;
	git_oid oid;

	if (journal_begin(&m.journal, r, e) != 0)
		return -1;
	journal_note_lock(m.journal, spec->ref);
	if (r->worktree != NULL && worktree_begin(&w, r, m.journal, e) != 0)
		return -1;
	if (make_tree(&m, r, spec, e) != 0 || commit_locked(&m, w, &oid, skipped, e) != 0)
		return -1;
	git_hex(id, &oid);
	return 0;
}

/* ---- signing ---- */

void repo_unsigned_finish(struct repo_unsigned *u)
{
	buf_finish(&u->commit);
	buf_finish(&u->tree);
	buf_finish(&u->parent);
	buf_finish(&u->merge);
}

static int read_object(struct buf *out, struct repo *r, const git_oid *id, struct err *e)
{
	CLEANUP(git_odb_freep) git_odb *odb = NULL;
	CLEANUP(git_odb_object_freep) git_odb_object *object = NULL;
	int rc = git_repository_odb(&odb, r->git);

	if (rc == 0)
		rc = git_odb_read(&object, odb, id);
	if (rc != 0)
		return git_fail(e, rc, "cannot read an object of %s", r->path);
	buf_add(out, git_odb_object_data(object), git_odb_object_size(object));
	return 0;
}

int repo_unsigned(struct repo *r, const struct repo_commit_spec *spec, struct repo_unsigned *out,
	struct err *e)
{
	CLEANUP(commit_build_finish) struct commit_build m = {0};
	CLEANUP(git_buf_dispose) git_buf commit = {0};

	*out = (struct repo_unsigned){0};
	if (check_head(r, spec, e) != 0 || make_tree(&m, r, spec, e) != 0 ||
		write_buffer(&commit, &m, e) != 0)
		return -1;
	buf_add(&out->commit, commit.ptr, commit.size);
	if (read_object(&out->tree, r, git_tree_id(m.new_tree), e) != 0 ||
		(m.parent != NULL &&
			read_object(&out->parent, r, git_commit_id(m.parent), e) != 0) ||
		(m.merge != NULL && read_object(&out->merge, r, git_commit_id(m.merge), e) != 0)) {
		repo_unsigned_finish(out);
		return -1;
	}
	return 0;
}

/* ---- after an interrupted commit ---- */

static int update_all(struct repo *r, struct journal *j, const char *from, const char *to,
	struct strs *skipped, struct err *e)
{
	CLEANUP(git_tree_freep) git_tree *old_tree = NULL, *new_tree = NULL;
	CLEANUP(worktree_freep) struct worktree *w = NULL;
	CLEANUP(strs_finish) struct strs paths = {0};
	struct repo_delta *v;
	size_t n;

	if (repo_diff(r, from, to, &v, &n, e) != 0)
		return -1;
	for (size_t i = 0; i < n; i++)
		strs_add(&paths, v[i].path);
	repo_deltas_free(v, n);
	if (git_tree_of(&old_tree, r, from, e) != 0 || git_tree_of(&new_tree, r, to, e) != 0 ||
		worktree_begin(&w, r, j, e) != 0)
		return -1;
	for (size_t i = 0; i < paths.n; i++) {
		struct path_update u;

		if (fill_update(&u, paths.v[i], old_tree, new_tree, e) != 0)
			return -1;
		worktree_update(w, &u, skipped);
	}
	return worktree_commit(w, e);
}

int repo_update_worktree(struct repo *r, const char *commit, struct strs *skipped, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	CLEANUP(git_commit_freep) git_commit *c = NULL;
	CLEANUP(journal_endp) struct journal *j = NULL;
	char parent[REPO_ID_HEX] = "";

	if (r->worktree == NULL)
		return 0;
	if (repo_head(r, &head, e) != 0)
		return -1;
	if (!str_eq(head.tip, commit))
		return 0;
	if (git_commit_of(&c, r, commit, e) != 0 || journal_begin(&j, r, e) != 0)
		return -1;
	if (git_commit_parentcount(c) > 0)
		git_hex(parent, git_commit_parent_id(c, 0));
	return update_all(r, j, parent, commit, skipped, e);
}

int repo_recover(struct repo *r, struct strs *skipped, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	CLEANUP(journal_endp) struct journal *j = NULL;
	char from[REPO_ID_HEX], to[REPO_ID_HEX];

	if (journal_begin(&j, r, e) != 0)
		return -1;
	if (r->worktree == NULL || !journal_get_checkout(j, from, to))
		return 0;
	if (repo_head(r, &head, e) != 0)
		return -1;
	return str_eq(head.tip, to) ? update_all(r, j, from, to, skipped, e) : 0;
}

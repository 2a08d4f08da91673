#include "config.h"

#include "base/mem.h"
#include "io/git/git.h"

char *repo_remote(struct repo *r, const char *branch)
{
	CLEANUP_FREE char *key = xasprintf("branch.%s.remote", branch);
	CLEANUP_FREE char *configured = git_setting(r, key);
	const char *name = configured ? configured : "origin";
	git_remote *remote;

	if (git_remote_lookup(&remote, r->git, name) != 0)
		return NULL;
	git_remote_free(remote);
	return xstrdup(name);
}

void repo_remote_tip(struct repo *r, const char *remote, const char *branch, char out[REPO_ID_HEX])
{
	CLEANUP_FREE char *ref = xasprintf("refs/remotes/%s/%s", remote, branch);
	git_oid id;

	out[0] = '\0';
	if (git_reference_name_to_id(&id, r->git, ref) == 0)
		git_hex(out, &id);
}

int repo_set_remote_tip(
	struct repo *r, const char *remote, const char *branch, const char *commit, struct err *e)
{
	CLEANUP_FREE char *name = xasprintf("refs/remotes/%s/%s", remote, branch);
	git_oid id;

	return git_id(&id, commit, e) != 0 ? -1 : git_set_ref(r, name, &id, "opsdeck: push", e);
}

static int refuse_conflict(git_index *index, struct err *e)
{
	const git_index_entry *base, *ours, *theirs;
	git_index_conflict_iterator *it = NULL;
	const char *path = "a file";

	if (git_index_conflict_iterator_new(&it, index) == 0 &&
		git_index_conflict_next(&base, &ours, &theirs, it) == 0)
		path = ours ? ours->path : theirs ? theirs->path : base->path;
	err_set(e, ERR_CONFLICT,
		"%s was changed both here and at the remote: merge it by hand, with git pull",
		path);
	git_index_conflict_iterator_free(it);
	return -1;
}

/* Write a merge commit. Use the second parent's timestamp, to make the commit id reproducible. */
static int write_merge(
	git_oid *out, struct repo *r, git_index *index, git_commit *ours, git_commit *theirs)
{
	CLEANUP(git_signature_freep) git_signature *who = NULL;
	CLEANUP(git_tree_freep) git_tree *tree = NULL;
	git_oid id;
	int rc = git_index_write_tree_to(&id, index, r->git);

	if (rc != 0)
		return rc;
	rc = git_tree_lookup(&tree, r->git, &id);
	if (rc != 0)
		return rc;
	rc = git_signature_new(&who, "opsdeck", "opsdeck@localhost", git_commit_time(theirs), 0);
	if (rc != 0)
		return rc;
	return git_commit_create_v(
		out, r->git, NULL, who, who, NULL, "merge\n", tree, 2, ours, theirs);
}

int repo_merge(
	struct repo *r, const char *ours, const char *theirs, char out[REPO_ID_HEX], struct err *e)
{
	CLEANUP(git_commit_freep) git_commit *a = NULL, *b = NULL;
	CLEANUP(git_index_freep) git_index *index = NULL;
	git_oid id;
	int rc;

	if (git_commit_of(&a, r, ours, e) != 0 || git_commit_of(&b, r, theirs, e) != 0)
		return -1;
	rc = git_merge_commits(&index, r->git, a, b, NULL);
	if (rc != 0)
		return git_fail(e, rc, "cannot merge %.12s", theirs);
	if (git_index_has_conflicts(index))
		return refuse_conflict(index, e);
	rc = write_merge(&id, r, index, a, b);
	if (rc != 0)
		return git_fail(e, rc, "cannot merge %.12s", theirs);
	git_hex(out, &id);
	return 0;
}

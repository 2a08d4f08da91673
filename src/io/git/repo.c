#include "config.h"

#include "io/git/repo.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "io/git/git.h"
#include "io/git/journal.h"

#define TREE_CACHED_MAX ((size_t)2 << 20)
#define CACHE_MAX ((size_t)32 << 20)

static enum err_code code_of(int rc)
{
	switch (rc) {
	case GIT_ELOCKED:
		return ERR_BUSY;
	case GIT_ENOTFOUND:
	case GIT_EUNBORNBRANCH:
		return ERR_MISSING;
	case GIT_EMODIFIED:
	case GIT_EEXISTS:
	case GIT_ECONFLICT:
		return ERR_CONFLICT;
	default:
		return ERR_FAIL;
	}
}

/* Say how to leave a format that git can write, but libgit2 cannot read; or return NULL. */
static const char *format_advice(const char *message)
{
	static const char sha256[] =
		"it uses SHA-256, which libgit2 cannot read: copy it with `git init "
		"--object-format=sha1 -b BRANCH NEW && git fast-export --all | git -C NEW "
		"fast-import && git -C NEW reset --hard`";
	static const struct {
		const char *words, *advice;
	} formats[] = {
		{"extensions.objectformat", sha256},
		{"object format 'sha256'", sha256},
		{"extensions.refstorage", "it uses reftable, which libgit2 cannot read: run `git "
					  "refs migrate --ref-format=files` there"},
		{"extension: 'link'",
			"the index is split, which libgit2 cannot read: run `git config "
			"core.splitIndex false && git update-index --no-split-index` there"},
		{"extension: 'sdir'", "the index is sparse, which libgit2 cannot read: run `git "
				      "sparse-checkout reapply --no-sparse-index` there"},
		{"index - calculated checksum",
			"the index has no valid checksum, as with index.skipHash: run `git config "
			"index.skipHash false && git update-index --force-write-index` there"},
	};

	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
		if (strstr(message, formats[i].words))
			return formats[i].advice;
	return NULL;
}

int git_fail(struct err *e, int rc, const char *fmt, ...)
{
	const git_error *last = git_error_last();
	const char *why =
		last != NULL && last->message != NULL ? last->message : "no reason given by git";
	va_list ap;
	CLEANUP_FREE char *text = NULL;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	err_set(e, code_of(rc), "%s: %s%s", text,
		format_advice(why) != NULL ? format_advice(why) : why,
		rc == GIT_ELOCKED ? "if no git command runs, remove it" : "");
	return -1;
}

int git_id(git_oid *out, const char *hex, struct err *e)
{
	if (hex == NULL || strlen(hex) != REPO_ID_HEX - 1 || git_oid_fromstr(out, hex) != 0)
		return err_set(e, ERR_INPUT, "not a git id: %s", hex != NULL ? hex : "(none)");
	return 0;
}

void git_hex(char out[REPO_ID_HEX], const git_oid *id)
{
	git_oid_tostr(out, REPO_ID_HEX, id);
}

int git_commit_of(git_commit **out, struct repo *r, const char *commit, struct err *e)
{
	git_oid id;
	int rc;

	*out = NULL;
	if (git_id(&id, commit, e) != 0)
		return -1;
	rc = git_commit_lookup(out, r->git, &id);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot read commit %s", commit);
}

int git_tree_of(git_tree **out, struct repo *r, const char *commit, struct err *e)
{
	CLEANUP(git_commit_freep) git_commit *c = NULL;
	int rc;

	*out = NULL;
	if (commit == NULL || commit[0] == '\0')
		return 0;
	if (git_commit_of(&c, r, commit, e) != 0)
		return -1;
	rc = git_commit_tree(out, c);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot read the tree of commit %s", commit);
}

int git_entry_of(git_tree_entry **out, git_tree *tree, const char *path, struct err *e)
{
	int rc;

	*out = NULL;
	if (tree == NULL)
		return 0;
	rc = git_tree_entry_bypath(out, tree, path);
	if (rc == 0 || rc == GIT_ENOTFOUND)
		return 0;
	return git_fail(e, rc, "%s", path);
}

/*
 * Refuse a repository of another user. This replaces libgit2's owner check, which tests more
 * directories and also refuses repositories owned by root.
 */
static int check_owner(const char *path, struct err *e)
{
	struct stat st;

	if (lstat(path, &st) != 0)
		return err_sys(e, errno, "%s", path);
	if (st.st_uid != geteuid() && st.st_uid != 0)
		return err_set(e, ERR_REFUSED,
			"%s belongs to uid %ld, but this process runs as uid %ld: opsdeck does not "
			"trust a repository of another user",
			path, (long)st.st_uid, (long)geteuid());
	return 0;
}

static int open_git(struct repo *r, struct err *e)
{
	int rc;

	git_libgit2_opts(GIT_OPT_SET_OWNER_VALIDATION, 0);
	rc = git_repository_open_ext(&r->git, r->path, GIT_REPOSITORY_OPEN_NO_SEARCH, NULL);
	git_libgit2_opts(GIT_OPT_SET_OWNER_VALIDATION, 1);
	if (rc != 0)
		return rc == GIT_ENOTFOUND
			       ? err_set(e, ERR_MISSING, "%s is not the top of a git repository",
					 r->path)
			       : git_fail(e, rc, "cannot open the repository %s", r->path);
	if (check_owner(git_repository_path(r->git), e) != 0 ||
		check_owner(git_repository_commondir(r->git), e) != 0)
		return -1;
	r->worktree = xstrdup(git_repository_workdir(r->git));
	return 0;
}

int repo_open(struct repo **out, const char *path, struct err *e)
{
	struct repo *r = xcalloc(1, sizeof *r);
	CLEANUP_FREE char *real = realpath(path, NULL);

	*out = NULL;
	git_libgit2_init();
	/* Make libgit2 fsync: the database refers to commits, so none may be lost in a crash. */
	git_libgit2_opts(GIT_OPT_ENABLE_FSYNC_GITDIR, 1);
	/* Cache large trees, or libgit2 rereads refs/ for each path with 100 or more hosts. */
	git_libgit2_opts(GIT_OPT_SET_CACHE_OBJECT_LIMIT, GIT_OBJECT_TREE, TREE_CACHED_MAX);
	git_libgit2_opts(GIT_OPT_SET_CACHE_MAX_SIZE, (ssize_t)CACHE_MAX);
	r->path = xstrdup(real);
	if (r->path == NULL)
		err_sys(e, errno, "%s", path);
	else if (check_owner(r->path, e) == 0 && open_git(r, e) == 0) {
		*out = r;
		return 0;
	}
	repo_close(r);
	return -1;
}

void repo_close(struct repo *r)
{
	if (r == NULL)
		return;
	git_repository_free(r->git);
	git_libgit2_shutdown();
	free(r->path);
	free(r->worktree);
	free(r);
}

void repo_reopen(struct repo *r)
{
	struct repo *fresh;
	git_repository *old = r->git;

	if (repo_open(&fresh, r->path, NULL) != 0)
		return;
	r->git = fresh->git;
	fresh->git = old;
	repo_close(fresh);
}

bool repo_is_at(const char *path)
{
	CLEANUP_FREE char *dot = path_join(path, ".git"), *head = path_join(path, "HEAD");
	CLEANUP_FREE char *objects = path_join(path, "objects");

	return file_exists(dot) || (file_exists(head) && file_is_dir(objects));
}

int repo_check_index(struct repo *r, struct err *e)
{
	CLEANUP_FREE char *path = path_join(git_repository_path(r->git), "index");
	CLEANUP(git_index_freep) git_index *index = NULL;
	int rc = r->worktree != NULL ? git_index_open(&index, path) : 0;

	return rc == 0 ? 0 : git_fail(e, rc, "cannot read the index of %s", r->path);
}

const char *repo_worktree(const struct repo *r)
{
	return r->worktree;
}

int repo_head(struct repo *r, struct repo_head *out, struct err *e)
{
	CLEANUP(git_reference_freep) git_reference *head = NULL;
	git_oid tip;
	const char *target;
	int rc;

	*out = (struct repo_head){0};
	rc = git_reference_lookup(&head, r->git, "HEAD");
	if (rc != 0)
		return git_fail(e, rc, "cannot read HEAD of %s", r->path);
	target = git_reference_symbolic_target(head);
	if (target == NULL || strncmp(target, "refs/heads/", 11) != 0)
		return err_set(e, ERR_INPUT,
			"%s is not on a branch (detached HEAD): change to one with git switch",
			r->path);
	out->ref = xstrdup(target);
	out->branch = xstrdup(target + 11);
	rc = git_reference_name_to_id(&tip, r->git, out->ref);
	if (rc == 0)
		git_hex(out->tip, &tip);
	if (rc == 0 || rc == GIT_ENOTFOUND)
		return 0;
	git_fail(e, rc, "cannot read branch %s", out->branch);
	repo_head_finish(out);
	return -1;
}

void repo_head_finish(struct repo_head *h)
{
	free(h->branch);
	free(h->ref);
	*h = (struct repo_head){0};
}

char *git_setting(struct repo *r, const char *key)
{
	git_config *config = NULL;
	const char *value;
	char *out = NULL;

	if (git_repository_config_snapshot(&config, r->git) == 0 &&
		git_config_get_string(&value, config, key) == 0)
		out = xstrdup(value);
	git_config_free(config);
	return out;
}

int repo_author(struct repo *r, struct repo_person *out, struct err *e)
{
	out->name = git_setting(r, "user.name");
	out->email = git_setting(r, "user.email");
	if (!str_empty(out->name) && !str_empty(out->email))
		return 0;
	err_set(e, ERR_MISSING, "git does not know who you are: set %s with  git -C %s config ...",
		!str_empty(out->name)	 ? "user.email"
		: !str_empty(out->email) ? "user.name"
					 : "user.name and user.email",
		r->path);
	repo_person_finish(out);
	return -1;
}

void repo_person_finish(struct repo_person *p)
{
	free(p->name);
	free(p->email);
	*p = (struct repo_person){0};
}

int git_set_ref(struct repo *r, const char *name, const git_oid *id, const char *log, struct err *e)
{
	CLEANUP(journal_endp) struct journal *j = NULL;
	CLEANUP(git_reference_freep) git_reference *ref = NULL;
	int rc;

	if (journal_begin(&j, r, e) != 0)
		return -1;
	journal_note_lock(j, name);
	rc = git_reference_create(&ref, r->git, name, id, 1, log);
	return rc == 0 ? 0 : git_fail(e, rc, "cannot set the git ref %s", name);
}

int repo_pin(struct repo *r, const char *commit, struct err *e)
{
	CLEANUP(git_commit_freep) git_commit *c = NULL;

	if (git_commit_of(&c, r, commit, e) != 0)
		return -1;
	return git_set_ref(r, "refs/opsdeck/accepted", git_commit_id(c), "opsdeck: accept", e);
}

void repo_pinned(struct repo *r, char out[REPO_ID_HEX])
{
	git_oid id;

	out[0] = '\0';
	if (git_reference_name_to_id(&id, r->git, "refs/opsdeck/accepted") == 0)
		git_hex(out, &id);
}

#define FROZEN_REF "refs/opsdeck/frozen"

static int remove_frozen(struct repo *r, struct err *e)
{
	CLEANUP(journal_endp) struct journal *j = NULL;
	int rc;

	if (journal_begin(&j, r, e) != 0)
		return -1;
	journal_note_lock(j, FROZEN_REF);
	journal_note_lock(j, "packed-refs");
	rc = git_reference_remove(r->git, FROZEN_REF);
	return rc == 0 || rc == GIT_ENOTFOUND ? 0 : git_fail(e, rc, "cannot remove " FROZEN_REF);
}

int repo_set_frozen(struct repo *r, const char *why, struct err *e)
{
	git_oid id;
	int rc;

	if (why == NULL)
		return remove_frozen(r, e);
	rc = git_blob_create_from_buffer(&id, r->git, why, strlen(why));
	return rc == 0 ? git_set_ref(r, FROZEN_REF, &id, "opsdeck: freeze", e)
		       : git_fail(e, rc, "cannot set " FROZEN_REF);
}

char *repo_frozen(struct repo *r)
{
	git_blob *blob;
	git_oid id;
	char *why;
	int rc = git_reference_name_to_id(&id, r->git, FROZEN_REF);

	if (rc == GIT_ENOTFOUND)
		return NULL;
	if (rc != 0 || git_blob_lookup(&blob, r->git, &id) != 0)
		return xstrdup("changes are frozen, and " FROZEN_REF " cannot be read");
	why = xstrndup(git_blob_rawcontent(blob), (size_t)git_blob_rawsize(blob));
	git_blob_free(blob);
	return why;
}

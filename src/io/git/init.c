#include "config.h"

#include "base/file.h"
#include "base/mem.h"
#include "io/git/git.h"

#define FILE_MAX ((size_t)4 << 20)

/* Turn off git's conversion of line endings, since references must match hosts byte for byte. */
static int disable_autocrlf(git_repository *git)
{
	git_config *config = NULL;
	int rc = git_repository_config(&config, git);

	if (rc == 0)
		rc = git_config_set_bool(config, "core.autocrlf", false);
	git_config_free(config);
	return rc;
}

static int create_repository(const char *path, struct err *e)
{
	git_repository_init_options opts;
	git_repository *git = NULL;
	int rc;

	git_libgit2_init();
	git_repository_init_options_init(&opts, GIT_REPOSITORY_INIT_OPTIONS_VERSION);
	opts.flags = GIT_REPOSITORY_INIT_MKPATH | GIT_REPOSITORY_INIT_MKDIR |
		     GIT_REPOSITORY_INIT_NO_REINIT;
	opts.initial_head = "main";
	rc = git_repository_init_ext(&git, path, &opts);
	if (rc == 0)
		rc = disable_autocrlf(git);
	if (rc != 0)
		git_fail(e, rc, "cannot create a repository at %s", path);
	git_repository_free(git);
	git_libgit2_shutdown();
	return rc == 0 ? 0 : -1;
}

/* If the file exists in the work tree, commit its current contents, read into `text`. */
static int keep_existing(struct repo *r, struct repo_change *c, struct buf *text, struct err *e)
{
	CLEANUP_FREE char *full = NULL;
	int rc;

	if (r->worktree == NULL || !worktree_has_file(r, c->path))
		return 0;
	full = xasprintf("%s%s", r->worktree, c->path);
	rc = file_read(text, full, FILE_MAX, e);
	c->bytes = buf_str(text);
	c->len = text->len;
	return rc;
}

static int commit_files(struct repo *r, struct repo_commit_spec *spec,
	const struct repo_change *files, struct err *e)
{
	size_t n = spec->change_count;
	CLEANUP_FREE struct repo_change *changes = xcalloc(n, sizeof *changes);
	CLEANUP_FREE struct buf *texts = xcalloc(n, sizeof *texts);
	CLEANUP(strs_finish) struct strs skipped = {0};
	char id[REPO_ID_HEX];
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < n; i++) {
		changes[i] = files[i];
		rc = keep_existing(r, &changes[i], &texts[i], e);
	}
	spec->changes = changes;
	if (rc == 0)
		rc = repo_commit(r, spec, id, &skipped, e);
	if (rc == 0 && skipped.n > 0)
		rc = err_set(e, ERR_FAIL, "%s", skipped.v[0]);
	for (size_t i = 0; i < n; i++)
		buf_finish(&texts[i]);
	return rc;
}

int repo_init(const char *path, const struct repo_change *files, size_t n, const char *message,
	int64_t at_ms, bool *committed, struct err *e)
{
	const struct repo_person opsdeck = {(char *)"opsdeck", (char *)"opsdeck@localhost"};
	CLEANUP(repo_person_finish) struct repo_person user = {0};
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	struct repo *r;
	int rc;

	*committed = false;
	if ((!repo_is_at(path) && create_repository(path, e) != 0) || repo_open(&r, path, e) != 0)
		return -1;
	rc = repo_head(r, &head, e);
	if (rc == 0 && head.tip[0] == '\0') {
		struct repo_commit_spec spec = {.ref = head.ref,
			.parent = "",
			.change_count = n,
			.author = repo_author(r, &user, NULL) == 0 ? &user : &opsdeck,
			.committer = &opsdeck,
			.at_ms = at_ms,
			.message = message};

		rc = commit_files(r, &spec, files, e);
		*committed = rc == 0;
	}
	repo_close(r);
	return rc;
}

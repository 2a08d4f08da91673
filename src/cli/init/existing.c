/* Turns an existing git repository into an ops repo, without changing its files. */
#include "config.h"

#include <string.h>
#include <strings.h>

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/console/out.h"
#include "config/estate.h"
#include "cli/init/files.h"
#include "cli/init/init.h"
#include "server/repo/load.h"
#include "io/git/repo.h"

#define ENTRIES_MAX 1000000

/* For a .md file below a directory runbook/ or runbooks/, return that prefix's length; else 0. */
static size_t runbook_dir_in(const char *path)
{
	for (const char *part = path, *end; str_ends(path, ".md") && (end = strchr(part, '/'));
		part = end + 1)
		if (!strncasecmp(part, "runbooks/", strlen("runbooks/")) ||
			!strncasecmp(part, "runbook/", strlen("runbook/")))
			return (size_t)(end - path);
	return 0;
}

/* Return the shortest path of a runbook directory other than RUNBOOK_DIR, or NULL. Caller frees. */
static char *find_runbooks(struct repo *repo, const char *commit)
{
	struct repo_entry *v;
	char *best = NULL;
	struct err e;
	size_t n;

	if (repo_list(repo, commit, "", ENTRIES_MAX, &v, &n, &e))
		return NULL;
	for (size_t i = 0; i < n; i++) {
		size_t len = str_starts(v[i].path, RUNBOOK_DIR "/") ? 0 : runbook_dir_in(v[i].path);

		if (len && (!best || len < strlen(best))) {
			free(best);
			best = xstrndup(v[i].path, len);
		}
	}
	repo_entries_free(v, n);
	return best;
}

static int commit_missing(struct strs *added, struct repo *repo, const struct repo_head *head,
	const struct init_file *files, size_t n, struct err *e)
{
	static char name[] = "opsdeck", email[] = "opsdeck@localhost";
	const struct repo_person opsdeck = {name, email};
	CLEANUP(repo_person_finish) struct repo_person user = {0};
	CLEANUP(strs_finish) struct strs skipped = {0};
	struct repo_change changes[INIT_FILES_MAX];
	struct repo_commit_spec spec = {.ref = head->ref,
		.parent = head->tip,
		.changes = changes,
		.author = repo_author(repo, &user, NULL) ? &opsdeck : &user,
		.committer = &opsdeck,
		.at_ms = clock_wall(clock_system()),
		.message = "init: watch this machine with opsdeck\n"};
	char id[REPO_ID_HEX];

	for (size_t i = 0; i < n; i++) {
		CLEANUP_FREE char *path = path_join(repo_worktree(repo), files[i].path);

		if (repo_blob(repo, head->tip, files[i].path, id, e))
			return -1;
		if (*id || file_exists(path))
			continue;
		changes[spec.change_count++] = (struct repo_change){.path = files[i].path,
			.bytes = files[i].text,
			.len = strlen(files[i].text)};
		strs_add(added, files[i].path);
	}
	if (!strs_has(added, "fleet.yml"))
		return err_set(e, ERR_CONFLICT,
			"fleet.yml is committed, but missing: run `git checkout fleet.yml`");
	if (opsrepo_validate(repo, head->tip, changes, spec.change_count, estate_datadir(), e))
		return err_prefix(e, "opsdeck needs a file name that this repository already uses: "
				     "move that file, commit, and try again");
	if (repo_check_commit(repo, &spec, id, e))
		return -1;
	return repo_commit(repo, &spec, id, &skipped, e);
}

static int add_files(struct repo *repo, const struct repo_head *head, const char *name,
	const char *hosts, struct err *e)
{
	CLEANUP_FREE char *runbooks = find_runbooks(repo, head->tip), *list = NULL;
	CLEANUP(strs_finish) struct strs added = {0};
	struct init_file files[INIT_FILES_MAX];
	size_t n = init_files_beside(files, name, hosts, runbooks);
	int rc = commit_missing(&added, repo, head, files, n, e);

	init_files_free(files, n);
	if (rc)
		return -1;
	list = strs_join(&added, ", ");
	out_printf("committed %s on %s; all other files stay as they are\n", list, head->branch);
	if (runbooks)
		out_printf("your runbooks stay in %s\n", runbooks);
	return 0;
}

int init_existing(bool *made, const char *dir, const char *name, const char *hosts, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	struct repo *repo;
	int rc;

	*made = false;
	if (repo_open(&repo, dir, e))
		return -1;
	rc = repo_head(repo, &head, e);
	if (!rc && *head.tip) {
		rc = add_files(repo, &head, name, hosts, e);
		*made = !rc;
	}
	repo_close(repo);
	return rc;
}

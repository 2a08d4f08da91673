#include "config.h"

#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "client/client.h"
#include "client/sign.h"
#include "codec/fields.h"
#include "codec/redact/secret.h"
#include "enrol/enrol.h"
#include "enrol/steps.h"
#include "estate/fleet/edit.h"
#include "opsrepo/load.h"
#include "setup/accounts.h"

/* ---- the operator's git ---- */

/* git prints its own errors. */
static int git(const struct enrol *en, const char *const *words, struct err *e)
{
	CLEANUP(child_result_finish) struct child_result r = {0};
	CLEANUP(strs_finish) struct strs argv = {0};

	strs_split(&argv, "/usr/bin/env -uGIT_DIR -uGIT_WORK_TREE -uGIT_INDEX_FILE git", ' ');
	for (size_t i = 0; words[i]; i++)
		strs_add(&argv, words[i]);
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)environ,
			    .dir = en->dir,
			    .terminal = true},
		    e))
		return -1;
	if (r.exit_status)
		return err_set(e, ERR_FAIL, "`git %s` failed in %s: fix that, and enrol again",
			words[0], en->dir);
	return 0;
}

/* Pull in the way that `opsdeck setup` allows. */
int enrol_pull(const struct enrol *en, struct err *e)
{
	const char *repo = doc_get_str(en->server, "repo", "");
	CLEANUP_FREE char *url = xasprintf("file://%s", repo);
	const char *program = en->options->system ? "--upload-pack=sudo -n -u " SETUP_SERVER
						    " git-upload-pack"
						  : "--upload-pack=git-upload-pack";
	const char *const words[] = {"pull", "-q", "--no-rebase", "--ff-only", program, url, NULL};

	return str_eq(repo, en->dir) ? 0 : git(en, words, e);
}

/* ---- before ---- */

static int check_accepted(struct enrol *en, struct err *e)
{
	CLEANUP(doc_freep) struct doc *in = NULL;

	if (client_call(en->client, REQUEST_INCOMING, NULL, NULL, NULL, &in, e))
		return -1;
	if (doc_get_bool(in, "waits", false))
		return err_set(e, ERR_CONFLICT,
			"some commits are not accepted yet: run `opsdeck repo accept` first");
	if (enrol_pull(en, e) || repo_head(en->repo, &en->head, e))
		return -1;
	if (!str_eq(en->head.tip, doc_get_str(in, "accepted", "")) ||
		!str_eq(en->head.branch, doc_get_str(in, "branch", "")))
		return err_set(e, ERR_CONFLICT,
			"%s is not at the server's branch %s: push and accept your commits first",
			en->dir, doc_get_str(in, "branch", ""));
	return 0;
}

/* Find this out before any host is changed. */
static int check_author(const struct enrol *en, struct err *e)
{
	CLEANUP(repo_person_finish) struct repo_person who = {0};

	return repo_author(en->repo, &who, e);
}

int enrol_read_repo(struct enrol *en, struct err *e)
{
	en->dir = xstrdup(en->options->worktree);
	if (!en->dir)
		return err_set(e, ERR_MISSING,
			"there is no fleet.yml here: go to your clone of the ops repo");
	if (repo_open(&en->repo, en->dir, e) || check_author(en, e) || check_accepted(en, e) ||
		opsrepo_load(&en->accepted, en->repo, en->head.tip, estate_datadir(), e) ||
		repo_read(
			en->repo, en->head.tip, "fleet.yml", REPO_TEXT_MAX, &en->accepted_text, e))
		return -1;
	return estate_dir_read(en->dir, "fleet.yml", &en->work_text, e);
}

/* ---- after ---- */

int enrol_check_commit(const struct enrol *en, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap files = {0};
	CLEANUP_FREE struct repo_change *v = NULL;

	enrol_changed_files(&files, en);
	v = xcalloc(files.keys.n + 1, sizeof *v);
	for (size_t i = 0; i < files.keys.n; i++) {
		v[i] = (struct repo_change){.path = files.keys.v[i],
			.bytes = files.values.v[i],
			.len = strlen(files.values.v[i])};
		if (secret_scan(v[i].path, v[i].bytes, v[i].len, e))
			return -1;
	}
	return opsrepo_validate(en->repo, en->head.tip, v, files.keys.n, estate_datadir(), e);
}

static struct doc *edit_args(const struct enrol *en, const struct strmap *files)
{
	struct doc *args = doc_new_map();
	CLEANUP(buf_finish) struct buf title = {0}, why = {0};
	const struct enrol_host *h, *last = NULL;
	size_t n = 0;

	buf_adds(&why, "Written by `opsdeck host enrol` for:\n");
	for (size_t i = 0; (h = enrol_next(en, &i)); last = h, n++)
		buf_addf(&why, "%s\n", h->name);
	if (n == 1)
		buf_addf(&title, "fleet: enrol %s", last->name);
	else
		buf_addf(&title, "fleet: enrol %zu hosts", n);
	doc_set_str(args, "parent", en->head.tip);
	doc_set(args, "files", strmap_to_doc(files));
	doc_set_str(args, "title", buf_str(&title));
	doc_set_str(args, "reason", buf_str(&why));
	return args;
}

static int save_boundaries(const struct enrol *en, const struct strmap *files, struct err *e)
{
	for (size_t i = 0; i < files->keys.n; i++) {
		CLEANUP_FREE char *path = path_join(en->dir, files->keys.v[i]),
				  *dir = path_dir(path);
		const char *text = files->values.v[i];

		if (!str_eq(files->keys.v[i], "fleet.yml") &&
			(dir_make(dir, 0777, e) || file_write(path, text, strlen(text), 0644, e)))
			return -1;
	}
	return 0;
}

static int git_on(
	const struct enrol *en, const char *command, const struct strs *paths, struct err *e)
{
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, command, ' ');
	strs_copy(&words, paths);
	return git(en, (const char *const *)words.v, e);
}

/* The server wants the files unstaged in its own repo; a clone can pull only if they are staged. */
int enrol_commit(struct enrol *en, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap files = {0};
	CLEANUP(doc_freep) struct doc *result = NULL;

	enrol_changed_files(&files, en);
	if (fleet_edit_save(en->dir, &en->work_text, &en->new_text, e) ||
		save_boundaries(en, &files, e))
		return -1;
	if (!files.keys.n)
		return 0;
	if (git_on(en, "reset -q --", &files.keys, e) ||
		sign_call(en->client, REQUEST_EDIT_FLEET, edit_args(en, &files), en->dir, NULL,
			NULL, &result, e) ||
		git_on(en, "add --", &files.keys, e) || enrol_pull(en, e))
		return -1;
	repo_head_finish(&en->head);
	return repo_head(en->repo, &en->head, e);
}

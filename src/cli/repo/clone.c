#include "config.h"

#include "cli/repo/clone.h"

#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/fields.h"
#include "config/roles.h"
#include "base/event/child.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"
#include "client/client.h"
#include "client/sign.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/redact/refuse_secrets.h"
#include "server/state/serve_file.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "config/estate.h"
#include "server/repo/load.h"

#define DIFF_CONTEXT 5 /* lines of context, enough to show which host's entry changes */

/* Run `git COMMAND WORDS...` in the clone. `command` is split at spaces. */
static int run_git(
	const struct clone *c, const char *command, const struct strs *words, struct err *e)
{
	CLEANUP(child_result_finish) struct child_result r = {0};
	CLEANUP(strs_finish) struct strs argv = {0};

	strs_split(&argv,
		"/usr/bin/env -uGIT_DIR -uGIT_WORK_TREE -uGIT_INDEX_FILE git --literal-pathspecs",
		' ');
	strs_split(&argv, command, ' ');
	strs_copy(&argv, words);
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)environ,
			    .dir = c->dir,
			    .terminal = true},
		    e))
		return -1;
	if (r.exit_status)
		return err_set(e, ERR_FAIL, "`git %.*s` failed in %s: fix that, and try again",
			(int)strcspn(command, " "), command, c->dir);
	return 0;
}

/* Pull from the server's repo, using the sudo rule that `opsdeck setup` installs. */
int clone_pull(struct clone *c, struct err *e)
{
	const char *repo = doc_get_str(c->server, "repo", "");
	CLEANUP(strs_finish) struct strs words = {0};
	CLEANUP(sock_close) int lock = open(c->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	/* Lock the clone, because concurrent pulls would overwrite each other's FETCH_HEAD. */
	if (lock >= 0)
		flock(lock, LOCK_EX);
	strs_addf(&words, "--upload-pack=%sgit-upload-pack",
		c->system ? "sudo -n -u " UNIT_USER " " : "");
	strs_addf(&words, "file://%s", repo);
	if (!str_eq(repo, c->dir) && run_git(c, "pull -q --no-rebase --ff-only", &words, e))
		return -1;
	repo_head_finish(&c->head);
	return repo_head(c->repo, &c->head, e);
}

static int check_accepted(struct clone *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *in = NULL;

	if (client_call(c->client, REQUEST_INCOMING, NULL, NULL, NULL, &in, e))
		return -1;
	if (doc_get_bool(in, "waits", false))
		return err_set(e, ERR_CONFLICT,
			"some commits are not accepted yet: run `opsdeck proposal review commits` "
			"first");
	if (clone_pull(c, e))
		return -1;
	if (!str_eq(c->head.tip, doc_get_str(in, "accepted", "")) ||
		!str_eq(c->head.branch, doc_get_str(in, "branch", "")))
		return err_set(e, ERR_CONFLICT,
			"the clone %s is not at the server's branch %s: push and accept your "
			"commits first, as with `git push bastion %s` and `opsdeck proposal review "
			"commits`",
			c->dir, doc_get_str(in, "branch", ""), doc_get_str(in, "branch", ""));
	return 0;
}

/* If git has no author configured, ask for the author and save the answer in the clone. */
static int find_author(const struct clone *c, struct err *e)
{
	CLEANUP(repo_person_finish) struct repo_person author = {0};
	CLEANUP_FREE char *me = user_name(geteuid()), *question = NULL, *answer = NULL;
	CLEANUP(strs_finish) struct strs name = {0}, mail = {0};
	char host[65] = "";
	size_t n;

	if (!repo_author(c->repo, &author, e))
		return 0;
	if (!console_is_terminal())
		return -1;
	gethostname(host, sizeof host - 1);
	question = xasprintf(
		"Who is the author of your commits? (Enter for %s <%s@%s>)", me, me, host);
	if (!(answer = console_ask(question)))
		return -1;
	for (n = strcspn(answer, "<"); n && answer[n - 1] == ' ';)
		n--;
	strs_take(&name, n ? xstrndup(answer, n) : xstrdup(me));
	strs_take(&mail, strchr(answer, '<') ? xstrndup(strchr(answer, '<') + 1,
						       strcspn(strchr(answer, '<') + 1, ">"))
					     : xasprintf("%s@%s", me, host));
	return run_git(c, "config -- user.name", &name, e)
		       ? -1
		       : run_git(c, "config -- user.email", &mail, e);
}

int clone_open(
	struct clone *out, struct client *client, const char *dir, bool system, struct err *e)
{
	*out = (struct clone){.client = client, .dir = xstrdup(dir), .system = system};
	if (!dir)
		return err_set(e, ERR_MISSING,
			"there is no fleet.yml here: go to your clone of the ops repo");
	if (client_call(client, REQUEST_INFO, NULL, NULL, NULL, &out->server, e) ||
		repo_open(&out->repo, dir, e) || find_author(out, e) || check_accepted(out, e))
		return -1;
	return opsrepo_load(&out->accepted, out->repo, out->head.tip, estate_datadir(), e);
}

void clone_finish(struct clone *c)
{
	estate_free(c->accepted);
	repo_head_finish(&c->head);
	repo_close(c->repo);
	free(c->dir);
	doc_free(c->server);
}

void clone_commit_finish(struct clone_commit *commit)
{
	strmap_finish(&commit->files);
	strmap_finish(&commit->moves);
	free(commit->title);
	free(commit->reason);
}

int clone_check(const struct clone *c, const struct strmap *files, struct err *e)
{
	CLEANUP_FREE struct repo_change *v = xcalloc(files->keys.n + 1, sizeof *v);

	for (size_t i = 0; i < files->keys.n; i++) {
		v[i] = (struct repo_change){.path = files->keys.v[i],
			.bytes = files->values.v[i],
			.len = strlen(files->values.v[i])};
		if (secret_scan(v[i].path, v[i].bytes, v[i].len, e))
			return -1;
	}
	return opsrepo_validate(c->repo, c->head.tip, v, files->keys.n, estate_datadir(), e);
}

int clone_check_commit(const struct clone *c, const struct clone_commit *commit, struct err *e)
{
	CLEANUP(strs_finish) struct strs edits = {0};

	if (repo_edits(c->repo, NULL, &edits, e))
		return -1;
	for (size_t i = 0; i < edits.n; i++) {
		bool touched = strmap_get(&commit->files, edits.v[i]);

		for (size_t k = 0; k < commit->moves.keys.n; k++)
			touched = touched || path_is_within(edits.v[i], commit->moves.keys.v[k]);
		if (touched)
			return err_set(e, ERR_CONFLICT,
				"%s has edits: commit them with `opsdeck repo edit %s`, or undo "
				"them",
				edits.v[i], edits.v[i]);
	}
	return clone_check(c, &commit->files, e);
}

bool clone_diff(struct buf *out, const struct clone *c, const struct strmap *files)
{
	bool differs = false;

	for (size_t i = 0; i < files->keys.n; i++) {
		const char *path = files->keys.v[i], *text = files->values.v[i];
		CLEANUP(diff_freep) struct diff *d = diff_new();
		CLEANUP(buf_finish) struct buf old = {0};

		if (!repo_read(c->repo, c->head.tip, path, REPO_TEXT_MAX, &old, NULL) &&
			str_eq(buf_str(&old), text))
			continue;
		diff_lines(d, buf_str(&old), old.len, text, strlen(text), path);
		diff_trim(d, DIFF_CONTEXT);
		buf_addc(out, '\n');
		diff_unified(out, d);
		differs = true;
	}
	return differs;
}

/*
 * Unstage the edited files before the server commits. Stage them before pulling, or git would
 * refuse. Unlike `git add`, update-index accepts files that do not exist yet.
 */
int clone_commit(struct clone *c, const struct clone_commit *commit, struct err *e)
{
	CLEANUP(doc_freep) struct doc *result = NULL;
	struct doc *args;

	if (run_git(c, "reset -q --", &commit->files.keys, e))
		return -1;
	args = doc_new_map();
	doc_set_str(args, "parent", c->head.tip);
	doc_set(args, "files", strmap_to_doc(&commit->files));
	doc_set(args, "moves", strmap_to_doc(&commit->moves));
	doc_set_str(args, "title", commit->title);
	doc_set_str(args, "reason", commit->reason);
	if (sign_call(c->client, REQUEST_EDIT, args, c->dir, NULL, NULL, &result, e) ||
		run_git(c, "update-index --add --remove --", &commit->files.keys, e))
		return -1;
	return clone_pull(c, e);
}

int clone_confirm(const struct buf *text, const char *question, const char *word, bool assume_yes,
	struct err *e)
{
	if (assume_yes) {
		out_text(buf_str(text), text->len);
		return 0;
	}
	if (console_page(buf_str(text), text->len) && console_is_terminal() &&
		console_ask_word(question, word))
		return 0;
	if (!console_is_terminal())
		return console_confirm(question, "", e); /* fails, and suggests --yes */
	return err_set(e, ERR_REFUSED, "nothing was changed");
}

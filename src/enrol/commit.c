#include "config.h"

#include <string.h>
#include <unistd.h>

#include "base/child.h"
#include "base/mem.h"
#include "change/intake.h"
#include "client/client.h"
#include "console/preview.h"
#include "enrol/enrol.h"
#include "enrol/steps.h"
#include "estate/fleet_edit.h"
#include "setup/accounts.h"

/* ---- the operator's git ---- */

/* git prints its own errors, and may ask for the passphrase of a signing key. */
static int git(const struct enrol *en, const char *const *words, const char *input, struct err *e)
{
	CLEANUP(child_result_finish) struct child_result r = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	int rc;

	strs_split(&argv, "/usr/bin/env -uGIT_DIR -uGIT_WORK_TREE -uGIT_INDEX_FILE git", ' ');
	for (size_t i = 0; words[i]; i++)
		strs_add(&argv, words[i]);
	rc = child_run(&r,
		&(struct child_spec){.argv = (const char *const *)argv.v,
			.env = (const char *const *)environ,
			.dir = en->dir,
			.input = input,
			.input_len = strlen(input),
			.terminal = true},
		e);
	if (!rc && r.exit_status)
		rc = err_set(e, ERR_FAIL, "`git %s` failed in %s: fix that, and enrol again",
			words[0], en->dir);
	return rc;
}

/* Push to the server's repo, or pull from it, in the way that `opsdeck setup` allows. */
static int transfer(const struct enrol *en, bool push, struct err *e)
{
	const char *repo = doc_get_str(en->server, "repo", ""), *side = push ? "receive" : "upload";
	CLEANUP_FREE char *url = xasprintf("file://%s", repo);
	CLEANUP_FREE char *program = xasprintf("--%s-pack=%sgit-%s-pack", side,
		en->options->system ? "sudo -n -u " SETUP_SERVER " " : "", side);
	const char *const pushing[] = {"push", "-q", program, url, "HEAD", NULL};
	const char *const pulling[] = {
		"pull", "-q", "--no-rebase", "--ff-only", program, url, NULL};

	return str_eq(repo, en->dir) ? 0 : git(en, push ? pushing : pulling, "", e);
}

int enrol_pull(const struct enrol *en, struct err *e)
{
	return transfer(en, false, e);
}

/* ---- before ---- */

static int check_accepted(struct enrol *en, struct err *e)
{
	struct doc *in;
	int rc = 0;

	if (client_read_pages(en->client, REQUEST_INCOMING, NULL, &in, e))
		return -1;
	if (incoming_waits(in))
		rc = err_set(e, ERR_CONFLICT,
			"some commits are not accepted yet: run `opsdeck accept` first");
	else if (enrol_pull(en, e) || repo_head(en->repo, &en->head, e))
		rc = -1;
	else if (!str_eq(en->head.tip, doc_get_str(in, "accepted", "")) ||
		 !str_eq(en->head.branch, doc_get_str(in, "branch", "")))
		rc = err_set(e, ERR_CONFLICT,
			"%s is not at the server's branch %s: push and accept your commits first",
			en->dir, doc_get_str(in, "branch", ""));
	doc_free(in);
	return rc;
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
		intake_intent(&en->accepted, en->repo, en->head.tip, intent_datadir(), e) ||
		repo_read(
			en->repo, en->head.tip, "fleet.yml", REPO_TEXT_MAX, &en->accepted_text, e))
		return -1;
	return intent_dir_read(en->dir, "fleet.yml", &en->work_text, e);
}

/* ---- after ---- */

static int commit(struct enrol *en, struct err *e)
{
	static const char *const words[] = {"commit", "-q", "-F-", "--", "fleet.yml", NULL};
	CLEANUP(buf_finish) struct buf message = {0};
	CLEANUP(strs_finish) struct strs names = {0};
	const struct enrol_host *h;
	int rc;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		strs_add(&names, h->name);
	if (names.n == 1)
		buf_addf(&message, "fleet: enrol %s\n", names.v[0]);
	else
		buf_addf(&message, "fleet: enrol %zu hosts\n\n", names.n);
	for (size_t i = 0; names.n > 1 && i < names.n; i++)
		buf_addf(&message, "%s\n", names.v[i]);
	rc = git(en, words, buf_str(&message), e);
	repo_head_finish(&en->head);
	return rc ? -1 : repo_head(en->repo, &en->head, e);
}

/* True if accepting would bring exactly the fleet.yml that was shown. A hook or a colleague may
 * have added something else. */
static bool is_as_shown(const struct enrol *en, const struct doc *in)
{
	struct repo_delta *v;
	size_t n;
	bool same;

	if (repo_diff(en->repo, doc_get_str(in, "accepted", ""), doc_get_str(in, "tip", ""), &v, &n,
		    NULL))
		return false;
	same = n == 1 && str_eq(v->path, "fleet.yml") &&
	       str_eq(v->old, buf_str(&en->accepted_text)) && v->new_len == en->new_text.len &&
	       str_eq(v->new, buf_str(&en->new_text));
	repo_deltas_free(v, n);
	return same;
}

int enrol_commit(struct enrol *en, struct err *e)
{
	struct doc *in, *args;
	int rc;

	if (fleet_edit_save(en->dir, &en->work_text, &en->new_text, e))
		return -1;
	if (str_eq(buf_str(&en->accepted_text), buf_str(&en->new_text)))
		return 0;
	if (commit(en, e) || transfer(en, true, e) ||
		client_read_pages(en->client, REQUEST_INCOMING, NULL, &in, e))
		return -1;
	if (is_as_shown(en, in)) {
		args = doc_new_map();
		doc_set_str(args, "tip", doc_get_str(in, "tip", ""));
		doc_set_str(args, "shown", doc_get_str(in, "shown", ""));
		rc = client_call(en->client, REQUEST_ACCEPT, args, NULL, NULL, NULL, e);
	} else {
		rc = err_set(e, ERR_CONFLICT,
			"more was committed than you saw: run `opsdeck accept`, then enrol again");
	}
	doc_free(in);
	return rc;
}

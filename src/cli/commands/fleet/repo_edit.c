#include "config.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/err.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/codec/doc.h"
#include "base/event/child.h"
#include "client/client.h"
#include "cli/repo/clone.h"
#include "cli/common/common.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/repo/schemas.h"
#include "config/estate.h"
#include "config/gate/install.h"
#include "config/roles.h"
#include "server/repo/load.h"

/* Edits files of the ops repo with the operator's editor, and commits them. */

#define KEPT "your edits stay in the work tree"

static bool is_accepted(const struct clone *c, const char *path, const char *text)
{
	CLEANUP(buf_finish) struct buf old = {0};

	return !repo_read(c->repo, c->head.tip, path, REPO_TEXT_MAX, &old, NULL) &&
	       str_eq(buf_str(&old), text);
}

/* A new file begins with a comment that tells editors which schema to use. */
static int begin_file(const struct clone *c, const char *path, struct err *e)
{
	CLEANUP_FREE char *file = path_join(c->dir, path), *dir = path_dir(file),
			  *head = schemas_modeline(path);

	if (file_is_dir(file))
		return err_set(e, ERR_INPUT, "%s is a directory: name a file", path);
	if (file_exists(file))
		return 0;
	return dir_make(dir, 0777, e) ? -1 : file_write(file, head, strlen(head), 0644, e);
}

static int run_editor(const struct clone *c, const struct strs *paths, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	int status;

	editor_argv(&argv);
	for (size_t i = 0; i < paths->n; i++) {
		if (begin_file(c, paths->v[i], e))
			return -1;
		strs_take(&argv, path_join(c->dir, paths->v[i]));
	}
	fflush(stdout);
	status = child_foreground((const char *const *)argv.v, e);
	if (status > 0)
		return err_set(e, ERR_FAIL, "the editor ended with status %d: " KEPT, status);
	return status;
}

/* Collect the edited files that differ from the accepted commit. Delete new files left empty. */
static int read_edits(
	struct strmap *out, const struct clone *c, const struct strs *paths, struct err *e)
{
	for (size_t i = 0; i < paths->n; i++) {
		const char *path = paths->v[i];
		CLEANUP_FREE char *file = path_join(c->dir, path), *head = schemas_modeline(path);
		CLEANUP(buf_finish) struct buf text = {0};
		char id[REPO_ID_HEX];

		if (repo_blob(c->repo, c->head.tip, path, id, e) ||
			file_read(&text, file, REPO_TEXT_MAX, e))
			return -1;
		if (strlen(buf_str(&text)) != text.len)
			return err_set(e, ERR_INPUT, "%s is not text: commit it with git", path);
		if (!*id && str_eq(buf_str(&text), head))
			unlink(file);
		else if (!is_accepted(c, path, buf_str(&text)))
			strmap_set(out, path, buf_str(&text));
	}
	return 0;
}

/* The files go to the server as JSON, which would replace invalid bytes. */
static int check_encoding(const struct strmap *files, struct err *e)
{
	for (size_t i = 0; i < files->keys.n; i++) {
		const char *text = files->values.v[i];

		if (text_check_utf8(text, strlen(text), files->keys.v[i], e))
			return -1;
	}
	return 0;
}

static int edit_until_valid(
	struct strmap *files, const struct clone *c, const struct strs *paths, struct err *e)
{
	for (;;) {
		CLEANUP_FREE char *answer = NULL;

		strmap_finish(files);
		if (run_editor(c, paths, e) || read_edits(files, c, paths, e))
			return -1;
		if (!check_encoding(files, e) && !clone_check(c, files, e))
			return 0;
		if (!console_is_terminal())
			return -1;
		out_error("%s", e->msg);
		answer = console_ask("Press Enter to edit again, or type q to stop:");
		if (!answer || *answer)
			return err_set(e, ERR_REFUSED, "nothing was committed: " KEPT);
	}
}

static int confirm_edits(
	struct clone_commit *commit, const struct clone *c, bool assume_yes, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	clone_diff(&text, c, &commit->files);
	if (commit->reason)
		return clone_confirm(&text, "\nType yes to commit this:", "yes", assume_yes, e);
	if (console_page(buf_str(&text), text.len))
		commit->reason = console_ask("\nWhy? (An empty answer commits nothing.)");
	if (str_blank(commit->reason))
		return err_set(e, ERR_REFUSED, "nothing was committed: " KEPT);
	return 0;
}

/* True if the edit changes what enrolment would install on the host. */
static bool needs_enrolment(const struct estate *was, const struct estate *is, const struct host *h)
{
	const struct host *old = fleet_host(was->fleet, h->name);
	CLEANUP(buf_finish) struct buf before = {0}, after = {0};

	if (h->transport == TRANSPORT_REPLAY)
		return false;
	if (old)
		gate_installer(&before, was->catalogue, old);
	gate_installer(&after, is->catalogue, h);
	return !str_eq(buf_str(&before), buf_str(&after));
}

static int print_next_steps(const struct clone *c, const struct strs *edited, struct err *e)
{
	bool on_demand = doc_get_bool(c->server, "on_demand", false);
	CLEANUP(estate_freep) struct estate *now = NULL;
	CLEANUP(strs_finish) struct strs notes = {0};
	CLEANUP(buf_finish) struct buf hosts = {0};

	out_printf("committed and accepted %.12s\n", c->head.tip);
	if (strs_has(edited, "policy.yml"))
		out_printf(
			"Any queued changes need a new approval: see `opsdeck proposal list`.\n");
	if (opsrepo_load(&now, c->repo, c->head.tip, estate_datadir(), e))
		return -1;
	exceptions_errors(
		&notes, &now->exceptions, now->fleet, now->catalogue, clock_wall(clock_system()));
	for (size_t i = 0; i < notes.n; i++)
		out_printf("note: %s\n", notes.v[i]);
	user_for_local_hosts(c->accepted->fleet, on_demand);
	user_for_local_hosts(now->fleet, on_demand);
	for (size_t i = 0; i < now->fleet->host_count; i++)
		if (needs_enrolment(c->accepted, now, &now->fleet->hosts[i]))
			buf_addf(&hosts, " %s", now->fleet->hosts[i].name);
	if (hosts.len)
		out_printf("This changes what opsdeck may do on some hosts. To install that:\n"
			   "  opsdeck host enrol%s\n",
			hosts.data);
	return 0;
}

/*
 * Open the files in the editor until they have no error, show the difference, ask for a reason
 * unless `reason` is set, and commit. `paths` are relative to the top of the work tree. Without a
 * terminal `reason` and `assume_yes` are required. After a failure the edits stay in the work tree.
 */
static int clone_edit(struct clone *c, const struct strs *paths, const char *reason,
	bool assume_yes, struct err *e)
{
	CLEANUP(clone_commit_finish) struct clone_commit commit = {.reason = xstrdup(reason)};
	const struct strs *edited = &commit.files.keys;

	if (!console_is_terminal() && (!reason || !assume_yes))
		return err_set(e, ERR_INPUT, "without a terminal, give -m REASON and --yes");
	if (reason && str_blank(reason))
		return err_set(e, ERR_INPUT, "the reason is empty: say why you make this edit");
	if (schemas_write(c->dir, c->accepted, e) || edit_until_valid(&commit.files, c, paths, e))
		return -1;
	if (!edited->n) {
		out_printf("nothing was changed\n");
		return 0;
	}
	commit.title = edited->n == 1 ? xasprintf("edit %.60s", edited->v[0])
				      : xasprintf("edit %zu files", edited->n);
	if (confirm_edits(&commit, c, assume_yes, e) || clone_commit(c, &commit, e))
		return -1;
	return print_next_steps(c, edited, e);
}

/* ---- the command ---- */

static int run_edit(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *worktree = paths_worktree(&c->paths);
	CLEANUP(client_closep) struct client *client = NULL;
	CLEANUP(clone_finish) struct clone clone = {0};
	CLEANUP(strs_finish) struct strs paths = {0};

	for (int i = 0; i < c->arg_count; i++) {
		const char *path = c->args[i] + (str_starts(c->args[i], "./") ? 2 : 0);

		if (!path_is_clean_relative(path) || path_is_within(path, ".git") ||
			path_is_within(path, "changes") || str_eq(path, "serve.yml"))
			return err_set(e, ERR_INPUT,
				"%.100s cannot be edited: give the path of a configuration file "
				"relative to the ops repo, like notify.yml",
				path);
		strs_add(&paths, path);
	}
	if (!paths.n)
		strs_add(&paths, "fleet.yml");
	if (cmd_connect(c, &client, e) || clone_open(&clone, client, worktree, c->paths.system, e))
		return -1;
	return clone_edit(&clone, &paths, cmd_option(c, &opt_reason), cmd_option(c, &opt_yes), e);
}

const struct cmd_row cmd_repo_edit = {
	.name = "repo edit",
	.args = "[FILE...]",
	.help = "edit fleet.yml or another file, then commit and accept it",
	.description =
		"Run it in your clone of the ops repo. It opens the files in $VISUAL or $EDITOR, "
		"again if they have an error. Then it shows the difference and asks why. Edits "
		"that the files had before are included. It also renews the JSON Schemas in "
		".schemas, "
		"from which an editor can complete keys, checks and params.",
	.example = "opsdeck repo edit notify.yml",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_reason, &opt_yes),
	.needs_paths = true,
	.run = run_edit,
};

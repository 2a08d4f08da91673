#include "config.h"

#include "base/file.h"
#include "client/client.h"
#include "cli/repo/clone.h"
#include "cli/repo/edit.h"
#include "cli/common/common.h"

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
	.max_args = ANY_ARGS,
	.needs_paths = true,
	.run = run_edit,
};

#include "config.h"

#include <string.h>

#include "auth/roles.h"
#include "base/buf.h"
#include "base/mem.h"
#include "cmd/common/common.h"
#include "cmd/common/paths.h"
#include "console/out.h"
#include "estate/estate.h"
#include "estate/sudo/install.h"
#include "estate/sudo/sudoers.h"
#include "model/snapshot.h"
#include "opsrepo/load.h"
#include "port/repo/repo.h"

static const struct cmd_option opt_all = {
	.name = "all",
	.help = "for all hosts",
};
static const struct cmd_option opt_installer = {
	.name = "script",
	.help = "print a script that installs it",
};

/* sudoers lines must come from an accepted commit. Heap, or NULL with an error. */
static char *accepted_commit(struct cmd *c, struct err *e)
{
	struct snapshot *snap;
	char *commit;

	if (cmd_snapshot(c, &snap, e))
		return NULL;
	commit = xstrdup(snap->accepted);
	snapshot_free(snap);
	if (!commit)
		err_set(e, ERR_MISSING,
			"no commit is accepted yet: run `opsdeck sweep` or `opsdeck repo accept`");
	return commit;
}

static int load_commit(const char *dir, const char *commit, struct estate **out, struct err *e)
{
	struct repo *repo;
	int rc = -1;

	if (repo_open(&repo, dir, e))
		return -1;
	if (repo_has_commit(repo, commit))
		rc = opsrepo_load(out, repo, commit, estate_datadir(), e);
	else
		err_set(e, ERR_MISSING, "the accepted commit %.12s is not in %s: pull it first",
			commit, dir);
	repo_close(repo);
	return rc;
}

static int load(struct cmd *c, struct estate **out, struct err *e)
{
	CLEANUP_FREE char *dir = paths_worktree(&c->paths), *commit = NULL;

	if (!dir && c->paths.repo && !c->paths.system)
		dir = xstrdup(c->paths.repo); /* our own bare repo */
	if (!dir)
		return err_set(e, ERR_MISSING,
			"there is no fleet.yml here: go to your clone of the ops repo, or "
			"name it with --repo");
	if (cmd_option(c, &opt_worktree))
		return estate_load_dir(out, dir, estate_datadir(), NULL, e);
	commit = accepted_commit(c, e);
	if (!commit)
		return err_prefix(e, "no accepted commit (--worktree reads what is there)");
	return load_commit(dir, commit, out, e);
}

static int render(struct cmd *c, const struct estate *in, struct buf *out, struct err *e)
{
	const struct host *h;

	if (cmd_option(c, &opt_all))
		return sudoers_installer_all(out, in->fleet, in->catalogue, e);
	h = fleet_host(in->fleet, c->args[0]);
	if (!h)
		return err_set(e, ERR_MISSING, "there is no host %s in fleet.yml", c->args[0]);
	if (cmd_option(c, &opt_installer))
		return sudoers_installer(out, in->catalogue, h, e);
	return sudoers_render(out, in->catalogue, h, e);
}

static int run_sudoers(struct cmd *c, struct err *e)
{
	bool all = cmd_option(c, &opt_all), script = cmd_option(c, &opt_installer);
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(estate_freep) struct estate *in = NULL;

	if ((all && !script) || all == (c->arg_count == 1))
		return err_set(e, ERR_INPUT,
			"usage: opsdeck host sudoers HOST [--script], or opsdeck host sudoers "
			"--all "
			"--script");
	if (load(c, &in, e))
		return -1;
	user_for_local_hosts(in->fleet, !c->paths.config);
	if (render(c, in, &text, e))
		return -1;
	if (!text.len)
		out_note("%s needs no " SUDOERS_FILE, c->args[0]);
	cmd_print_text(c, buf_str(&text));
	return 0;
}

const struct cmd_row cmd_host_sudoers = {
	.name = "host sudoers",
	.args = "HOST [--script] | --all --script",
	.help = "print the sudoers file that a host needs",
	.description = "The file allows only what the checks of the accepted commit need, and the "
		       "runner if the host has a boundary. Copying it by hand is not enough: "
		       "opsdeck calls sudo only "
		       "where its installer has run. With --script, it prints that installer; read"
		       " it, then run it as root on the host (with --all: `sh SCRIPT HOST`).",
	.example = "opsdeck host sudoers web1 --script",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_all, &opt_installer, &opt_worktree),
	.max_args = 1,
	.needs_paths = true,
	.run = run_sudoers,
};

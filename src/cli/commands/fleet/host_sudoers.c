#include "config.h"

#include "config/roles.h"
#include "base/buf.h"
#include "base/mem.h"
#include "cli/common/common.h"
#include "cli/common/paths.h"
#include "cli/console/out.h"
#include "config/estate.h"
#include "config/gate/install.h"
#include "config/sudo/sudoers.h"
#include "model/snapshot.h"
#include "server/repo/load.h"
#include "io/git/repo.h"
#include "store/read.h"

static const struct cmd_option opt_installer = {
	.name = "script",
	.help = "print a script that installs the sudoers file and the gate",
};

/* Return the id of the accepted commit, or NULL on error. Caller frees. */
static char *accepted_commit(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;

	if (cmd_reader(c, &r, e) || reader_update(r, &snap, 0, e))
		return NULL;
	if (!snap->accepted)
		err_set(e, ERR_MISSING,
			"no commit is accepted yet: run `opsdeck sweep` or `opsdeck proposal "
			"review commits`");
	return xstrdup(snap->accepted);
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

static int load_ops_repo(struct cmd *c, struct estate **out, struct err *e)
{
	CLEANUP_FREE char *dir = paths_worktree(&c->paths), *commit = NULL;

	if (!dir && c->paths.repo && !c->paths.system)
		dir = xstrdup(c->paths.repo); /* no work tree: use the server's bare repo */
	if (!dir)
		return err_set(e, ERR_MISSING,
			"there is no fleet.yml here: go to your clone of the ops repo, or "
			"name it with --repo");
	if (cmd_option(c, &opt_worktree))
		return estate_load_dir(out, dir, estate_datadir(), NULL, e);
	commit = accepted_commit(c, e);
	if (!commit)
		return err_prefix(e, "no accepted commit (--worktree reads the uncommitted files)");
	return load_commit(dir, commit, out, e);
}

static int run_sudoers(struct cmd *c, struct err *e)
{
	CLEANUP(buf_finish) struct buf script = {0};
	CLEANUP(estate_freep) struct estate *in = NULL;
	CLEANUP_FREE char *text = NULL;
	const struct host *h;

	if (load_ops_repo(c, &in, e))
		return -1;
	user_for_local_hosts(in->fleet, !c->paths.config);
	h = fleet_host(in->fleet, c->args[0]);
	if (!h)
		return err_set(e, ERR_MISSING, "there is no host %s in fleet.yml", c->args[0]);
	gate_installer(&script, in->catalogue, h);
	text = cmd_option(c, &opt_installer) ? buf_take(&script) : sudoers_text(h);
	if (!*text)
		out_note("the host %s needs no " SUDOERS_FILE, c->args[0]);
	cmd_print_text(c, text);
	return 0;
}

const struct cmd_row cmd_host_sudoers = {
	.name = "host sudoers",
	.args = "HOST [--script]",
	.help = "print the sudoers file that a host needs",
	.description = "The file lets opsdeck's logins start the gate. The script also installs "
		       "the gate, its lists and the runner, for the accepted commit; read it, then "
		       "run it as root on the host. Unlike `opsdeck host enrol`, it creates no "
		       "logins and confines no keys.",
	.example = "opsdeck host sudoers web1 --script",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_installer, &opt_worktree),
	.needs_paths = true,
	.run = run_sudoers,
};

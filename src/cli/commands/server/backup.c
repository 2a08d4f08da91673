#include "config.h"

#include <unistd.h>

#include "config/roles.h"
#include "base/event/child.h"
#include "base/file.h"
#include "cli/common/common.h"
#include "server/state/serve_file.h"
#include "cli/console/out.h"
#include "cli/setup/backup.h"
#include "cli/setup/setup.h"

static struct backup_place place_of(const struct paths *p)
{
	return (struct backup_place){
		.repo = p->repo, .state = p->state, .config = p->config, .system = p->system};
}

/*
 * Append the command that writes the backup to standard output. Root runs the command as the
 * server's account, so that a symbolic link planted by the server cannot expose root's files.
 */
static void add_writer(struct strs *argv, const struct cmd *c, bool as_server)
{
	if (as_server)
		strs_split(argv, "env -C / runuser -u " UNIT_USER " --", ' ');
	strs_add(argv, c->self);
	strs_split(argv, "server backup -", ' ');
	if (c->paths.system)
		return;
	strs_addf(argv, "--state=%s", c->paths.state);
	if (c->paths.repo)
		strs_addf(argv, "--repo=%s", c->paths.repo);
	if (c->paths.config)
		strs_addf(argv, "--config=%s", c->paths.config);
}

static int run_backup(struct cmd *c, struct err *e)
{
	static const char to_file[] =
#include "cli/commands/server/save_output.sh.inc"
		;
	const struct backup_place from = place_of(&c->paths);
	CLEANUP_FREE char *me = user_name(geteuid());
	bool as_server = from.system && !str_eq(me, UNIT_USER), piped = str_eq(c->args[0], "-");
	CLEANUP(strs_finish) struct strs argv = {0};
	int status;

	if (as_server && geteuid())
		return err_set(e, ERR_REFUSED,
			"a backup contains the server's secrets: run this with sudo");
	if (piped && isatty(STDOUT_FILENO))
		return err_set(e, ERR_INPUT, "cannot write an archive to a terminal: name a file");
	if (piped && !as_server)
		return backup_write(&from, e);
	strs_split(&argv, "/bin/sh -c", ' ');
	strs_add(&argv, piped ? "exec \"$@\"" : to_file);
	strs_add(&argv, c->args[0]);
	add_writer(&argv, c, as_server);
	status = child_foreground((const char *const *)argv.v, e);
	if (!status && !piped)
		out_printf("wrote %s; it has secrets, so keep it private\n", c->args[0]);
	return status;
}

const struct cmd_row cmd_server_backup = {
	.name = "server backup",
	.args = "FILE",
	.help = "write all that a new bastion needs to a private archive",
	.description =
		"The archive has serve.yml and the secrets of its channels, the store, the key "
		"that "
		"hides secrets, the trusted host keys and the ops repo, but no SSH keys. It is not "
		"encrypted. With - as FILE, it goes to standard output. The server keeps running. "
		"Under the systemd unit, run it with sudo.",
	.example = "sudo opsdeck server backup /root/opsdeck.tar.gz",
	.group = GROUP_MANAGE,
	.needs_paths = true,
	.run = run_backup,
};

static int restore_unit(const struct cmd *c, const char *dir, struct err *e)
{
	CLEANUP_FREE char *around = paths_around();
	const struct setup_options options = {.self = c->self,
		.assume_yes = cmd_option(c, &opt_yes),
		.backup = dir,
		.old_repo = cmd_option(c, &opt_repo) ? cmd_option(c, &opt_repo) : around,
		.default_state = paths_state_of};

	if (geteuid())
		return err_set(e, ERR_REFUSED,
			"this is a backup of a server that ran under systemd: use sudo");
	return setup_run(&options, e);
}

static int restore_own(struct cmd *c, const char *dir, struct err *e)
{
	struct backup_place to;

	if (cmd_find_paths(c, e) || !c->paths.repo)
		return err_set(e, ERR_MISSING,
			"run this in a clone of the ops repo; if you have none: tar -xf "
			"%s " BACKUP_BUNDLE " && git clone " BACKUP_BUNDLE " ops",
			c->args[0]);
	if (c->paths.system)
		return err_set(e, ERR_CONFLICT,
			"this is a backup of a server that ran on demand: restore it with --repo");
	to = place_of(&c->paths);
	if (backup_restore_own(dir, &to, e))
		return -1;
	out_printf(
		"restored the store and the settings; `opsdeck briefing` says how old they are\n");
	return 0;
}

static int run_restore(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *dir = NULL, *settings = NULL;
	int rc = backup_unpack(&dir, c->args[0], e);

	if (!rc) {
		settings = path_join(dir, BACKUP_UNIT_SETTINGS);
		rc = file_exists(settings) ? restore_unit(c, dir, e) : restore_own(c, dir, e);
	}
	if (dir)
		dir_remove(dir);
	return rc;
}

const struct cmd_row cmd_server_restore = {
	.name = "server restore",
	.args = "FILE",
	.help = "make this machine the bastion again, from a backup",
	.description = "For a backup of the systemd unit, run it with sudo: it does what `opsdeck "
		       "setup` does, "
		       "and makes new SSH keys, so enrol all hosts afterwards. If you run it in a "
		       "clone that "
		       "has newer commits, they wait to be accepted. Proposals that were waiting "
		       "expire, and "
		       "auto rules stop. It never replaces a store.",
	.example = "sudo opsdeck server restore opsdeck.tar.gz",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_yes, &opt_repo, &opt_state),
	.run = run_restore,
};

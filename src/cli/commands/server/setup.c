#include "config.h"

#include "base/cleanup.h"
#include "cli/common/common.h"
#include "cli/setup/retire.h"
#include "cli/setup/setup.h"

static const struct cmd_option opt_operators = {
	.name = "operator",
	.arg = "NAMES",
	.help = "who may approve: logins or @groups, like max,@adm",
};
static const struct cmd_option opt_viewers = {
	.name = "viewer",
	.arg = "NAMES",
	.help = "users with read-only access",
};
static const struct cmd_option opt_agents = {
	.name = "agent",
	.arg = "NAMES",
	.help = "users who may read and propose changes",
};

static const struct cmd_option opt_new_channel = {
	.name = "new-channel",
	.help = "ask again where alarms shall go, and replace the channel",
};
static const struct cmd_option opt_new_keys = {
	.name = "new-keys",
	.help = "replace the SSH keys with which the server logs in to the hosts",
};
static const struct cmd_option opt_retire = {
	.name = "retire",
	.help = "remove the server with its keys and rights, but not the ops repo",
};

static int run_setup(struct cmd *c, struct err *e)
{
	const char *repo = cmd_option(c, &opt_repo);
	CLEANUP_FREE char *around = repo ? NULL : paths_around();
	const struct setup_options options = {
		.names[ROLE_OPERATOR] = cmd_option(c, &opt_operators),
		.names[ROLE_VIEWER] = cmd_option(c, &opt_viewers),
		.names[ROLE_AGENT] = cmd_option(c, &opt_agents),
		.serve_yml = cmd_option(c, &opt_config),
		.self = c->self,
		.assume_yes = cmd_option(c, &opt_yes),
		.new_channel = cmd_option(c, &opt_new_channel),
		.new_keys = cmd_option(c, &opt_new_keys),
		.old_repo = repo ? repo : around,
		.old_state = cmd_option(c, &opt_state),
		.default_state = paths_state_of,
	};

	if (!cmd_option(c, &opt_retire))
		return setup_run(&options, e);
	/* Whoever names another server must not lose the system's. */
	if (repo || options.serve_yml || options.old_state)
		return err_set(e, ERR_INPUT,
			"--retire is only for the service: leave out --repo, --state and --config");
	return setup_retire(options.assume_yes, e);
}

const struct cmd_row cmd_setup = {
	.name = "setup",
	.args = "",
	.help = "make this machine the bastion: run the server as a service",
	.description =
		"Run it with sudo. It asks where alarms shall go, and says what it will do; the "
		"answer d shows every command and file. If you run it again, it changes only what "
		"is missing or different. The names that you give are added to those in serve.yml.",
	.example = "sudo opsdeck setup --operator max --agent luna",
	.group = GROUP_START,
	.options = OPTIONS(&opt_operators, &opt_viewers, &opt_agents, &opt_new_channel,
		&opt_new_keys, &opt_retire, &opt_yes, &opt_repo, &opt_state, &opt_config),
	.run = run_setup,
};

#include "config.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/common/common.h"
#include "cli/init/init.h"

static const struct cmd_option opt_from_ansible = {
	.name = "from-ansible",
	.arg = "[FILE]",
	.help = "take the hosts of an Ansible inventory",
};
static const struct cmd_option opt_run = {
	.name = "run",
	.help = "let Ansible run the inventory's scripts and plugins",
};
static const struct cmd_option opt_known_hosts = {
	.name = "known-hosts",
	.arg = "FILE",
	.help = "copy the fleet's host keys from this file",
};

static bool is_empty(const char *dir)
{
	CLEANUP(strs_finish) struct strs names = {0};

	return !dir_list(&names, dir, NULL) && !names.n;
}

/* True if an argument of `opsdeck init` names the hosts to import, rather than the new repo. */
static bool is_source(const struct cmd *c, const char *word)
{
	bool ansible = cmd_option(c, &opt_from_ansible);

	if (file_is_dir(word))
		return ansible && !init_is_ops_repo(word) && !is_empty(word);
	return file_exists(word) || (ansible && str_eq(word, "-"));
}

/* Find out which argument of `opsdeck init` is DIR and which is FILE; any order is allowed. */
static int read_words(const struct cmd *c, struct init_options *o, struct err *e)
{
	const char *ssh = cmd_option(c, &opt_from_ssh_config),
		   *ansible = cmd_option(c, &opt_from_ansible), *from = ssh ? ssh : ansible;
	int source = -1;

	if (ssh && ansible)
		return err_set(e, ERR_INPUT, "use --from-ssh-config or --from-ansible, not both");
	if (o->run_inventory && !ansible)
		return err_set(e, ERR_INPUT, "--run requires --from-ansible");
	if (from)
		o->source = ssh ? INIT_FROM_SSH_CONFIG : INIT_FROM_ANSIBLE;
	if (from && !*from) {
		for (int i = 0; i < c->arg_count && source < 0; i++)
			if (is_source(c, c->args[i]))
				source = i;
		if (source < 0 && c->arg_count > 1)
			source = 1;
	}
	if (c->arg_count > 1 && source < 0)
		return err_set(e, ERR_INPUT, "too many arguments: usage: opsdeck init DIR");
	if (source >= 0)
		o->file = c->args[source];
	else if (!str_empty(from))
		o->file = from;
	for (int i = 0; i < c->arg_count; i++)
		if (i != source)
			o->dir = c->args[i];
	if (o->dir)
		return 0;
	if (!from)
		return err_set(e, ERR_INPUT, "usage: opsdeck init DIR");
	o->dir = ".";
	return is_empty(".") || init_is_ops_repo(".") || file_exists(".git")
		       ? 0
		       : err_set(e, ERR_INPUT,
				 "this directory is not empty: name a directory for the ops repo, "
				 "as in `opsdeck init ~/ops`");
}

static int run_init(struct cmd *c, struct err *e)
{
	const char *keys = cmd_option(c, &opt_known_hosts), *named = cmd_option(c, &opt_state);
	struct init_options options = {.run_inventory = cmd_option(c, &opt_run), .has_keys = keys};
	CLEANUP_FREE char *state = NULL;

	if (read_words(c, &options, e) || init_run(&options, e))
		return -1;
	if (!keys)
		return 0;
	state = named ? xstrdup(named) : paths_state(options.dir);
	return init_take_keys(options.dir, keys, state, cmd_option(c, &opt_yes), e);
}

const struct cmd_row cmd_init = {
	.name = "init",
	.args = "[DIR] [FILE]",
	.help = "create an ops repo that watches this machine",
	.description =
		"Existing files are never overwritten: in a git repository that you have already, "
		"it commits only those that are missing. With --from-ssh-config, the fleet "
		"starts with the Host lines of ~/.ssh/config or FILE; as with ssh, the "
		"commands of `Match exec` are run. With --from-ansible, it starts with the "
		"hosts of an inventory, or of the output of `ansible-inventory --list` (- "
		"for standard input). If DIR is an ops repo already, missing hosts are "
		"added to its fleet.yml.",
	.example = "opsdeck init ~/ops --from-ssh-config",
	.group = GROUP_START,
	.options = OPTIONS(&opt_from_ansible, &opt_run, &opt_from_ssh_config, &opt_known_hosts,
		&opt_yes, &opt_state),
	.run = run_init,
};

#include "config.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "base/strs.h"
#include "client/client.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"

static const struct cmd_option opt_all = {
	.name = "all",
	.help = "all hosts of the fleet",
};
static const struct cmd_option opt_no_sudo = {
	.name = "no-sudo",
	.help = "only monitor the hosts, and never use sudo there",
};

/* Build the enrolment options from the command line. `worktree` must outlive the result. */
static struct enrol_options options_of(const struct cmd *c, const char *worktree)
{
	const char *ssh_config = cmd_option(c, &opt_from_ssh_config);

	return (struct enrol_options){.hosts = c->args,
		.host_count = 1,
		.assume_yes = cmd_option(c, &opt_yes),
		.ssh_config = str_empty(ssh_config) ? NULL : ssh_config,
		.worktree = worktree,
		.state = c->paths.state,
		.system = c->paths.system};
}

static int enrol(struct doc **report, struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *worktree = paths_worktree(&c->paths);
	CLEANUP(client_closep) struct client *client = NULL;
	struct enrol_options options = options_of(c, worktree);

	options.host_count = (size_t)c->arg_count;
	options.all = cmd_option(c, &opt_all);
	options.no_sudo = cmd_option(c, &opt_no_sudo);
	return cmd_connect(c, &client, e) ? -1 : enrol_run(report, client, &options, e);
}

static int run_enrol(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *report = NULL;
	int json = -1, rc;

	if (!cmd_option(c, &opt_all) == !c->arg_count)
		return err_set(e, ERR_INPUT,
			"usage: opsdeck host enrol HOST..., or opsdeck host enrol --all");
	/* With --json, the review and the questions go to stderr. */
	if (cmd_json(c) && (json = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3)) >= 0)
		dup2(STDERR_FILENO, STDOUT_FILENO);
	rc = enrol(&report, c, e);
	if (json >= 0) {
		fflush(stdout);
		dup2(json, STDOUT_FILENO);
		close(json);
		if (report)
			out_json(report);
	}
	return rc;
}

const struct cmd_row cmd_host_enrol = {
	.name = "host enrol",
	.aliases = (const char *const[]){"enrol", "enroll", "host enroll", NULL},
	.args = "HOST... | --all",
	.help = "set up hosts: keys, checks, sudoers file, runner, references",
	.description = "Run it in your clone of the ops repo. It logs in with your own ssh and "
		       "sudo, finds the checks that fit and their params, and asks before it "
		       "changes anything; the answer d shows fleet.yml, each sudoers file and each "
		       "boundary. It installs the runner, which makes all later changes. The sudo "
		       "password is kept in memory only, and is offered to each host that asks for "
		       "it. If a host fails, the others continue. Run it again to install a "
		       "boundary or a step type that you have edited.",
	.example = "opsdeck host enrol web1 nas",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_all, &opt_no_sudo, &opt_from_ssh_config, &opt_yes, &opt_json),
	.needs_paths = true,
	.run = run_enrol,
};

static int run_rename_or_remove(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *worktree = paths_worktree(&c->paths);
	CLEANUP(client_closep) struct client *client = NULL;
	const struct enrol_options options = options_of(c, worktree);
	const char *reason = cmd_option(c, &opt_reason), *to = cmd_arg(c, 1);

	if (cmd_connect(c, &client, e))
		return -1;
	return to ? enrol_rename(client, &options, to, reason, e)
		  : enrol_remove(client, &options, reason, e);
}

const struct cmd_row cmd_host_rename = {
	.name = "host rename",
	.args = "HOST NAME",
	.help = "give a host another name",
	.description =
		"Its references, boundary, history and metrics follow, and so do the groups, "
		"rules, "
		"silences and notes that name it. The name that the machine gives itself does not "
		"change. A Host line of your ssh_config can keep the old name.",
	.example = "opsdeck host rename web1 shop",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_reason, &opt_from_ssh_config, &opt_yes),
	.needs_paths = true,
	.run = run_rename_or_remove,
};

const struct cmd_row cmd_host_remove = {
	.name = "host remove",
	.args = "HOST",
	.help = "remove a host from the fleet, and uninstall opsdeck there",
	.description =
		"It removes the host from the ops repo, and then with your own login opsdeck's "
		"accounts, keys, sudoers file and runner from the host. Files that changes have "
		"written are kept. If anything is left, as on a host that is down, it says what, "
		"and the exit status is 1. Run it again later to clean that host.",
	.example = "opsdeck host remove web1 -m retired",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_reason, &opt_from_ssh_config, &opt_yes),
	.needs_paths = true,
	.run = run_rename_or_remove,
};

#include "config.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "base/strs.h"
#include "client/client.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "enrol/enrol.h"

static const struct cmd_option opt_all = {
	.name = "all",
	.help = "all hosts of the fleet",
};
static const struct cmd_option opt_no_sudo = {
	.name = "no-sudo",
	.help = "only look at the hosts, and never call sudo there",
};

static int enrol(struct doc **report, struct cmd *c, struct err *e)
{
	const char *ssh_config = cmd_option(c, &opt_from_ssh_config);
	CLEANUP_FREE char *worktree = paths_worktree(&c->paths);
	CLEANUP(client_closep) struct client *client = NULL;
	const struct enrol_options options = {.hosts = c->args,
		.host_count = (size_t)c->arg_count,
		.all = cmd_option(c, &opt_all),
		.no_sudo = cmd_option(c, &opt_no_sudo),
		.assume_yes = cmd_option(c, &opt_yes),
		.ssh_config = str_empty(ssh_config) ? NULL : ssh_config,
		.worktree = worktree,
		.state = c->paths.state,
		.system = c->paths.system,
		.self = c->self};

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
	.description =
		"Run it in your clone of the ops repo. It logs in with your own ssh, finds the "
		"checks that fit, and shows fleet.yml, each sudoers file and each boundary before "
		"it changes anything. It installs the runner, which makes all later changes. The "
		"sudo password is kept in memory only, and is offered to each host that asks for "
		"it. If a host fails, the others continue. Run it again to install a boundary or a "
		"kind of step that you have edited.",
	.example = "opsdeck host enrol web1 nas",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_all, &opt_no_sudo, &opt_from_ssh_config, &opt_yes, &opt_json),
	.max_args = ANY_ARGS,
	.needs_paths = true,
	.run = run_enrol,
};

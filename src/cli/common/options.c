#include "config.h"

#include "cli/common/options.h"

#include <stdlib.h>

#include "base/mem.h"

/* ---- for every command that uses an ops repo ---- */

const struct cmd_option opt_repo = {
	.name = "repo",
	.arg = "DIR",
	.help = "ops repo (default: the current one, then $OPSDECK_REPO)",
};
const struct cmd_option opt_state = {
	.name = "state",
	.arg = "DIR",
	.help = "directory of the store (default: in $XDG_STATE_HOME/opsdeck)",
};
const struct cmd_option opt_socket = {
	.name = "socket",
	.arg = "PATH",
	.help = "socket of the server (default: STATE/sock)",
};
const struct cmd_option opt_config = {
	.name = "config",
	.arg = "FILE",
	.help = "server settings (default: STATE/serve.yml or /etc/opsdeck)",
};
const struct cmd_option opt_read_only = {
	.name = "read-only",
	.help = "send no requests to the server; only show data",
};
const struct cmd_option opt_verbose = {
	.name = "verbose",
	.letter = 'v',
	.help = "show the server's logins, commands and their durations",
};
const struct cmd_option opt_help = {
	.name = "help",
	.letter = 'h',
	.help = "show this help",
};

const struct cmd_option *const common_options[] = {&opt_repo, &opt_state, &opt_socket, &opt_config,
	&opt_read_only, &opt_verbose, &opt_help, NULL};

/* ---- for the cockpit ---- */

const struct cmd_option opt_version = {
	.name = "version",
	.help = "print the version",
};
const struct cmd_option opt_theme = {
	.name = "theme",
	.arg = "NAME",
	.help = "colour theme of the cockpit",
};
const struct cmd_option opt_sites = {
	.name = "sites",
	.help = "show all sites, from this bastion's mirror",
};
const struct cmd_option opt_open = {
	.name = "open",
	.arg = "PAGE",
	.help = "start on this page, such as diff/web1/sudoers",
};
const struct cmd_option opt_script = {
	.name = "script",
	.arg = "FILE",
	.help = "drive the cockpit with a file of actions (for tests)",
};
const struct cmd_option opt_size = {
	.name = "size",
	.arg = "COLSxROWS",
	.help = "screen size for --script",
};
const struct cmd_option opt_now = {
	.name = "now",
	.arg = "TIME",
	.help = "fixed time for --script, in RFC 3339 format",
};

const struct cmd_option *const cockpit_options[] = {
	&opt_version, &opt_theme, &opt_sites, &opt_open, &opt_script, &opt_size, &opt_now, NULL};

/* ---- for several commands ---- */

const struct cmd_option opt_json = {
	.name = "json",
	.help = "print JSON",
};
const struct cmd_option opt_limit = {
	.name = "limit",
	.arg = "N",
	.help = "show at most N entries",
};
const struct cmd_option opt_yes = {
	.name = "yes",
	.help = "do not ask for confirmation",
};
const struct cmd_option opt_unfold = {
	.name = "unfold",
	.help = "also show unchanged lines and minor details",
};
const struct cmd_option opt_review_hash = {
	.name = "review-hash",
	.arg = "HASH",
	.help = "hash of what you reviewed, as printed with it",
};
const struct cmd_option opt_reason = {
	.name = "reason",
	.letter = 'm',
	.arg = "REASON",
	.help = "the reason, in your own words",
};
const struct cmd_option opt_agent = {
	.name = "agent",
	.arg = "NAME",
	.help = "submit the proposal as this agent",
};
const struct cmd_option opt_worktree = {
	.name = "worktree",
	.help = "use the work tree instead of the accepted commit",
};
const struct cmd_option opt_from_ssh_config = {
	.name = "from-ssh-config",
	.arg = "[FILE]",
	.help = "read the hosts from an ssh_config",
};

static bool list_has(const struct option_list *list, const struct cmd_option *option)
{
	for (size_t i = 0; i < list->n; i++)
		if (list->v[i] == option)
			return true;
	return false;
}

void option_list_add(struct option_list *list, const struct cmd_option *const *options)
{
	for (; options && *options; options++)
		if (!list_has(list, *options))
			*ARR_ADD(list->v, list->n, list->cap) = *options;
}

void option_list_finish(struct option_list *list)
{
	free(list->v);
	*list = (struct option_list){0};
}

#include "config.h"

#include "base/clock.h"
#include "base/file.h"
#include "cli/common/common.h"
#include "cli/mcp/call.h"
#include "cli/mcp/mcp.h"

static int open_store(void *arg, struct reader **out, struct err *e)
{
	if (cmd_reader(arg, out, e) == 0)
		return 0;
	if (e->code == ERR_MISSING)
		err_set(e, ERR_MISSING,
			"no host was checked yet: call `findings` with fresh: true");
	return -1;
}

static int connect_server(void *arg, struct client **out, struct err *e)
{
	return cmd_connect(arg, out, e);
}

static int run_mcp(struct cmd *c, struct err *e)
{
	const struct call_env env = {.clock = clock_system(),
		.agent = cmd_option(c, &opt_agent),
		.open_store = open_store,
		.connect = connect_server,
		.arg = c,
		.get = c->ui->get};

	if (env.agent && !name_is_valid(env.agent))
		return err_set(
			e, ERR_INPUT, "--agent needs a name such as luna, not %s", env.agent);
	return mcp_serve(&env, e);
}

const struct cmd_row cmd_agent_mcp = {
	.name = "agent mcp",
	.aliases = (const char *const[]){"mcp", NULL},
	.args = "",
	.help = "serve an agent by the Model Context Protocol",
	.description =
		"It communicates over standard input and output. It always connects as an agent, "
		"even if an operator runs it, so it can read and propose but never approve.",
	.example = "opsdeck agent mcp --agent luna",
	.more_help =
#include "cli/commands/server/agent_mcp.txt.inc"
		,
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_agent),
	.needs_paths = true,
	.as_agent = true,
	.run = run_mcp,
};

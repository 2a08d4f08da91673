#include "config.h"

#include "base/clock.h"
#include "base/strs.h"
#include "cli/common/common.h"
#include "server/server.h"

static const struct cmd_option opt_on_demand = {
	.name = "on-demand",
	.help = "exit some time after the last client has left",
};
static const struct cmd_option opt_linger = {
	.name = "linger",
	.arg = "TIME",
	.help = "how long to wait after the last client (default: 10m)",
};
static const struct cmd_option opt_ready_fd = {
	.name = "ready-fd",
	.arg = "N",
	.help = "write to this descriptor once the server listens",
};

static int run_serve(struct cmd *c, struct err *e)
{
	const char *linger = cmd_option(c, &opt_linger), *ready = cmd_option(c, &opt_ready_fd);
	struct serve_spec spec = {.repo = c->paths.repo,
		.state = c->paths.state,
		.socket = c->paths.socket,
		.config = c->paths.config,
		.on_demand = cmd_option(c, &opt_on_demand),
		.verbose = cmd_option(c, &opt_verbose),
		.ready_fd = -1};
	long long fd;

	if (cmd_option(c, &opt_read_only))
		return err_set(e, ERR_REFUSED, "the server cannot be started with --read-only");
	if (linger && !duration_parse(linger, &spec.linger_ms))
		return err_set(e, ERR_INPUT, "--linger needs a time such as 10m, not %s", linger);
	if (ready && !str_int(ready, 3, 1023, &fd))
		return err_set(e, ERR_INPUT, "--ready-fd needs the number of an open descriptor");
	if (ready)
		spec.ready_fd = (int)fd;
	if (!spec.repo)
		return err_set(e, ERR_MISSING, "name the ops repo with --repo");
	return server_run(&spec, e);
}

const struct cmd_row cmd_server_run = {
	.name = "server run",
	.args = "",
	.help = "run the server in the foreground",
	.description = "This is for the systemd unit; clients start a server themselves if none is"
		       " running. SIGTERM, SIGINT and SIGHUP stop it after it has finished any "
		       "change that it is applying. It reads serve.yml only when it starts.",
	.example = "opsdeck server run --config /etc/opsdeck/serve.yml",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_on_demand, &opt_linger, &opt_ready_fd),
	.needs_paths = true,
	.run = run_serve,
};

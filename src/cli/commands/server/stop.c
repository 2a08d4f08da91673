#include "config.h"

#include "client/client.h"
#include "cli/common/common.h"

#define END_MS 30000

static int run_stop(struct cmd *c, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;

	if (cmd_connect_running(c, &client, e))
		return e->code == ERR_UNREACHABLE ? 0 : -1; /* no server is running */
	if (client_call(client, REQUEST_STOP, NULL, NULL, NULL, NULL, e))
		return -1;
	return client_wait_end(client, END_MS, e);
}

const struct cmd_row cmd_server_stop = {
	.name = "server stop",
	.args = "",
	.help = "stop the server, unless a change is being applied",
	.description = "It returns when the server has released the store. It also succeeds if no "
		       "server is running.",
	.example = "opsdeck server stop",
	.group = GROUP_MANAGE,
	.needs_paths = true,
	.run = run_stop,
};

#include "config.h"

#include "cli/common/common.h"
#include "judge/worker/worker.h"

static int run_worker(struct cmd *c, struct err *e)
{
	(void)c;
	(void)e;
	return worker_main();
}

const struct cmd_row cmd_worker = {
	.name = "worker",
	.args = "",
	.help = "used by the server only",
	.group = GROUP_HIDDEN,
	.run = run_worker,
};

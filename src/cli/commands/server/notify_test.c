#include "config.h"

#include "model/permissions.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"

static int run_notify_test(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map(), *d;
	const struct doc *channels;
	int rc = 0;

	if (c->arg_count)
		doc_set_str(args, "id", c->args[0]);
	if (cmd_call(c, REQUEST_NOTIFY_TEST, args, &d, e))
		return -1;
	channels = doc_get(d, "channels");
	for (size_t i = 0; i < doc_len(channels); i++) {
		const char *error = doc_get_str(doc_at(channels, i), "error", NULL);

		if (error)
			rc = err_exit_status(ERR_FAIL);
		if (!cmd_json(c))
			out_printf("%s: %s%s\n", doc_get_str(doc_at(channels, i), "name", ""),
				error ? "failed: " : "delivered", error ? error : "");
	}
	if (cmd_json(c))
		out_json(d);
	doc_free(d);
	return rc;
}

const struct cmd_row cmd_server_notify_test = {
	.name = "server notify test",
	.args = "[CHANNEL]",
	.help = "send a test message to one channel, or to all",
	.description = "The exit status is 1 if a channel failed. A failed channel that passes the"
		       " test gets its waiting messages. Only operators may use it.",
	.example = "opsdeck server notify test phone",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.max_args = 1,
	.needs_paths = true,
	.run = run_notify_test,
};

#include "config.h"

#include "model/permissions.h"
#include "base/buf.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "client/report.h"

static void print_logs(const struct cmd *c, const struct doc *result)
{
	CLEANUP(buf_finish) struct buf text = {0};

	(void)c;
	report_logs(&text, doc_get(result, "parts"));
	out_text(buf_str(&text), text.len);
}

static int run_logs(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	if (c->arg_count > 2)
		doc_set_str(args, "item", c->args[2]);
	return cmd_request(c, REQUEST_LOGS, args, print_logs, e);
}

const struct cmd_row cmd_logs = {
	.name = "logs",
	.args = "HOST CHECK [ITEM]",
	.help = "show the logs behind a finding",
	.description = "Without ITEM, it shows the logs of the items that are not ok. Secrets are "
		       "replaced. The host shows only what the `inspect` lines of its boundary "
		       "allow. Viewers may not use it.",
	.example = "opsdeck logs web1 units nginx.service",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_logs,
};

#include "config.h"

#include "base/buf.h"
#include "base/provenance.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "mcp/report.h"
#include "model/request.h"

/* Send a request about the finding HOST CHECK, with the third argument as `key`. Takes `args`. */
static int call(struct cmd *c, enum request request, struct doc *args, const char *key,
	cmd_print_fn *print, struct err *e)
{
	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	if (c->arg_count > 2)
		doc_set_str(args, key, c->args[2]);
	return cmd_request(c, request, args, print, e);
}

static void print_logs(const struct cmd *c, const struct doc *result)
{
	CLEANUP(buf_finish) struct buf text = {0};

	(void)c;
	report_look(&text, doc_get(result, "parts"));
	out_text(buf_str(&text), text.len);
}

static int run_look(struct cmd *c, struct err *e)
{
	return call(c, REQUEST_LOOK, doc_new_map(), "item", print_logs, e);
}

static void print_answer(const struct cmd *c, const struct doc *result)
{
	CLEANUP(buf_finish) struct buf text = {0};

	(void)c;
	provenance_data(&text, doc_get_str(result, "text", ""), NULL);
	out_text(buf_str(&text), text.len);
}

static int run_ask(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_bool(args, "wait", true);
	return call(c, REQUEST_ASK, args, "question", print_answer, e);
}

const struct cmd_row cmd_ask_agent = {
	.name = "ask",
	.args = "HOST CHECK [QUESTION]",
	.help = "ask the agent about a finding",
	.group = GROUP_LOOK,
	.options = OPTIONS(&opt_json),
	.min_args = 2,
	.max_args = 3,
	.needs_paths = true,
	.run = run_ask,
};

const struct cmd_row cmd_look = {
	.name = "look",
	.args = "HOST CHECK [ITEM]",
	.help = "show the logs behind a finding",
	.group = GROUP_LOOK,
	.options = OPTIONS(&opt_json),
	.min_args = 2,
	.max_args = 3,
	.needs_paths = true,
	.run = run_look,
};

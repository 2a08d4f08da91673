#include "config.h"

#include "agent/recon.h"
#include "base/buf.h"
#include "base/marks.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "model/request.h"

typedef void print_fn(struct buf *out, const struct doc *result);

/* Send a request about the finding HOST CHECK, with the third argument as `key`. Takes `args`. */
static int call(struct cmd *c, enum request request, struct doc *args, const char *key,
	print_fn *print, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *result;

	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	if (c->arg_count > 2)
		doc_set_str(args, key, c->args[2]);
	if (cmd_call(c, request, args, &result, e))
		return -1;
	print(&text, result);
	if (cmd_json(c))
		out_json(result);
	else
		out_text(buf_str(&text), text.len);
	doc_free(result);
	return 0;
}

static void print_logs(struct buf *out, const struct doc *result)
{
	recon_look(out, doc_get(result, "parts"));
}

static int run_look(struct cmd *c, struct err *e)
{
	return call(c, REQUEST_LOOK, doc_new_map(), "item", print_logs, e);
}

static void print_answer(struct buf *out, const struct doc *result)
{
	marks_data(out, doc_get_str(result, "text", ""), NULL);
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
	.needs_place = true,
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
	.needs_place = true,
	.run = run_look,
};

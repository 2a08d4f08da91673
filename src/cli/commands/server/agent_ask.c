#include "config.h"

#include "model/permissions.h"
#include "base/buf.h"
#include "base/provenance.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"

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
	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	if (c->arg_count > 2)
		doc_set_str(args, "question", c->args[2]);
	return cmd_request(c, REQUEST_ASK, args, print_answer, e);
}

const struct cmd_row cmd_agent_ask = {
	.name = "agent ask",
	.args = "HOST CHECK [QUESTION]",
	.help = "ask the agent about a finding",
	.description = "The server starts the agent that serve.yml names. The command waits for "
		       "the answer and prints it. Only operators may ask.",
	.example = "opsdeck agent ask web1 disk \"what is growing?\"",
	.group = GROUP_MORE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_ask,
};

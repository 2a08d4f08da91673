#include "config.h"

#include "agent/recon.h"
#include "base/buf.h"
#include "cmd/cmd.h"
#include "cmd/out.h"
#include "codec/doc.h"
#include "model/request.h"

static void print(const struct doc *parts)
{
	struct buf text = {0};

	recon_look(&text, parts);
	out_text(buf_str(&text), text.len);
	buf_finish(&text);
}

static int run_look(struct cmd *c, struct err *e)
{
	struct doc *args = doc_new_map(), *result;

	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "check", c->args[1]);
	if (c->arg_count > 2)
		doc_set_str(args, "item", c->args[2]);
	if (cmd_call(c, REQUEST_LOOK, args, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else
		print(doc_get(result, "parts"));
	doc_free(result);
	return 0;
}

const struct cmd_row cmd_look = {
	.name = "look",
	.args = "HOST CHECK [ITEM]",
	.help = "show the logs behind a finding",
	.group = GROUP_LOOK,
	.options = OPT(JSON),
	.min_args = 2,
	.max_args = 3,
	.needs_place = true,
	.run = run_look,
};

#include "config.h"

#include "base/buf.h"
#include "base/file.h"
#include "base/strs.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "model/request.h"

#define FILE_MAX ((size_t)900 << 10) /* must fit into one message after quoting */

static int run_propose(struct cmd *c, struct err *e)
{
	bool from_stdin = str_eq(c->args[0], "-");
	struct doc *args, *result;
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};
	int rc = from_stdin ? file_read_stdin(&text, FILE_MAX, e)
			    : file_read(&text, c->args[0], FILE_MAX, e);

	if (rc)
		return -1;
	args = doc_new_map();
	doc_set(args, "proposal", doc_new_strn(buf_str(&text), text.len));
	doc_set_str(args, "name", from_stdin ? "-" : path_base(c->args[0]));
	if (cmd_option(c, &opt_agent))
		doc_set_str(args, "agent", cmd_option(c, &opt_agent));
	if (cmd_call(c, REQUEST_PROPOSE, args, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else
		out_printf("%s %s, plan %.12s: `opsdeck review %s`\n",
			doc_get_str(result, "id", "?"), doc_get_str(result, "state", "?"),
			doc_get_str(result, "plan", ""), doc_get_str(result, "id", ""));
	doc_free(result);
	return 0;
}

const struct cmd_row cmd_propose = {
	.name = "propose",
	.args = "FILE",
	.help = "propose a change (- reads it from stdin)",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_agent),
	.min_args = 1,
	.max_args = 1,
	.needs_place = true,
	.run = run_propose,
};

#include "config.h"

#include "model/permissions.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/strs.h"
#include "base/text.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/console/out.h"

#define FILE_MAX ((size_t)900 << 10) /* maximum file size; must fit in one server request */

static void print_proposed(const struct cmd *c, const struct doc *result)
{
	const char *id = doc_get_str(result, "id", "?");

	(void)c;
	out_printf("%s %s, plan %.12s: `opsdeck proposal review %s`\n", id,
		doc_get_str(result, "status", "?"), doc_get_str(result, "plan", ""), id);
}

static int run_propose(struct cmd *c, struct err *e)
{
	bool from_stdin = str_eq(c->args[0], "-");
	struct doc *args;
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};

	if (from_stdin ? file_read_stdin(&text, FILE_MAX, e)
		       : file_read(&text, c->args[0], FILE_MAX, e))
		return -1;
	/* The request is JSON, which would replace the invalid bytes. */
	if (text_check_utf8(buf_str(&text), text.len, c->args[0], e))
		return -1;
	args = doc_new_map();
	doc_set(args, "proposal", doc_new_strn(buf_str(&text), text.len));
	doc_set_str(args, "name", from_stdin ? "-" : path_base(c->args[0]));
	if (cmd_option(c, &opt_agent))
		doc_set_str(args, "agent", cmd_option(c, &opt_agent));
	return cmd_request(c, REQUEST_PROPOSE, args, print_proposed, e);
}

static int propose_step(struct cmd *c, const struct doc *step, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *args = doc_new_map();

	json_write(&text, step);
	doc_set_str(args, "proposal", buf_str(&text));
	doc_set_str(args, "name", c->row->name);
	return cmd_request(c, REQUEST_PROPOSE, args, print_proposed, e);
}

static const struct cmd_option opt_old_data = {
	.name = "old-data",
	.help = "take the data of applications back too, and set today's aside",
};

static int run_revert(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *step = doc_new_map();
	CLEANUP(strs_finish) struct strs only = {0};

	doc_set_str(step, "revert", c->args[0]);
	for (int i = 1; i < c->arg_count; i++)
		strs_add(&only, c->args[i]);
	if (only.n)
		doc_set_strs(step, "only", &only);
	if (cmd_option(c, &opt_old_data))
		doc_set_str(step, "data", "old");
	return propose_step(c, step, e);
}

static int run_restore(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *step = doc_new_map();

	doc_set_str(step, "restore", c->args[1]);
	doc_set_str(step, "host", c->args[0]);
	if (cmd_option(c, &opt_reason))
		doc_set_str(step, "reason", cmd_option(c, &opt_reason));
	return propose_step(c, step, e);
}

const struct cmd_row cmd_proposal_new = {
	.name = "proposal new",
	.args = "FILE",
	.help = "propose a change",
	.description = "FILE is YAML or JSON; - reads standard input. Nothing changes until an "
		       "operator has reviewed and approved the proposal. Everybody who may connect"
		       " can read it, so a proposal that contains a secret is refused.",
	.example = "opsdeck proposal new restart-nginx.yml",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_agent),
	.needs_paths = true,
	.run = run_propose,
};

const struct cmd_row cmd_proposal_revert = {
	.name = "proposal revert",
	.args = "ID [NAME...]",
	.help = "propose to undo a committed change",
	.description = "The result is an ordinary proposal, so nothing changes until it is "
		       "approved. With NAME, only that package or application is reverted. "
		       "Applications keep today's data. Files with secrets cannot be reverted.",
	.example = "opsdeck proposal revert P-4",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_old_data),
	.needs_paths = true,
	.run = run_revert,
};

const struct cmd_row cmd_drift_restore = {
	.name = "drift restore",
	.args = "HOST CHECK",
	.help = "propose to restore files to their reference",
	.description = "It covers the files that differ in this finding. The result is an "
		       "ordinary proposal, so nothing changes until it is approved.",
	.example = "opsdeck drift restore web1 sudoers",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_reason),
	.needs_paths = true,
	.run = run_restore,
};

#include "config.h"

#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "model/request.h"

static const struct cmd_option opt_undo = {
	.name = "undo",
	.help = "restore what was there before the change",
};

static void print_state(const struct cmd *c, const struct doc *result)
{
	const char *commit = doc_get_str(result, "commit", "");

	out_printf("%s %s%s%.12s\n", c->args[0], doc_get_str(result, "state", "done"),
		*commit ? ": commit " : "", commit);
}

/* Send a request that changes the state of one proposal, and print the new state. */
static int move(struct cmd *c, enum request request, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", c->args[0]);
	if (c->arg_count > 1)
		doc_set_str(args, "reason", c->args[1]);
	if (cmd_option(c, &opt_undo))
		doc_set_bool(args, "undo", true);
	return cmd_request(c, request, args, print_state, e);
}

static int run_withdraw(struct cmd *c, struct err *e)
{
	return move(c, REQUEST_WITHDRAW, e);
}

static int run_reconcile(struct cmd *c, struct err *e)
{
	return move(c, REQUEST_RECONCILE, e);
}

static int run_commit(struct cmd *c, struct err *e)
{
	return move(c, REQUEST_COMMIT, e);
}

const struct cmd_row cmd_withdraw = {
	.name = "withdraw",
	.args = "ID REASON",
	.help = "withdraw your own proposal",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json),
	.min_args = 2,
	.max_args = 2,
	.needs_paths = true,
	.run = run_withdraw,
};

const struct cmd_row cmd_reconcile = {
	.name = "reconcile",
	.args = "ID REASON",
	.help = "close an interrupted or held change",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_undo),
	.min_args = 2,
	.max_args = 2,
	.needs_paths = true,
	.run = run_reconcile,
};

const struct cmd_row cmd_commit = {
	.name = "commit",
	.args = "ID",
	.help = "retry the commit of an applied change",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json),
	.min_args = 1,
	.max_args = 1,
	.needs_paths = true,
	.run = run_commit,
};

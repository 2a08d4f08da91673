#include "config.h"

#include "model/permissions.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"

static const struct cmd_option opt_roll_back = {
	.name = "roll-back",
	.help = "restore what was there before the change",
};

static void print_state(const struct cmd *c, const struct doc *result)
{
	const char *commit = doc_get_str(result, "commit", ""),
		   *note = doc_get_str(result, "note", NULL);

	out_printf("%s %s%s%.12s\n", c->args[0], doc_get_str(result, "status", "?"),
		*commit ? ": commit " : "", commit);
	if (note && cmd_option(c, &opt_reason) && !str_eq(note, cmd_option(c, &opt_reason)))
		out_data(NULL, "%s", note);
}

/* Send a request that changes the state of one proposal, and print the new state. */
static int move(struct cmd *c, enum request request, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", c->args[0]);
	if (cmd_option(c, &opt_reason))
		doc_set_str(args, "reason", cmd_option(c, &opt_reason));
	if (cmd_option(c, &opt_roll_back))
		doc_set_bool(args, "rollback", true);
	return cmd_request(c, request, args, print_state, e);
}

static int run_withdraw(struct cmd *c, struct err *e)
{
	return move(c, REQUEST_WITHDRAW, e);
}

static int run_resolve(struct cmd *c, struct err *e)
{
	return move(c, REQUEST_RESOLVE, e);
}

static int run_retry(struct cmd *c, struct err *e)
{
	return move(c, REQUEST_COMMIT, e);
}

const struct cmd_row cmd_proposal_withdraw = {
	.name = "proposal withdraw",
	.args = "ID -m REASON",
	.help = "withdraw your own proposal",
	.description = "Only the proposer can do this, and only while the proposal waits.",
	.example = "opsdeck proposal withdraw P-4 -m \"fixed by hand\"",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_reason),
	.required = OPTIONS(&opt_reason),
	.min_args = 1,
	.max_args = 1,
	.needs_paths = true,
	.run = run_withdraw,
};

const struct cmd_row cmd_proposal_resolve = {
	.name = "proposal resolve",
	.args = "ID -m REASON",
	.help = "close an interrupted or held change",
	.description = "Use it when it is unknown how much of a change was applied. Look at the "
		       "hosts first. With --roll-back, opsdeck restores what was there before the "
		       "change. The outcome is recorded in git.",
	.example = "opsdeck proposal resolve P-4 -m \"checked the host\"",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_roll_back, &opt_reason),
	.required = OPTIONS(&opt_reason),
	.min_args = 1,
	.max_args = 1,
	.needs_paths = true,
	.run = run_resolve,
};

const struct cmd_row cmd_proposal_retry = {
	.name = "proposal retry",
	.args = "ID",
	.help = "retry the commit of a change",
	.description = "Use it if a change was applied or rolled back but not committed, for "
		       "example because git could not sign. Nothing runs on the hosts.",
	.example = "opsdeck proposal retry P-4",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json),
	.min_args = 1,
	.max_args = 1,
	.needs_paths = true,
	.run = run_retry,
};

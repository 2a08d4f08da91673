#include "config.h"

#include "client/client.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/console.h"
#include "cli/console/out.h"

static void print_accepted(const struct cmd *c, const struct doc *result)
{
	(void)c;
	out_printf("accepted %.12s\n", doc_get_str(result, "accepted", "?"));
}

static int accept_shown(struct cmd *c, const char *shown, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "review_hash", shown);
	return cmd_request(c, REQUEST_ACCEPT, args, print_accepted, e);
}

static int run_accept(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *in = NULL;
	bool read;

	if (cmd_option(c, &opt_review_hash))
		return accept_shown(c, cmd_option(c, &opt_review_hash), e);
	if (cmd_call(c, REQUEST_INCOMING, NULL, &in, e) || console_review(in, false, &read, e))
		return -1;
	if (!doc_get_bool(in, "waits", false))
		out_printf("nothing to accept\n");
	else if (!read)
		out_printf("left as it is: only what was shown can be accepted\n");
	else if (!console_is_terminal())
		return err_set(e, ERR_INPUT,
			"without a terminal accept wants --review-hash %s, once you have read it",
			doc_get_str(in, "review_hash", ""));
	else if (console_ask_word(
			 "\ntype accept to work from this commit; anything else leaves it:",
			 "accept"))
		return accept_shown(c, doc_get_str(in, "review_hash", ""), e);
	else
		out_printf("left as it is\n");
	return 0;
}

const struct cmd_row cmd_repo_accept = {
	.name = "repo accept",
	.args = "",
	.help = "review and accept the incoming commits",
	.description = "You can accept them only after all of their changes have been shown. "
		       "Without a terminal, give the hash that `opsdeck repo incoming` printed. If"
		       " fleet.yml or policy.yml has a mistake, the accepted commit stays in "
		       "force.",
	.example = "opsdeck repo accept",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_review_hash),
	.needs_paths = true,
	.run = run_accept,
};

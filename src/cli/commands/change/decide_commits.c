#include "config.h"

#include "client/client.h"
#include "cli/commands/change/decide.h"
#include "base/codec/doc.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "config/proposal/review.h"

static void print_accepted(const struct cmd *c, const struct doc *result)
{
	(void)c;
	out_printf("accepted %.12s\n", doc_get_str(result, "accepted", "?"));
}

int commits_approve(struct cmd *c, const char *review_hash, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "review_hash", review_hash);
	return cmd_request(c, REQUEST_ACCEPT, args, print_accepted, e);
}

static void print_no_commits(const struct cmd *c, const char *branch)
{
	out_printf("there are no new commits\n");
	if (c->paths.system)
		out_printf("If you have committed in your clone, run this, and review again:\n"
			   "  git pull --rebase bastion %s && git push bastion %s\n",
			branch, branch);
}

int commits_review(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *in = NULL;
	CLEANUP(review_finish) struct review checked = {0};
	const struct doc *edits;
	bool read;

	if (cmd_call(c, REQUEST_INCOMING, NULL, &in, e) || review_from_answer(&checked, in, e))
		return -1;
	if (cmd_json(c)) {
		out_json(in);
		return 0;
	}
	if (console_review(in, false, &read, e))
		return -1;
	edits = doc_get(in, "edits");
	for (size_t i = 0; i < doc_len(edits); i++)
		out_printf("edited, not in force: %s\n", doc_str(doc_at(edits, i)));
	if (!doc_get_bool(in, "waits", false))
		print_no_commits(c, doc_get_str(in, "branch", "main"));
	else if (!console_is_terminal())
		out_printf(
			"to approve them: `opsdeck proposal approve commits --review-hash HASH`\n");
	else if (!read)
		out_printf("left as it is: only what was shown can be approved\n");
	else if (console_ask_word("\n"
				  "type approve to work from this commit; anything else cancels:",
			 "approve"))
		return commits_approve(c, doc_get_str(in, "review_hash", ""), e);
	else
		out_printf("left as it is\n");
	return 0;
}

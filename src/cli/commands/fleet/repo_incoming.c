#include "config.h"

#include "client/client.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/proposal/review.h"

static int run_incoming(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *in = NULL;
	CLEANUP(review_finish) struct review v = {0};
	const struct doc *edits;

	if (cmd_call(c, REQUEST_INCOMING, NULL, &in, e) || review_from_answer(&v, in, e))
		return -1;
	if (cmd_json(c)) {
		out_json(in);
		return 0;
	}
	out_review(&v, false);
	edits = doc_get(in, "edits");
	for (size_t i = 0; i < doc_len(edits); i++)
		out_printf(
			"%sedited, not in force: %s\n", i ? "" : "\n", doc_str(doc_at(edits, i)));
	if (doc_get_bool(in, "waits", false))
		out_printf("\nreview-hash %s\n`opsdeck repo accept` shows it again and asks\n",
			doc_get_str(in, "review_hash", ""));
	return 0;
}

const struct cmd_row cmd_repo_incoming = {
	.name = "repo incoming",
	.args = "",
	.help = "show the commits that are not accepted yet",
	.description = "The server works from the accepted commit. Later commits and edits in the "
		       "work tree have no effect.",
	.example = "opsdeck repo incoming",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_incoming,
};

#include "config.h"

#include "client/client.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/console.h"
#include "console/out.h"

static const struct cmd_option opt_path = {
	.name = "path",
	.arg = "FILE",
	.help = "only this file of a watched folder",
};

static void print_commit(const struct cmd *c, const struct doc *result)
{
	(void)c;
	out_printf("commit %.12s\n", doc_get_str(result, "commit", "?"));
}

static int adopt(struct cmd *c, const char *shown, const char *rationale, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "shown", shown);
	doc_set_str(args, "reason", rationale);
	return cmd_request(c, REQUEST_ADOPT, args, print_commit, e);
}

static int ask(struct cmd *c, const char *shown, struct err *e)
{
	CLEANUP_FREE char *words = console_ask("\nwhy, in your own words (nothing leaves it):");

	if (!str_blank(words) &&
		console_ask_word("type adopt to commit this as the reference:", "adopt"))
		return adopt(c, shown, words, e);
	out_printf("left as it is\n");
	return 0;
}

/* The connection stays open while the operator reads, so that the server keeps the review. */
static int review(struct cmd *c, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;
	CLEANUP(doc_freep) struct doc *args = doc_new_map(), *answer = NULL;
	bool read;

	if (cmd_option(c, &opt_host))
		doc_set_str(args, "host", cmd_option(c, &opt_host));
	if (cmd_option(c, &opt_check))
		doc_set_str(args, "check", cmd_option(c, &opt_check));
	if (cmd_option(c, &opt_path))
		doc_set_str(args, "path", cmd_option(c, &opt_path));
	if (cmd_connect(c, &client, e) ||
		client_call(client, REQUEST_REVIEW_ADOPT, TAKE(args), NULL, NULL, &answer, e))
		return -1;
	if (cmd_json(c))
		out_json(answer);
	else if (console_review(answer, &read, e))
		return -1;
	else if (!read)
		out_printf("left as it is: only what was shown can be adopted\n");
	else if (doc_get_int(answer, "files", 0) && console_is_terminal())
		return ask(c, doc_get_str(answer, "shown", ""), e);
	return 0;
}

static int run_adopt(struct cmd *c, struct err *e)
{
	const char *shown = cmd_option(c, &opt_shown), *rationale = cmd_option(c, &opt_rationale);

	if (!shown != !rationale)
		return err_set(e, ERR_INPUT,
			"--shown and --rationale go together: --shown is what looking printed");
	return shown ? adopt(c, shown, rationale, e) : review(c, e);
}

const struct cmd_row cmd_adopt = {
	.name = "adopt",
	.args = "",
	.help = "make the live state the new reference",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_host, &opt_check, &opt_path, &opt_shown, &opt_rationale),
	.needs_paths = true,
	.run = run_adopt,
};

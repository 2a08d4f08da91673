#include "config.h"

#include "client/client.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/console.h"
#include "cli/console/out.h"

static const struct cmd_option opt_path = {
	.name = "path",
	.arg = "FILE",
	.help = "adopt only this file, and allow its contents to be stored",
};

static void print_commit(const struct cmd *c, const struct doc *result)
{
	(void)c;
	out_printf("commit %.12s\n", doc_get_str(result, "commit", "?"));
}

static int send_adoption(struct cmd *c, const char *shown, const char *reason, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "review_hash", shown);
	doc_set_str(args, "reason", reason);
	return cmd_request(c, REQUEST_ADOPT, args, print_commit, e);
}

static int ask_adoption(struct cmd *c, const char *shown, struct err *e)
{
	CLEANUP_FREE char *words =
		console_ask("\nwhy, in your own words (an empty answer cancels):");

	if (!str_blank(words) &&
		console_ask_word("type adopt to commit this as the reference:", "adopt"))
		return send_adoption(c, shown, words, e);
	out_printf("left as it is\n");
	return 0;
}

/* The connection stays open while the operator reads, so that the server keeps the review. */
static int review_adoption(struct cmd *c, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;
	CLEANUP(doc_freep) struct doc *args = doc_new_map(), *answer = NULL;
	bool read;

	if (cmd_host(c))
		doc_set_str(args, "host", cmd_host(c));
	if (cmd_arg(c, 1))
		doc_set_str(args, "check", cmd_arg(c, 1));
	if (cmd_option(c, &opt_path))
		doc_set_str(args, "path", cmd_option(c, &opt_path));
	if (cmd_connect(c, &client, e) ||
		client_call(client, REQUEST_REVIEW_ADOPT, TAKE(args), NULL, NULL, &answer, e))
		return -1;
	if (cmd_json(c))
		out_json(answer);
	else if (console_review(answer, false, &read, e))
		return -1;
	else if (!read)
		out_printf("left as it is: only what was shown can be adopted\n");
	else if (doc_get_int(answer, "files", 0) && console_is_terminal())
		return ask_adoption(c, doc_get_str(answer, "review_hash", ""), e);
	else if (doc_get_int(answer, "files", 0))
		out_note("nothing is adopted yet: run this on a terminal, or give --review-hash "
			 "and -m");
	return 0;
}

static int run_adopt(struct cmd *c, struct err *e)
{
	const char *shown = cmd_option(c, &opt_review_hash), *reason = cmd_option(c, &opt_reason);

	if (!shown != !reason)
		return err_set(e, ERR_INPUT,
			"--review-hash and --reason go together: give both (the review prints the "
			"hash)");
	return shown ? send_adoption(c, shown, reason, e) : review_adoption(c, e);
}

const struct cmd_row cmd_drift_adopt = {
	.name = "drift adopt",
	.args = "[HOST [CHECK]]",
	.help = "make the live state the new reference",
	.description = "It checks the hosts, shows which references would change, asks for a "
		       "reason, and commits them. Read what you adopt: an unusual secret may not "
		       "be recognised. Without a terminal, it only prints the review; to commit "
		       "it, give --review-hash and -m. As HOST, '*' stands for every host.",
	.example = "opsdeck drift adopt web1 sudoers",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_path, &opt_review_hash, &opt_reason),
	.needs_paths = true,
	.run = run_adopt,
};

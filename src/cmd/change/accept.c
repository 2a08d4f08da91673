#include "config.h"

#include "base/buf.h"
#include "base/strs.h"
#include "client/client.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/console.h"
#include "console/out.h"
#include "console/preview.h"

static const struct cmd_option opt_tip = {
	.name = "tip",
	.arg = "COMMIT",
	.help = "the commit that you reviewed",
};

static int accept_tip(
	struct cmd *c, struct client *client, const char *tip, const char *shown, struct err *e)
{
	struct doc *args = doc_new_map(), *result;

	doc_set_str(args, "tip", tip);
	doc_set_str(args, "shown", shown);
	if (client_call(client, REQUEST_ACCEPT, args, NULL, NULL, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else
		out_printf("accepted %.12s\n", doc_get_str(result, "accepted", "?"));
	doc_free(result);
	return 0;
}

static int show_and_ask(struct cmd *c, struct client *client, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *in;
	bool read = false;
	int rc = 0;

	if (client_read_pages(client, REQUEST_INCOMING, NULL, &in, e))
		return -1;
	incoming_text(&text, in);
	read = console_page(buf_str(&text), text.len);
	if (!incoming_waits(in))
		out_printf("nothing to accept\n");
	else if (!read)
		out_printf("left as it is: only what was shown can be accepted\n");
	else if (!console_is_terminal())
		rc = err_set(e, ERR_INPUT,
			"without a terminal accept wants --tip %s --shown %s, once you have read "
			"it",
			doc_get_str(in, "tip", ""), doc_get_str(in, "shown", ""));
	else if (console_ask_word(
			 "\ntype accept to work from this commit; anything else leaves it:",
			 "accept"))
		rc = accept_tip(
			c, client, doc_get_str(in, "tip", ""), doc_get_str(in, "shown", ""), e);
	else
		out_printf("left as it is\n");
	doc_free(in);
	return rc;
}

static int run_accept(struct cmd *c, struct err *e)
{
	const char *tip = cmd_option(c, &opt_tip), *shown = cmd_option(c, &opt_shown);
	struct client *client;
	int rc;

	if (!tip != !shown)
		return err_set(e, ERR_INPUT, "--tip and --shown go together");
	if (cmd_connect(c, &client, e))
		return -1;
	rc = tip ? accept_tip(c, client, tip, shown, e) : show_and_ask(c, client, e);
	client_close(client);
	return rc;
}

const struct cmd_row cmd_accept = {
	.name = "accept",
	.args = "",
	.help = "review and accept the incoming commits",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_tip, &opt_shown),
	.needs_place = true,
	.run = run_accept,
};

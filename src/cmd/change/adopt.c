#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "client/client.h"
#include "client/sign.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/console.h"
#include "console/out.h"
#include "console/preview.h"

static const struct cmd_option opt_path = {
	.name = "path",
	.arg = "FILE",
	.help = "only this file of a watched folder",
};

static int adopt(struct cmd *c, struct client *client, const char *shown, const char *rationale,
	struct err *e)
{
	struct doc *args = doc_new_map(), *result;

	doc_set_str(args, "shown", shown);
	doc_set_str(args, "rationale", rationale);
	if (sign_call(client, REQUEST_ADOPT, args, cmd_clone(c), NULL, NULL, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else
		out_printf("commit %.12s\n", doc_get_str(result, "commit", "?"));
	doc_free(result);
	return 0;
}

static int ask(struct cmd *c, struct client *client, const char *shown, struct err *e)
{
	CLEANUP_FREE char *words = console_ask("\nwhy, in your own words (nothing leaves it):");
	int rc = 0;

	if (words && words[strspn(words, " \t")] &&
		console_ask_word("type adopt to commit this as the reference:", "adopt"))
		rc = adopt(c, client, shown, words, e);
	else
		out_printf("left as it is\n");
	return rc;
}

static int look(struct cmd *c, struct client *client, struct err *e)
{
	struct doc *args = doc_new_map(), *d;
	struct buf text = {0};
	bool read = false;
	int rc = 0;

	doc_set_bool(args, "preview", true);
	if (cmd_option(c, &opt_host))
		doc_set_str(args, "host", cmd_option(c, &opt_host));
	if (cmd_option(c, &opt_check))
		doc_set_str(args, "check", cmd_option(c, &opt_check));
	if (cmd_option(c, &opt_path))
		doc_set_str(args, "path", cmd_option(c, &opt_path));
	if (client_read_pages(client, REQUEST_ADOPT, args, &d, e))
		return -1;
	if (cmd_json(c)) {
		out_json(d);
	} else {
		adopt_text(&text, d);
		read = console_page(buf_str(&text), text.len);
		buf_finish(&text);
		if (!read)
			out_printf("left as it is: only what was shown can be adopted\n");
		else if (doc_len(doc_get(d, "paths")) && console_is_terminal())
			rc = ask(c, client, doc_get_str(d, "shown", ""), e);
		else if (doc_len(doc_get(d, "paths")))
			out_printf("shown %s\n", doc_get_str(d, "shown", ""));
	}
	doc_free(d);
	return rc;
}

static int run_adopt(struct cmd *c, struct err *e)
{
	const char *shown = cmd_option(c, &opt_shown), *rationale = cmd_option(c, &opt_rationale);
	struct client *client;
	int rc;

	if (!shown != !rationale)
		return err_set(e, ERR_INPUT,
			"--shown and --rationale go together: --shown is what looking printed");
	if (cmd_connect(c, &client, e))
		return -1;
	rc = shown ? adopt(c, client, shown, rationale, e) : look(c, client, e);
	client_close(client);
	return rc;
}

const struct cmd_row cmd_adopt = {
	.name = "adopt",
	.args = "",
	.help = "make the live state the new reference",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_host, &opt_check, &opt_path, &opt_shown, &opt_rationale),
	.needs_place = true,
	.run = run_adopt,
};

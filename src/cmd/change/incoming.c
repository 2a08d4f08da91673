#include "config.h"

#include "base/buf.h"
#include "client/client.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "console/preview.h"

static int run_incoming(struct cmd *c, struct err *e)
{
	struct client *client;
	struct buf text = {0};
	struct doc *in;
	int rc;

	if (cmd_connect(c, &client, e))
		return -1;
	rc = client_read_pages(client, REQUEST_INCOMING, NULL, &in, e);
	client_close(client);
	if (rc)
		return -1;
	if (cmd_json(c)) {
		out_json(in);
	} else {
		incoming_text(&text, in);
		out_text(buf_str(&text), text.len);
		buf_finish(&text);
		if (incoming_waits(in))
			out_printf("\nshown %s\n`opsdeck accept` shows it again and asks\n",
				doc_get_str(in, "shown", ""));
	}
	doc_free(in);
	return 0;
}

const struct cmd_row cmd_incoming = {
	.name = "incoming",
	.args = "",
	.help = "show the commits that are not accepted yet",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json),
	.needs_place = true,
	.run = run_incoming,
};

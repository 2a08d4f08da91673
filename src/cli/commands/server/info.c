#include "config.h"

#include "base/file.h"
#include "client/client.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/estate.h"

static struct doc *local_info(const struct cmd *c)
{
	struct doc *d = doc_new_map();
	CLEANUP_FREE char *beside = path_join(c->paths.state, "serve.yml");

	doc_set_str(d, "version", PACKAGE_VERSION);
	doc_set_str(d, "program", c->self);
	doc_set_str(d, "data", estate_datadir());
	doc_set_str(d, "repo", c->paths.repo);
	doc_set_str(d, "state", c->paths.state);
	doc_set_str(d, "socket", c->paths.socket);
	doc_set_str(
		d, "config", c->paths.config || !file_exists(beside) ? c->paths.config : beside);
	doc_set_bool(d, "system", c->paths.system);
	return d;
}

static void add_server_info(const struct cmd *c, struct doc *out)
{
	CLEANUP(client_closep) struct client *client = NULL;
	struct doc *info, *hello;
	struct err e;

	if (cmd_connect_running(c, &client, &e)) {
		doc_set_str(out, "server", NULL);
		doc_set_str(out, "why", e.msg);
		return;
	}
	if (client_call(client, REQUEST_HELLO, NULL, NULL, NULL, &hello, &e)) {
		doc_set_str(out, "why", e.msg);
	} else {
		doc_set_str(out, "user", doc_get_str(hello, "user", NULL));
		doc_set_str(out, "role", doc_get_str(hello, "role", NULL));
		doc_free(hello);
		if (!client_call(client, REQUEST_INFO, NULL, NULL, NULL, &info, &e)) {
			doc_set_str(out, "config", doc_get_str(info, "config", NULL));
			doc_set(out, "server", info);
		}
	}
}

static void print_map(const struct doc *d, const char *indent)
{
	for (size_t i = 0; i < doc_len(d); i++) {
		const struct doc *v = doc_value(d, i);

		switch (doc_type(v)) {
		case DOC_STRING:
			out_printf("%s%-12s %s\n", indent, doc_key(d, i), doc_str(v));
			break;
		case DOC_INT:
			out_printf("%s%-12s %lld\n", indent, doc_key(d, i), (long long)doc_int(v));
			break;
		case DOC_BOOL:
			out_printf(
				"%s%-12s %s\n", indent, doc_key(d, i), doc_bool(v) ? "yes" : "no");
			break;
		case DOC_NULL:
			out_printf("%s%-12s none\n", indent, doc_key(d, i));
			break;
		case DOC_MAP:
			out_printf("%s%s\n", indent, doc_key(d, i));
			print_map(v, "  ");
			break;
		case DOC_REAL:
		case DOC_LIST:
			break;
		}
	}
}

static int run_info(struct cmd *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = local_info(c);

	(void)e;
	add_server_info(c, d);
	if (cmd_json(c))
		out_json(d);
	else
		print_map(d, "");
	return 0;
}

const struct cmd_row cmd_server_info = {
	.name = "server info",
	.args = "",
	.help = "show versions, paths and your role",
	.description = "It never starts a server.",
	.example = "opsdeck server info",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_info,
};

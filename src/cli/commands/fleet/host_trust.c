#include "config.h"

#include "base/strs.h"
#include "client/client.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/console.h"
#include "cli/console/out.h"

static const struct cmd_option opt_fingerprint = {
	.name = "fingerprint",
	.arg = "TEXT",
	.help = "accept the key with this fingerprint",
};

/* The machine whose key was fetched: the host, or one of its jump hosts. */
static const char *owner(const struct doc *d)
{
	return doc_get_str(d, "jump", doc_get_str(d, "host", "?"));
}

static int accept_key(struct cmd *c, struct client *client, const struct doc *d, struct err *e)
{
	struct doc *args = doc_new_map(), *result;

	doc_set_str(args, "host", c->args[0]);
	doc_set_str(args, "fingerprint", doc_get_str(d, "fingerprint", ""));
	if (client_call(client, REQUEST_TRUST, args, NULL, NULL, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else if (doc_get(d, "jump") && cmd_option(c, &opt_fingerprint))
		out_printf("the jump host %s is trusted; run `opsdeck host trust %s` for the next "
			   "key\n",
			owner(d), c->args[0]);
	else
		out_printf("%s is trusted\n", owner(d));
	doc_free(result);
	return 0;
}

static void print(const struct doc *d)
{
	const char *known = doc_get_str(d, "known", "?");

	if (doc_get(d, "jump"))
		out_printf("first the jump host ");
	out_printf("%s (%s port %lld)\n  %s\n  %s\n", owner(d), doc_get_str(d, "address", "?"),
		(long long)doc_get_int(d, "port", 0), doc_get_str(d, "algorithm", "?"),
		doc_get_str(d, "fingerprint", "?"));
	if (str_eq(known, "known"))
		out_printf("this key is trusted already\n");
	else if (str_eq(known, "changed"))
		out_printf(
			"! ANOTHER key is trusted for this host: find out why it changed first\n");
	else if (str_eq(known, "revoked"))
		out_printf("! this key was revoked\n");
}

/* Returns 1 if the operator has trusted a jump host, and the next key is to be shown. */
static int fetch(struct cmd *c, struct client *client, struct err *e)
{
	const char *fingerprint = cmd_option(c, &opt_fingerprint), *known;
	struct doc *args = doc_new_map();
	CLEANUP(doc_freep) struct doc *d = NULL;

	doc_set_str(args, "host", c->args[0]);
	if (client_call(client, REQUEST_TRUST, args, NULL, NULL, &d, e))
		return -1;
	if (fingerprint && !str_eq(doc_get_str(d, "fingerprint", ""), fingerprint))
		return err_set(e, ERR_CONFLICT, "%s shows %s, not the fingerprint that you gave",
			owner(d), doc_get_str(d, "fingerprint", "?"));
	if (fingerprint)
		return accept_key(c, client, d, e);
	if (cmd_json(c)) {
		out_json(d);
		return 0;
	}
	print(d);
	known = doc_get_str(d, "known", "?");
	if (str_eq(known, "known") || str_eq(known, "revoked"))
		return 0;
	if (!console_is_terminal()) {
		out_note("it is not trusted yet: run this on a terminal, or give --fingerprint");
		return 0;
	}
	if (!console_ask_word(
		    "compare it with what the host's console says; type its name to trust it:",
		    owner(d)))
		return 0;
	return accept_key(c, client, d, e) ? -1 : doc_get(d, "jump") != NULL;
}

static int run_trust(struct cmd *c, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;
	int rc;

	if (cmd_connect(c, &client, e))
		return -1;
	while ((rc = fetch(c, client, e)) > 0)
		continue;
	return rc;
}

const struct cmd_row cmd_host_trust = {
	.name = "host trust",
	.args = "HOST",
	.help = "review and accept a host's SSH key",
	.description = "It fetches the current key without logging in. If the key of a jump host "
		       "is unknown or has changed, that key comes first; with --fingerprint, run "
		       "the command once for each key.",
	.example = "opsdeck host trust web1",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_fingerprint),
	.min_args = 1,
	.max_args = 1,
	.needs_paths = true,
	.run = run_trust,
};

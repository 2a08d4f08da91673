#include "config.h"

#include "base/strs.h"
#include "client/client.h"
#include "cli/commands/change/decide.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "base/codec/doc.h"
#include "cli/console/console.h"
#include "cli/console/out.h"

/* Return the name of the machine whose SSH key was fetched: the host or a jump host. */
static const char *key_owner(const struct doc *d)
{
	return doc_get_str(d, "jump", doc_get_str(d, "host", "?"));
}

static int accept_key(struct cmd *c, struct client *client, const struct doc *d, struct err *e)
{
	struct doc *args = doc_new_map(), *result;

	doc_set_str(args, "host", pending_key_host(c->args[0]));
	doc_set_str(args, "fingerprint", doc_get_str(d, "fingerprint", ""));
	if (client_call(client, REQUEST_TRUST, args, NULL, NULL, &result, e))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else if (doc_get(d, "jump"))
		out_printf("the jump host %s is trusted; review %s again for the next key\n",
			key_owner(d), c->args[0]);
	else
		out_printf("%s is trusted\n", key_owner(d));
	doc_free(result);
	return 0;
}

/* Review a host key. Return 1 if a jump host's key was trusted, so another review must follow. */
static int review_key(struct cmd *c, struct client *client, const char *fingerprint, struct err *e)
{
	CLEANUP(review_finish) struct review v = {0};
	struct doc *args = doc_new_map();
	CLEANUP(doc_freep) struct doc *d = NULL;

	doc_set_str(args, "host", pending_key_host(c->args[0]));
	if (client_call(client, REQUEST_TRUST, args, NULL, NULL, &d, e))
		return -1;
	if (fingerprint && !str_eq(doc_get_str(d, "fingerprint", ""), fingerprint))
		return err_set(e, ERR_CONFLICT,
			"%s shows the host key %s, not the fingerprint that you gave", key_owner(d),
			doc_get_str(d, "fingerprint", "?"));
	if (fingerprint)
		return accept_key(c, client, d, e);
	if (cmd_json(c)) {
		out_json(d);
		return 0;
	}
	if (review_from_answer(&v, d, e))
		return -1;
	out_review(&v, false);
	if (!doc_get_bool(d, "waits", false))
		return 0;
	if (!console_is_terminal()) {
		out_note("the key is not trusted yet: run this on a terminal, or use `opsdeck "
			 "proposal approve` with --fingerprint");
		return 0;
	}
	if (!console_ask_word("type the host's name to trust this key:", key_owner(d)))
		return 0;
	return accept_key(c, client, d, e) ? -1 : doc_get(d, "jump") != NULL;
}

int host_key_decide(struct cmd *c, const char *fingerprint, struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;
	int rc;

	if (cmd_connect(c, &client, e))
		return -1;
	while ((rc = review_key(c, client, fingerprint, e)) > 0)
		continue;
	return rc;
}

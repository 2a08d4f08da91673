/* Fetch a host's SSH key and, once an operator approves, add the key to known_hosts. */
#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "server/state/host_keys.h"
#include "config/estate.h"
#include "config/proposal/review.h"
#include "io/ssh/hostkey/known_hosts.h"
#include "io/ssh/keyscan.h"

#define FETCH_MS 30000

/* The host key that was last shown to an operator. No other key can be accepted. */
struct trust {
	char *key_name; /* the host's name in known_hosts */
	int port;
	char *host, *fingerprint;
	char *line; /* the line for known_hosts, including its newline */
};

struct trust_fetch {
	struct server_core *core;
	struct req *r;
	char *host;
};

static void trust_finish(void *state)
{
	struct trust *t = state;

	free(t->host);
	free(t->fingerprint);
	free(t->key_name);
	free(t->line);
	*t = (struct trust){0};
}

CORE_PART(last_shown, struct trust, trust_finish)

static const char *verdict_text(enum known_verdict v)
{
	switch (v) {
	case KNOWN_MATCH:
		return "known";
	case KNOWN_CHANGED:
		return "changed";
	case KNOWN_UNKNOWN:
		return "unknown";
	case KNOWN_REVOKED:
		return "revoked";
	case KNOWN_VERDICT_COUNT:
		break;
	}
	return "unknown";
}

static enum known_verdict check_known_hosts(
	const struct trust_fetch *f, const struct ssh_host_key *key)
{
	CLEANUP(known_hosts_freep) struct known_hosts *known = host_keys_load(f->core);
	struct known_source place;

	return known_hosts_check(known, key->of->key_name, key->of->port, key->key, key->n, &place);
}

/* Build the review of a host key. The caller frees the result. */
static struct doc *review_key(const struct ssh_host_key *key, enum known_verdict known)
{
	CLEANUP(review_finish) struct review v = {0};
	char hash[SHA256_HEX];

	review_add_key(&v, "Host", SAFE_ASCII, "%s%s (%s port %d)",
		key->of_jump_host ? "first the jump host " : "", key->of->name, key->of->address,
		key->of->port);
	review_add_key(&v, "Type", SAFE_ASCII, "%s", key->type);
	review_add_key(&v, "Key", SAFE_ASCII, "%s", key->fingerprint);
	if (known == KNOWN_CHANGED)
		review_add_risk(&v, FINDING_CRIT,
			"ANOTHER key is trusted for this host: find out why it changed first");
	if (known == KNOWN_MATCH)
		review_add(&v, REVIEW_NOTE, "this key is trusted already");
	else if (known == KNOWN_REVOKED)
		review_add_risk(&v, FINDING_CRIT, "this key was revoked");
	else
		review_add_risk(
			&v, FINDING_WARN, "compare the key with what the host's console says");
	review_add(&v, REVIEW_END, "(end of change)");
	return review_answer(&v, hash);
}

static void send_key_review(struct trust_fetch *f, const struct ssh_host_key *key)
{
	struct trust *t = last_shown(f->core);
	enum known_verdict known = check_known_hosts(f, key);
	struct doc *d = review_key(key, known);
	struct buf line = {0};

	known_hosts_line(&line, key->of->key_name, key->of->port, key->key, key->n);
	trust_finish(t);
	*t = (struct trust){.host = xstrdup(f->host),
		.fingerprint = xstrdup(key->fingerprint),
		.key_name = xstrdup(key->of->key_name),
		.port = key->of->port,
		.line = buf_take(&line)};
	doc_set_str(d, "host", f->host);
	if (key->of_jump_host)
		doc_set_str(d, "jump", key->of->name);
	doc_set_str(d, "address", key->of->address);
	doc_set_int(d, "port", key->of->port);
	doc_set_str(d, "fingerprint", t->fingerprint);
	doc_set_str(d, "algorithm", key->type);
	doc_set_str(d, "line", t->line);
	doc_set_str(d, "known", verdict_text(known));
	doc_set_bool(d, "waits", known == KNOWN_CHANGED || known == KNOWN_UNKNOWN);
	req_answer(f->r, d);
}

static void on_key(void *arg, const struct ssh_host_key *key, const struct err *error)
{
	CLEANUP_FREE struct trust_fetch *f = arg;

	if (key)
		send_key_review(f, key);
	else
		req_fail(f->r, error);
	core_return(f->core);
	free(f->host);
}

static void start_fetch(struct server_core *core, struct req *r, const struct host *h)
{
	struct trust_fetch *f = xcalloc(1, sizeof *f);

	*f = (struct trust_fetch){.core = core, .r = r, .host = xstrdup(h->name)};
	core_borrow(core);
	ssh_fetch_key(core->transports[TRANSPORT_SSH], h, FETCH_MS, on_key, f);
}

static void forget_sessions(struct server_core *core, const char *host)
{
	for (int i = 0; i < TRANSPORT_TYPE_COUNT; i++)
		if (core->transports[i])
			core->transports[i]->ops->forget(core->transports[i], host);
}

static int accept_key(struct server_core *core, struct req *r, const char *host,
	const char *fingerprint, struct err *e)
{
	struct trust *t = last_shown(core);
	struct doc *d;

	if (!str_eq(t->host, host) || !str_eq(t->fingerprint, fingerprint))
		return err_set(e, ERR_CONFLICT,
			"the approved host key is not the key that %s showed last: fetch it again",
			host);
	d = doc_new_map();
	doc_set_str(d, "fingerprint", fingerprint);
	doc_set_str(d, "line", t->line); /* names the key's host, which may be a jump host */
	if (req_audit(r, "trusted", host, d, e) ||
		host_keys_replace(core, t->key_name, t->port, t->line, e))
		return -1;
	forget_sessions(core, host);
	d = doc_new_map();
	doc_set_str(d, "line", t->line);
	trust_finish(t);
	req_answer(r, d);
	return 0;
}

/* Request {host} returns a review of the host's key, with {fingerprint, algorithm, line, known,
 * waits}. Request {host, fingerprint} trusts that key, and returns the known_hosts {line}. */
int handle_trust(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *host = req_str(r, "host", e);
	const char *fingerprint = doc_get_str(r->args, "fingerprint", NULL);
	const struct host *h;

	if (!host)
		return -1;
	h = core->estate ? fleet_host(core->estate->fleet, host) : NULL;
	if (!h)
		return err_set(e, ERR_MISSING, "there is no host %s in fleet.yml", host);
	if (h->transport != TRANSPORT_SSH)
		return err_set(
			e, ERR_INPUT, "%s is not reached over SSH: it has no host key", host);
	if (fingerprint)
		return accept_key(core, r, host, fingerprint, e);
	start_fetch(core, r, h);
	return 0;
}

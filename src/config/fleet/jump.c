#include "config.h"

#include "config/fleet/jump.h"

#include <stdio.h>

#include "base/mem.h"

struct jump_reader {
	const struct load *l;
	const struct doc *hosts;
	const struct fleet *f;
	struct host *h; /* the host whose jump hosts are being collected */
};

static bool is_hop(const char *text)
{
	CLEANUP(hop_finish) struct hop hop = {0};

	return hop_parse(&hop, text);
}

/* The name in known_hosts of an address behind the hops collected so far; caller frees. */
static char *key_name(const struct host *h, const char *address)
{
	const struct hop *last = h->hop_count ? &h->hops[h->hop_count - 1] : NULL;

	return last ? xasprintf("%s/via/%s:%d", address, last->key_name, last->port)
		    : xstrdup(address);
}

static int refuse_jump(const struct jump_reader *r, const char *why)
{
	return load_err(r->l, load_place(doc_get(r->hosts, r->h->name), "jump"),
		"jump in host %s %s", r->h->name, why);
}

/* Append `hop` and take ownership of it. `named` is its host in the fleet, or NULL. */
static void add_hop(struct host *h, struct hop *hop, const struct host *named)
{
	if (named) {
		str_set(&hop->address, named->address);
		strs_copy(&hop->formerly, &named->formerly);
		if (!hop->user)
			hop->user = xstrdup(named->user[IDENTITY_READ]);
	}
	if (!hop->port)
		hop->port = named ? named->port : 22;
	hop->key_name = key_name(h, hop->address);
	*ARR_ADD(h->hops, h->hop_count, h->hop_cap) = *hop;
}

/* Add the jump hosts of the host `name`. As in ssh, only the first hop's `jump` is followed. */
static int add_hops_of(const struct jump_reader *r, const char *name, int depth)
{
	struct load_text jump = {.key = "jump",
		.max = 330,
		.ok = is_hop,
		.want = "a host of the fleet or [USER@]ADDRESS[:PORT], or a list of them"};
	CLEANUP(strs_finish) struct strs texts = {0};
	char what[80];
	int rc;

	if (depth > HOPS_MAX)
		return refuse_jump(r, "forms a loop: remove the jump of the outermost host");
	snprintf(what, sizeof what, "host %s", name);
	rc = load_texts(r->l, doc_get(r->hosts, name), what, &jump, false, &texts);
	for (size_t i = 0; !rc && i < texts.n; i++) {
		struct hop hop;
		const struct host *named;

		hop_parse(&hop, texts.v[i]);
		named = fleet_host(r->f, hop.name);
		if (r->h->transport != TRANSPORT_SSH ||
			(named && named->transport != TRANSPORT_SSH))
			rc = refuse_jump(r, "works only with hosts that are reached over SSH");
		else if (named && !i)
			rc = add_hops_of(r, named->name, depth + 1);
		add_hop(r->h, &hop, named);
		if (!rc && r->h->hop_count > HOPS_MAX)
			rc = refuse_jump(r, "leads through too many jump hosts");
	}
	return rc;
}

int fleet_read_jumps(const struct load *l, const struct doc *hosts, struct fleet *f)
{
	for (size_t i = 0; i < f->host_count; i++) {
		struct jump_reader r = {.l = l, .hosts = hosts, .f = f, .h = &f->hosts[i]};

		if (add_hops_of(&r, r.h->name, 0))
			return -1;
		if (r.h->hop_count)
			r.h->key_name = key_name(r.h, r.h->address);
	}
	return 0;
}

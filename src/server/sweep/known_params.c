#include "config.h"

#include "server/sweep/known_params.h"

#include <string.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "model/guests.h"
#include "model/proposal/proposal.h"
#include "server/state/core.h"
#include "server/state/lost_key.h"
#include "config/check/argv.h"
#include "config/estate.h"
#include "server/state/snapshot.h"
#include "store/read.h"
#include "store/write.h"

char *known_params(const struct server_core *core, const struct host *host)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(host);
	CLEANUP(strs_finish) struct strs logins = {0};
	CLEANUP_FREE char *lost = lost_key_tokens(core, host->name);

	for (int i = 0; i < IDENTITY_COUNT; i++)
		strs_add(&logins, host->user[i]);
	if (host->transport == TRANSPORT_LOCAL)
		strs_take(&logins, user_name(geteuid()));
	doc_set_strs(params, "opsdeck_logins", &logins);
	doc_set_strs(params, "opsdeck_secret", &host->secret_files);
	doc_set_strs(params, "opsdeck_tags", &host->tags);
	doc_set_strs(params, "opsdeck_watch", &host->watch);
	if (lost)
		doc_set_str(params, "opsdeck_lost", lost);
	return json_text(params);
}

static struct doc *unchosen_checks(const struct catalogue *all, const struct host *host)
{
	struct doc *list = doc_new_list();

	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		struct doc *d;

		if (!c->tags.n || !c->detect_paths.n || check_is_for(c, host) ||
			strs_has(&host->without, c->name))
			continue;
		doc_push(list, d = doc_new_map());
		doc_set_str(d, "name", c->name);
		doc_set_str(d, "tag", c->tags.v[0]);
		doc_set_strs(d, "paths", &c->detect_paths);
		doc_set_strs(d, "units", &c->detect_units);
	}
	return list;
}

static struct doc *host_names(const struct fleet *f)
{
	struct doc *list = doc_new_list();

	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++) {
		doc_push_str(list, h->name);
		doc_push_str(list, h->address);
		if (h->guest)
			doc_push_str(list, h->guest);
		for (size_t i = 0; i < h->formerly.n; i++)
			doc_push_str(list, h->formerly.v[i]);
	}
	return list;
}

static void finish_map(void *state)
{
	strmap_finish(state);
}

CORE_PART(guests_given, struct strmap, finish_map) /* each host's last opsdeck_guest, as JSON */

/* Describe the newest backup of a host's guest. The map is empty if none counts. */
static struct doc *guest_backup(const struct snapshot *snap, const char *host)
{
	static const char *const keys[] = {"kind", "by", "elsewhere", "partial", "mounts", NULL};
	const struct guest *g = snap ? guest_confirmed(snapshot_host(snap, host)) : NULL;
	struct doc *d = doc_new_map();

	if (!g || !g->saved)
		return d;
	doc_set_int(d, "saved", g->saved);
	for (size_t i = 0; keys[i]; i++) {
		struct value v;

		if (values_get(g->backup_values, keys[i], &v))
			doc_set(d, keys[i], doc_new_strn(v.text, v.len));
	}
	return d;
}

void known_params_outdated(struct strs *hosts, struct server_core *core)
{
	const struct strmap *given = guests_given(core);
	const struct snapshot *snap = given->keys.n ? core_snapshot(core, NULL) : NULL;

	for (size_t i = 0; snap && i < given->keys.n; i++) {
		const struct snap_host *h = snapshot_host(snap, given->keys.v[i]);
		CLEANUP(doc_freep) struct doc *backup = guest_backup(snap, given->keys.v[i]);
		CLEANUP_FREE char *text = json_text(backup);

		if (h && h->identity && !str_eq(text, given->values.v[i]))
			strs_add(hosts, h->name);
	}
}

/* Add the texts of a step type's refusals and their parts, by code. */
static void add_wording(struct doc *texts, const struct step_type *type)
{
	for (size_t i = 0; type && i < type->facts.n; i++) {
		const struct step_fact *f = &type->facts.v[i];

		if (f->level == STEP_FACT_REFUSAL || f->level == STEP_FACT_PART)
			doc_set_str(texts, f->code, f->text);
	}
}

/* Checks ask these step types what they would refuse. */
static struct doc *compose_wording(const struct catalogue *c)
{
	struct doc *texts = doc_new_map();

	add_wording(texts, catalogue_type(c, TYPE_CHECKOUT));
	add_wording(texts, catalogue_type(c, TYPE_COMPOSE));
	return texts;
}

/* The checkouts that the check compose-commits has found on the host; none without a result. */
static struct doc *compose_checkouts(struct server_core *core, const char *host)
{
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(doc_freep) struct doc *facts = NULL;

	if (!reader_finding(core->reader, host, "compose-commits", &f, NULL) &&
		f.state == FINDING_OK)
		facts = json_parse(f.facts);
	return doc_get(facts, "checkouts") ? doc_copy(doc_get(facts, "checkouts")) : doc_new_list();
}

char *known_params_for(
	struct server_core *core, const struct host *host, const struct check *c, const char *usual)
{
	const struct estate *in = core->estate;
	CLEANUP(doc_freep) struct doc *params = NULL;
	bool uses_guest = host->guest && str_eq(c->name, COVERAGE_CHECK);
	CLEANUP_FREE char *failed = c->uses_failed ? store_get(core->store, FAILED_PARAM) : NULL;
	CLEANUP_FREE char *key = c->uses_retired ? xasprintf(RETIRED_KEY, host->name) : NULL;
	CLEANUP_FREE char *retired = key ? store_get(core->store, key) : NULL;
	CLEANUP_FREE char *moved =
		str_eq(c->name, "compose") ? store_get(core->store, MOVED_PARAM) : NULL;

	if (!in ||
		!(failed || retired || moved || uses_guest || c->uses_hosts || c->uses_unchosen ||
			c->uses_excepted || c->uses_wording || c->uses_checkouts ||
			c->baseline == BASELINE_TREE) ||
		json_read(&params, usual, strlen(usual), "params", NULL))
		return NULL;
	if (c->baseline == BASELINE_TREE)
		doc_set(params, "opsdeck_exceptions",
			exceptions_for_paths(&in->exceptions, host, c->name));
	if (c->uses_excepted)
		doc_set(params, "opsdeck_excepted",
			exceptions_lasting_items(&in->exceptions, host, c->name));
	if (failed)
		doc_set(params, FAILED_PARAM, json_parse(failed));
	if (moved)
		doc_set(params, MOVED_PARAM, json_parse(moved));
	if (failed || moved)
		doc_set_str(params, "opsdeck_host", host->name);
	if (retired)
		doc_set(params, "opsdeck_retired", json_parse(retired));
	if (c->uses_checkouts)
		doc_set(params, "opsdeck_checkouts", compose_checkouts(core, host->name));
	if (c->uses_hosts)
		doc_set(params, "opsdeck_hosts", host_names(in->fleet));
	if (uses_guest) {
		struct doc *backup = guest_backup(core_snapshot(core, NULL), host->name);
		CLEANUP_FREE char *text = json_text(backup);

		strmap_set(guests_given(core), host->name, text);
		doc_set(params, "opsdeck_guest", backup);
	}
	if (c->uses_wording)
		doc_set(params, "opsdeck_wording", compose_wording(in->catalogue));
	if (c->uses_unchosen)
		doc_set(params, "opsdeck_unchosen", unchosen_checks(in->catalogue, host));
	return json_text(params);
}

void known_peers(
	struct buf *out, const struct fleet *f, const struct host *host, const struct check *c)
{
	const struct host *self = fleet_host(f, host->name);

	buf_adds(out, CHECK_INPUT_PEERS);
	for (size_t i = 1; self && i < f->host_count; i++) {
		const struct host *peer =
			&f->hosts[((size_t)(self - f->hosts) + i) % f->host_count];

		if (!check_applies(c, peer))
			continue;
		buf_addf(out, " %s=", peer->name);
		/* Behind a jump host, the address may belong to another machine on our network. */
		if (!peer->hop_count)
			buf_adds(out, str_empty(peer->address) ? "-" : peer->address);
	}
}

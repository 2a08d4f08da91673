#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/file.h"
#include "base/mem.h"
#include "client/client.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"
#include "config/fleet/edit.h"
#include "config/fleet/validate.h"
#include "config/fleet/fleet.h"
#include "cli/import/hosts.h"
#include "config/upgrade.h"
#include "model/snapshot.h"
#include "store/read.h"

#define SSH_PORT 22

int enrol_init(
	struct enrol *en, struct client *client, const struct enrol_options *options, struct err *e)
{
	struct clone *c = &en->clone;

	*en = (struct enrol){.options = options, .sudo.remember = true, .me = user_name(geteuid())};
	if (client_call(client, REQUEST_KEYS, NULL, NULL, NULL, &en->server_keys, e) ||
		clone_open(c, client, options->worktree, options->system, e) ||
		repo_read(
			c->repo, c->head.tip, "fleet.yml", REPO_TEXT_MAX, &en->accepted_text, e) ||
		estate_dir_read(c->dir, "fleet.yml", &en->work_text, e))
		return -1;
	return own_ssh_new(&en->ssh, options->ssh_config, e);
}

void enrol_finish(struct enrol *en)
{
	for (size_t i = 0; i < en->host_count; i++) {
		CLEANUP_FREE struct enrol_host *h = en->hosts[i];

		free(h->name);
		strs_finish(&h->found_paths);
		strs_finish(&h->found_off);
		free(h->origin);
		doc_free(h->found_params);
		doc_free(h->route);
		doc_free(h->changes);
		doc_free(h->repositories);
		strs_finish(&h->has);
		strs_finish(&h->barred);
		strs_finish(&h->cluster);
		strs_finish(&h->corosync);
		strs_finish(&h->pending);
		strs_finish(&h->lacks);
		strs_finish(&h->found_lines);
		strs_finish(&h->found_watch);
		strmap_finish(&h->found_mounted);
		strs_finish(&h->found_private);
		free(h->boundary);
		strs_finish(&h->notes);
		strs_finish(&h->gaps);
		strs_finish(&h->explained);
		strs_finish(&h->former_tags);
		strs_finish(&h->former_watch);
		strs_finish(&h->new_watch);
	}
	free(en->hosts);
	fleet_free(en->fleet);
	buf_finish(&en->accepted_text);
	buf_finish(&en->work_text);
	buf_finish(&en->new_text);
	clone_finish(&en->clone);
	doc_free(en->server_keys);
	own_sudo_finish(&en->sudo);
	free(en->me);
	own_ssh_free(en->ssh);
}

struct enrol_host *enrol_next(const struct enrol *en, size_t *at)
{
	while (*at < en->host_count)
		if (!en->hosts[(*at)++]->error.code)
			return en->hosts[*at - 1];
	return NULL;
}

const struct enrol_host *enrol_find(const struct enrol *en, const char *name)
{
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (str_eq(h->name, name))
			return h;
	return NULL;
}

/* Add a host to the enrolment. Return NULL if the name is invalid or a duplicate. */
static struct enrol_host *add_host(struct enrol *en, const char *word)
{
	struct enrol_host h = {.name = import_name(word), .login = en->me};
	bool ok = name_is_valid(h.name);

	for (size_t i = 0; ok && i < en->host_count; i++)
		ok = !str_eq(en->hosts[i]->name, h.name);
	if (!ok) {
		free(h.name);
		return NULL;
	}
	h.route = doc_new_map();
	doc_set(h.route, "enrolled", doc_new_null());
	h.host = fleet_host(en->fleet, h.name);
	return *ARR_ADD(en->hosts, en->host_count, en->host_cap) = xmemdup(&h, sizeof h);
}

static int add_hosts(struct enrol *en, struct err *e)
{
	const struct enrol_options *o = en->options;

	for (size_t i = 0; o->all && i < en->fleet->host_count; i++)
		if (en->fleet->hosts[i].transport != TRANSPORT_REPLAY)
			add_host(en, en->fleet->hosts[i].name);
	for (size_t i = 0; i < o->host_count; i++) {
		const struct enrol_host *h = add_host(en, o->hosts[i]);

		if (!h)
			return err_set(e, ERR_INPUT,
				"the host name \"%.64s\" appears twice or is not " NAME_WANT,
				o->hosts[i]);
		if (h->host && h->host->transport == TRANSPORT_REPLAY)
			return err_set(e, ERR_INPUT,
				"%s is a recording (`transport: replay`), not a real host",
				h->name);
	}
	return 0;
}

/* ---- routes to the hosts ---- */

/* Find the route to a host: from ssh_config if that has the name, otherwise from fleet.yml. */
static struct machine *find_machine(struct enrol *en, const char *name, struct err *e)
{
	const struct host *h = fleet_host(en->fleet, name);
	const char *alias = h ? own_ssh_alias_at(en->ssh, name, &h->formerly, h->address)
			      : own_ssh_alias(en->ssh, name);
	struct hop to = {.name = xstrdup(alias ? alias : name)};
	struct machine *m = own_ssh_find(en->ssh, &to, NULL, e), *via = NULL;

	hop_finish(&to);
	if (!m || !h || alias || (!str_eq(name, h->address) && str_eq(m->at.address, h->address)))
		return m;
	for (size_t i = 0; i < h->hop_count; i++) {
		const struct hop *hop = &h->hops[i];
		const struct host *named = fleet_host(en->fleet, hop->name);

		to = (struct hop){.name = hop->address,
			.port = hop->port,
			.user = named ? fleet_personal_login(named) : hop->user};
		via = named && named->hop_count == i ? find_machine(en, hop->name, e)
						     : own_ssh_find(en->ssh, &to, via, e);
		if (!via)
			return NULL;
	}
	to = (struct hop){.name = h->address,
		.port = h->port == SSH_PORT ? 0 : h->port,
		.user = fleet_personal_login(h)};
	return own_ssh_find(en->ssh, &to, via, e);
}

static bool same_machine(const struct machine *a, const struct machine *b)
{
	return a == b || (a && b && str_eq(a->at.address, b->at.address) &&
				 a->at.port == b->at.port && same_machine(a->via, b->via));
}

static const struct enrol_host *host_at(const struct enrol *en, const struct machine *m)
{
	for (size_t i = 0; i < en->host_count; i++)
		if (same_machine(en->hosts[i]->machine, m))
			return en->hosts[i];
	return NULL;
}

static bool has_route_of(const struct host *h, const struct machine *m)
{
	bool same = str_eq(h->address, m->at.address) && h->port == m->at.port &&
		    h->hop_count == m->depth;

	for (m = m->via; same && m; m = m->via)
		same = str_eq(h->hops[m->depth].address, m->at.address) &&
		       h->hops[m->depth].port == m->at.port;
	return same;
}

static const struct host *entry_at(const struct enrol *en, const struct machine *m)
{
	for (size_t i = 0; i < en->fleet->host_count; i++)
		if (has_route_of(&en->fleet->hosts[i], m))
			return &en->fleet->hosts[i];
	return NULL;
}

/*
 * Append the jump hosts up to and including `m`. Return the name of `m` in fleet.yml, or else the
 * name that ssh uses.
 */
static const char *add_hops(struct strs *out, struct enrol *en, struct machine *m)
{
	const struct enrol_host *h = host_at(en, m);
	const struct host *entry = entry_at(en, m);
	const char *name = NULL, *login = NULL;
	bool own_keys = doc_len(en->server_keys), ipv6 = strchr(m->at.address, ':');
	struct enrol_host *added;

	if (h) {
		name = h->name;
		login = h->machine->at.user;
	} else if (entry) {
		name = entry->name;
		login = entry->user[IDENTITY_READ];
	}
	/* Enrol the jump host too, if that host must accept the server's own SSH keys. */
	if (!h && own_keys && (added = add_host(en, name ? name : m->at.name))) {
		added->implied = true;
		added->machine = m;
		name = added->name;
	}
	if (name && (own_keys || str_eq(login, m->at.user))) {
		strs_add(out, name);
	} else if (name) {
		strs_addf(out, "%s@%s", m->at.user, name);
	} else {
		if (m->via)
			add_hops(out, en, m->via);
		strs_addf(out, "%s@%s%s%s:%d", m->at.user, ipv6 ? "[" : "", m->at.address,
			ipv6 ? "]" : "", m->at.port);
	}
	return name ? name : m->at.name;
}

static void set_jump(struct doc *change, const struct strs *hops)
{
	if (hops->n > 1)
		doc_set_strs(change, "jump", hops);
	else
		doc_set_str(change, "jump", hops->n ? hops->v[0] : NULL);
}

static void plan_route(struct enrol *en, struct enrol_host *h)
{
	const struct machine *m = h->machine;
	const struct host *was = h->host;
	CLEANUP(strs_finish) struct strs hops = {0};
	const char *via = m->via ? add_hops(&hops, en, m->via) : NULL;

	h->login = m->at.user;
	doc_set_str(h->route, "address", m->at.address);
	if (m->at.port != (was ? was->port : SSH_PORT))
		doc_set_int(h->route, "port", m->at.port);
	set_jump(h->route, &hops);
	/* In fleet.yml, set `behind` to the jump host, unless the operator chose another value. */
	if (!was || !was->behind ||
		(was->hop_count && str_eq(was->behind, was->hops[was->hop_count - 1].name)))
		doc_set_str(h->route, "behind",
			via && name_is_valid(via) && !str_eq(via, h->name) ? via : NULL);
}

/* ---- the new fleet.yml ---- */

static bool is_jump_host(const struct enrol *en, const struct enrol_host *jump)
{
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		for (const struct machine *m = h->machine; m && m->via; m = m->via)
			if (same_machine(m->via, jump->machine))
				return true;
	return false;
}

/* Rewrite a jump host entry to use the account that forwards after enrolment. Caller frees. */
static char *hop_with_login(const struct enrol *en, const char *text)
{
	CLEANUP(hop_finish) struct hop hop = {0};
	const struct enrol_host *h = hop_parse(&hop, text) ? enrol_find(en, hop.name) : NULL;

	if (!h || !h->changes ||
		(hop.user && !str_eq(hop.user, JUMP_ACCOUNT) && !str_eq(hop.user, h->login)))
		return xstrdup(text);
	return xasprintf("%s%s",
		str_eq(doc_get_str(h->changes, "read", NULL), "root") ? JUMP_ACCOUNT "@" : "",
		hop.user ? strrchr(text, '@') + 1 : text);
}

/* Set jump host logins in fleet.yml to the forwarding account, since root may not forward. */
static void set_jump_logins(struct doc *changes, const struct enrol *en, const struct doc *entries)
{
	for (size_t i = 0; i < doc_len(entries); i++) {
		const struct doc *jump = doc_get(doc_value(entries, i), "jump");
		CLEANUP(strs_finish) struct strs old = {0}, new = {0};
		struct doc *change;

		if (doc_str(jump))
			strs_add(&old, doc_str(jump));
		else
			doc_strs(&old, jump);
		for (size_t k = 0; k < old.n; k++)
			strs_take(&new, hop_with_login(en, old.v[k]));
		if (strs_equal(&old, &new))
			continue;
		doc_set(changes, doc_key(entries, i), change = doc_new_map());
		set_jump(change, &new);
	}
}

static int edit_fleet(struct enrol *en, const struct doc *changes, struct err *e)
{
	CLEANUP(doc_freep) struct doc *top = NULL, *jumps = doc_new_map();
	CLEANUP(buf_finish) struct buf text = {0};
	const struct buf *old = &en->work_text;

	if (fleet_edit(&text, buf_str(old), old->len, "fleet.yml", changes, e) ||
		yaml_read(&top, buf_str(&text), text.len, "fleet.yml", e))
		return -1;
	if (doc_len(en->server_keys))
		set_jump_logins(jumps, en, doc_get(top, "hosts"));
	return fleet_edit(&en->new_text, buf_str(&text), text.len, "fleet.yml", jumps, e);
}

int enrol_make_fleet(struct enrol *en, struct err *e)
{
	CLEANUP(doc_freep) struct doc *top = NULL;
	CLEANUP(doc_freep) struct doc *changes = doc_new_map();
	struct buf *text = &en->new_text;

	for (size_t i = 0; i < en->host_count; i++) {
		const struct enrol_host *h = en->hosts[i];

		if (!h->error.code && h->changes)
			doc_set(changes, h->name, doc_copy(h->changes));
		else if (!h->error.code || is_jump_host(en, h))
			doc_set(changes, h->name, doc_copy(h->route));
	}
	fleet_free(en->fleet);
	en->fleet = NULL;
	buf_reset(text);
	if (edit_fleet(en, changes, e) ||
		upgrade_read(&top, "fleet.yml", buf_str(text), text->len, "fleet.yml", e) ||
		fleet_from_doc(&en->fleet, top, "fleet.yml", e) ||
		fleet_fit(en->fleet, top, en->clone.accepted->catalogue, NULL, e))
		return -1;
	user_for_local_hosts(en->fleet, doc_get_bool(en->clone.server, "on_demand", false));
	for (size_t i = 0; i < en->host_count; i++) {
		struct enrol_host *h = en->hosts[i];

		h->host = fleet_host(en->fleet, h->name);
		if (h->host)
			en->fleet->hosts[h->host - en->fleet->hosts].boundary =
				xstrdup(h->boundary);
	}
	return 0;
}

/* Record the names under which the server stores the keys of a host and its jump hosts. */
static void name_keys(struct enrol_host *h)
{
	if (h->machine && !has_route_of(h->host, h->machine))
		err_set(&h->error, ERR_CONFLICT,
			"fleet.yml and ssh disagree about this host's jump host: enrol both "
			"together");
	for (struct machine *m = h->machine; m && !h->error.code; m = m->via)
		if (!m->at.key_name)
			m->at.key_name =
				xstrdup(m == h->machine ? host_key_name(h->host)
							: h->host->hops[m->depth].key_name);
}

int enrol_choose(struct enrol *en, struct err *e)
{
	struct enrol_host *h;

	if (enrol_make_fleet(en, e) || add_hosts(en, e))
		return -1;
	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (!h->host || h->host->transport == TRANSPORT_SSH)
			h->machine = find_machine(en, h->name, &h->error);
	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (h->machine)
			plan_route(en, h);
	if (enrol_make_fleet(en, e))
		return -1;
	for (size_t i = 0; (h = enrol_next(en, &i));)
		name_keys(h);
	return 0;
}

void enrol_group(struct doc *texts, const char *text, const char *host)
{
	const char *others = doc_get_str(texts, text, "");
	CLEANUP_FREE char *names = xasprintf("%s%s%s", others, *others ? ", " : "", host);

	if (*text)
		doc_set_str(texts, text, names);
}

static const char *closing_command(const struct snap_proposal *p)
{
	if (p->state == PROPOSAL_APPROVED)
		return "cancel";
	return proposal_state_waits(p->state) ? "review" : "show";
}

int enrol_check_settled(
	const struct enrol_options *options, const char *host, bool is_removal, struct err *e)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;

	if (reader_open(&reader, options->state, e) || reader_update(reader, &snap, 0, e))
		return -1;
	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];

		/* The server withdraws an undecided update when its host has left fleet.yml. */
		if (is_removal && proposer_is_updates(p->proposer) &&
			proposal_may_move(p->state, PROPOSAL_WITHDRAWN))
			continue;
		if (strs_has(&p->hosts, host) &&
			(p->unrecorded || !proposal_state_is_final(p->state)))
			return err_set(e, ERR_CONFLICT,
				"proposal %s affects %s, and is %s: finish or close it first; see "
				"`opsdeck proposal %s %s`",
				p->id, host, proposal_status(p), closing_command(p), p->id);
	}
	return 0;
}

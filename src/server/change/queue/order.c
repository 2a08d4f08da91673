#include "config.h"

#include "server/change/queue/order.h"

#include <string.h>

#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "model/guests.h"
#include "server/change/apply/reboots.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/apply/waves.h"
#include "server/change/approval/rehearsals.h"
#include "server/state/snapshot.h"

/* Share the hosts without which a locked host cannot be reached. The list grows meanwhile. */
static void lock_routes(struct locks *l, const struct fleet *fleet, const struct snapshot *snap)
{
	strs_merge(&l->shared, &l->exclusive);
	for (size_t i = 0; i < l->shared.n; i++) {
		const struct host *h = fleet_host(fleet, l->shared.v[i]);
		const struct snap_host *seen = snapshot_host(snap, l->shared.v[i]);

		for (size_t k = 0; h && k < h->hop_count; k++)
			strs_add_once(&l->shared, h->hops[k].name);
		if (h && h->behind)
			strs_add_once(&l->shared, h->behind);
		if (seen && seen->guest)
			strs_add_once(&l->shared, seen->guest->node->name);
	}
}

static void lock_step(struct locks *l, const struct snapshot *snap, const struct step *s)
{
	const struct guest *g = s->host ? guest_on_node(snap, s->host, step_guest(s)) : NULL;

	if (g && g->host)
		strs_add_once(&l->exclusive, g->host->name);
	if (s->host) {
		strs_add_once(&l->exclusive, s->host);
	} else if (str_starts(s->object, "refs/")) {
		const char *host = s->object + strlen("refs/");

		strs_addn(&l->exclusive, host, strcspn(host, "/"));
	} else {
		l->runs_alone = true; /* the configuration must not change under a running change */
	}
}

static enum rank rank_of_update(const struct decide_input *in)
{
	const struct step *first = in->p->steps;

	if (decide_changes_bastion(in))
		return RANK_BASTION;
	if (proposal_reboots(in->p, first->host))
		return RANK_REBOOT;
	return step_is(first, TYPE_PACKAGE) ? RANK_PACKAGES : RANK_FIRST;
}

void locks_make(struct locks *out, struct server_core *core, const struct change *c)
{
	const struct estate *estate = core->estate;
	const struct fleet *fleet = estate->fleet;
	const struct snapshot *snap = core_snapshot(core, NULL);
	CLEANUP_FREE char *own_macs = change_own_macs();
	const struct decide_input in = {
		.p = &c->p, .fleet = fleet, .snap = snap, .own_macs = own_macs};
	const struct regression_scope scope = {&c->p, fleet, estate->catalogue, core->refs, snap};

	*out = (struct locks){.id = c->row.p.id, .runs_alone = !snap};
	change_versions(&out->versions, &c->row.binding);
	if (!snap)
		return;
	for (size_t i = 0; i < c->p.step_count; i++)
		lock_step(out, snap, &c->p.steps[i]);
	decide_losses(&out->exclusive, &in);
	strs_copy(&out->changed, &out->exclusive);
	for (const struct host *h = fleet->hosts; h && h < fleet->hosts + fleet->host_count; h++) {
		CLEANUP(strs_finish) struct strs checks = {0};

		if (strs_has(&out->exclusive, h->name))
			host_add_teams(&out->exclusive, h, fleet, estate->catalogue);
		/* A proxy's sites are tested too, so another change behind it would get the blame.
		 */
		regression_checks(&checks, &scope, h);
		if (checks.n)
			strs_add_once(&out->exclusive, h->name);
	}
	strs_copy(&out->shared, &c->p.hosts);
	lock_routes(out, fleet, snap);
	if (proposer_is_updates(c->row.p.proposer))
		out->rank = rank_of_update(&in);
	out->runs_alone |= out->rank == RANK_BASTION || decide_reboots_bastion(&in) ||
			   str_eq(c->row.p.proposer, PROPOSER_POLICY);
}

void locks_finish(struct locks *l)
{
	strs_finish(&l->exclusive);
	strs_finish(&l->changed);
	strs_finish(&l->shared);
	strs_finish(&l->versions);
}

static bool locks_overlap(const struct locks *a, const struct locks *b)
{
	return strs_overlap(&a->exclusive, &b->shared) || strs_overlap(&b->exclusive, &a->shared);
}

bool locks_conflict(const struct locks *a, const struct locks *b)
{
	return a->runs_alone || b->runs_alone || locks_overlap(a, b);
}

/* Say why the failed change `id` stops the one with the locks `l`, or return NULL. */
static char *explain_failure(struct server_core *core, const char *id, const struct locks *l)
{
	CLEANUP(change_finish) struct change failed = {0};
	CLEANUP(locks_finish) struct locks held = {0};
	CLEANUP_FREE char *hosts = NULL;
	struct err e;

	if (change_load(core, id, &failed, &e))
		return xasprintf("%s has failed", id);
	locks_make(&held, core, &failed);
	hosts = strs_join(&failed.p.hosts, ", ");
	if (proposal_state_waits(failed.row.p.state) && locks_overlap(&held, l))
		return xasprintf("%s has failed on %s, and is not rolled back", id, hosts);
	return NULL;
}

char *order_find_failure(struct server_core *core, const struct change *c, const struct locks *l)
{
	CLEANUP(strs_finish) struct strs failed = {0};
	char *why = change_find_failed_version(core, &c->row.binding, true);

	change_list_failed(&failed, core);
	for (size_t i = 0; !why && i < failed.n; i++)
		if (!strs_has(&c->row.binding.failed, failed.v[i]))
			why = explain_failure(core, failed.v[i], l);
	return why ? why : rehearsals_find_failure(core, c);
}

/* Return the id of a failed change of the host that waits for an operator, or NULL. */
static const char *unfinished_on(const struct snapshot *snap, const char *host)
{
	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];

		if ((p->state == PROPOSAL_HELD || p->state == PROPOSAL_INTERRUPTED) &&
			strs_has(&p->hosts, host))
			return p->id;
	}
	return NULL;
}

/* If all of a team's hosts that the change leaves alone are broken, return one of them. */
static const char *broken_partner(const struct estate *in, const struct snapshot *snap,
	const struct locks *l, const char *team)
{
	const char *broken = NULL;

	for (size_t i = 0; i < snap->host_count; i++) {
		const struct snap_host *h = &snap->hosts[i];
		const struct finding *resolver =
			str_eq(team, TEAM_RESOLVERS) ? decide_resolver_of(snap, h->name) : NULL;
		CLEANUP(strs_finish) struct strs teams = {0};

		host_add_teams(&teams, fleet_host(in->fleet, h->name), in->fleet, in->catalogue);
		if (!strs_has(&teams, team) || strs_has(&l->changed, h->name))
			continue;
		if (!h->error && !unfinished_on(snap, h->name) &&
			!(resolver && resolver->state == FINDING_CRIT))
			return NULL;
		broken = h->name;
	}
	return broken;
}

char *order_find_outage(struct server_core *core, const struct change *c, const struct locks *l)
{
	const struct snapshot *snap = core_snapshot(core, NULL);

	for (size_t i = 0; snap && i < l->exclusive.n; i++) {
		const char *name = l->exclusive.v[i], *other;
		const struct snap_host *h = snapshot_host(snap, name);

		if (h && h->error && c->row.decision.from_ms && strs_has(&c->p.hosts, name))
			return xasprintf("%s does not answer", name);
		if (h && (other = unfinished_on(snap, name)))
			return xasprintf("an operator must finish %s first", other);
		if (!h && (other = broken_partner(core->estate, snap, l, name)))
			return xasprintf("%s cannot do without it while %s is broken", name, other);
	}
	return NULL;
}

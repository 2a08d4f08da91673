#include "config.h"

#include "server/change/apply/regression_scope.h"

#include <string.h>

#include "base/mem.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "model/finding/cause.h"
#include "model/guests.h"
#include "server/change/apply/reboots.h"

#define UPSTREAM_KEY " upstream="

static const char *services_reference(const struct regression_scope *scope, const char *host)
{
	CLEANUP_FREE char *path = xasprintf("%s/" SERVICES_CHECK, host);
	const struct reference_file *file = refs_find(scope->refs, path);

	return file ? file->data : "";
}

static const struct host *host_with_address(const struct fleet *f, const char *address)
{
	for (size_t i = 0; i < f->host_count; i++)
		if (str_eq(f->hosts[i].address, address))
			return &f->hosts[i];
	return fleet_host(f, address);
}

/* True if a proxy's upstream, "ADDRESS:PORT", may be on a host that the plan changes. A host can
 * have addresses that fleet.yml does not name, so an unknown address is matched by its port. */
static bool is_changed_upstream(const struct regression_scope *scope, const char *upstream)
{
	size_t len = strcspn(upstream, ":");
	CLEANUP_FREE char *address = xstrndup(upstream, len),
			  *port = xasprintf("%s ", upstream + len);
	CLEANUP(strs_finish) struct strs changed = {0};
	const struct host *h;

	if (!upstream[len] || str_eq(address, "localhost"))
		return false;
	h = host_with_address(scope->fleet, address);
	if (h)
		return proposal_has_step_on(scope->plan, h->name);
	proposal_changed_hosts(&changed, scope->plan);
	for (size_t i = 0; i < changed.n; i++)
		if (strstr(services_reference(scope, changed.v[i]), port))
			return true;
	return false;
}

static bool proxies_to_changed_host(const struct regression_scope *scope, const struct host *h)
{
	CLEANUP(strs_finish) struct strs upstreams = {0};

	for (const char *at = services_reference(scope, h->name);
		(at = strstr(at, UPSTREAM_KEY));) {
		CLEANUP_FREE char *list = NULL;

		at += strlen(UPSTREAM_KEY);
		list = xstrndup(at, strcspn(at, " \n"));
		strs_split(&upstreams, list, ',');
	}
	for (size_t i = 0; i < upstreams.n; i++)
		if (is_changed_upstream(scope, upstreams.v[i]))
			return true;
	return false;
}

static void add_check(
	struct strs *out, const struct catalogue *all, const struct host *h, const char *name)
{
	const struct check *c = catalogue_check(all, name);

	if (c && check_applies(c, h))
		strs_add(out, name);
}

static void add_voters(struct strs *out, const struct catalogue *all, const struct host *h)
{
	for (size_t i = 0; all && i < all->check_count; i++)
		if (all->checks[i].roles & CHECK_VOTER)
			add_check(out, all, h, all->checks[i].name);
}

bool reboots_node_of(const struct proposal *plan, const struct snapshot *snap, const char *host)
{
	const struct guest *g = snap ? guest_confirmed(snapshot_host(snap, host)) : NULL;

	return g && proposal_reboots(plan, g->node->name);
}

static bool changes_packages(const struct step *s)
{
	return step_is(s, TYPE_PACKAGE) && !str_eq(s->verb, "refresh");
}

static bool upgrades(const struct proposal *plan, const char *host)
{
	for (const struct step *s = plan->steps; s && s < plan->steps + plan->step_count; s++)
		if (changes_packages(s) && str_eq(s->host, host))
			return true;
	return false;
}

static bool is_undoable_update(const struct step *s, const struct target *t)
{
	return strmap_get(&s->params, "offer") && t->undoable;
}

bool step_stays_after_reboot(
	const struct proposal *plan, const struct target *targets, size_t index)
{
	const struct step *s = &plan->steps[index];

	if (!changes_packages(s) || !proposal_reboots(plan, s->host))
		return false;
	return !targets || !is_undoable_update(s, &targets[index]) ||
	       !target_has(&targets[index], "kernel unchanged");
}

bool boots_new_packages(const struct proposal *plan, const struct target *targets)
{
	for (size_t i = 0; i < plan->step_count; i++)
		if (step_stays_after_reboot(plan, targets, i))
			return true;
	return false;
}

void regression_checks(struct strs *out, const struct regression_scope *scope, const struct host *h)
{
	bool is_changed = proposal_has_step_on(scope->plan, h->name) ||
			  reboots_node_of(scope->plan, scope->snap, h->name);

	if (upgrades(scope->plan, h->name) || proposal_reboots(scope->plan, h->name)) {
		add_check(out, scope->catalogue, h, GUESTS_CHECK);
		add_voters(out, scope->catalogue, h);
	}
	if (is_changed || proxies_to_changed_host(scope, h))
		add_check(out, scope->catalogue, h, SERVICES_CHECK);
	if (is_changed) {
		add_check(out, scope->catalogue, h, "units");
		add_check(out, scope->catalogue, h, CONTAINERS_CHECK);
		add_check(out, scope->catalogue, h, "dns-server");
	}
}

bool regression_can_compare(const struct finding *f)
{
	struct cause cause;

	for (const char *at = f->causes; cause_next(&at, &cause);)
		if (cause.state == FINDING_UNKNOWN && f->condition != CONDITION_NO_REFERENCE)
			return false;
	return true;
}

bool regression_needs_operator(const struct proposal *plan, const struct target *targets,
	const struct catalogue *catalogue)
{
	bool can_undo = false;

	for (const struct step *s = plan->steps; s && s < plan->steps + plan->step_count; s++) {
		const struct step_type *type = catalogue_type(catalogue, s->type);

		if (changes_packages(s) && !is_undoable_update(s, &targets[s - plan->steps]))
			return true;
		can_undo = can_undo || (type && type->has_undo && !step_is_precaution(s));
	}
	return plan->rollback_count || !can_undo || boots_new_packages(plan, targets);
}

#include "config.h"

#include "server/change/run/expected_changes.h"

#include "base/buf.h"
#include "base/mem.h"
#include "base/clock.h"
#include "base/file.h"
#include "server/change/apply/waves.h"
#include "server/change/propose/propose.h"
#include "server/change/run/reach.h"
#include "server/change/run/update_references.h"
#include "server/change/apply/regression_scope.h"
#include "server/state/snapshot.h"
#include "config/estate.h"
#include "config/references.h"
#include "store/findings/alert.h"

/* Return the proposal's id followed by the packages changed on the host. Caller frees. */
static char *cause_on(const char *id, const struct plan_part *wave, const char *host)
{
	struct buf cause = {0};

	buf_adds(&cause, id);
	for (size_t i = 0; i < wave->plan.step_count; i++) {
		const struct step *s = &wave->plan.steps[i];

		if (step_is(s, TYPE_PACKAGE) && str_eq(s->host, host))
			buf_addf(&cause, ", %s %s", s->verb, s->object);
	}
	return buf_take(&cause);
}

bool plan_runs_programs_on(const struct proposal *plan, const char *host)
{
	for (size_t i = 0; i < plan->step_count; i++)
		if (!step_changes_path(&plan->steps[i]) && str_eq(plan->steps[i].host, host))
			return true;
	return false;
}

static bool follows_file(const struct server_core *core, const struct proposal *plan,
	const struct host *h, const struct check *c)
{
	for (const struct step *s = plan->steps; s && s < plan->steps + plan->step_count; s++)
		if (step_changes_path(s) && str_eq(s->host, h->name) &&
			refs_cover(core->refs, h, c, s->object))
			return true;
	return false;
}

/* A reboot takes the node's guests away, and the rest of its cluster misses it. A lost quorum is an
 * emergency, which is reported at once all the same. */
static int expect_reboot(struct server_core *core, const struct proposal *plan,
	struct expected_change window, struct err *e)
{
	const struct snapshot *snap = core_snapshot(core, e);

	window.cause = (char *)window.proposal;
	for (size_t i = 0; snap && i < snap->host_count; i++) {
		window.host = snap->hosts[i].name;
		window.check = NULL;
		if (reboots_node_of(plan, snap, window.host) &&
			store_expect(core->store, &window, e))
			return -1;
		for (size_t k = 0; k < snap->check_count; k++) {
			window.check = snap->checks[k].name;
			if ((snap->checks[k].roles & CHECK_CLUSTER) &&
				snapshot_finding(snap, window.host, window.check) &&
				store_expect(core->store, &window, e))
				return -1;
		}
	}
	return snap ? 0 : -1;
}

static int expect_on(struct server_core *core, const struct proposal *plan,
	struct expected_change window, struct err *e)
{
	const struct catalogue *all = core->estate->catalogue;
	const struct host *h = fleet_host(core->estate->fleet, window.host);

	if (plan_runs_programs_on(plan, window.host))
		return store_expect(core->store, &window, e);
	for (const struct check *c = all->checks; h && c && c < all->checks + all->check_count;
		c++) {
		window.check = c->name;
		if ((proposal_verifies_with(plan, h->name, c->name) ||
			    follow_concerns(plan, h->name, c) || follows_file(core, plan, h, c)) &&
			store_expect(core->store, &window, e))
			return -1;
	}
	return 0;
}

/* A file that is written through one node of a cluster also changes on the node that watches it. */
static int expect_on_other_nodes(struct server_core *core, const struct proposal *plan,
	struct expected_change window, struct err *e)
{
	char check[] = WATCH_CHECK;
	CLEANUP_FREE char *cause = xstrdup(window.proposal);

	window.check = check;
	window.cause = cause;
	for (const struct step *s = plan->steps; s && s < plan->steps + plan->step_count; s++) {
		CLEANUP(strs_finish) struct strs hosts = {0};

		follow_hosts(&hosts, core, s);
		for (size_t i = 0; i < hosts.n; i++) {
			window.host = hosts.v[i];
			if (!str_eq(window.host, s->host) && store_expect(core->store, &window, e))
				return -1;
		}
	}
	return 0;
}

int change_expect(struct server_core *core, const struct change *c, const struct plan_part *wave,
	struct err *e)
{
	struct expected_change window = {.approver = c->row.decision.by,
		.proposal = c->row.p.id,
		.from_ms = clock_wall(core->clock)};

	if (c->row.p.state == PROPOSAL_FAILED) /* the change is still being rolled back */
		return 0;
	if (c->row.p.state != PROPOSAL_APPLYING && c->row.p.state != PROPOSAL_APPLIED)
		return store_end_expected(core->store, c->row.p.id, e);
	window.until_ms = window.from_ms + EXPECTED_MS;
	if (c->row.outcome.awaits_reboot && expect_reboot(core, &wave->plan, window, e))
		return -1;
	for (size_t i = 0; i < c->p.hosts.n; i++) {
		CLEANUP_FREE char *cause = cause_on(c->row.p.id, wave, c->p.hosts.v[i]);

		window.host = c->p.hosts.v[i];
		window.cause = cause;
		if (expect_on(core, &wave->plan, window, e))
			return -1;
	}
	return expect_on_other_nodes(core, &wave->plan, window, e);
}

static bool can_cause_problem(const struct proposal *p, const char *host)
{
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (str_eq(s->host, host) &&
			!(step_is(s, TYPE_PACKAGE) && str_eq(s->verb, "refresh")))
			return true;
	return false;
}

static bool is_in_project(const struct proposal *p, const struct step *file)
{
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_COMPOSE) && str_eq(s->host, file->host) &&
			path_is_within(file->object, s->object))
			return true;
	return false;
}

static bool changes_only_containers(const struct proposal *p, const char *host)
{
	static const char *const types[] = {TYPE_COMPOSE, TYPE_CONTAINER, "image", NULL};

	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (str_eq(s->host, host) && !str_in(s->type, types) &&
			!(step_changes_path(s) && is_in_project(p, s)))
			return false;
	return true;
}

void change_note_effects(struct change *c, const struct snapshot *snap)
{
	c->row.outcome.revertible = revert_is_possible(c);
	for (size_t i = 0; i < c->p.hosts.n; i++)
		if (!can_cause_problem(&c->p, c->p.hosts.v[i]))
			strs_add_once(&c->row.outcome.unaffected, c->p.hosts.v[i]);
		else if (changes_only_containers(&c->p, c->p.hosts.v[i]))
			strs_add_once(&c->row.outcome.only_containers, c->p.hosts.v[i]);
	strs_finish(&c->row.outcome.bystanders);
	for (size_t i = 0; i < c->p.hosts.n; i++)
		reach_bystanders(&c->row.outcome.bystanders, c, snap, c->p.hosts.v[i]);
}

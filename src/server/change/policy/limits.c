#include "config.h"

#include "base/clock.h"
#include "base/mem.h"
#include "server/change/apply/waves.h"
#include "server/change/policy/internal.h"
#include "config/proposal/proposal.h"
#include "config/fleet/fleet.h"
#include "config/proposal/review.h"
#include "model/guests.h"
#include "model/fleet/hours.h"

/* Collect the hosts of the steps that the limit applies to. Return false if there are none. */
static bool hosts_in_scope(
	struct strs *hosts, const struct policy_limit *l, const struct decide_input *in)
{
	bool any = false;

	for (size_t i = 0; i < act_count(in->p); i++) {
		struct step s;
		CLEANUP_FREE char *why = NULL;

		if (!act_at(in->p, i, &s))
			continue;
		why = scope_mismatch(&l->scope, in, &s);
		if (!why && s.host && !strs_has(hosts, s.host))
			strs_add(hosts, s.host);
		any = any || !why;
	}
	return any;
}

/* The check_* functions return why the limit is violated, or NULL. The caller frees the result. */

static char *check_window(const struct policy_limit *l, const struct decide_input *in)
{
	CLEANUP_FREE char *hours = NULL;

	if (!l->window.n || hours_any_contain(&l->window, in->week_minute))
		return NULL;
	hours = strs_join(&l->window, ", ");
	return xasprintf("changes are allowed only during %s", hours);
}

/* Check the number of recent changes on `host` (NULL: on all hosts) against the budget. */
static char *check_budget(const struct budget *b, const struct decide_input *in, const char *host)
{
	int64_t since = in->now_ms - b->in_ms, oldest = in->now_ms;
	char period[AGE_MAX], wait[AGE_MAX];
	int n = 0;

	for (size_t i = 0; b->changes && i < in->applied_count; i++) {
		const struct applied_change *c = &in->applied[i];

		if (c->at_ms <= since || (host && !strs_has(&c->hosts, host)))
			continue;
		n++;
		if (c->at_ms < oldest)
			oldest = c->at_ms;
	}
	if (!b->changes || n < b->changes)
		return NULL;
	age_format(period, b->in_ms);
	age_format(wait, oldest - since);
	return xasprintf("%s had %d change%s in the last %s, and %d %s allowed: wait %s",
		host ? host : "the estate", n, n == 1 ? "" : "s", period, b->changes,
		b->changes == 1 ? "is" : "are", wait);
}

static const struct decide_host *facts_of(const struct decide_input *in, const char *host)
{
	for (size_t i = 0; i < in->host_count; i++)
		if (str_eq(in->hosts[i].host, host))
			return &in->hosts[i];
	return NULL;
}

static char *check_backup(int64_t limit_ms, const struct decide_input *in, const char *host)
{
	const struct decide_host *h = facts_of(in, host);
	char *refusal = limit_ms && h ? refuse_unsaved_data(in, h, limit_ms) : NULL;
	char age[AGE_MAX], limit[AGE_MAX];

	if (refusal)
		return refusal;
	if (!limit_ms || (h && h->backup_age_ms >= 0 && h->backup_age_ms <= limit_ms))
		return NULL;
	age_format(limit, limit_ms);
	if (!h || h->backup_age_ms < 0)
		return xasprintf(
			"the checks do not show that all backups of %s are from the last %s", host,
			limit);
	age_format(age, h->backup_age_ms);
	return xasprintf("the last backup of %s is %s old, and the limit is %s", host, age, limit);
}

/* Sum the hosts' quorum votes. Findings do not name a cluster, so assume a single cluster. */
static int votes_of(const struct decide_input *in, const struct strs *hosts)
{
	int votes = 0;

	for (size_t i = 0; i < in->host_count; i++)
		if (in->hosts[i].in_cluster && strs_has(hosts, in->hosts[i].host))
			votes += in->hosts[i].votes;
	return votes;
}

/* True if the cluster can spare this host alone, but not all hosts that are changed together. */
static bool takes_too_many(
	int keep, const struct decide_input *in, const struct strs *hosts, const char *host)
{
	const struct decide_host *h = facts_of(in, host);

	return keep >= 0 && h && h->in_cluster && !h->is_out && h->spare - h->votes >= keep &&
	       waves_keep_order(in->p) && h->spare - votes_of(in, hosts) < keep;
}

/* Check the keep_quorum limit, assuming that a host is out of the cluster during a change. */
static char *check_quorum(
	int keep, const struct decide_input *in, const struct strs *hosts, const char *host)
{
	const struct decide_host *h = facts_of(in, host);

	if (keep < 0 || !h || !h->in_cluster || h->is_out)
		return NULL;
	if (h->spare < 0)
		return xasprintf("no check says how many votes the cluster of %s has: see its "
				 "check quorum, or wait until that has run",
			host);
	if (takes_too_many(keep, in, hosts, host))
		return xasprintf("the cluster of %s cannot spare all of these hosts at once: "
				 "write the steps of each host together",
			host);
	if (h->spare - h->votes >= keep)
		return NULL;
	if (h->spare < h->votes)
		return xasprintf("without %s its cluster would stop: bring any missing votes back, "
				 "and try again a minute later",
			host);
	return xasprintf("without %s its cluster could lose %d more vote%s, and must keep %d", host,
		h->spare - h->votes, h->spare - h->votes == 1 ? "" : "s", keep);
}

/* Return the votes that a quorum device gives, according to a member's check quorum (may be NULL).
 */
static double device_votes(const struct finding *f, int64_t now_ms)
{
	for (size_t i = 0; f && !finding_is_stale(f, now_ms) && i < f->item_count; i++)
		if (str_eq(f->items[i].name, "qdevice"))
			return values_find(f->items[i].values, "votes").number;
	return 0;
}

/* Check keep_quorum for a plan that stops a quorum device. All clusters with a device may use it.
 */
static char *check_device(const struct policy_limit *l, const struct decide_input *in)
{
	CLEANUP(strs_finish) struct strs down = {0};
	const char *member = NULL;
	bool is_counted = false;
	double lost = 0;

	if (l->keep_quorum >= 0 && !in->has_begun)
		decide_device_losses(&down, in);
	for (size_t i = 0; i < down.n; i++) {
		const struct finding *f = snapshot_voter(in->snap, down.v[i]);

		lost += device_votes(f, in->now_ms) > 0 ? finding_metric(f, "own_votes", 1) : 0;
	}
	for (size_t i = 0; down.n && i < in->snap->host_count; i++) {
		struct step s = {.type = (char *)TYPE_REBOOT,
			.verb = (char *)"host",
			.object = (char *)"now",
			.host = in->snap->hosts[i].name};
		const struct finding *f = snapshot_voter(in->snap, s.host);
		double votes = device_votes(f, in->now_ms);
		CLEANUP_FREE char *mismatch = scope_mismatch(&l->scope, in, &s);

		if (!f || mismatch)
			continue;
		member = s.host;
		is_counted |= !finding_is_stale(f, in->now_ms) &&
			      (f->state == FINDING_CRIT || finding_metric(f, "spare", -1) >= 0);
		if (votes > 0 && finding_metric(f, "spare", 0) - votes - lost < l->keep_quorum)
			return xasprintf("the cluster of %s cannot spare its quorum device %s",
				s.host,
				lost > 0 ? "and a node at once: change them one after the other, "
					   "or move the device off that node"
					 : "now: bring its other votes back first");
	}
	if (member && !is_counted)
		return xasprintf("no check says whether the cluster of %s can spare its quorum "
				 "device: see its check quorum, or wait until that has run",
			member);
	return NULL;
}

static char *check_limit(
	const struct policy_limit *l, const struct decide_input *in, const struct strs *hosts)
{
	char *why = check_window(l, in);

	if (in->has_begun)
		return why;
	if (!why && l->runbook && lacks_runbook(in))
		why = xstrdup("it " NEEDS_RUNBOOK);
	if (!why)
		why = check_budget(&l->all, in, NULL);
	for (size_t i = 0; !why && i < hosts->n; i++) {
		why = check_budget(&l->host, in, hosts->v[i]);
		if (!why)
			why = check_backup(l->fresh_backup_ms, in, hosts->v[i]);
		if (!why)
			why = check_quorum(l->keep_quorum, in, hosts, hosts->v[i]);
	}
	return why;
}

void judge_limits(struct verdict *v, const struct decide_input *in)
{
	for (size_t i = 0; in->policy && i < in->policy->limit_count; i++) {
		const struct policy_limit *l = &in->policy->limits[i];
		CLEANUP_FREE char *name = xasprintf("limit %zu: %s", i + 1, l->name);
		CLEANUP(strs_finish) struct strs hosts = {0};
		bool concerned = hosts_in_scope(&hosts, l, in);
		CLEANUP_FREE char *why = concerned ? check_limit(l, in, &hosts) : NULL;

		if (why || (why = check_device(l, in)))
			strs_addf(&v->explain, "%s: refuses, %s", name, why);
		else
			strs_addf(&v->explain, "%s: %s", name,
				concerned ? "holds" : "does not apply to this change");
		v->is_final = v->is_final || (concerned && l->runbook && lacks_runbook(in));
		for (size_t k = 0; k < hosts.n; k++)
			v->is_final = v->is_final ||
				      takes_too_many(l->keep_quorum, in, &hosts, hosts.v[k]);
		if (why && raise_action(v, ACTION_FORBID, name, why))
			v->from_policy_file = true;
	}
}

char *decide_quorum(const struct decide_input *in)
{
	char *why = NULL;

	for (size_t i = 0; i < in->policy->limit_count; i++) {
		const struct policy_limit *l = &in->policy->limits[i];
		CLEANUP(strs_finish) struct strs hosts = {0};

		hosts_in_scope(&hosts, l, in);
		for (size_t k = 0; !why && k < hosts.n; k++)
			why = check_quorum(l->keep_quorum, in, &hosts, hosts.v[k]);
		if (!why)
			why = check_device(l, in);
	}
	return why;
}

/* Add a risk line with the fewest spare quorum votes during the change, if there is a cluster. */
static void add_margin(struct review *out, const struct decide_input *in, const struct strs *hosts)
{
	const struct decide_host *worst = NULL;
	bool together = waves_keep_order(in->p);
	const char *who;
	int margin = 0;

	for (size_t i = 0; i < hosts->n; i++) {
		const struct decide_host *h = facts_of(in, hosts->v[i]);
		int left;

		if (!h || !h->in_cluster)
			continue;
		if (h->spare < 0) {
			review_add_risk(out, h->is_out ? FINDING_CRIT : FINDING_WARN,
				h->is_out ? "%s has NO QUORUM already"
					  : "quorum margin of %s unknown",
				h->host);
			return;
		}
		left = h->spare - (together ? votes_of(in, hosts) : h->votes);
		if (!worst || left < margin) {
			worst = h;
			margin = left;
		}
	}
	if (!worst)
		return;
	who = together && hosts->n > 1 ? "these hosts" : worst->host;
	if (margin < 0)
		review_add_risk(
			out, FINDING_CRIT, "quorum margin %d (LOST without %s)", worst->spare, who);
	else
		review_add_risk(out, margin ? FINDING_OK : FINDING_WARN,
			"quorum margin %d (%d without %s)", worst->spare, margin, who);
}

/* Spell out the matches that a step adds to fleet.yml, whatever its proposer says about them. */
static void add_matches(struct review *out, const struct snapshot *snap, const struct step *s)
{
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;

	if (!step_is(s, TYPE_REFERENCE) || !s->content || !str_eq(s->object, "fleet.yml") ||
		fleet_read(&fleet, s->content, s->content_len, s->object, NULL))
		return;
	for (size_t i = 0; i < fleet->host_count; i++) {
		const struct host *h = &fleet->hosts[i];
		const struct snap_host *now = snapshot_host(snap, h->name);
		const struct guest *g = guest_with_identity(snap, h->guest);
		bool fits = now && now->guest == g && guest_is_plausible(now);

		if (!h->guest || (now && str_eq(now->identity, h->guest)))
			continue;
		if (g)
			review_add_risk(out, fits ? FINDING_OK : FINDING_CRIT,
				"%s%s is %s %s (%s) on %s", fits ? "" : "DOUBTFUL MATCH: ", h->name,
				g->kind, g->vmid, g->name, g->node->name);
		else
			review_add_risk(out, FINDING_CRIT,
				"DOUBTFUL MATCH: %s is a guest that no node has", h->name);
	}
}

void decide_risks(struct review *out, const struct decide_input *in)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	proposal_changed_hosts(&hosts, in->p);
	add_margin(out, in, &hosts);
	add_downtime_risks(out, in);
	add_backup_risks(out, in);
	add_left_behind(out, in);
	for (size_t i = 0; in->snap && in->snap->guest_count && i < in->p->step_count; i++)
		add_matches(out, in->snap, &in->p->steps[i]);
}

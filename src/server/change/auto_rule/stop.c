/*
 * When an auto rule may start, and when it stops. A stopped rule needs a new approval. The
 * functions that detect a stop return the reason as an allocated string, or NULL.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "server/change/apply/reboots.h"
#include "server/change/auto_rule/auto_rule.h"
#include "server/change/policy/internal.h"
#include "base/codec/doc.h"
#include "config/estate.h"
#include "model/fleet/as_root.h"

#define ABSENCE_MS (7 * AUTO_DAY_MS)
#define REBOOT_MS 3600000   /* how long the findings may still show an approved reboot */
#define CLOCK_STEP_MS 60000 /* how far time synchronisation may set the clock back */

/* Findings do not name their cluster, so any cluster without spare votes stops all auto rules. */
static char *cluster_stop(const struct autonomy *a)
{
	bool exists = false, known = false;

	for (size_t i = 0; i < a->snap->host_count; i++) {
		const struct finding *f = snapshot_voter(a->snap, a->snap->hosts[i].name);
		struct decide_host h = {0};

		if (!f || f->condition == CONDITION_NOT_CHECKED)
			continue;
		change_read_quorum(&h, f, a->now_ms);
		if (h.spare >= 0 && h.spare < h.votes)
			return xstrdup(
				"too much is broken: the cluster cannot lose another member");
		exists = true;
		known = known || h.spare >= 0;
	}
	return exists && !known ? xstrdup("too much is broken: the cluster's votes are unknown; "
					  "fix what `opsdeck get quorum` shows")
				: NULL;
}

char *auto_outage(const struct autonomy *a)
{
	size_t broken = a->snap->states[FINDING_CRIT] + a->snap->states[FINDING_UNREACHABLE];

	if (!a->snap->agent_separated)
		return xstrdup("agent not separated: it could approve its own proposals; give it "
			       "an account of its own");
	if (broken > 2 && broken * 5 > a->snap->host_count)
		return xasprintf("too much is broken: %zu of %zu hosts are crit or unreachable",
			broken, a->snap->host_count);
	return cluster_stop(a);
}

static bool has_recent_reboot(const struct autonomy *a)
{
	for (size_t i = 0; i < a->snap->proposal_count; i++) {
		const struct snap_proposal *p = &a->snap->proposals[i];
		CLEANUP(change_finish) struct change c = {0};
		struct err e;

		if (llabs(a->now_ms - p->moved_ms) > REBOOT_MS ||
			change_load(a->core, p->id, &c, &e) ||
			(p->state != PROPOSAL_APPLYING && !c.row.outcome.step_count))
			continue;
		for (size_t k = 0; k < c.p.hosts.n; k++)
			if (proposal_reboots(&c.p, c.p.hosts.v[k]))
				return true;
	}
	return false;
}

/* The outage that an approved reboot causes only makes the rules wait. */
static char *estate_stop(const struct autonomy *a)
{
	CLEANUP_FREE char *why = auto_outage(a);

	return why && a->snap->agent_separated && has_recent_reboot(a) ? NULL : TAKE(why);
}

static char *basis_stop(const struct autonomy *a, const struct auto_rule *k, const char *before)
{
	static const char *const parts[BASIS_PARTS] = {"reference", "check", "runbook", "boundary"};
	CLEANUP_FREE char *now = auto_rule_basis(a, k), *names = NULL;
	CLEANUP(strs_finish) struct strs changed = {0};

	for (size_t i = 0; i < BASIS_PARTS; i++)
		if (strlen(before) != strlen(now) ||
			memcmp(before + i * BASIS_DIGITS, now + i * BASIS_DIGITS, BASIS_DIGITS))
			strs_add(&changed, parts[i]);
	names = strs_join(&changed, ", ");
	/* If all of an auto rule's hashes differ, a host has joined or left the rule's group. */
	return changed.n ? xasprintf("%s changed since it was proposed",
				   changed.n == BASIS_PARTS ? "hosts" : names)
			 : NULL;
}

static bool fault_has_returned(const struct autonomy *a, const struct auto_case *c)
{
	int64_t swept = a->snap->sweep.started_ms;
	const struct host *h = fleet_host(a->core->estate->fleet, c->host);
	const struct finding *f;

	/* Ignore a sweep that began before the change ended, and so may show the old state. */
	if (c->state != PROPOSAL_COMMITTED || swept < c->moved_ms ||
		swept - c->moved_ms >= AUTO_DAY_MS)
		return false;
	f = auto_finding(a, h, c->object);
	return f && f->at_ms >= swept && auto_fault(a->core, h, c->object) != FAULT_NONE;
}

static bool is_unverified(const struct autonomy *a, const struct auto_case *c)
{
	CLEANUP(change_finish) struct change done = {0};

	return c->type == CASE_AUTOMATIC && c->state == PROPOSAL_COMMITTED &&
	       auto_is_update(c->object) && a->now_ms - c->moved_ms < ABSENCE_MS &&
	       !change_load(a->core, c->proposal, &done, &(struct err){0}) &&
	       !auto_can_verify(&done);
}

static bool has_failed(const struct auto_case *c)
{
	enum proposal_state s = c->state;

	if (c->type == CASE_ASKED)
		return false;
	if (s == PROPOSAL_OUTDATED || s == PROPOSAL_WITHDRAWN || s == PROPOSAL_EXPIRED)
		return c->type == CASE_AUTOMATIC && !auto_is_update(c->object);
	return s == PROPOSAL_FAILED || s == PROPOSAL_ROLLED_BACK || s == PROPOSAL_PARTIAL ||
	       s == PROPOSAL_HELD || s == PROPOSAL_INTERRUPTED || s == PROPOSAL_RESOLVED ||
	       s == PROPOSAL_REJECTED;
}

/* Describe what went wrong with an automatic change, or return NULL. */
static const char *trouble_of(const struct autonomy *a, const struct auto_case *c)
{
	if (c->type == CASE_REJECTED)
		return "rejected";
	if (c->type == CASE_CORRECTED)
		return "corrected";
	if (has_failed(c))
		return "failed";
	if (is_unverified(a, c))
		return "not verified";
	return fault_has_returned(a, c) ? "back within 24 h" : NULL;
}

static char *history_stop(const struct autonomy *a, const struct auto_rule *k)
{
	for (size_t i = a->history.case_count; i--;) {
		const struct auto_case *c = &a->history.cases[i];
		/* Also compare proposal ids, which keep growing if the clock is set back. */
		bool after_grant =
			(c->type == CASE_REJECTED ? c->at_ms : c->moved_ms) >= k->grant->at_ms ||
			strverscmp(c->proposal, k->grant->proposal) > 0;
		const char *trouble;

		if (after_grant && auto_rule_has_case(a, k, c) && (trouble = trouble_of(a, c)))
			return xasprintf("%s: %s on %s", trouble, c->proposal, c->host);
	}
	return NULL;
}

static char *grant_stop(const struct autonomy *a, const struct auto_rule *k)
{
	char *why;

	if (!auto_is_update(k->object) && as_root_object(k->object))
		return xstrdup("as good as root access: remove the rule from policy.yml");
	if ((why = basis_stop(a, k, k->grant->basis)))
		return why;
	if ((why = history_stop(a, k)))
		return why;
	if (a->now_ms >= k->in_policy->expires_ms)
		return xstrdup("expired");
	if (a->now_ms - k->grant->at_ms >= AUTO_TERM_MS)
		return xstrdup("expired: an approval lasts 90 days at most");
	if (a->now_ms < k->grant->at_ms - CLOCK_STEP_MS)
		return xstrdup("clock set back");
	if (a->now_ms - store_operator_seen(a->core->store) >= ABSENCE_MS)
		return xstrdup("no operator seen for 7 days");
	return estate_stop(a);
}

/* Return a reason to stop if the auto rule's budget for `host` (NULL: all hosts) is used up. */
static char *budget_stop(const struct autonomy *a, const struct auto_rule *k,
	const struct budget *b, const char *host)
{
	char period[AGE_MAX];
	int used = 0;

	for (size_t i = 0; i < a->history.case_count; i++) {
		const struct auto_case *c = &a->history.cases[i];

		used += c->type == CASE_AUTOMATIC && c->at_ms > a->now_ms - b->in_ms &&
			auto_rule_has_case(a, k, c) && (!host || str_eq(c->host, host));
	}
	if (used < b->changes)
		return NULL;
	age_format(period, b->in_ms);
	return xasprintf("budget used up: %d in %s on %s", used, period, host ? host : "all hosts");
}

char *auto_over_budget(const struct autonomy *a, const struct auto_rule *k, const char *host)
{
	char *why = budget_stop(a, k, &k->in_policy->all, NULL);

	return why ? why : budget_stop(a, k, &k->in_policy->host, host);
}

const char *auto_stopped(const struct auto_rule *k)
{
	return k->grant ? k->grant->stop : "not approved on this server";
}

struct auto_rule *auto_rule_behind(const struct autonomy *a, const struct decision *d)
{
	for (struct auto_rule *k = a->rules; k && k < a->rules + a->rule_count; k++)
		if (!auto_stopped(k) && str_eq(k->grant->commit, d->rule_commit))
			return k;
	return NULL;
}

int auto_stop(struct autonomy *a, struct auto_grant *g, char *why, struct err *e)
{
	struct doc *detail;

	free(g->stop);
	g->stop = why;
	if (store_stop_grants(a->core->store, g->proposal, why, e))
		return -1;
	detail = doc_new_map();
	doc_set_str(detail, "reason", why);
	return core_audit(a->core, "auto-stopped", g->rule_name, detail, e);
}

int autonomy_update(struct autonomy *a, struct server_core *core, struct err *e)
{
	if (autonomy_load(a, core, e))
		return -1;
	for (size_t i = 0; i < a->history.grant_count; i++) {
		struct auto_grant *g = &a->history.grants[i];

		if (g->commit && !g->stop && !auto_rule_find(a, g->rule_name) &&
			auto_stop(a, g, xstrdup("removed from policy.yml"), e))
			return -1;
	}
	for (size_t i = 0; i < a->rule_count; i++) {
		struct auto_rule *k = &a->rules[i];
		char *why = auto_stopped(k) ? NULL : grant_stop(a, k);

		if (why && auto_stop(a, k->grant, why, e))
			return -1;
	}
	return 0;
}

char *auto_cannot_start(const struct autonomy *a, const struct auto_rule *k)
{
	const struct fleet *fleet = a->core->estate->fleet;
	const char *unfit = "the group has no hosts";

	/* An auto rule needs only one eligible host; hosts are tested again before each change. */
	for (size_t i = 0; unfit && i < fleet->host_count; i++)
		if (auto_rule_has(k, &fleet->hosts[i]))
			unfit = auto_unfit(a->core, &fleet->hosts[i], k->object);
	return unfit ? xstrdup(unfit) : estate_stop(a);
}

static int judge_grant(
	struct verdict *v, struct server_core *core, const struct auto_grant *g, struct err *e)
{
	CLEANUP(autonomy_finish) struct autonomy a = {0};
	int rc = autonomy_load(&a, core, e);
	const struct auto_rule *k = rc ? NULL : auto_rule_get(&a, g->rule_name, e);
	CLEANUP_FREE char *why = xstrdup(k ? g->stop : "the rule's host or group no longer exists");

	if (!why)
		why = basis_stop(&a, k, g->basis);
	if (!why)
		why = auto_cannot_start(&a, k);
	if (why)
		raise_action(v, ACTION_FORBID, "auto rule", why);
	str_set(&v->confirm, v->permit_by_approver.n ? "auto" CONFIRM_PERSONAL : "auto");
	return rc;
}

int auto_judge_grant(struct verdict *v, struct server_core *core, const char *id, struct err *e)
{
	CLEANUP(auto_history_finish) struct auto_history h = {0};
	int rc = store_auto_history(core->store, INT64_MAX, &h, e);

	for (size_t i = 0; rc == 0 && i < h.grant_count; i++)
		if (str_eq(h.grants[i].proposal, id))
			rc = judge_grant(v, core, &h.grants[i], e);
	return rc;
}

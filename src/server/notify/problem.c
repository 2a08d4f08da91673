#include "config.h"

#include "server/notify/problem.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "config/notify_rules.h"
#include "model/application.h"
#include "model/finding/cause.h"
#include "model/guests.h"
#include "model/outage.h"

#define VALUE_LINK "container"	/* of a service that fails: its first broken link */
#define COVER_MS (24 * 3600000) /* for how long an alarm covers other problems */

bool problem_is_emergency(const struct problem *p)
{
	return p->rule && p->rule->urgency == URGENCY_EMERGENCY;
}

/*
 * True for an emergency that is recognized by the finding's text. Such an emergency overrides
 * silences and exceptions, being worse than the state that the operator accepted.
 */
static bool breaks_silence(const struct notify_rule *rule)
{
	return rule->urgency == URGENCY_EMERGENCY && rule->says.n;
}

/* Look for an emergency that an exception hides. For example, an exception for a degraded ZFS pool
 * also covers a faulted pool. Report the emergency only once, since reminders could not be
 * silenced. */
static void find_excepted_emergency(
	struct problem *p, const struct alert_input *in, const struct snap_host *h)
{
	struct finding bare = *p->finding;
	bool excepted = bare.state == FINDING_EXCEPTED;
	const struct notify_rule *rule;

	bare.state = FINDING_CRIT;
	bare.items = xcalloc(bare.item_count + 1, sizeof *bare.items);
	for (size_t i = 0; i < bare.item_count; i++)
		if (p->finding->items[i].state == FINDING_EXCEPTED) {
			bare.items[i] = p->finding->items[i];
			bare.items[i].state = FINDING_CRIT;
			excepted = true;
		}
	rule = excepted ? notify_rule_for(in->rules, &bare, &h->tags, in->minute) : NULL;
	if (rule && breaks_silence(rule)) {
		p->silenced |= p->state != FINDING_CRIT;
		p->state = FINDING_CRIT;
		p->rule = rule;
	}
	free(bare.items);
}

/* A check that fails does not end an emergency: `zpool` can hang on a suspended pool. */
static void keep_emergency(struct problem *p)
{
	static const struct notify_rule still = {.urgency = URGENCY_EMERGENCY};
	const struct alert *a = p->alert;

	if (p->state != FINDING_UNKNOWN || p->rule->checks.n || problem_is_emergency(p))
		return;
	if (a->emergency || a->trend == TREND_EMERGENCY) {
		p->rule = &still;
		p->state = a->emergency ? a->reported : FINDING_CRIT;
	}
}

/* Describe an unreachable host. A silence of the host that caused the outage also applies. */
static void describe_down(struct problem *p, const struct snapshot *s, const struct snap_host *h,
	bool reaches_nothing)
{
	const struct snap_host *cause;

	p->outage = h->outage ? h->outage->host : NULL;
	if (reaches_nothing && p->alert->reported == FINDING_UNREACHABLE)
		p->outage = p->alert->outage;
	cause = snapshot_host(s, p->outage);
	p->silenced |= cause && cause->down && cause->down->silenced;
	if (reaches_nothing && p->alert->reported != FINDING_UNREACHABLE) {
		p->state = FINDING_UNKNOWN;
		p->outage = OUTAGE_BASTION;
	}
}

static bool is_held(const struct problem *p)
{
	const struct finding *f = p->finding;
	bool urgent = problem_is_emergency(p) ? breaks_silence(p->rule) : p->alert->emergency;

	if (f->host_silenced && !urgent)
		return true;
	/* Report an emergency even if the host is now down: an empty UPS may be the cause. */
	if (p->host_lost && !(problem_is_emergency(p) && p->alert->trend == TREND_EMERGENCY))
		return true;
	return f->condition == CONDITION_CHECKING || f->condition == CONDITION_NOT_CHECKED;
}

/*
 * Find a finding's notification rule. A check that stays unknown too long may hide a problem, and
 * so gets the next, more urgent rule, unless only a reference is missing.
 */
static const struct notify_rule *find_rule(
	const struct alert_input *in, const struct snap_host *h, const struct finding *f)
{
	const struct notify_rule *rule = notify_rule_for(in->rules, f, &h->tags, in->minute);
	int64_t limit = notify_rule_limit_ms(in->rules, rule);

	if (limit && in->now_ms - f->since_ms >= limit && f->condition != CONDITION_NO_REFERENCE)
		return rule + 1;
	return rule;
}

/* ---- one alarm for an application ---- */

static bool has_value(const struct finding_item *item, const char *name)
{
	return values_get(item->values, name, &(struct value){0});
}

/* True if the item's alarm has gone out, and its recovery has not. */
static bool is_reported(
	const struct alert_input *in, const struct finding *f, const struct finding_item *item)
{
	for (const struct alert *a = in->alerts->v; a && a < in->alerts->v + in->alerts->n; a++) {
		if (a->reported != FINDING_CRIT || !str_eq(a->host, f->host) ||
			!str_eq(a->check, f->check))
			continue;
		for (size_t i = 0; i < a->item_count; i++)
			if (a->items[i].reported && str_eq(a->items[i].name, item->name))
				return true;
	}
	return false;
}

/* True if the item has been an alarm for less than a day, and is at least as bad as `state`. It
 * still counts while its recovery is being confirmed, because other checks notice that later. */
static bool has_alarm(const struct alert_input *in, const struct finding *f,
	const struct finding_item *item, enum finding_state state)
{
	bool counts = !f->expired && !f->silenced && in->now_ms - f->since_ms < COVER_MS;

	if (item->state == FINDING_OK)
		return counts && is_reported(in, f, item);
	return counts && (item->state == FINDING_CRIT || item->state == state) &&
	       find_rule(in, snapshot_host(in->snap, f->host), f)->urgency > URGENCY_BRIEFING;
}

/* True if the item is a part of the application that can be broken. */
static bool is_process_of(const struct application *a, const struct finding_item *item)
{
	for (size_t i = 0; i < a->part_count && a->parts[i].type <= PART_UNIT; i++) {
		if (a->parts[i].item == item)
			return true;
		for (size_t k = 0; k < a->parts[i].twin_count; k++)
			if (a->parts[i].twins[k] == item)
				return true;
	}
	return false;
}

/* The checks that judge an application. The first that fails reports it: a probe names the first
 * broken link, and a container knows more than its project. */
static const char *const speakers[] = {SERVICES_CHECK, "containers", "compose", NULL};

static size_t rank_of(const struct finding *f)
{
	size_t rank = 0;

	while (speakers[rank] && !str_eq(speakers[rank], f->check))
		rank++;
	return rank;
}

/* True if the alarm of `other`, an item of the finding g, makes that of the item of f needless. */
static bool may_cover(const struct finding *g, const struct finding_item *other,
	const struct finding *f, const struct finding_item *item)
{
	if (item->state == FINDING_DRIFT)
		return other->state != FINDING_DRIFT;
	if (g == f) /* several services with the same broken link */
		return !rank_of(f) && has_value(item, VALUE_IN_SUMMARY) &&
		       !has_value(other, VALUE_IN_SUMMARY) && other->state == FINDING_CRIT;
	return rank_of(g) < rank_of(f) && item->state != FINDING_UNKNOWN;
}

/* A container that is gone is no part of its application, but its sites still name it. */
static const struct application *application_of_item(
	const struct applications *all, const struct finding *f, const struct finding_item *item)
{
	const struct application *a = application_with(all, f->check, item->name);

	for (size_t i = 0; !a && i < all->n; i++)
		if (strs_has(&all->v[i].members, item->name))
			a = &all->v[i];
	return a;
}

static bool is_covered(const struct alert_input *in, const struct applications *all,
	const struct finding *f, const struct finding_item *item)
{
	const struct application *a = application_of_item(all, f, item);
	const struct finding *first = a ? &in->snap->findings[a->host->first_finding] : NULL;

	for (const struct finding *g = first; a && g < first + a->host->finding_count; g++)
		for (size_t i = 0; i < g->item_count; i++) {
			const struct finding_item *other = &g->items[i];

			if ((is_process_of(a, other) ||
				    value_has_word(
					    values_find(other->values, VALUE_LINK), item->name)) &&
				may_cover(g, other, f, item) &&
				has_alarm(in, g, other, item->state))
				return true;
		}
	return false;
}

bool problem_list_covered(struct strs *out, const struct alert_input *in, const struct finding *f)
{
	CLEANUP(applications_finish) struct applications all = {0};
	bool is_whole = true, covers_rule = false;
	struct cause c;

	if (!finding_state_is_problem(f->state) || !f->item_count ||
		(f->state != FINDING_DRIFT && !speakers[rank_of(f)]))
		return false;
	applications_of(&all, in->snap, snapshot_host(in->snap, f->host));
	for (const struct finding_item *item = f->items; item < f->items + f->item_count; item++) {
		if (!finding_state_is_problem(item->state))
			continue;
		if (is_covered(in, &all, f, item)) {
			strs_add(out, item->name);
			covers_rule |=
				item->state != FINDING_DRIFT && has_value(item, VALUE_IN_SUMMARY);
		} else {
			is_whole = false;
		}
	}
	for (const char *at = f->causes; cause_next(&at, &c);)
		if (!str_eq(c.mark, CAUSE_RULE))
			is_whole &= cause_is_about(&c, out);
	return is_whole && out->n && f->rules_fired <= covers_rule;
}

/* ---- the problem as a whole ---- */

static bool is_explained(const struct alert_input *in, const struct finding *f)
{
	CLEANUP(strs_finish) struct strs covered = {0};

	return guests_explain(in->snap, f) || problem_list_covered(&covered, in, f);
}

/* True for a check of a cluster's votes or links, and for the loss of one of its nodes. */
static bool concerns_cluster(const struct problem *p, const struct snapshot *s)
{
	const struct finding *f = p->finding;

	if (str_eq(f->check, "reachable"))
		return snapshot_host_has_role(s, p->outage ? p->outage : f->host, CHECK_VOTER);
	return snapshot_has_role(s, f->check, CHECK_CLUSTER);
}

struct problem problem_describe(const struct alert_input *in, bool reaches_nothing, struct alert *a,
	const struct snap_host *h, const struct finding *f)
{
	struct problem p = {.alert = a, .finding = f, .state = f->state};

	if (finding_state_is_problem(f->state))
		p.rule = find_rule(in, h, f);
	else
		p.outage = a->outage;
	p.silenced = f->state == FINDING_EXCEPTED || (p.rule && f->silenced);
	if (!problem_is_emergency(&p))
		find_excepted_emergency(&p, in, h);
	keep_emergency(&p);
	/* A new emergency overrides a silence, as when "on battery" becomes "battery low". */
	if (problem_is_emergency(&p) && !a->emergency)
		p.silenced = false;
	p.host_lost = h->state == FINDING_UNREACHABLE && f->state != FINDING_UNREACHABLE;
	p.held = is_held(&p) || (!problem_is_emergency(&p) && is_explained(in, f));
	if (f == h->down)
		describe_down(&p, in->snap, h, reaches_nothing);
	p.of_cluster = concerns_cluster(&p, in->snap);
	return p;
}

bool problem_may_alarm(const struct problem *p)
{
	return p->rule && p->rule->urgency > URGENCY_BRIEFING && !p->silenced && !p->held;
}

enum trend problem_trend(const struct problem *p)
{
	const struct alert *a = p->alert;
	int step = finding_state_rank(p->state) - finding_state_rank(a->reported);

	if (p->held)
		return TREND_NONE;
	if (!p->rule)
		return a->reported != FINDING_OK ? TREND_OK : TREND_NONE;
	/* A problem whose state becomes unknown has not improved, so report it as unknown. */
	if (step < 0 && p->state == FINDING_UNKNOWN && !problem_is_emergency(p))
		return problem_may_alarm(p) ? TREND_AGAIN : TREND_NONE;
	if (problem_may_alarm(p)) {
		if (problem_is_emergency(p) && (!a->emergency || a->silenced || step > 0))
			return TREND_EMERGENCY;
		if (step > 0 || (a->flapping && p->items.first_failure))
			return TREND_WORSE;
		if (step < 0 && a->flapping && !a->silenced)
			return TREND_BETTER;
		if (a->silenced || a->flapping)
			return TREND_AGAIN;
		/* A finding that became less severe has not improved if another item now fails. */
		if (p->items.failed_ms)
			return TREND_WORSE;
		if (p->items.recovered_ms && p->state == FINDING_CRIT)
			return TREND_BETTER;
	}
	return step < 0 || (!step && a->emergency && !problem_is_emergency(p)) ? TREND_BETTER
									       : TREND_NONE;
}

const struct expected_change *problem_expected_change(
	const struct alert_input *in, const struct alert *a)
{
	size_t low = 0, high = in->expected_count;
	const struct expected_change *newest = NULL;

	while (low < high) {
		size_t mid = low + (high - low) / 2;

		if (strcmp(in->expected[mid].host, a->host) < 0)
			low = mid + 1;
		else
			high = mid;
	}
	for (; low < in->expected_count && str_eq(in->expected[low].host, a->host); low++) {
		const struct expected_change *c = &in->expected[low];

		if ((!c->check || str_eq(c->check, a->check)) && c->from_ms <= a->trend_ms &&
			a->trend_ms < c->until_ms)
			newest = c;
	}
	return newest;
}

const struct expected_change *problem_change_to_name(const struct problem *p)
{
	const struct expected_change *c = p->change;

	if (c && c->approver && !c->check && p->state == FINDING_DRIFT && !p->finding->after_change)
		return NULL;
	return c;
}

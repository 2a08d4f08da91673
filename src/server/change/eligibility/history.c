/* Note the decisions, and sum them up for each auto rule. */
#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/eligibility/eligibility.h"
#include "server/state/snapshot.h"
#include "config/estate.h"

#define RECORD_MS (360 * AUTO_DAY_MS) /* the store keeps proposals for a year */
#define HASTY_MS 5000

/* ---- decisions ---- */

static char *object_of(const struct step *s)
{
	if (step_is(s, "unit") && str_eq(s->verb, "restart"))
		return s->object;
	return step_is(s, KIND_FILE) ? s->object : NULL;
}

int auto_note(struct server_core *core, const char *id, const struct step *s, enum case_kind kind,
	struct err *e)
{
	struct auto_case c = {.proposal = xstrdup(id),
		.host = s->host,
		.object = object_of(s),
		.kind = kind,
		.at_ms = clock_wall(core->clock)};
	int rc;

	c.basis = xstrdup(auto_basis(core, fleet_host(core->estate->fleet, s->host), c.object));
	rc = store_put_case(core->store, &c, e);
	free(c.proposal);
	free(c.basis);
	return rc;
}

/* A restart that follows a new configuration says nothing about a restart alone. */
static bool has_one_object(const struct proposal *p)
{
	for (size_t i = 1; i < p->step_count; i++)
		if (!str_eq(object_of(&p->steps[i]), object_of(&p->steps[0])))
			return false;
	return true;
}

/* True if the step fixes an open finding just as the server would. */
static bool is_evidence(struct server_core *core, const struct proposal *p, const struct host *h,
	const char *object)
{
	const struct check *c = auto_check(core, h, object);
	bool verified = false;

	for (size_t i = 0; i < p->verify_count; i++) {
		if (p->verify[i].kind != VERIFY_CHECK)
			return false;
		verified = verified || (str_eq(p->verify[i].host, h->name) &&
					       str_eq(p->verify[i].check, c->name));
	}
	return verified && auto_fault(core, h, object) != FAULT_NONE;
}

static int note_steps(
	struct server_core *core, const struct change *c, enum case_kind kind, struct err *e)
{
	CLEANUP_FREE bool *restores = change_restores(core, &c->p);
	bool alone = has_one_object(&c->p);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];
		const char *object = object_of(s);
		const struct host *h = object ? fleet_host(core->estate->fleet, s->host) : NULL;
		bool other_bytes;

		if (!h || auto_unfit(core, h, object))
			continue;
		other_bytes = step_is(s, KIND_FILE) && !restores[i];
		if (other_bytes && kind != CASE_REJECTED)
			rc = auto_note(core, c->row.p.id, s, CASE_CORRECTED, e);
		else if (!other_bytes &&
			 (alone || (kind == CASE_REJECTED && step_is(s, KIND_FILE))))
			rc = auto_note(core, c->row.p.id, s,
				kind == CASE_REJECTED || is_evidence(core, &c->p, h, object)
					? kind
					: CASE_UNCOUNTED,
				e);
	}
	return rc;
}

int auto_note_approval(const struct req *r, const struct change *c, struct err *e)
{
	struct server_core *core = r->core;
	CLEANUP_FREE char *separated = store_get(core->store, "agent_separated");
	int64_t opened = store_first_review(core->store, c->row.p.id, r->uid);
	enum case_kind kind = CASE_APPROVED;

	if (!opened || clock_wall(core->clock) - opened < HASTY_MS)
		kind = CASE_HASTY;
	if (!str_eq(separated, "1"))
		kind = CASE_UNCOUNTED;
	return note_steps(core, c, kind, e);
}

int auto_note_rejection(struct server_core *core, const char *id, struct err *e)
{
	CLEANUP(change_finish) struct change c = {0};
	struct err damaged; /* such a proposal can still be rejected */

	if (!core->estate || change_load(core, id, &c, &damaged))
		return 0;
	return note_steps(core, &c, CASE_REJECTED, e);
}

/* ---- auto rules ---- */

bool auto_rule_has(const struct auto_rule *k, const struct host *h)
{
	return h && (k->group ? strs_has(&h->groups, k->group) : str_eq(h->name, k->host));
}

static const struct host *host_of(const struct autonomy *a, const struct auto_case *c)
{
	return fleet_host(a->core->estate->fleet, c->host);
}

bool auto_rule_has_case(
	const struct autonomy *a, const struct auto_rule *k, const struct auto_case *c)
{
	return str_eq(c->object, k->object) && auto_rule_has(k, host_of(a, c));
}

struct auto_rule *auto_rule_find(const struct autonomy *a, const char *name)
{
	for (size_t i = 0; i < a->rule_count; i++)
		if (str_eq(a->rules[i].name, name))
			return &a->rules[i];
	return NULL;
}

static void add_rule(struct autonomy *a, struct auto_rule k)
{
	k.name = xasprintf("%s@%s%s", k.object, k.group ? "" : "host:", k.group ? k.group : k.host);
	if (auto_rule_find(a, k.name)) {
		free(k.name);
		return;
	}
	for (size_t i = 0; i < a->history.grant_count; i++)
		if (a->history.grants[i].commit && str_eq(a->history.grants[i].rule_name, k.name))
			k.grant = &a->history.grants[i];
	*ARR_ADD(a->rules, a->rule_count, a->rule_cap) = k;
}

static void find_rules(struct autonomy *a)
{
	const struct policy *p = a->core->estate->policy;

	for (size_t i = 0; i < p->rule_count; i++) {
		const struct policy_scope *s = &p->rules[i].scope;

		if (p->rules[i].automatic)
			add_rule(a, (struct auto_rule){.in_policy = &p->rules[i],
					    .object = s->paths.n ? s->paths.v[0] : s->units.v[0],
					    .group = s->groups.n ? s->groups.v[0] : NULL,
					    .host = s->hosts.n ? s->hosts.v[0] : NULL});
	}
	for (size_t i = 0; i < a->history.case_count; i++) {
		const struct auto_case *c = &a->history.cases[i];
		const struct host *h = host_of(a, c);

		if (!h || c->kind == CASE_CORRECTED)
			continue;
		for (size_t g = 0; g < h->groups.n; g++)
			add_rule(a,
				(struct auto_rule){.object = c->object, .group = h->groups.v[g]});
		if (!h->groups.n)
			add_rule(a, (struct auto_rule){.object = c->object, .host = h->name});
	}
}

char *auto_rule_basis(const struct autonomy *a, const struct auto_rule *k)
{
	const struct fleet *f = a->core->estate->fleet;
	struct buf out = {0};
	CLEANUP(buf_finish) struct buf all = {0};
	char hash[SHA256_HEX];

	for (size_t part = 0; part < BASIS_PARTS; part++) {
		buf_reset(&all);
		for (size_t i = 0; i < f->host_count; i++)
			if (auto_rule_has(k, &f->hosts[i]))
				buf_add(&all,
					auto_basis(a->core, &f->hosts[i], k->object) +
						part * BASIS_DIGITS,
					BASIS_DIGITS);
		sha256_hex(hash, buf_str(&all), all.len);
		buf_add(&out, hash, BASIS_DIGITS);
	}
	return buf_take(&out);
}

/* ---- the record ---- */

const struct finding *auto_finding(
	const struct autonomy *a, const struct host *h, const char *object)
{
	const struct check *c = h ? auto_check(a->core, h, object) : NULL;

	return c ? snapshot_finding(a->snap, h->name, c->name) : NULL;
}

static bool is_back(const struct autonomy *a, const struct auto_case *c)
{
	int64_t swept = a->snap->sweep.started_ms;
	const struct finding *f;

	/* A sweep that began before the change ended may have seen the old state. */
	if (c->state != PROPOSAL_COMMITTED || swept < c->moved_ms ||
		swept - c->moved_ms >= AUTO_DAY_MS)
		return false;
	f = auto_finding(a, host_of(a, c), c->object);
	return f && f->at_ms >= swept &&
	       auto_fault(a->core, host_of(a, c), c->object) != FAULT_NONE;
}

static bool has_failed(const struct auto_case *c)
{
	enum proposal_state s = c->state;

	if (c->kind == CASE_ASKED || c->kind == CASE_SAMPLED)
		return false;
	if (s == PROPOSAL_OUTDATED || s == PROPOSAL_WITHDRAWN || s == PROPOSAL_EXPIRED)
		return c->kind == CASE_AUTOMATIC;
	return s == PROPOSAL_FAILED || s == PROPOSAL_ROLLED_BACK || s == PROPOSAL_PARTIAL ||
	       s == PROPOSAL_HELD || s == PROPOSAL_INTERRUPTED || s == PROPOSAL_RESOLVED ||
	       s == PROPOSAL_REJECTED;
}

/* MISHAP_COUNT if there was none. */
static enum mishap mishap_of(const struct auto_case *c)
{
	if (c->kind == CASE_REJECTED)
		return MISHAP_REJECTED;
	if (c->kind == CASE_CORRECTED)
		return MISHAP_CORRECTED;
	if (has_failed(c))
		return MISHAP_FAILED;
	return c->back_ms ? MISHAP_BACK : MISHAP_COUNT;
}

/* Also adds the proposals that had a mishap to `bad`. */
static void count_mishaps(const struct autonomy *a, struct auto_rule *k, struct strs *bad)
{
	struct auto_record *r = &k->record;

	for (size_t i = 0; i < a->history.case_count; i++) {
		const struct auto_case *c = &a->history.cases[i];
		enum mishap m = mishap_of(c);
		int64_t at = m == MISHAP_BACK	  ? c->back_ms
			     : m == MISHAP_FAILED ? c->moved_ms
						  : c->at_ms;

		if (m == MISHAP_COUNT || !auto_rule_has_case(a, k, c))
			continue;
		r->mishaps[m] += !strs_has(bad, c->proposal);
		strs_add(bad, c->proposal);
		/* A revert also brings the finding back, but it is the better reason. */
		if (at < r->last_ms && !(m == MISHAP_CORRECTED && r->last == MISHAP_BACK))
			continue;
		r->last = m;
		r->last_ms = at > r->last_ms ? at : r->last_ms;
		r->last_case = c;
	}
}

static void count(const struct autonomy *a, struct auto_rule *k)
{
	struct auto_record *r = &k->record;
	const char *previous = NULL;
	CLEANUP(strs_finish) struct strs bad = {0};
	int64_t first = 0;

	count_mishaps(a, k, &bad);
	for (size_t i = 0; i < a->history.case_count; i++) {
		const struct auto_case *c = &a->history.cases[i];

		if (c->state != PROPOSAL_COMMITTED || !auto_rule_has_case(a, k, c))
			continue;
		r->automatic += c->kind == CASE_AUTOMATIC;
		if ((c->kind != CASE_APPROVED && c->kind != CASE_HASTY) ||
			str_eq(previous, c->proposal) ||
			!str_eq(c->basis, auto_basis(a->core, host_of(a, c), c->object)))
			continue;
		previous = c->proposal;
		r->approved++;
		r->hasty += c->kind == CASE_HASTY;
		if (c->kind == CASE_HASTY || strs_has(&bad, c->proposal))
			continue;
		r->clean++;
		if (c->at_ms <= r->last_ms)
			continue;
		if (!r->streak++)
			first = c->at_ms;
		r->streak_ms = c->at_ms - first;
	}
}

int autonomy_load(struct autonomy *a, struct server_core *core, struct err *e)
{
	*a = (struct autonomy){.core = core, .now_ms = clock_wall(core->clock)};
	if (core_check_fleet(core, e) ||
		store_auto_history(core->store, a->now_ms - RECORD_MS, &a->history, e))
		return -1;
	find_rules(a);
	if (!a->rule_count)
		return 0;
	if (core_take_snapshot(&a->snap, core, e))
		return -1;
	for (size_t i = 0; i < a->history.case_count; i++) {
		struct auto_case *c = &a->history.cases[i];

		if (c->back_ms || c->kind == CASE_CORRECTED || !is_back(a, c))
			continue;
		c->back_ms = a->now_ms;
		if (store_put_case(core->store, c, e))
			return -1;
	}
	for (size_t i = 0; i < a->rule_count; i++)
		count(a, &a->rules[i]);
	return 0;
}

void autonomy_finish(struct autonomy *a)
{
	for (size_t i = 0; i < a->rule_count; i++)
		free(a->rules[i].name);
	free(a->rules);
	snapshot_free(a->snap);
	auto_history_finish(&a->history);
	*a = (struct autonomy){0};
}

/* Load the auto rules, and store the decisions that use up a rule's budget or stop a rule. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/auto_rule/auto_rule.h"
#include "server/state/snapshot.h"
#include "config/estate.h"

static char *object_of(const struct step *s)
{
	if (step_is(s, "unit") && str_eq(s->verb, "restart"))
		return s->object;
	return step_is(s, TYPE_FILE) ? s->object : NULL;
}

int auto_note(struct server_core *core, const char *id, const struct step *s, enum case_type type,
	struct err *e)
{
	struct auto_case c = {.proposal = xstrdup(id),
		.host = s->host,
		.object = auto_object_of(s),
		.type = type,
		.at_ms = clock_wall(core->clock)};
	int rc;

	rc = store_put_case(core->store, &c, e);
	free(c.proposal);
	free(c.object);
	return rc;
}

static bool has_one_object(const struct proposal *p)
{
	for (size_t i = 1; i < p->step_count; i++)
		if (!str_eq(object_of(&p->steps[i]), object_of(&p->steps[0])))
			return false;
	return true;
}

static int note_steps(
	struct server_core *core, const struct change *c, enum case_type type, struct err *e)
{
	CLEANUP_FREE bool *restores = change_restores(core, &c->p);
	bool alone = has_one_object(&c->p);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];
		const char *object = object_of(s);
		const struct host *h = object ? fleet_host(core->estate->fleet, s->host) : NULL;
		bool other_bytes;

		if (!h || auto_repair_unfit(core, h, object))
			continue;
		other_bytes = step_is(s, TYPE_FILE) && !restores[i];
		if (other_bytes && type != CASE_REJECTED)
			rc = auto_note(core, c->row.p.id, s, CASE_CORRECTED, e);
		else if (!other_bytes &&
			 (alone || (type == CASE_REJECTED && step_is(s, TYPE_FILE))))
			rc = auto_note(core, c->row.p.id, s, type, e);
	}
	return rc;
}

int auto_note_approval(struct server_core *core, const struct change *c, struct err *e)
{
	return note_steps(core, c, CASE_APPROVED, e);
}

int auto_note_rejection(struct server_core *core, const char *id, struct err *e)
{
	CLEANUP(change_finish) struct change c = {0};
	struct err damaged; /* an ignored error, so that a damaged proposal can be rejected */

	if (!core->estate || change_load(core, id, &c, &damaged))
		return 0;
	if (!proposer_is_updates(c.row.p.proposer) || str_eq(c.row.p.proposer, PROPOSER_MAJOR))
		return note_steps(core, &c, CASE_REJECTED, e);
	/* Note the part of the update that a rule would install. */
	if (step_is(c.p.steps, TYPE_COMPOSE))
		str_set(&c.p.steps->verb, "patch");
	else if (strstr(c.p.steps->verb, "upgrade"))
		str_set(&c.p.steps->object, AUTO_SECURITY);
	return auto_note(core, id, c.p.steps, CASE_REJECTED, e);
}

bool auto_rule_has(const struct auto_rule *k, const struct host *h)
{
	return h && (k->group ? strs_has(&h->groups, k->group) : str_eq(h->name, k->host));
}

bool auto_rule_has_case(
	const struct autonomy *a, const struct auto_rule *k, const struct auto_case *c)
{
	return str_eq(c->object, k->object) &&
	       auto_rule_has(k, fleet_host(a->core->estate->fleet, c->host));
}

struct auto_rule *auto_rule_find(const struct autonomy *a, const char *name)
{
	for (size_t i = 0; i < a->rule_count; i++)
		if (str_eq(a->rules[i].name, name))
			return &a->rules[i];
	return NULL;
}

static struct auto_rule *add_rule(struct autonomy *a, struct auto_rule k)
{
	struct auto_rule *known;

	k.name = xasprintf("%s@%s%s", k.object, k.group ? "" : "host:", k.group ? k.group : k.host);
	known = auto_rule_find(a, k.name);
	if (known) {
		free(k.name);
		return known;
	}
	for (size_t i = 0; i < a->history.grant_count; i++)
		if (a->history.grants[i].commit && str_eq(a->history.grants[i].rule_name, k.name))
			k.grant = &a->history.grants[i];
	*ARR_ADD(a->rules, a->rule_count, a->rule_cap) = k;
	return &a->rules[a->rule_count - 1];
}

static const char *object_in_scope(struct autonomy *a, const struct policy_scope *s)
{
	if (!s->paths.n)
		return s->units.n ? s->units.v[0] : AUTO_SECURITY;
	strs_addf(&a->texts, "%s%s", strs_has(&s->types, TYPE_COMPOSE) ? AUTO_PATCH : "",
		s->paths.v[0]);
	return a->texts.v[a->texts.n - 1];
}

static void find_rules(struct autonomy *a)
{
	const struct policy *p = a->core->estate->policy;

	for (size_t i = 0; i < p->rule_count; i++) {
		const struct policy_scope *s = &p->rules[i].scope;

		if (p->rules[i].automatic)
			add_rule(a, (struct auto_rule){.in_policy = &p->rules[i],
					    .object = object_in_scope(a, s),
					    .group = s->groups.n ? s->groups.v[0] : NULL,
					    .host = s->hosts.n ? s->hosts.v[0] : NULL});
	}
}

struct auto_rule *auto_rule_get(struct autonomy *a, const char *name, struct err *e)
{
	const struct fleet *fleet = a->core->estate->fleet;
	const char *at = strrchr(name, '@'); /* use the last @: a unit's name may have an @ */
	struct auto_rule k = {0};
	const char *target;

	if (!a->snap && core_take_snapshot(&a->snap, a->core, e))
		return NULL;
	strs_addn(&a->texts, name, at ? (size_t)(at - name) : strlen(name));
	strs_add(&a->texts, at ? at + 1 : "");
	k.object = a->texts.v[a->texts.n - 2];
	target = a->texts.v[a->texts.n - 1];
	if (strs_has(&fleet->groups, target))
		k.group = target;
	else
		k.host = str_starts(target, "host:") ? target + strlen("host:") : target;
	if (k.host && !fleet_host(fleet, k.host)) {
		err_set(e, ERR_MISSING, "there is no host or group \"%.64s\" in fleet.yml", k.host);
		return NULL;
	}
	return add_rule(a, k);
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

const struct finding *auto_finding(
	const struct autonomy *a, const struct host *h, const char *object)
{
	const struct check *c = h ? auto_check(a->core, h, object) : NULL;

	return c ? snapshot_finding(a->snap, h->name, c->name) : NULL;
}

int autonomy_load(struct autonomy *a, struct server_core *core, struct err *e)
{
	*a = (struct autonomy){.core = core, .now_ms = clock_wall(core->clock)};
	if (core_check_fleet(core, e) ||
		store_auto_history(core->store, a->now_ms - AUTO_TERM_MS, &a->history, e))
		return -1;
	find_rules(a);
	if (!a->rule_count)
		return 0;
	return core_take_snapshot(&a->snap, core, e);
}

void autonomy_finish(struct autonomy *a)
{
	for (size_t i = 0; i < a->rule_count; i++)
		free(a->rules[i].name);
	free(a->rules);
	strs_finish(&a->texts);
	snapshot_free(a->snap);
	auto_history_finish(&a->history);
	*a = (struct autonomy){0};
}

#include "config.h"

#include "server/change/apply/waves.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/apply/reboots.h"
#include "config/proposal/proposal.h"
#include "model/fleet/check.h"
#include "model/guests.h"

/* Count the snapshots that precede other steps on hosts. They run at the start of the first wave.
 */
static size_t count_precautions(const struct proposal *p)
{
	size_t n = 0;

	for (size_t i = 0; i < p->step_count; i++)
		if (step_is_precaution(&p->steps[i]))
			n++;
		else if (p->steps[i].host)
			return n;
	return 0;
}

/* Describe what the plan does on a host, omitting the contents of files. Caller frees. */
static char *outline_steps(const struct proposal *p, const char *host)
{
	struct buf b = {.max = (size_t)-1};

	for (size_t i = count_precautions(p); i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (!str_eq(s->host, host))
			continue;
		buf_addf(&b, "\n%s %s %s ", s->type, s->verb, s->object);
		shell_quote_argv(&b, &s->argv);
	}
	return buf_take(&b);
}

static bool same_on_all(const struct proposal *p, const struct strs *hosts)
{
	CLEANUP_FREE char *first = outline_steps(p, hosts->v[0]);
	bool same = true;

	for (size_t i = 1; same && i < hosts->n; i++) {
		CLEANUP_FREE char *other = outline_steps(p, hosts->v[i]);

		same = str_eq(first, other);
	}
	return same;
}

/* List the hosts that are changed. Return true if the steps come back to an earlier host. */
static bool list_hosts(struct strs *hosts, const struct proposal *p)
{
	bool comes_back = false;

	for (size_t i = count_precautions(p); i < p->step_count; i++) {
		const char *host = p->steps[i].host;

		if (host && !strs_has(hosts, host))
			strs_add(hosts, host);
		else if (host && !str_eq(host, hosts->v[hosts->n - 1]))
			comes_back = true;
	}
	return comes_back;
}

bool waves_keep_order(const struct proposal *p)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	return list_hosts(&hosts, p) && !same_on_all(p, &hosts);
}

static bool is_voter_or_node(const struct host *h, const struct catalogue *c)
{
	for (size_t i = 0; h && i < c->check_count; i++)
		if ((c->checks[i].pane == PANE_QUORUM || str_eq(c->checks[i].name, GUESTS_CHECK)) &&
			check_applies(&c->checks[i], h))
			return true;
	return false;
}

void host_add_teams(
	struct strs *out, const struct host *h, const struct fleet *f, const struct catalogue *c)
{
	if (is_voter_or_node(h, c))
		strs_add_once(out, "the cluster");
	for (size_t i = 0; h && i < c->check_count; i++)
		if ((c->checks[i].roles & CHECK_RESOLVER) && check_applies(&c->checks[i], h))
			strs_add_once(out, TEAM_RESOLVERS);
	for (size_t i = 0; h && i < h->groups.n; i++) {
		size_t members = 0;

		for (size_t k = 0; k < f->host_count; k++)
			members += strs_has(&f->hosts[k].groups, h->groups.v[i]);
		if (members == 2)
			strs_addf(out, "the group %s", h->groups.v[i]);
	}
}

void waves_make(struct waves *out, const struct proposal *p, const struct fleet *f,
	const struct catalogue *c)
{
	struct strs *wave = NULL;
	CLEANUP(strs_finish) struct strs hosts = {0}, in_wave = {0};
	bool keep_order = waves_keep_order(p);
	size_t room = 0;

	list_hosts(&hosts, p);
	for (size_t i = 0; i < hosts.n; i++) {
		/*
		 * Change these hosts one at a time: keep_quorum assumes that only one member is
		 * lost, and a rebooting host may be the standby or the jump host of another.
		 */
		bool alone = is_voter_or_node(fleet_host(f, hosts.v[i]), c) ||
			     proposal_reboots(p, hosts.v[i]);
		CLEANUP(strs_finish) struct strs teams = {0};

		host_add_teams(&teams, fleet_host(f, hosts.v[i]), f, c);
		if (!wave || (!keep_order && (alone || wave->n == room ||
						     strs_overlap(&teams, &in_wave)))) {
			strs_finish(&in_wave);
			room = alone || !wave ? 1 : 2 * wave->n;
			wave = ARR_ADD(out->v, out->n, out->cap);
		}
		strs_add(wave, hosts.v[i]);
		strs_copy(&in_wave, &teams);
	}
}

size_t waves_find(const struct waves *waves, const char *host)
{
	size_t i = 0;

	while (i < waves->n && !strs_has(&waves->v[i], host))
		i++;
	return i;
}

char *waves_text(const struct waves *waves)
{
	struct buf b = {0};

	for (size_t i = 0; i < waves->n; i++) {
		CLEANUP_FREE char *hosts = strs_join(&waves->v[i], " ");

		buf_addf(&b, "%s%s", i ? ", then " : "", hosts);
	}
	return buf_take(&b);
}

static bool in_part(const struct waves *waves, const char *host, size_t from, size_t to)
{
	size_t i;

	if (!host)
		return to >= waves->n;
	i = waves_find(waves, host);
	return i == waves->n || (i >= from && i < to);
}

/* Hosts of earlier waves are verified again: changing a database can break its application. */
static bool verifies_part(const struct waves *waves, const struct verify *v, size_t from, size_t to)
{
	return in_part(waves, v->host, verify_may_repeat(v) ? 0 : from, to);
}

void plan_part_init(struct plan_part *out, const struct proposal *p, const struct target *targets,
	const struct waves *waves, size_t from, size_t to)
{
	struct proposal *part = &out->plan;

	*part = *p;
	part->hosts = (struct strs){0};
	part->step_count = part->verify_count = part->rollback_count = 0;
	part->steps = xcalloc(p->step_count + 1, sizeof *p->steps);
	part->verify = xcalloc(p->verify_count + 1, sizeof *p->verify);
	part->rollback = xcalloc(p->rollback_count + 1, sizeof *p->rollback);
	out->targets = xcalloc(p->step_count + 1, sizeof *targets);
	for (size_t i = 0; i < p->step_count; i++)
		if (i < count_precautions(p) ? !from && to
					     : in_part(waves, p->steps[i].host, from, to)) {
			out->targets[part->step_count] = targets[i];
			part->steps[part->step_count++] = p->steps[i];
		}
	for (size_t i = 0; i < p->verify_count; i++)
		if (verifies_part(waves, &p->verify[i], from, to))
			part->verify[part->verify_count++] = p->verify[i];
	for (size_t i = 0; i < p->rollback_count; i++)
		if (in_part(waves, p->rollback[i].host, from, to))
			part->rollback[part->rollback_count++] = p->rollback[i];
	proposal_collect_hosts(part);
}

void plan_part_finish(struct plan_part *part)
{
	strs_finish(&part->plan.hosts);
	free(part->plan.steps);
	free(part->plan.verify);
	free(part->plan.rollback);
	free(part->targets);
	*part = (struct plan_part){0};
}

size_t waves_verify_count(const struct proposal *p, const struct waves *waves)
{
	size_t n = 0;

	if (!waves->n)
		return p->verify_count;
	for (size_t wave = 0; wave < waves->n; wave++)
		for (size_t i = 0; i < p->verify_count; i++)
			n += verifies_part(waves, &p->verify[i], wave, wave + 1);
	return n;
}

enum proposal_state waves_state(const struct waves *waves, size_t done)
{
	return done < waves->n ? PROPOSAL_WAVE_DONE : PROPOSAL_VERIFIED;
}

bool waves_passed(enum proposal_state state)
{
	return state == PROPOSAL_WAVE_DONE || state == PROPOSAL_VERIFIED;
}

/* True if the host has a step result with this phase or, if `phase` is NULL, this state. What
 * follows the verification does not count. */
static bool has_step(
	const struct outcome *o, const char *host, const char *phase, const char *state)
{
	for (size_t i = 0; i < o->step_count; i++)
		if (str_eq(o->steps[i].host, host) && !str_eq(o->steps[i].phase, "keep") &&
			str_eq(phase ? o->steps[i].phase : o->steps[i].state,
				phase ? phase : state))
			return true;
	return false;
}

/* Describe the outcome on a host whose wave has passed its verification. */
static const char *describe_changed(
	const struct proposal *p, const struct outcome *o, const char *host)
{
	if (has_step(o, host, NULL, "failed"))
		return o->overruled ? "changed; kept despite a failure"
				    : "changed; failed after a later wave";
	return outcome_is_verified(o, p, host) && !strmap_get(&o->unprobed, host)
		       ? "changed and verified"
		       : "changed; not verified";
}

/* Describe a host whose change is not verified, in words that stay true if the server crashes. */
static const char *describe_unverified(
	enum proposal_state state, const struct outcome *o, const char *host)
{
	if (state == PROPOSAL_RESOLVED)
		return "not verified; closed by an operator";
	if (!waves_passed(state) && state != PROPOSAL_OUTDATED && !proposal_state_is_final(state))
		return "may be changed; not verified";
	if (!has_step(o, host, "apply", NULL))
		return "not touched";
	if (!strs_has(&o->undone, host))
		return has_step(o, host, NULL, "failed") ? "failed; not undone" : "not undone";
	return has_step(o, host, NULL, "failed") ? "failed; rolled back" : "rolled back";
}

void waves_report(struct outcome *o, const struct proposal *p, const struct waves *waves,
	enum proposal_state state)
{
	size_t done = (size_t)o->waves_done;

	for (size_t i = 0; i < waves->n; i++)
		for (size_t k = 0; k < waves->v[i].n; k++) {
			const char *host = waves->v[i].v[k];

			if (i < done)
				strmap_set(&o->hosts, host, describe_changed(p, o, host));
			else if (i == done)
				strmap_set(&o->hosts, host, describe_unverified(state, o, host));
			else
				strmap_set(&o->hosts, host, "not touched");
		}
}

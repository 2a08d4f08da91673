/* Start the agent for an alarm, by the rules under `when` in serve.yml. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "config/estate.h"
#include "model/outage.h"
#include "server/notify/decide.h"
#include "server/ask_agent.h"
#include "store/changes/memory.h"
#include "store/read.h"

#define HOUR_MS ((int64_t)3600 * 1000)
#define FINDINGS_MAX 50 /* maximum number of findings for one run of the agent */

static bool list_matches(const struct strs *list, const char *word)
{
	return !list->n || strs_has(list, word);
}

static bool has_host(const struct ask_rule *rule, const struct fleet *f, const char *name)
{
	const struct host *h = fleet_host(f, name);

	for (size_t i = 0; h && i < rule->hosts.n; i++)
		if (host_in_group(f, h, rule->hosts.v[i]))
			return true;
	return list_matches(&rule->hosts, name);
}

static bool has_rule(const struct server_core *core, const struct alarm *a)
{
	const struct ask_config *c = &core->config.ask;

	for (const struct ask_rule *rule = c->rules; rule < c->rules + c->rule_count; rule++)
		if (list_matches(&rule->checks, a->finding->check) &&
			list_matches(&rule->states, finding_state_name(a->state)) &&
			has_host(rule, core->estate->fleet, a->finding->host))
			return true;
	return false;
}

static bool has_waiting_proposal(const struct snapshot *snap, const struct finding *f)
{
	CLEANUP_FREE char *topic = xasprintf("%s %s", f->host, f->check);

	for (size_t i = 0; i < snap->proposal_count; i++)
		if (strs_has(&snap->proposals[i].findings, topic))
			return true;
	return false;
}

/* True if the proposal changes this host, or changes only fleet.yml, a check or a reference. */
static bool affects_host(
	const struct server_core *core, const struct snap_proposal *p, const char *host)
{
	static const char *const paths[] = {"fleet.yml", "checks/", "refs/"};
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct err e;

	if (p->hosts.n || reader_proposal(core->reader, p->id, &row, &e) || !row.source)
		return strs_has(&p->hosts, host);
	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
		CLEANUP_FREE char *step = xasprintf("\"reference\":\"%s", paths[i]);

		if (strstr(row.source, step))
			return true;
	}
	return false;
}

/*
 * Return the agent's change that may have caused the alarm, or NULL. The alarm can come as late as
 * the check's first run after the change.
 */
static const struct snap_proposal *own_change(
	const struct server_core *core, const struct snapshot *snap, const struct alarm *a)
{
	const struct finding *f = a->finding;
	int64_t began_ms = a->has_new_item ? a->seen_ms : f->since_ms;

	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		bool was_approved = p->commit || !(proposal_state_is_final(p->state) ||
							 p->state == PROPOSAL_PROPOSED ||
							 p->state == PROPOSAL_OUTDATED);

		if (p->agent && was_approved && began_ms >= p->created_ms &&
			began_ms <= p->moved_ms + EXPECTED_MS + (p->hosts.n ? f->every_ms : 0) &&
			affects_host(core, p, f->host))
			return p;
	}
	return NULL;
}

/* Return a key that is equal for all hosts with the same problem. The caller frees the result. */
static char *cause_of(const struct alarm *a)
{
	if (a->outage)
		return xasprintf("outage %s", a->outage);
	return xasprintf(
		"%s %.300s", a->finding->check, a->finding->summary ? a->finding->summary : "");
}

/* True if the agent was started neither for this problem nor, in the last hour, for the same cause.
 * A problem that returns within an hour counts as the same problem. */
static bool is_new(struct server_core *core, const struct alarm *a, int64_t now, struct err *e)
{
	CLEANUP_FREE char *cause = cause_of(a);
	const struct agent_start start = {
		.host = a->finding->host, .check = a->finding->check, .cause = cause};
	bool known = true;

	return !store_has_start(&known, core->store, &start,
		       a->has_new_item ? INT64_MAX : a->began_ms - HOUR_MS, now - HOUR_MS, e) &&
	       !known;
}

static int note_start(
	struct server_core *core, const struct alarm *const *alarms, size_t n, struct err *e)
{
	for (size_t i = 0; i < n; i++) {
		CLEANUP_FREE char *cause = cause_of(alarms[i]);

		if (store_put_start(core->store,
			    &(struct agent_start){.host = alarms[i]->finding->host,
				    .check = alarms[i]->finding->check,
				    .cause = cause,
				    .counts = !i},
			    e))
			return -1;
	}
	return 0;
}

/* Start the agent. The run is counted first, so that crashes cannot bypass the daily limit. */
static int start_agent(struct server_core *core, const struct alarm *const *alarms, size_t n,
	const struct strs *findings, struct err *e)
{
	int64_t used;

	if (store_count_starts(&used, core->store, clock_wall(core->clock) - 24 * HOUR_MS, e))
		return -1;
	if (used >= core->config.ask.per_day)
		return err_set(e, ERR_LIMIT,
			"the limit of %lld automatic agent runs in 24 hours (`per_day` in "
			"serve.yml) is reached",
			(long long)core->config.ask.per_day);
	return note_start(core, alarms, n, e) ? -1 : ask_by_rule(core, findings, e);
}

static void add_finding(struct strs *findings, const char *host, const char *check)
{
	CLEANUP_FREE char *name = xasprintf("%s %s", host, check);

	if (findings->n < FINDINGS_MAX && !strs_has(findings, name))
		strs_add(findings, name);
}

/* True if the agent should diagnose this alarm. Effects of the agent's own changes are excluded. */
static bool is_chosen(
	struct server_core *core, const struct snapshot *snap, const struct alarm *a, struct err *e)
{
	CLEANUP(strs_finish) struct strs finding = {0};
	const struct snap_proposal *own;
	struct err why;

	if (!has_rule(core, a) || finding_is_silenced(a->finding) ||
		has_waiting_proposal(snap, a->finding) ||
		!is_new(core, a, clock_wall(core->clock), e))
		return false;
	own = own_change(core, snap, a);
	if (!own)
		return true;
	err_set(&why, ERR_REFUSED, "the agent's own change %s may be the cause of the alarm",
		own->id);
	add_finding(&finding, a->finding->host, a->finding->check);
	ask_note_refusal(core, &finding, &why);
	return false;
}

static int worst_first(const void *x, const void *y)
{
	const struct alarm *a = *(const struct alarm *const *)x,
			   *b = *(const struct alarm *const *)y;
	int order = finding_state_rank(b->state) - finding_state_rank(a->state);

	return order ? order : (a > b) - (a < b);
}

void ask_on_alarms(struct server_core *core, const struct snapshot *problems,
	const struct alarm *alarms, size_t n)
{
	CLEANUP_FREE const struct alarm **chosen = xcalloc(n + 1, sizeof *chosen);
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	CLEANUP(strs_finish) struct strs findings = {0};
	struct err e = {0};
	size_t count = 0;

	if (reader_update(core->reader, &snap, 0, &e))
		n = 0;
	for (const struct alarm *a = alarms; a < alarms + n; a++)
		if (is_chosen(core, snap, a, &e))
			chosen[count++] = a;
	qsort(chosen, count, sizeof *chosen, worst_first);
	for (size_t i = 0; i < count; i++) {
		const struct alarm *a = chosen[i];
		const struct finding *outage = a->outage ? outage_named(problems, a->outage) : NULL;

		if (outage)
			add_finding(&findings, outage->host, outage->check);
		add_finding(&findings, a->finding->host, a->finding->check);
	}
	if (count && start_agent(core, chosen, count, &findings, &e))
		ask_note_refusal(core, &findings, &e);
	if (e.code)
		log_line(core->log, LOG_LEVEL_WARN, "the agent was not started: %s", e.msg);
}

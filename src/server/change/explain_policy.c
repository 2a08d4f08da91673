#include "config.h"

#include "base/clock.h"
#include "server/change/approval/review.h"
#include "server/change/auto_rule/auto_rule.h"
#include "base/codec/doc.h"
#include "base/codec/redact/redact.h"
#include "config/estate.h"
#include "model/fleet/hours.h"

static struct doc *explanation_doc(const struct change *c, const struct verdict *v)
{
	struct doc *d = doc_new_map(), *lines = doc_new_list();

	for (size_t i = 0; i < v->explain.n; i++) {
		CLEANUP_FREE char *plain = redact_str(&redact_keyless, v->explain.v[i]);

		doc_push_str(lines, plain);
	}
	doc_set_str(d, "id", c->row.p.id);
	doc_set_str(d, "state", proposal_state_name(c->row.p.state));
	doc_set_str(d, "status", proposal_status(&c->row.p));
	doc_set_str(d, "action", action_name(v->action));
	doc_set_str(d, "rule", v->rule);
	doc_set_str(d, "reason", v->reason);
	doc_set(d, "explain", lines);
	return d;
}

static int explain_host(struct server_core *core, struct req *r, const char *host, struct err *e)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	struct doc *d;

	if (!fleet_host(core->estate->fleet, host))
		return err_set(e, ERR_MISSING, "there is no proposal or host %.64s", host);
	if (auto_explain(&lines, core, host, e))
		return -1;
	if (!lines.n)
		strs_addf(&lines, "auto on %s: policy.yml has no rule with `action: auto`", host);
	d = doc_new_map();
	doc_set_str(d, "host", host);
	doc_set_strs(d, "explain", &lines);
	req_answer(r, d);
	return 0;
}

/* Explain the current policy. Request: {id: PROPOSAL or HOST}. Response: {explain: [LINE], ...}. */
int handle_explain(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	CLEANUP(change_finish) struct change c = {0};
	CLEANUP(verdict_finish) struct verdict v = {0};
	const char *id = req_str(r, "id", e);

	if (id && !str_starts(id, "P-"))
		return explain_host(core, r, id, e);
	if (!id || change_load(core, id, &c, e) || change_verdict(&v, core, &c, e) ||
		(v.auto_rule && auto_explain(&v.explain, core, c.p.hosts.v[0], e)))
		return -1;
	req_answer(r, explanation_doc(&c, &v));
	return 0;
}

/* List what the agent may do on a host. Request: {host}. Response: see decide_rights. */
int handle_rights(struct req *r, struct err *e)
{
	const struct estate *estate = r->core->estate;
	CLEANUP_FREE char *frozen = change_frozen(r->core);
	const struct decide_input in = {.fleet = estate->fleet,
		.frozen = frozen,
		.policy = estate->policy,
		.catalogue = estate->catalogue,
		.week_minute = week_minute(clock_wall(r->core->clock))};
	const char *host = req_str(r, "host", e);

	if (!host)
		return -1;
	if (!fleet_host(in.fleet, host))
		return err_set(e, ERR_MISSING, "there is no host %.64s in fleet.yml", host);
	req_answer(r, decide_rights(&in, fleet_host(in.fleet, host)));
	return 0;
}

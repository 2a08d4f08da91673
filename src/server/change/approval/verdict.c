/* Gather what the policy needs to know about a change, and ask it. */
#include "config.h"

#include "base/clock.h"
#include "base/mem.h"
#include "config/estate.h"
#include "server/change/approval/review.h"
#include "server/change/auto_rule/auto_rule.h"

int change_verdict(
	struct verdict *out, struct server_core *core, const struct change *c, struct err *e)
{
	return change_verdict_at(out, core, c, 0, e);
}

int change_verdict_at(struct verdict *out, struct server_core *core, const struct change *c,
	int64_t at_ms, struct err *e)
{
	CLEANUP_FREE bool *restores = change_restores(core, &c->p);
	CLEANUP_FREE char *frozen = change_frozen(core);
	int64_t now = clock_wall(core->clock);
	CLEANUP(change_facts_finish) struct change_facts facts = {0};
	CLEANUP_FREE char *runbook = NULL;
	int rc = change_facts_read(&facts, core, &c->p, e);

	if (c->p.runbook && reader_doc(core->reader, "runbook", c->p.runbook, &runbook, NULL))
		runbook = NULL;
	if (rc == 0)
		decide_verdict(out,
			&(struct decide_input){.p = &c->p,
				.fleet = core->estate->fleet,
				.policy = core->estate->policy,
				.catalogue = core->estate->catalogue,
				.restores = restores,
				.targets =
					binding_check_size(c, NULL) ? NULL : c->row.binding.targets,
				.runbook = runbook,
				.proposer = c->row.p.proposer,
				.frozen = frozen,
				.has_begun = c->row.p.state == PROPOSAL_WAVE_DONE,
				.now_ms = now,
				.week_minute = week_minute(at_ms > now ? at_ms : now),
				.hosts = facts.hosts,
				.host_count = facts.host_count,
				.snap = facts.snap,
				.own_macs = facts.own_macs,
				.applied = facts.applied,
				.applied_count = facts.applied_count});
	if (rc == 0 && c->row.p.id && c->p.step_count && !c->p.steps[0].host)
		rc = auto_judge_grant(out, core, c->row.p.id, e);
	return rc;
}

/* Whether a running change may go on with its next wave. */
#include "config.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"
#include "config/estate.h"
#include "server/change/approval/review.h"
#include "server/change/run/progress.h"

/* A server that comes back later than this after a reboot starts no further wave. */
#define GO_ON_MS 7200000

bool run_follows_own_reboot(struct change_run *run)
{
	CLEANUP(change_facts_finish) struct change_facts facts = {0};

	return run->outcome->awaits_reboot &&
	       llabs(clock_wall(run->core->clock) - run->c.row.p.moved_ms) < GO_ON_MS &&
	       change_facts_read(&facts, run->core, &run->wave.plan, NULL) == 0 &&
	       decide_reboots_bastion(&(struct decide_input){.p = &run->wave.plan,
		       .fleet = run->core->estate->fleet,
		       .snap = facts.snap,
		       .own_macs = facts.own_macs});
}

int run_check_resumed(struct change_run *run, struct err *e)
{
	const struct proposal *p = &run->wave.plan;
	CLEANUP(verdict_finish) struct verdict v = {0};

	if (!run->may_go_on)
		return err_set(e, ERR_CONFLICT, "the server stopped before the next wave");
	if (change_needs_approver(run->core, p, run->wave.targets))
		return err_set(e, ERR_CONFLICT,
			"the next steps need the approver's session, which has ended");
	/* The state of each host is compared when its wave starts. */
	if (binding_check(run->core, &run->c, run->c.row.binding.targets, e) ||
		change_verdict(&v, run->core, &(struct change){.row = run->c.row, .p = *p}, e))
		return -1;
	return decide_confirm(&v, v.confirm, e);
}

char *run_find_obstacle(struct change_run *run)
{
	const struct decision *d = &run->c.row.decision;
	int64_t now = clock_wall(run->core->clock);
	char *frozen = change_halted(run->core, run->c.row.p.id);
	struct err e;

	if (frozen)
		return frozen;
	if (d->from_ms && (now < d->from_ms || now >= d->until_ms))
		return xstrdup("the maintenance window has ended");
	if (d->rule && d->unattended && changes_of(run->core)->check_auto(run->core, &run->c, &e))
		return xstrdup(e.msg);
	return change_find_failed_version(run->core, &run->c.row.binding, true);
}

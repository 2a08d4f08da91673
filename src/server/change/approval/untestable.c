#include "config.h"

#include "server/change/approval/untestable.h"

#include "base/groups.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/review.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/state/state.h"
#include "store/read.h"

/* Say why a check has no result on a host, or return NULL. The caller frees the text. */
static char *explain(
	struct server_core *core, const struct snapshot *snap, const char *host, const char *check)
{
	const struct snap_host *h = snapshot_host(snap, host);
	CLEANUP(finding_finish) struct finding f = {0};
	struct err ignored;

	if (h && h->down)
		return xstrdup("the host is down");
	if (reader_finding(core->reader, host, check, &f, &ignored) ||
		f.condition == CONDITION_NOT_CHECKED)
		return xstrdup("no sweep has checked this yet");
	return regression_can_compare(&f) ? NULL : xstrdup(f.summary);
}

void untestable_find(struct review *risks, struct change *c, struct server_core *core,
	const struct snapshot *snap)
{
	const struct fleet *fleet = core->estate->fleet;
	const struct regression_scope scope = {
		&c->p, fleet, core->estate->catalogue, core->refs, snap};

	for (size_t i = 0; i < fleet->host_count; i++) {
		const char *host = fleet->hosts[i].name;
		CLEANUP(strs_finish) struct strs checks = {0};
		CLEANUP(groups_finish) struct groups causes = {0};

		regression_checks(&checks, &scope, &fleet->hosts[i]);
		for (size_t k = 0; k < checks.n; k++) {
			CLEANUP_FREE char *why = explain(core, snap, host, checks.v[k]);

			if (!why)
				continue;
			groups_add(&causes, why, checks.v[k]);
			strs_addf(&c->row.binding.untestable, "%s/%s", host, checks.v[k]);
		}
		for (size_t k = 0; k < causes.n; k++) {
			CLEANUP_FREE char *names = strs_join(&causes.names[k], ", ");

			review_add_risk(risks, FINDING_WARN, "%s: %s may go UNTESTED: %.200s", host,
				names, causes.texts.v[k]);
			review_last(risks)->live = true;
		}
	}
}

#include "config.h"

#include "server/change/approval/untestable.h"

#include <string.h>

#include "base/groups.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/review.h"
#include "model/finding/values.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/auto_rule/auto_rule.h"
#include "server/change/state/state.h"
#include "store/read.h"

#define CONTAINERS_NAMED 12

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

/* The state of an image update has a line "unchecked CONTAINER..." for each image without a health
 * check. Add the containers of those images that have no probe either. */
static void add_unchecked(struct strs *out, const struct target *t, const struct strs *probed)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, t->state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs names = {0};

		if (str_starts(lines.v[i], "unchecked "))
			strs_split(&names, strchr(lines.v[i], ' ') + 1, ' ');
		if (!strs_overlap(&names, probed))
			strs_merge(out, &names);
	}
}

/* A service that fails now may answer after the change, and then verifies it. */
static bool has_probe(const struct finding *f)
{
	struct value ms;

	for (size_t i = 0; i < f->item_count; i++)
		if (f->items[i].state == FINDING_CRIT || values_get(f->items[i].values, "ms", &ms))
			return true;
	return false;
}

/* Warn if no probe would notice that the change has broken this host, or a container that it
 * updates. Such a change does not end as verified. */
static void warn_of_no_probe(
	struct review *risks, struct change *c, struct server_core *core, const char *host)
{
	struct binding *b = &c->row.binding;
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(strs_finish) struct strs probed = {0}, unchecked = {0}, versions = {0};
	bool is_watched = !reader_finding(core->reader, host, SERVICES_CHECK, &f, &(struct err){0});
	CLEANUP_FREE char *list = auto_list_probed(&f), *names = NULL;

	/* The review has named a service without a probe already. */
	if (strmap_get(&b->unprobed, host))
		return;
	strs_split(&probed, list, '\n');
	for (size_t i = 0; i < b->target_count; i++)
		if (str_eq(b->targets[i].host, host))
			add_unchecked(&unchecked, &b->targets[i], &probed);
	change_versions(&versions, b);
	names = strs_join_first(&unchecked, CONTAINERS_NAMED);
	if (unchecked.n) {
		review_add_risk(risks, FINDING_WARN,
			"%s: NO PROBE or health check will notice errors of %.200s; check by hand",
			host, names);
		strmap_set(&b->unprobed, host, names);
	} else if (!has_probe(&f) && (is_watched || versions.n) &&
		   !proposal_verifies(&c->p, host)) {
		review_add_risk(risks, FINDING_WARN,
			"%s: NO PROBE will test this change, so it will not count as verified",
			host);
	} else {
		return;
	}
	review_last(risks)->live = true;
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
		if (!causes.n && proposal_has_step_on(&c->p, host))
			warn_of_no_probe(risks, c, core, host);
	}
}

/* The versions that a change installs, and the changes that have failed with them. */
#include "config.h"

#include "base/mem.h"
#include "server/change/state/state.h"
#include "server/state/snapshot.h"

void change_versions(struct strs *out, const struct binding *b)
{
	CLEANUP(strs_finish) struct strs lines = {0}, found = {0}, distinct = {0};

	for (size_t i = 0; i < b->target_count; i++)
		if (b->targets[i].state)
			strs_split(&lines, b->targets[i].state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		strs_split(&words, lines.v[i], ' ');
		if (words.n == 4 && str_eq(words.v[0], "simulation") && !str_eq(words.v[3], "-"))
			strs_addf(&found, "%s=%s", words.v[1], words.v[3]);
		else if (words.n == 3 && str_eq(words.v[0], "pull"))
			strs_add(&found, words.v[2]);
	}
	strs_merge(&distinct, &found);
	strs_copy(out, &distinct);
}

static bool has_failed(enum proposal_state s)
{
	return s == PROPOSAL_FAILED || s == PROPOSAL_ROLLED_BACK || s == PROPOSAL_PARTIAL ||
	       s == PROPOSAL_HELD || s == PROPOSAL_INTERRUPTED || s == PROPOSAL_RESOLVED;
}

void change_list_failed(struct strs *out, struct server_core *core)
{
	const struct snapshot *snap = core_snapshot(core, NULL);

	for (size_t i = 0; snap && i < snap->proposal_count; i++)
		if (has_failed(snap->proposals[i].state))
			strs_add(out, snap->proposals[i].id);
}

/* True if a host has failed, and not just the window ended or the server stopped between waves. */
static bool has_host_failed(const struct outcome *o)
{
	for (size_t i = 0; i < o->step_count; i++)
		if (str_eq(o->steps[i].state, "failed"))
			return true;
	return o->unverified || o->interrupted;
}

char *change_find_failed_version(struct server_core *core, const struct binding *b, bool only_new)
{
	CLEANUP(strs_finish) struct strs ours = {0}, failed = {0};

	change_versions(&ours, b);
	if (ours.n)
		change_list_failed(&failed, core);
	for (size_t i = 0; i < failed.n; i++) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};
		CLEANUP(strs_finish) struct strs theirs = {0};
		CLEANUP_FREE char *hosts = NULL;
		struct err e;

		if (only_new && strs_has(&b->failed, failed.v[i]))
			continue;
		if (store_get_proposal(core->store, failed.v[i], &row, &e))
			return xstrdup(e.msg);
		change_versions(&theirs, &row.binding);
		hosts = strs_join(&row.p.hosts, ", ");
		for (size_t k = 0; has_host_failed(&row.outcome) && k < ours.n; k++)
			if (strs_has(&theirs, ours.v[k]))
				return xasprintf(
					"%.40s was part of a change that has FAILED on %s (%s)",
					ours.v[k], hosts, row.p.id);
	}
	return NULL;
}

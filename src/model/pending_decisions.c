#include "config.h"

#include "model/pending_decisions.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"

/* The check `updates` begins a title with this if installed updates still need a reboot. */
#define REBOOT_TITLE "Reboot "

const char *pending_key_host(const char *id)
{
	return str_starts(id, PENDING_KEY) ? id + strlen(PENDING_KEY) : NULL;
}

bool pending_is_id(const char *id)
{
	return str_eq(id, PENDING_COMMITS) || str_eq(id, PENDING_HOSTS) || pending_key_host(id);
}

const char *pending_how_to_reject(const char *id)
{
	if (str_eq(id, PENDING_UPDATES))
		return "reject each update by its id: see `opsdeck proposal list --all`";
	if (str_eq(id, PENDING_HOSTS))
		return "this can wait: the hosts are watched meanwhile, but may refuse changes";
	if (pending_key_host(id))
		return "the key stays untrusted until you approve it: fix the host, or remove it";
	return "to reject commits, undo them with `git revert`, and approve the result";
}

bool pending_is_update(const struct snap_proposal *p)
{
	return str_eq(p->proposer, PROPOSER_UPDATES) &&
	       (p->state == PROPOSAL_PROPOSED || p->state == PROPOSAL_OUTDATED);
}

char *pending_updates_title(const struct snapshot *s)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	struct buf title = {0};
	size_t reboots = 0;

	for (size_t i = 0; i < s->proposal_count; i++)
		if (pending_is_update(&s->proposals[i])) {
			strs_merge(&hosts, &s->proposals[i].hosts);
			reboots += str_starts(s->proposals[i].title, REBOOT_TITLE);
		}
	if (!hosts.n)
		return NULL;
	buf_adds(&title, "routine updates on ");
	if (hosts.n == 1)
		buf_adds(&title, hosts.v[0]);
	else
		buf_addf(&title, "%zu hosts", hosts.n);
	if (reboots)
		buf_addf(&title, " (%zu pending reboot%s)", reboots, reboots == 1 ? "" : "s");
	return buf_take(&title);
}

size_t pending_count_proposals(const struct snapshot *s)
{
	size_t others = 0;
	bool has_updates = false;

	for (size_t i = 0; i < s->proposal_count; i++)
		if (pending_is_update(&s->proposals[i]))
			has_updates = true;
		else
			others += proposal_state_waits(s->proposals[i].state);
	return others + has_updates;
}

char *pending_missing_commit(const struct snapshot *s)
{
	const struct snap_proposal *oldest = NULL;
	size_t n = 0;

	for (const struct snap_proposal *p = s->proposals;
		p && p < s->proposals + s->proposal_count; p++) {
		if (!p->unrecorded || !p->note)
			continue;
		oldest = !oldest || p->created_ms < oldest->created_ms ? p : oldest;
		n++;
	}
	if (n > 1)
		return xasprintf("%s and %zu more: %s", oldest->id, n - 1, oldest->note);
	return oldest ? xasprintf("%s: %s", oldest->id, oldest->note) : NULL;
}

static void add_outdated_hosts(struct strmap *out, const struct snapshot *s)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *title = NULL;

	snapshot_outdated_hosts(&hosts, s);
	if (!hosts.n)
		return;
	title = hosts.n == 1 ? xasprintf("update opsdeck on %s", hosts.v[0])
			     : xasprintf("update opsdeck on %zu hosts", hosts.n);
	strmap_set(out, PENDING_HOSTS, title);
}

void pending_list(struct strmap *out, const struct snapshot *s)
{
	if (s->mirror)
		return;
	if (s->incoming)
		strmap_set(out, PENDING_COMMITS, "new commits in the ops repo");
	add_outdated_hosts(out, s);
	for (size_t i = 0; i < s->finding_count; i++) {
		CLEANUP_FREE char *id = NULL;

		if (s->findings[i].condition != CONDITION_HOST_KEY)
			continue;
		id = xasprintf(PENDING_KEY "%s", s->findings[i].host);
		strmap_set(out, id, "unknown or changed host key");
	}
}

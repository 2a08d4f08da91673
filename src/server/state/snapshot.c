#include "config.h"

#include "server/state/snapshot.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "server/state/core.h"
#include "store/read.h"
#include "store/write.h"

#define STEP_HOSTS 100
#define PUT_OFF_MAX 2
#define STEP_MS 250 /* interval between snapshot updates while the store keeps changing */

struct kept {
	struct snapshot *snap; /* the store's snapshot; NULL until first read */
	int64_t next_ms;       /* monotonic time of the next snapshot update */
	int put_off;	       /* how often updating the snapshot has been postponed */
};

static void kept_finish(void *state)
{
	snapshot_free(((struct kept *)state)->snap);
}

CORE_PART(kept_of, struct kept, kept_finish)

const struct snapshot *core_snapshot(struct server_core *core, struct err *e)
{
	struct kept *k = kept_of(core);

	return reader_update(core->reader, &k->snap, SIZE_MAX, e) ? NULL : k->snap;
}

int core_take_snapshot(struct snapshot **out, struct server_core *core, struct err *e)
{
	*out = core_snapshot(core, e) ? TAKE(kept_of(core)->snap) : NULL;
	return *out ? 0 : -1;
}

bool core_tend_snapshot(struct server_core *core, bool late)
{
	struct kept *k = kept_of(core);
	int64_t now = clock_mono(core->clock);
	bool more;

	if (now < k->next_ms ||
		(k->snap && !k->snap->hosts_pending && k->snap->seq == store_seq(core->store)))
		return false;
	if (late && k->put_off++ < PUT_OFF_MAX)
		return true;
	k->put_off = 0;
	more = !reader_update(core->reader, &k->snap, STEP_HOSTS, NULL) && k->snap->hosts_pending;
	k->next_ms = more ? now : now + STEP_MS;
	return more;
}

int core_unsettled_hosts(struct strmap *out, struct server_core *core, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;

	if (reader_update(core->reader, &snap, 0, e))
		return -1;
	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		CLEANUP_FREE char *why = NULL;

		if (p->state != PROPOSAL_HELD && p->state != PROPOSAL_INTERRUPTED)
			continue;
		why = xasprintf("%s is %s: run `opsdeck proposal review %s` first", p->id,
			proposal_status(p), p->id);
		for (size_t k = 0; k < p->hosts.n; k++)
			strmap_set(out, p->hosts.v[k], why);
	}
	return 0;
}

#include "config.h"

#include "server/sweep/batch_store.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "judge/worker/pool.h"
#include "store/write.h"
#include "server/sweep/package_log.h"

#define GROUP_WORK_MS 20 /* time after which no further host is added to a transaction */

/* Mark a result as outdated if a run of the same check that started later is already stored.
 * Findings' timestamps cannot show the order, being end times, from a clock that can go back. */
static void mark_overtaken(struct host_run *h)
{
	for (size_t i = 0; i < h->batch->other_count; i++) {
		const struct stored *other = &h->batch->others[i];

		if (other->started_ms <= h->started_ms || !str_eq(other->host, h->g.host->name))
			continue;
		for (size_t k = 0; k < h->g.check_count; k++)
			if (strs_has(&other->checks, h->g.checks[k].check->name))
				h->tickets[k].overtaken = true;
	}
}

/* True if the batch includes the host. Names are compared, as the configuration may be older. */
static bool has_host(const struct check_batch *g, const char *name)
{
	for (size_t i = 0; i < g->spec.item_count; i++)
		if (str_eq(g->spec.items[i].host->name, name))
			return true;
	return false;
}

static void notify_other_batches(const struct host_run *h, struct check_batch *all)
{
	for (struct check_batch *g = all; g; g = g->next) {
		struct stored *s;

		if (g == h->batch || !g->spec.store || !has_host(g, h->g.host->name))
			continue;
		s = ARR_ADD(g->others, g->other_count, g->other_cap);
		*s = (struct stored){.host = xstrdup(h->g.host->name), .started_ms = h->started_ms};
		for (size_t i = 0; i < h->g.check_count; i++)
			if (h->g.checks[i].judged)
				strs_add(&s->checks, h->g.checks[i].check->name);
	}
}

static int put_reach(const struct host_run *h, struct err *e)
{
	for (size_t i = 0; i < h->g.check_count; i++)
		if (h->g.checks[i].check->builtin && h->tickets[i].overtaken)
			return 0;
	return store_put_host(h->batch->spec.core->store, h->g.host->name, h->at_ms,
		h->g.reachable ? NULL : h->g.error.msg, e);
}

static int put_answer(struct host_run *h, size_t index, struct strs *touched, struct err *e)
{
	struct server_core *core = h->batch->spec.core;
	struct check_result *c = &h->g.checks[index];
	int64_t *until_ms = &h->tickets[index].unsampled_ms;
	int rc;

	if (!c->judged)
		return 0;
	if (c->answer.unchanged) {
		strs_add(touched, c->check->name);
		return 0;
	}
	if (package_log_expect(core->store, core->reader, &c->answer.finding, e))
		return -1;
	*until_ms = 0;
	rc = h->routine ? store_refresh_finding(core->store, &c->answer.finding, until_ms, e) : 0;
	if (rc)
		return rc < 0 ? -1 : 0;
	return store_put_finding(core->store, &c->answer.finding, c->check->fail_after,
		c->check->recover_after, h->batch->cause, c->answer.samples, c->answer.sample_count,
		e);
}

static int put_host(struct host_run *h, struct err *e)
{
	struct server_core *core = h->batch->spec.core;
	const char *name = h->g.host->name;
	CLEANUP(strs_finish) struct strs touched = {0};

	if (put_reach(h, e))
		return -1;
	for (size_t i = 0; i < h->g.check_count; i++)
		if (!h->tickets[i].overtaken && put_answer(h, i, &touched, e))
			return -1;
	if (touched.n)
		return store_touch_findings(
			core->store, name, (const char *const *)touched.v, touched.n, h->at_ms, e);
	return 0;
}

static void cache_answers(struct worker_pool *pool, const struct host_run *h)
{
	for (size_t i = 0; i < h->g.check_count; i++)
		if (h->g.checks[i].judged && !h->g.checks[i].answer.unchanged &&
			!h->tickets[i].overtaken)
			pool_stored(pool, &h->g.checks[i].answer, h->tickets[i].unsampled_ms);
}

/* Discard results of checks that were disabled meanwhile, or the findings would stay forever. */
static void drop_disabled_checks(struct host_run *h, const struct estate *in)
{
	const struct host *now = fleet_host(in->fleet, h->g.host->name);

	for (size_t i = 0; now != h->g.host && i < h->g.check_count; i++) {
		const struct check *c = catalogue_check(in->catalogue, h->g.checks[i].check->name);

		if (!h->g.checks[i].check->builtin && (!c || !check_applies(c, now)))
			h->tickets[i].overtaken = true;
	}
}

static int put_host_run(struct host_run *h, struct err *e)
{
	const struct estate *in = h->batch->spec.core->estate;

	h->removed = !in || !fleet_host(in->fleet, h->g.host->name);
	if (h->removed)
		return 0;
	mark_overtaken(h);
	drop_disabled_checks(h, in);
	return put_host(h, e);
}

/* Store up to *n hosts in one transaction, as time allows, and set *n to the number stored. */
static int store_group(struct check_batch *g, struct check_batch *all, size_t *n, struct err *e)
{
	struct server_core *core = g->spec.core;
	int64_t until = clock_mono(core->clock) + GROUP_WORK_MS;
	int rc = store_begin(core->store, e);
	size_t count = 0;

	if (rc)
		return -1;
	do
		rc = put_host_run(g->runs[count++], e);
	while (!rc && count < *n && clock_mono(core->clock) < until);
	if (store_end(core->store, rc, e))
		return -1;
	for (size_t i = 0; i < count; i++)
		if (!g->runs[i]->removed) {
			cache_answers(core->pool, g->runs[i]);
			notify_other_batches(g->runs[i], all);
		}
	*n = count;
	return 0;
}

/* If storing several hosts together fails, retry the first alone, unless the store was locked. */
size_t batch_store(struct check_batch *g, struct check_batch *all)
{
	struct server_core *core = g->spec.core;
	size_t n = g->judged_count, one = 1;
	struct err e;

	if (!store_group(g, all, &n, &e))
		return n;
	if (n > 1 && e.code != ERR_BUSY && !store_group(g, all, &one, &e))
		return 1;
	n = e.code == ERR_BUSY ? n : 1;
	core->store_error = e;
	for (size_t i = 0; i < n; i++) {
		g->runs[i]->g.lost = true;
		log_line(core->log, LOG_LEVEL_ERROR, "%s: cannot store its findings: %s",
			g->runs[i]->g.host->name, e.msg);
	}
	return n;
}

#include "config.h"

#include "server/sweep/schedule.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "config/affected_checks.h"
#include "config/estate.h"
#include "config/references.h"
#include "server/sweep/collect.h"

#define AGAIN_SWEEPS 4
#define OVERDUE_INTERVALS 3
#define NEVER INT64_MAX /* due time of a check that does not apply to the host */

struct due {
	const struct estate *in;
	int64_t *at;	/* time of the next run, indexed by host, then by check */
	int64_t *ended; /* end of the last run, indexed by host, then by check */
	bool *settled;	/* per host and check, true if run since the last relevant commit */
	bool *running;	/* for each host, whether its checks are running */
};

struct due *due_new(const struct estate *in)
{
	struct due *d = xcalloc(1, sizeof *d);

	d->in = in;
	d->at = xcalloc(in->fleet->host_count * in->catalogue->check_count + 1, sizeof *d->at);
	d->ended =
		xcalloc(in->fleet->host_count * in->catalogue->check_count + 1, sizeof *d->ended);
	d->settled =
		xcalloc(in->fleet->host_count * in->catalogue->check_count + 1, sizeof *d->settled);
	d->running = xcalloc(in->fleet->host_count + 1, sizeof *d->running);
	return d;
}

void due_free(struct due *d)
{
	if (!d)
		return;
	free(d->at);
	free(d->ended);
	free(d->settled);
	free(d->running);
	free(d);
}

static int64_t *of_host(const struct due *d, int64_t *table, const struct host *h)
{
	return table + (size_t)(h - d->in->fleet->hosts) * d->in->catalogue->check_count;
}

static int64_t *find_slot(const struct due *d, int64_t *table, const char *host, const char *check)
{
	const struct host *h = fleet_host(d->in->fleet, host);
	const struct check *c = catalogue_check(d->in->catalogue, check);

	return h && c ? of_host(d, table, h) + (c - d->in->catalogue->checks) : NULL;
}

struct due *due_follow(
	struct due *old, const struct estate *in, const struct affected_checks *concern)
{
	const struct catalogue *was = old->in->catalogue, *now = in->catalogue;
	CLEANUP_FREE size_t *before = xcalloc(now->check_count + 1, sizeof *before);
	struct due *d = due_new(in);

	for (size_t k = 0; k < now->check_count; k++) {
		const struct check *c = catalogue_check(was, now->checks[k].name);

		before[k] = c ? (size_t)(c - was->checks) : SIZE_MAX;
	}
	for (size_t i = 0; i < in->fleet->host_count; i++) {
		const struct host *h = &in->fleet->hosts[i];
		const struct host *former = fleet_host(old->in->fleet, h->name);

		for (size_t k = 0; former && k < now->check_count; k++) {
			size_t to = i * now->check_count + k, from;

			if (before[k] == SIZE_MAX ||
				affected_checks_has(concern, h, &now->checks[k]))
				continue;
			from = (size_t)(former - old->in->fleet->hosts) * was->check_count +
			       before[k];
			d->at[to] = old->at[from];
			d->ended[to] = old->ended[from];
			d->settled[to] = old->settled[from];
		}
	}
	due_free(old);
	return d;
}

void due_now(struct due *d, const char *host, const char *check)
{
	int64_t *at = find_slot(d, d->at, host, check);

	if (at)
		*at = 0;
}

void due_reference(struct due *d, const char *path)
{
	const struct catalogue *all = d->in->catalogue;
	size_t n = strcspn(path, "/");
	CLEANUP_FREE char *host = xstrndup(path, n);

	for (size_t i = 0; path[n] && i < all->check_count; i++)
		if (reference_belongs(path + n + 1, all->checks[i].name))
			due_now(d, host, all->checks[i].name);
}

static int64_t total_timeout(const struct check *c)
{
	int64_t all = 0;

	for (size_t i = 0; i < c->command_count; i++)
		all += c->commands[i].timeout_ms;
	return all;
}

static int by_cost(const void *a, const void *b)
{
	const struct check *x = *(const struct check *const *)a,
			   *y = *(const struct check *const *)b;
	int64_t p = total_timeout(x), q = total_timeout(y);

	if (p != q)
		return p < q ? -1 : 1;
	return strcmp(x->name, y->name);
}

void due_plan(struct due *d, const struct host *h, bool all, int64_t now, int64_t every,
	struct batch_item *item)
{
	const struct catalogue *c = d->in->catalogue;
	int64_t *at = of_host(d, d->at, h);

	*item = (struct batch_item){.host = h, .routine = !all};
	for (size_t i = 0; i < c->check_count; i++) {
		/* Half an interval of tolerance: a check due every 60 s must not miss a sweep that
		 * starts a moment early. */
		if (!all && at[i] > now + every / 2)
			continue;
		if (!check_applies(&c->checks[i], h)) {
			at[i] = NEVER;
			continue;
		}
		if (!item->checks)
			item->checks = xcalloc(c->check_count, sizeof *item->checks);
		item->checks[item->check_count++] = &c->checks[i];
		item->routine &= d->settled[at + i - d->at];
		at[i] = now + check_every_ms(&c->checks[i], h);
		d->running[h - d->in->fleet->hosts] = true;
	}
	arr_sort(item->checks, item->check_count, sizeof *item->checks, by_cost);
}

void due_again(struct due *d, const struct host_result *g, int64_t now, int64_t every)
{
	int64_t soon = now + AGAIN_SWEEPS * every;
	bool current = fleet_host(d->in->fleet, g->host->name) == g->host;

	/* Find the checks by name, because their results may be from an older configuration. */
	for (size_t i = 0; i < g->check_count; i++) {
		const struct check_result *c = &g->checks[i];
		int64_t *at = find_slot(d, d->at, g->host->name, c->check->name);

		if (!at)
			continue;
		if ((!c->judged || c->cut) && *at > soon)
			*at = soon;
		d->ended[at - d->at] = now;
		d->settled[at - d->at] |= current && c->judged && !g->lost;
	}
	if (current)
		d->running[g->host - d->in->fleet->hosts] = false;
}

bool due_is_running(const struct due *d, const struct host *h)
{
	return d->running[h - d->in->fleet->hosts];
}

size_t due_running_count(const struct due *d)
{
	size_t n = 0;

	for (size_t i = 0; i < d->in->fleet->host_count; i++)
		n += d->running[i];
	return n;
}

void due_overdue(struct strs *hosts, const struct due *d, int64_t from, int64_t now, int64_t every)
{
	for (size_t i = 0; i < d->in->fleet->host_count; i++) {
		const struct host *h = &d->in->fleet->hosts[i];
		const int64_t *ended = of_host(d, d->ended, h);

		for (size_t k = 0; k < d->in->catalogue->check_count; k++) {
			const struct check *c = &d->in->catalogue->checks[k];
			int64_t own, oldest;

			if (of_host(d, d->at, h)[k] == NEVER)
				continue;
			own = check_every_ms(c, h);
			oldest = now - OVERDUE_INTERVALS * (own > every ? own : every) -
				 COLLECT_DEADLINES * h->deadline_ms;
			if (from < oldest && ended[k] < oldest && check_applies(c, h)) {
				strs_add(hosts, h->name);
				break;
			}
		}
	}
}

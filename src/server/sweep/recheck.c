/* Run checks outside the regular sweep. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "server/sweep/batch.h"
#include "server/sweep/reachable.h"
#include "server/sweep/sweep.h"

static int by_host(const void *a, const void *b)
{
	const struct batch_item *x = a, *y = b;

	return (x->host > y->host) - (x->host < y->host);
}

static void add_check(struct batch_item *item, const struct check *c)
{
	if (!c || !check_applies(c, item->host) || (item->check_count && item->checks[0] == c))
		return;
	item->checks = xreallocarray(item->checks, item->check_count + 1, sizeof *item->checks);
	item->checks[item->check_count++] = c;
}

void sweep_recheck(struct server_core *core, const struct finding *const *findings, size_t n)
{
	const struct estate *in = core->estate;
	struct batch_spec spec = {.core = core, .fresh = true, .store = true};
	struct batch_item *item = NULL;
	size_t cap = 0;

	for (size_t i = 0; i < n; i++) {
		const struct host *h = fleet_host(in->fleet, findings[i]->host);

		if (!h)
			continue;
		if (!item || item->host != h) {
			item = ARR_ADD(spec.items, spec.item_count, cap);
			item->host = h;
			/* Also test reachability, since the host may have gone down. */
			add_check(item, catalogue_check(in->catalogue, "reachable"));
		}
		add_check(item, catalogue_check(in->catalogue, findings[i]->check));
	}
	if (!spec.item_count)
		return;
	qsort(spec.items, spec.item_count, sizeof *spec.items, by_host);
	batch_start(&spec);
}

struct one_check {
	check_done_fn *fn;
	void *arg;
};

static void on_check_host(void *arg, struct host_result *g)
{
	struct one_check *one = arg;
	struct check_result *c = &g->checks[0];

	if (!c->judged) {
		reachable_judge(&c->answer.finding, g->host, c->check, &g->error, 0, 0);
		c->judged = true;
	}
	one->fn(one->arg, &c->answer.finding, c->answer.samples, c->answer.sample_count, NULL);
}

static void on_check_done(void *arg)
{
	free(arg);
}

int sweep_run_check(struct server_core *core, const char *host, const char *check, bool store,
	check_done_fn *fn, void *arg, struct err *e)
{
	const struct host *h;
	const struct check *c;
	struct one_check *one;

	if (batch_find(&h, &c, core, host, check, e))
		return -1;
	one = xcalloc(1, sizeof *one);
	*one = (struct one_check){.fn = fn, .arg = arg};
	batch_start(&(struct batch_spec){.core = core,
		.items = batch_one(h, c),
		.item_count = 1,
		.fresh = true,
		.store = store,
		.on_host = on_check_host,
		.on_done = on_check_done,
		.arg = one});
	return 0;
}

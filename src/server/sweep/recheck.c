/* Run checks outside the regular sweep. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "server/sweep/batch.h"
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
	sweep_recheck_with((struct batch_spec){.core = core}, findings, n);
}

void sweep_recheck_with(struct batch_spec spec, const struct finding *const *findings, size_t n)
{
	const struct estate *in = spec.core->estate;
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
	spec.fresh = spec.store = true;
	arr_sort(spec.items, spec.item_count, sizeof *spec.items, by_host);
	if (spec.item_count)
		batch_start(&spec);
	else if (spec.on_done)
		spec.on_done(spec.arg);
}

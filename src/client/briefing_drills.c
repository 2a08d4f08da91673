/* The drills in the briefing. */
#include "config.h"

#include "client/briefing.h"

#include "base/groups.h"
#include "base/mem.h"
#include "model/finding/values.h"
#include "model/snapshot.h"

void briefing_find_drills(
	struct groups *out, const struct snapshot *s, const struct briefing_spec *spec)
{
	for (size_t i = 0; i < s->finding_count; i++) {
		const struct finding *f = &s->findings[i];

		if (!str_eq(f->check, DRILLS_CHECK) || (spec->skip && spec->skip(spec->arg, f)))
			continue;
		for (size_t k = 0; k < f->item_count; k++) {
			const struct finding_item *item = &f->items[k];
			double tested_ms = values_find(item->values, "tested").number * 1000;
			CLEANUP_FREE char *text = xasprintf("%s: %s", item->name, item->text);

			if (tested_ms > (double)spec->since_ms)
				groups_add(out, text, f->host);
		}
	}
}

#include "config.h"

#include "server/repo/adopt_scope.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/references.h"
#include "server/state/core.h"
#include "server/sweep/batch.h"

char *adopt_named_path(const struct doc *args)
{
	const char *path = doc_get_str(args, "path", NULL);

	return path ? xasprintf("/%s", path + (*path == '/')) : NULL;
}

/* True if no check covers this path yet, so that the adoption must start watching the path. */
static bool starts_watching(const struct server_core *core, const char *path, const struct host *h)
{
	const struct catalogue *all = core->estate->catalogue;

	for (size_t i = 0; i < all->check_count; i++)
		if (refs_cover(core->refs, h, &all->checks[i], path))
			return false;
	return watch_pattern_ok(path) && !strchr(path, '*') && !strs_has(&h->without, WATCH_CHECK);
}

static bool wants_check(const struct server_core *core, const struct doc *args,
	const struct host *h, const struct check *c)
{
	CLEANUP_FREE char *path = adopt_named_path(args);

	if (c->baseline == BASELINE_NONE || !str_eq(doc_get_str(args, "check", c->name), c->name))
		return false;
	if (path && c->watches)
		return refs_cover(core->refs, h, c, path) || starts_watching(core, path, h);
	return check_applies(c, h) && (!path || c->baseline == BASELINE_TREE);
}

static bool wants_host(const struct doc *args, const struct host *h)
{
	const struct doc *hosts = doc_get(args, "hosts");

	if (hosts)
		return doc_has_str(hosts, h->name);
	return str_eq(doc_get_str(args, "host", h->name), h->name);
}

size_t adopt_plan_host(struct batch_item *item, const struct server_core *core,
	const struct doc *args, const struct host *h)
{
	const struct catalogue *c = core->estate->catalogue;

	*item = (struct batch_item){.host = h};
	if (!wants_host(args, h))
		return 0;
	item->checks = xcalloc(c->check_count + 1, sizeof *item->checks);
	for (size_t i = 0; i < c->check_count; i++) {
		const struct check *check = &c->checks[i];

		if (wants_check(core, args, h, check))
			item->checks[item->check_count++] = check;
	}
	if (!item->check_count) {
		free(item->checks);
		item->checks = NULL;
	}
	return item->check_count;
}

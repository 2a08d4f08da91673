#include "config.h"

#include "model/proposal/target.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"

void target_release(struct target *t)
{
	free(t->host);
	free(t->path);
	free(t->what);
	free(t->attrs);
	free(t->content);
	free(t->archive);
	free(t->upgrade);
	*t = (struct target){0};
}

static bool differs(char **why, const char *path, const char *what)
{
	if (why)
		*why = xasprintf("%s: %s", path, what);
	return false;
}

bool target_same(const struct target *bound, const struct target *now, char **why)
{
	if (bound->kind != now->kind)
		return differs(why, bound->path,
			now->kind == TARGET_ABSENT     ? "the file is missing"
			: bound->kind == TARGET_ABSENT ? "the file exists now"
						       : "it is another kind of file now");
	if (bound->kind == TARGET_PACKAGE && !str_eq(bound->hash, now->hash))
		return differs(why, bound->path, "the simulation of its upgrade changed");
	if (bound->kind != TARGET_FILE)
		return true;
	if (!str_eq(bound->hash, now->hash))
		return differs(why, bound->path, "its content changed");
	if (bound->mode != now->mode)
		return differs(why, bound->path, "its mode changed");
	if (bound->uid != now->uid || bound->gid != now->gid)
		return differs(why, bound->path, "its owner changed");
	if (!str_eq(bound->attrs, now->attrs))
		return differs(why, bound->path, "its ACL or an extended attribute of it changed");
	return true;
}

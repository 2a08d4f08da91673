#include "config.h"

#include "cli/init/fit.h"

#include "cli/check/folder.h"
#include "base/file.h"
#include "config/estate.h"

static bool fits(const struct check *c)
{
	bool found = !c->detect_paths.n;

	for (size_t i = 0; i < c->detect_paths.n && !found; i++)
		found = file_exists(c->detect_paths.v[i]);
	return found;
}

void init_unfit(struct strs *out, const struct strs *tags)
{
	CLEANUP_FREE char *dir = path_join(estate_datadir(), "checks");
	CLEANUP(strs_finish) struct strs names = {0};
	struct check c;

	if (check_folder_names(&names, dir, NULL, NULL))
		strs_finish(&names);
	for (size_t i = 0; i < names.n; i++) {
		if (!check_folder_read(&c, dir, names.v[i], NULL) && strs_overlap(&c.tags, tags) &&
			!fits(&c))
			strs_add(out, c.name);
		check_finish(&c);
	}
}

/* Finds the shipped checks, runbooks and themes. */
#include "config.h"

#include <stdlib.h>

#include "base/event/child.h"
#include "base/file.h"
#include "config/estate.h"

/* Find the source tree that contains the running program: NULL if the program was installed. */
static char *source_tree(void)
{
	char *dir = self_path(), *above, *here;
	bool found = false;

	while (!found && dir[0] == '/' && dir[1]) {
		above = path_dir(dir);
		free(dir);
		dir = above;
		here = path_join(dir, "src/config/estate.c");
		found = file_exists(here);
		free(here);
	}
	if (!found)
		free(dir);
	return found ? dir : NULL;
}

const char *estate_datadir(void)
{
	static char *tree;
	const char *dir = getenv("OPSDECK_DATADIR");

	if (!str_empty(dir))
		return dir;
	if (!tree)
		tree = source_tree();
	return tree ? tree : PKGDATADIR;
}

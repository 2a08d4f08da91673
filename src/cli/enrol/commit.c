#include "config.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "cli/enrol/steps.h"
#include "config/fleet/edit.h"

int enrol_check_commit(const struct enrol *en, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap files = {0};

	enrol_changed_files(&files, en);
	return clone_check(&en->clone, &files, e);
}

static void describe_commit(struct clone_commit *commit, const struct enrol *en)
{
	const struct enrol_host *h, *last = NULL;
	struct buf why = {0};
	size_t n = 0;

	buf_adds(&why, "Written by `opsdeck host enrol` for:\n");
	for (size_t i = 0; (h = enrol_next(en, &i)); last = h, n++)
		buf_addf(&why, "%s\n", h->name);
	commit->title = n == 1 ? xasprintf("fleet: enrol %s", last->name)
			       : xasprintf("fleet: enrol %zu hosts", n);
	commit->reason = buf_take(&why);
}

static int save_boundaries(const struct enrol *en, const struct strmap *files, struct err *e)
{
	for (size_t i = 0; i < files->keys.n; i++) {
		CLEANUP_FREE char *path = path_join(en->clone.dir, files->keys.v[i]),
				  *dir = path_dir(path);
		const char *text = files->values.v[i];

		if (!str_eq(files->keys.v[i], "fleet.yml") &&
			(dir_make(dir, 0777, e) || file_write(path, text, strlen(text), 0644, e)))
			return -1;
	}
	return 0;
}

int enrol_commit(struct enrol *en, struct err *e)
{
	CLEANUP(clone_commit_finish) struct clone_commit commit = {0};

	enrol_changed_files(&commit.files, en);
	describe_commit(&commit, en);
	if (fleet_edit_save(en->clone.dir, &en->work_text, &en->new_text, e) ||
		save_boundaries(en, &commit.files, e))
		return -1;
	return commit.files.keys.n ? clone_commit(&en->clone, &commit, e) : 0;
}

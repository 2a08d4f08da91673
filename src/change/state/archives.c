#include "config.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "change/state/state.h"

#define ARCHIVE_MAX ((size_t)4 << 20)

static char *archive_path(const struct server_core *core, const struct change *c, size_t step)
{
	return xasprintf("%s/removed/%s-%zu", core->paths.state, c->row.p.id, step + 1);
}

int archives_keep(const struct server_core *core, const struct change *c, struct target *bound,
	struct target *targets, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < c->p.step_count; i++) {
		struct target *t = &bound[i];
		char *path, *dir;

		if (!t->archive || !targets[i].archive)
			continue;
		free(t->archive);
		t->archive = targets[i].archive;
		t->archive_len = targets[i].archive_len;
		targets[i].archive = NULL;
		path = archive_path(core, c, i);
		dir = path_dir(path);
		rc = dir_make(dir, 0700, e);
		if (rc == 0)
			rc = file_write(path, t->archive, t->archive_len, 0600, e);
		free(dir);
		free(path);
	}
	return rc;
}

void archives_load(const struct server_core *core, const struct change *c, struct target *bound)
{
	for (size_t i = 0; i < c->p.step_count; i++) {
		struct target *t = &bound[i];
		char *path = archive_path(core, c, i);
		struct buf b = {0};
		struct err e;

		if (t->archive && file_read(&b, path, ARCHIVE_MAX, &e) == 0) {
			free(t->archive);
			t->archive_len = b.len;
			t->archive = buf_take(&b);
		}
		buf_finish(&b);
		free(path);
	}
}

void archives_forget(
	const struct server_core *core, const struct change *c, const struct target *bound)
{
	for (size_t i = 0; bound && i < c->p.step_count; i++)
		if (bound[i].archive) {
			char *path = archive_path(core, c, i);

			unlink(path);
			free(path);
		}
}

#include "config.h"

#include "cmd/worktree.h"

#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "cmd/cmd.h"
#include "cmd/place.h"

char *worktree_dir(const struct cmd *c)
{
	CLEANUP_FREE char *fleet = NULL;

	if (!c->place.repo)
		return place_around();
	fleet = path_join(c->place.repo, "fleet.yml");
	return file_exists(fleet) ? xstrdup(c->place.repo) : place_around();
}

int worktree_write_fleet(
	const char *dir, const struct buf *before, const struct buf *after, struct err *e)
{
	CLEANUP_FREE char *path = path_join(dir, "fleet.yml");
	CLEANUP(buf_finish) struct buf now = {0};
	struct stat st;
	int rc = file_read(&now, path, BUF_MAX_DEFAULT, e);

	if (!rc && !str_eq(buf_str(&now), buf_str(before)))
		rc = err_set(e, ERR_CONFLICT, "%s was edited meanwhile: try again", path);
	if (!rc && !str_eq(buf_str(&now), buf_str(after)))
		rc = file_write(path, after->data, after->len,
			stat(path, &st) ? 0644 : st.st_mode & 07777, e);
	return rc;
}

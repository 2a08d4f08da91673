#include "config.h"

#include "cli/check/skeleton.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"

#define FILE_MARK "@@ " /* prefix of the line that starts each file in the template */
#define NAME_MARK "@NAME@"

/* The template of a new check. The example works on any Linux host, so users can run it as is. */
static const char skeleton[] =
#include "cli/check/skeleton.txt.inc"
	;

/* Copy one file from the template, inserting the check's name. Return the rest of the template. */
static const char *fill_in(struct buf *out, const char *text, const char *name)
{
	while (*text && !str_starts(text, FILE_MARK)) {
		const char *end = strchr(text, '\n') + 1, *mark = strstr(text, NAME_MARK);

		if (mark && mark < end) {
			buf_add(out, text, (size_t)(mark - text));
			buf_adds(out, name);
			text = mark + strlen(NAME_MARK);
		}
		buf_add(out, text, (size_t)(end - text));
		text = end;
	}
	return text;
}

static int create_file(struct strs *made, const char *path, const struct buf *text, struct err *e)
{
	CLEANUP_FREE char *directory = path_dir(path);

	if (dir_make(directory, 0755, e))
		return -1;
	if (file_exists(path))
		return err_set(e, ERR_CONFLICT, "%s already exists", path);
	if (file_write(path, text->data, text->len, 0644, e))
		return -1;
	strs_add(made, path);
	return 0;
}

int check_skeleton(
	struct strs *made, const char *dir, const char *runbooks, const char *name, struct err *e)
{
	CLEANUP_FREE char *directory = path_join(dir, name);
	const char *at = skeleton;

	if (!name_is_valid(name))
		return err_set(e, ERR_INPUT,
			"\"%.64s\" cannot be a check's name: use a-z, 0-9, '.', '_' and '-'", name);
	if (file_exists(directory))
		return err_set(e, ERR_CONFLICT, "%s already exists", directory);
	while (*at) {
		const char *end = strchr(at, '\n'), *file = at + strlen(FILE_MARK);
		CLEANUP_FREE char *base = xstrndup(file, (size_t)(end - file));
		CLEANUP_FREE char *path = str_eq(base, "runbook")
						  ? xasprintf("%s/%s.md", runbooks, name)
						  : path_join(directory, base);
		CLEANUP(buf_finish) struct buf text = {0};

		at = fill_in(&text, end + 1, name);
		if (create_file(made, path, &text, e))
			return -1;
	}
	return 0;
}

#include "config.h"

#include "cli/check/directory.h"

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/yaml.h"
#include "config/check/check.h"

#define FILE_MAX ((size_t)4 << 20)

static int read_file_beside(void *arg, const char *file, struct buf *out, struct err *e)
{
	CLEANUP_FREE char *path = path_join(arg, file);

	return file_read(out, path, FILE_MAX, e);
}

int check_dir_read(struct check *out, const char *dir, const char *name, struct err *e)
{
	CLEANUP_FREE char *directory = path_join(dir, name),
			  *path = path_join(directory, "check.yml");
	CLEANUP(buf_finish) struct buf text = {0};

	*out = (struct check){0};
	if (file_read(&text, path, FILE_MAX, e))
		return -1;
	return check_read(
		out, name, buf_str(&text), text.len, path, read_file_beside, directory, e);
}

static bool is_check(const char *dir, const char *name)
{
	CLEANUP_FREE char *path = xasprintf("%s/%s/check.yml", dir, name);

	return file_exists(path);
}

int check_dir_names(struct strs *out, const char *dir, const struct strs *names, struct err *e)
{
	CLEANUP(strs_finish) struct strs all = {0};

	if (names && names->n) {
		strs_copy(out, names);
		return 0;
	}
	if (dir_list(&all, dir, e))
		return -1;
	for (size_t i = 0; i < all.n; i++)
		if (is_check(dir, all.v[i]))
			strs_add(out, all.v[i]);
	strs_sort(out);
	return 0;
}

int check_dir_yaml(struct doc **out, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	if (file_read(&text, path, FILE_MAX, e))
		return -1;
	return yaml_read(out, buf_str(&text), text.len, path, e);
}

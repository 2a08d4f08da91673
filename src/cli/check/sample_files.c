#include "config.h"

#include "cli/check/sample_files.h"

#include <stdlib.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/check/directory.h"

/* Takes the sample. Without one, the entry gets the error. */
static void add_sample(struct sample_files *l, const char *name, const char *path, struct doc *yaml,
	const struct err *e)
{
	*ARR_ADD(l->v, l->n, l->cap) = (struct sample_file){.name = xstrdup(name),
		.path = xstrdup(path),
		.yaml = yaml,
		.error = yaml ? NULL : xstrdup(e->msg)};
}

static void read_joint_file(struct sample_files *l, const char *directory)
{
	CLEANUP_FREE char *path = path_join(directory, "samples.yml");
	CLEANUP(doc_freep) struct doc *all = NULL;
	struct err e = {0};

	if (!file_exists(path))
		return;
	if (!check_dir_yaml(&all, path, &e) && doc_type(all) != DOC_MAP)
		doc_err(&e, path, all, "write each sample below its name, such as `stopped:`");
	if (e.code)
		add_sample(l, "samples.yml", path, NULL, &e);
	for (size_t i = 0; !e.code && i < doc_len(all); i++)
		add_sample(l, doc_key(all, i), path, doc_share(doc_value(all, i)), &e);
}

static void read_single_file(struct sample_files *l, const char *directory, const char *name)
{
	CLEANUP_FREE char *path = xasprintf("%s/samples/%s", directory, name);
	CLEANUP_FREE char *expected_path = xasprintf("%s/expected/%s", directory, name);
	CLEANUP(doc_freep) struct doc *yaml = NULL, *expected = NULL;
	struct err e = {0};

	if (check_dir_yaml(&yaml, path, &e) ||
		(file_exists(expected_path) && check_dir_yaml(&expected, expected_path, &e))) {
		add_sample(l, name, path, NULL, &e);
		return;
	}
	if (expected && doc_type(yaml) == DOC_MAP)
		doc_set(yaml, "expected", TAKE(expected));
	add_sample(l, name, path, TAKE(yaml), &e);
}

struct sample_files sample_files_read(const char *dir, const char *check)
{
	CLEANUP_FREE char *directory = path_join(dir, check);
	CLEANUP_FREE char *singles = path_join(directory, "samples");
	CLEANUP(strs_finish) struct strs names = {0};
	struct sample_files l = {0};
	struct err e = {0};

	read_joint_file(&l, directory);
	if (file_exists(singles) && dir_list(&names, singles, &e))
		add_sample(&l, "samples", singles, NULL, &e);
	for (size_t i = 0; i < names.n; i++)
		if (str_ends(names.v[i], ".yml"))
			read_single_file(&l, directory, names.v[i]);
	return l;
}

void sample_files_finish(struct sample_files *l)
{
	for (size_t i = 0; i < l->n; i++) {
		free(l->v[i].name);
		free(l->v[i].path);
		free(l->v[i].error);
		doc_free(l->v[i].yaml);
	}
	free(l->v);
	*l = (struct sample_files){0};
}

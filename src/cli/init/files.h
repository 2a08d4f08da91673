/*
 * Generates the files of a new ops repo, in memory.
 */
#ifndef OPSDECK_CLI_INIT_FILES_H
#define OPSDECK_CLI_INIT_FILES_H

#include <stddef.h>

#define INIT_FILES_MAX 16
#define INIT_SCRATCH "scratch" /* directory in the repo, ignored by git */

struct init_file {
	const char *path;
	char *text; /* the file's contents; owned */
};

/*
 * Fill `out` with files for the machine `name`, leaving out checks that do not fit the machine.
 * `dir` is the repo's absolute path, or NULL for a bare repo, which has no scratch directory;
 * `hosts` more entries for hosts in fleet.yml, or NULL. Returns the count. Free the files with
 * init_files_free.
 */
size_t init_files(struct init_file *out, const char *dir, const char *name, const char *hosts);
/*
 * Like init_files, for a repository that has other files: only the files that opsdeck needs, and no
 * scratch directory. `runbooks` is the directory that has existing runbooks, or NULL.
 */
size_t init_files_beside(
	struct init_file *out, const char *name, const char *hosts, const char *runbooks);
void init_files_free(struct init_file *files, size_t n);

#endif

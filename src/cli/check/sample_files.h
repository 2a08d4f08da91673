/*
 * Finds the recorded samples of a check. They are the entries of DIR/NAME/samples.yml, and the
 * files in DIR/NAME/samples/, each with the file of its name in expected/. sample.h reads one.
 */
#ifndef OPSDECK_CLI_CHECK_SAMPLE_FILES_H
#define OPSDECK_CLI_CHECK_SAMPLE_FILES_H

#include <stddef.h>

struct doc;

struct sample_file {
	char *name;	  /* the key in samples.yml, or the name of the file */
	char *path;	  /* the file that has the sample */
	struct doc *yaml; /* with the finding, if any, under `expected`; NULL after an error */
	char *error;	  /* why the sample cannot be read; or NULL */
};

struct sample_files {
	struct sample_file *v;
	size_t n, cap;
};

/* Return all samples of a check, which may be none. A file that cannot be read is an entry with an
 * error. The caller finishes the list. */
struct sample_files sample_files_read(const char *dir, const char *check);
void sample_files_finish(struct sample_files *l);

#endif

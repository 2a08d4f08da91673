/* Reads the commands of a check.yml, for check.c. Errors go to the reader's struct load. */
#ifndef OPSDECK_CONFIG_CHECK_COMMANDS_H
#define OPSDECK_CONFIG_CHECK_COMMANDS_H

#include "base/buf.h"
#include "config/load.h"
#include "model/fleet/check.h"

/* Append the bytes of a file beside check.yml, such as probe.sh. */
typedef int check_file_fn(void *arg, const char *file, struct buf *out, struct err *e);

/* The keys that a command in check.yml may have. The list ends with NULL. */
extern const char *const check_keys_command[];
/* Return the keys that check.yml allows under `read` for this output format. */
const char *const *check_keys_read(enum read_type k);

struct check_reader {
	struct load l;
	struct check *c;
	check_file_fn *file;
	void *arg;
	struct buf hashed; /* the text of check.yml and its scripts, to be hashed */
};

int check_read_commands(struct check_reader *r, const struct doc *top) WARN_UNUSED;
/* Read and join the files named by the key `script` in check.yml. Caller frees *out. */
int check_read_script(
	struct check_reader *r, const struct doc *d, const char *what, char **out) WARN_UNUSED;
/* Read the key `from` in check.yml. Leave *on_bastion as it is if the key is missing. */
int check_read_place(
	const struct load *l, const struct doc *d, const char *what, bool *on_bastion) WARN_UNUSED;

#endif

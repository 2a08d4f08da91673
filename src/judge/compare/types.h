/*
 * Input of compare_run(): parsed output, the reference and the check. All pointers are borrowed.
 */
#ifndef OPSDECK_JUDGE_COMPARE_TYPES_H
#define OPSDECK_JUDGE_COMPARE_TYPES_H

#include <stddef.h>
#include <stdint.h>

#include "base/codec/redact/redact.h"
#include "config/references.h"

struct doc;
struct program;

/* The result of one run of a command. A command with `each:` runs once per list item. */
struct compare_read {
	const char *command;
	const char *item;	    /* name of the item; NULL without `each` */
	const struct doc *item_doc; /* the `each:` list element that was used; or NULL */
	bool read;		    /* true if the command's output was parsed */
	/*
	 * The command was skipped: the path that it requires (`present:`) is missing, or the list
	 * that it iterates over (`each:`) is empty.
	 */
	bool absent;
	bool sudo_missing; /* true if sudo refused the command */
	bool optional;	   /* true if a failure of the command does not make the finding unknown */
	const char *why;   /* why the output could not be parsed; one line */
	int exit_status;
	bool timed_out;		 /* true if the command ran into its time limit */
	bool unfinished;	 /* true if the output does not end with a newline */
	const char *err;	 /* redacted stderr */
	const struct doc *value; /* the parsed output, redacted */
	const struct doc *raw;	 /* unredacted entries if the output lists files; else NULL */
};

/*
 * A generated reference file that is not in git: the sudoers file that opsdeck needs on the host,
 * according to fleet.yml and the checks.
 */
#define JUDGE_OWN_SUDOERS "sudoers.own"
/* A generated reference file: the sudoers file that `opsdeck setup` writes on the bastion. */
#define JUDGE_SETUP_SUDOERS "sudoers.setup"

struct compare_input {
	const char *name;	 /* name of the check */
	const struct doc *check; /* the parsed check.yml */
	const char *problem;	 /* why the check does not compile; or NULL */
	struct program *program; /* the check's compiled jq program */
	const struct compare_read *reads;
	size_t read_count;
	const struct reference_file *refs; /* reference files, with paths relative to refs/HOST/ */
	size_t ref_count;
	const char *release; /* as in struct judge_request */
	int64_t now_ms;
	const struct doc *params, *previous; /* $params and $previous for jq; maps, or NULL */
	const struct redact *redact;
};

/* Receives a file of the new reference. data is NULL for a file of the old reference that the new
 * reference no longer has. */
typedef void compare_file_fn(void *arg, const char *path, const char *data, size_t n);

#endif

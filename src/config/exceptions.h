/*
 * exceptions.yml of the ops repo; opsdeck-silences(5) describes its keys. An entry accepts a
 * problem, keeps a `path` out of a comparison of files, or silences hosts at each `start`. Whether
 * the file is valid does not depend on the time.
 */
#ifndef OPSDECK_CONFIG_EXCEPTIONS_H
#define OPSDECK_CONFIG_EXCEPTIONS_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "model/finding/silence.h"

struct buf;
struct catalogue;
struct doc;
struct fleet;
struct host;

#define EXCEPTIONS_FILE "exceptions.yml"

struct exception_entry {
	struct silence silence; /* silence.key is a hash of the entry in exceptions.yml */
	char *start;		/* start of a maintenance window (model/fleet/hours.h); or NULL */
	int64_t lasts_ms;
	struct doc *path_rule; /* the YAML entry of an exception that ignores a path */
	char *file;
	int line, col;
};

struct exceptions {
	struct exception_entry *entries;
	size_t count, cap;
};

/* Parse an exceptions file and append the entries. On an error, the earlier entries are kept. */
int exceptions_read(struct exceptions *out, const char *file, const char *text, size_t n,
	struct err *e) WARN_UNUSED;
void exceptions_finish(struct exceptions *p);

/* Return the entries of exceptions.yml that apply now; free them with silences_free. *next_ms is
 * the start of the next maintenance window, if that is today or tomorrow; else 0. */
struct silence *exceptions_in_force(
	const struct exceptions *p, int64_t now_ms, size_t *n, int64_t *next_ms);

/* List the exceptions that exclude a path from this check on this host. Caller frees. */
struct doc *exceptions_for_paths(
	const struct exceptions *p, const struct host *h, const char *check);
/* List the items of this check on this host whose problems are accepted for good. Caller frees. */
struct doc *exceptions_lasting_items(
	const struct exceptions *p, const struct host *h, const char *check);

/* Add a message for each exception that is ignored because it ends more than a year from now. */
void exceptions_too_long(struct strs *out, const struct exceptions *p, int64_t now_ms);
/* Add messages for exceptions that are too long, have ended, or contain unknown names. */
void exceptions_errors(struct strs *out, const struct exceptions *p, const struct fleet *fleet,
	const struct catalogue *checks, int64_t now_ms);
/* ERR_MISSING if a silence names an unknown host, tag or check. `behind` names count as hosts. */
int silence_check_names(const struct silence *s, const struct fleet *fleet,
	const struct catalogue *checks, struct err *e) WARN_UNUSED;

struct exceptions_edit {
	const struct silence *add; /* exceptions to add; they end at midnight UTC, or never */
	size_t add_count;
	const char *remove; /* hash (silence.key) of the exception to remove, or NULL */
	int64_t now_ms;	    /* exceptions that have expired by this time are removed */
};
/*
 * Write the changed text of exceptions.yml. Comments between entries stay. ERR_INPUT if the file is
 * invalid, or if its layout requires editing by hand; do not use `out` then.
 */
int exceptions_edit(struct buf *out, const char *text, const struct exceptions_edit *edit,
	struct err *e) WARN_UNUSED;

/* Convert a silence to JSON, for --json and the audit log. Caller frees. */
struct doc *silence_to_doc(const struct silence *s);

#endif

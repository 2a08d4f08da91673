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

struct planned_entry {
	struct silence silence; /* its key is a hash of the entry */
	char *start;		/* of a window, as in model/fleet/hours.h; else NULL */
	int64_t lasts_ms;	/* of a window */
	struct doc *path_rule;	/* the whole entry if it has a path; else NULL */
	char *file;
	int line, col;
};

struct planned {
	struct planned_entry *entries;
	size_t count, cap;
};

/* Append the entries in the text of `file`. After an error, those before it are kept. */
int planned_read(struct planned *out, const char *file, const char *text, size_t n,
	struct err *e) WARN_UNUSED;
void planned_finish(struct planned *p);

/* The entries that are in force now; free them with silences_free. *next_ms is when the next window
 * opens, if that is today or tomorrow; else 0. */
struct silence *planned_now(const struct planned *p, int64_t now_ms, size_t *n, int64_t *next_ms);

/* The list of the entries with a path that apply to a check of a host. Caller frees. */
struct doc *planned_paths(const struct planned *p, const struct host *h, const char *check);

/* Add a message for each exception that is ignored because it ends more than a year from now. */
void planned_too_long(struct strs *out, const struct planned *p, int64_t now_ms);
/* The same, and for exceptions that have ended and for names that match nothing. */
void planned_errors(struct strs *out, const struct planned *p, const struct fleet *fleet,
	const struct catalogue *checks, int64_t now_ms);
/* ERR_MISSING for a host, tag or check that does not exist. A name in `behind` counts as a host. */
int silence_check_names(const struct silence *s, const struct fleet *fleet,
	const struct catalogue *checks, struct err *e) WARN_UNUSED;

struct exceptions_edit {
	const struct silence *add; /* they end at midnight, UTC, or never */
	size_t add_count;
	const char *remove; /* a key, or NULL */
	int64_t now_ms;	    /* exceptions that have ended are removed too */
};
/* Write the changed text of exceptions.yml. Comments between entries stay. ERR_INPUT if the file is
 * invalid, or so laid out that it must be edited by hand; do not use `out` then. */
int exceptions_edit(struct buf *out, const char *text, const struct exceptions_edit *edit,
	struct err *e) WARN_UNUSED;

/* For --json and the audit log. Caller frees. */
struct doc *silence_to_doc(const struct silence *s);

#endif

/*
 * waivers.yml and maintenance.yml of the ops repo. Each is a list of entries; opsdeck-silences(5)
 * describes their keys. Whether a file is valid does not depend on the time.
 */
#ifndef OPSDECK_ESTATE_SILENCES_H
#define OPSDECK_ESTATE_SILENCES_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "model/finding/silence.h"

struct buf;
struct catalogue;
struct doc;
struct fleet;

#define WAIVERS_FILE "waivers.yml"
#define MAINTENANCE_FILE "maintenance.yml"
#define PLANNED_MAX 1000 /* entries of one file */

struct planned_entry {
	struct silence silence; /* its key is a hash of the entry */
	char *start;		/* of a window, as in model/fleet/hours.h; NULL for a waiver */
	int64_t lasts_ms;	/* of a window */
	int line, col;
};

struct planned {
	struct planned_entry *entries;
	size_t count, cap;
};

/* Append the entries of the file for SILENCE_WAIVER or SILENCE_MAINTENANCE. Call planned_finish,
 * also after an error. */
int planned_read(struct planned *out, enum silence_kind kind, const char *text, size_t n,
	struct err *e) WARN_UNUSED;
void planned_finish(struct planned *p);

/* The entries that are in force now; free them with silences_free. *next_ms is when the next window
 * opens, if that is today or tomorrow; else 0. */
struct silence *planned_now(const struct planned *p, int64_t now_ms, size_t *n, int64_t *next_ms);

/* Add a message for each waiver that is ignored because it ends more than a year from now. */
void planned_too_long(struct strs *out, const struct planned *p, int64_t now_ms);
/* The same, and for waivers that have ended and for names that match nothing. */
void planned_mistakes(struct strs *out, const struct planned *p, const struct fleet *fleet,
	const struct catalogue *checks, int64_t now_ms);
/* ERR_MISSING for a host, tag or check that does not exist. A name in `behind` counts as a host. */
int silence_check_names(const struct silence *s, const struct fleet *fleet,
	const struct catalogue *checks, struct err *e) WARN_UNUSED;

struct waivers_edit {
	const struct silence *add; /* they end at midnight, UTC */
	size_t add_count;
	const char *remove; /* a key, or NULL */
	int64_t now_ms;	    /* waivers that have ended are removed too */
};
/* Write the changed text of waivers.yml. Comments between entries stay. ERR_INPUT if the file is
 * invalid, or so laid out that it must be edited by hand; do not use `out` then. */
int waivers_edit(struct buf *out, const char *text, const struct waivers_edit *edit,
	struct err *e) WARN_UNUSED;

/* For --json and the audit log. Caller frees. */
struct doc *silence_to_doc(const struct silence *s);

#endif

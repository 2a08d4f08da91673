/*
 * A note, memory/NAME.md: something that was learned about hosts or checks. The head is optional,
 * and so is each of its keys.
 *
 *   ---
 *   hosts: [web1]
 *   groups: [web]
 *   checks: [files]
 *   until: 2027-03-18
 *   ---
 *   The motd is edited by hand on purpose.
 */
#ifndef OPSDECK_CONFIG_NOTE_H
#define OPSDECK_CONFIG_NOTE_H

#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"

struct catalogue;
struct doc;
struct fleet;

#define NOTE_TEXT_MAX 1000 /* maximum length of a note, in characters */

struct note {
	char *name, *text;
	struct strs hosts, groups, checks;
	bool has_head;	  /* true if the note has front matter, and thus a length limit */
	int64_t until_ms; /* when the note expires; 0 = never */
};
void note_finish(struct note *n);

/* True for a *.md file directly in memory/. */
bool note_is_path(const char *path);
/* Parse a note file. Free *out with note_finish; on failure *out is empty. */
int note_read(struct note *out, const char *content, const char *path, struct err *e) WARN_UNUSED;
/* ERR_INPUT if the note names a host, group or check that does not exist. `c` may be NULL. */
int note_check_names(const struct note *n, const struct fleet *f, const struct catalogue *c,
	struct err *e) WARN_UNUSED;
/* Append the hosts that the note names, directly or by a group. */
void note_hosts(struct strs *out, const struct note *n, const struct fleet *f);
/* Return the content of a note file, with front matter taken from `scope`. Caller frees. */
char *note_write(const struct doc *scope, const char *text);

#endif

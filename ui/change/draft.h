/* A private copy of a proposal or of a file of the ops repo, for an editor. Knows neither the store
 * nor git. */
#ifndef OPSDECK_UI_CHANGE_DRAFT_H
#define OPSDECK_UI_CHANGE_DRAFT_H

#include <stdbool.h>

#include "base/err.h"
#include "base/strs.h"
#include "ui/list/subject.h"

struct doc;

struct draft {
	char *path; /* the file's path in the ops repo, or the ID of the proposal */
	bool is_proposal;
	char *file; /* path of the temporary copy */
	char *base; /* the original text, to detect edits */
	bool keep;  /* the copy holds work that is stored nowhere else */
};

/* Write the copy of a document, or of s->proposal, into a new temporary directory. Call
 * draft_finish, also after an error.
 */
int draft_init(
	struct draft *d, const struct subject *s, const char *text, struct err *e) WARN_UNUSED;
/* Remove the directory, unless d->keep is set. */
void draft_finish(struct draft *d);
/* Append the command that opens the copy in $VISUAL, $EDITOR, or the system's editor. */
void draft_editor(struct strs *argv, const struct draft *d);
/* Make the arguments of the request that proposes the copy; the caller frees them. *out is NULL if
 * nothing has changed. Sets d->keep. Fails if the copy cannot be read or is too large. */
int draft_proposal(struct doc **out, struct draft *d, struct err *e) WARN_UNUSED;

#endif

/* A private copy of a proposal or of a file of the ops repo, for an editor. Knows neither the store
 * nor git. */
#ifndef OPSDECK_UI_CHANGE_DRAFT_H
#define OPSDECK_UI_CHANGE_DRAFT_H

#include "base/err.h"
#include "base/strs.h"
#include "ui/list/subject.h"

struct buf;
struct doc;

struct draft {
	char *path; /* the file's path in the ops repo, or the ID of the proposal */
	bool is_proposal;
	char *file; /* path of the temporary copy */
	char *base; /* the original text, to detect edits */
	bool keep;  /* true if the temporary file holds unsaved edits and must not be deleted */
};

/* Write the text of a document or proposal to a file in a new temporary directory, for editing.
 * Call draft_finish, also after an error. */
int draft_init(
	struct draft *d, const struct subject *s, const char *text, struct err *e) WARN_UNUSED;
/* The same for a file of a host. */
int draft_init_file(struct draft *d, const char *path, const char *text, struct err *e) WARN_UNUSED;
/* Free the draft and remove its temporary directory, unless d->keep protects unsaved edits. */
void draft_finish(struct draft *d);
/* Append the command that opens the draft in $VISUAL, $EDITOR, or the system's editor. */
void draft_editor(struct strs *argv, const struct draft *d);
/* Append the text as it is now, and set d->keep if it was edited or cannot be read. */
int draft_read(struct buf *text, struct draft *d, struct err *e) WARN_UNUSED;
/* Build the request that proposes the edited draft; the caller frees *out, which is NULL if nothing
 * was edited. Edits set d->keep, so the file survives. Fails if the file is unreadable or too
 * large, or if a proposal is not UTF-8. */
int draft_proposal(struct doc **out, struct draft *d, struct err *e) WARN_UNUSED;

#endif

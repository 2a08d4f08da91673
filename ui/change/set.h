/*
 * The page of a set of proposals (client/proposal_set.h): first its review, in which rows can be
 * left out, and after the approval the progress of each host. set.c has the keys, set_text.c the
 * text, and set_approve.c the dialog that approves.
 */
#ifndef OPSDECK_UI_CHANGE_SET_H
#define OPSDECK_UI_CHANGE_SET_H

#include "client/proposal_set.h"
#include "ui/app/app.h"
#include "ui/widget/text.h"

#define SET_WIDE 76 /* columns from which the frame has room for the next window */

/* A place where the cursor stops. With neither a row nor a member, it is the choice of a rollback.
 */
struct set_stop {
	size_t line, end; /* its lines in the text */
	const struct set_row *row;
	struct set_member *member;
};

struct set_page {
	struct app *app;
	struct loop_timer *timer; /* set while stored reviews are being read */
	struct strs names;	  /* as for set_add_named */
	struct proposal_set set;
	bool is_stored;	  /* true if the reviews come from the store, and cannot be approved */
	bool has_rows;	  /* true once all of the first reviews have arrived */
	bool follows;	  /* true after the approval */
	bool is_signing;  /* true while the request for a commit is open */
	bool has_swept;	  /* true once a sweep was requested for refreshed package lists */
	bool has_changed; /* true if a sweep has replaced updates, and the operator was not told yet
			   */
	size_t queued;	  /* routine updates that were approved before this review */
	bool is_fresh;	  /* true if the text reflects the set */
	struct text text;
	struct strs seen; /* lines of earlier texts that the operator need not read again */
	struct set_stop *stops;
	size_t stop_count, stop_cap, cursor;
};

/* Draw the page, whose text is built again unless it is fresh. */
void set_text_draw(struct app *a, struct set_page *p, struct draw *d, struct rect at, bool focus);
/* Call this before the set changes, since the text refers to its rows. What the operator has read
 * still counts afterwards, unless `adds` says that the set grows. */
void set_text_expire(struct set_page *p, bool adds);
/* Build the text, for the size of the screen. */
void set_text_build(struct app *a, struct set_page *p);
/* Write "12 updates on 6 hosts", for the rows that are not left out. */
void set_text_count(struct buf *out, const struct set_page *p);

/* Open the dialog that approves the set, now or for the window. */
void set_open_approval(struct app *a, struct set_page *p, bool later);

#endif

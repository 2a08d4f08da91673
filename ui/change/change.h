/*
 * The pages and dialogs from which an operator changes something: propose, review, approve, adopt,
 * silence. This directory decides what must have been read or typed before a request is sent; the
 * server decides whether the request is granted.
 *
 * Read on in review.h, then in approve.c and progress.c, which follow a review.
 */
#ifndef OPSDECK_UI_CHANGE_CHANGE_H
#define OPSDECK_UI_CHANGE_CHANGE_H

#include "ui/app/app.h"

struct doc;
struct review;

extern const struct page_class page_review, page_approve, page_adopt, page_restore, page_deploy;

/* These functions open a page, which shows any server error. Subject arguments are copied. */

/* A proposal opens as a review until it is approved, and as a progress report afterwards. */
void change_open_proposal(struct app *a, const struct subject *s);
/* Send a proposal, and open its review. Takes ownership of `proposal`. */
void change_propose(struct app *a, struct doc *proposal);
/* Replace the page with this state, which has sent a proposal, by the review. A tentative proposal
 * is withdrawn when the review is left. */
void change_show_proposed(struct app *a, void *state, const char *id, bool tentative);
/* Edit the selected proposal or document of the ops repo, and propose the result. */
void change_edit(const struct call *c);
bool change_can_edit(const struct call *c);
/* Propose the selected change again, after it has failed and was rolled back. */
void change_repeat(const struct call *c);
bool change_can_repeat(const struct snap_proposal *p);
/* Let the operator choose a snapshot and a path in a host's backups, and propose to restore it. */
void change_browse_backups(struct app *a, const char *host);
/* Send an approval, and open the progress page. Takes ownership of `args`. */
void change_approve(struct app *a, const struct subject *s, struct doc *args);

/* Open one review for several proposals, among which "updates" stands for the routine updates. */
void change_review_set(struct app *a, const struct strs *ids);
/* Show reviews that follow each other in *all, for reading only. Takes the lines of *all. */
void change_show_reviews(struct app *a, const char *name, struct review *all);
/* Take back the approvals of queued changes. */
void change_cancel(struct app *a, const struct strs *ids);

enum reason_for {
	REASON_REJECT,
	REASON_ASK,
	REASON_KEEP,
	REASON_ROLL_BACK,
	REASON_ADOPT,
	REASON_UNFREEZE,
	REASON_FREEZE,
	REASON_STOP_AUTO,
	REASON_COUNT
};

/* Open the dialog that asks for a reason and then sends the request. `s` may be NULL. */
void change_ask_reason(struct app *a, enum reason_for what, const struct subject *s);

#endif

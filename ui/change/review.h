/*
 * The review of a proposal, new commits or a host key: the exact text that an approval binds, and
 * how much of it has been on the screen. The approval dialog takes what it sends from here.
 */
#ifndef OPSDECK_UI_CHANGE_REVIEW_H
#define OPSDECK_UI_CHANGE_REVIEW_H

#include <stdbool.h>

#include "base/hash.h"
#include "model/proposal/proposal.h"
#include "model/proposal/review.h"
#include "ui/keymap/action.h"
#include "ui/page/runbook_pane.h"
#include "ui/widget/reviewtext.h"

struct app;

struct review_page {
	struct subject about;
	enum {
		REVIEW_ASKING, /* waiting for the server */
		REVIEW_SHOWN,  /* fresh from the server: can be approved */
		REVIEW_STORED, /* the last review in the store: for reading only */
		REVIEW_FAILED
	} state;
	char *why;  /* REVIEW_FAILED: the error; REVIEW_STORED: why there is no fresh review */
	char *note; /* REVIEW_STORED: why that review no longer holds; or NULL */
	struct review review;
	char shown[SHA256_HEX]; /* hash of review, computed here */
	char *plan, *reason, *runbook;
	enum action action;
	char *fingerprint; /* of a host key */
	char *confirm;	   /* ACTION_TYPED: what the operator must type */
	char *question;	   /* what approving a question, commits or a key does; NULL for a change */
	char *forbidden;   /* ACTION_FORBID: why */
	enum proposal_state at;
	bool changed; /* the proposal has left that state since */
	bool fresh;   /* text matches review */
	char unread[120];
	bool postponed; /* ask the server as soon as that is possible */
	bool tentative; /* it was proposed only to show this review */
	struct text text;
	struct reviewtext form;
	bool folds;		   /* the text leaves out unchanged lines */
	enum action_id scroll_for; /* the next draw shows what this action has brought */
	/* Side by side it is another text, so that reading it does not count for the approval. */
	bool sides;
	struct text split;
	struct runbook_pane beside;
};

/* The review on top, or below a dialog, borrowed until it is closed; NULL if there is none. */
struct review_page *review_current(struct app *a);
/* Scroll so that a frame of this size, at least 3 rows high, shows the first line that is still
 * unread, or else the first changed one. */
void review_show_first_step(struct app *a, struct review_page *r, struct draw *d, struct rect at);
/* Which lines still have to be read; NULL if none. `key` is NULL for the page keys. Borrowed. */
const char *review_unread(struct review_page *r, const char *key);
/* Draw the change without the runbook. */
void review_draw_change(
	struct app *a, struct review_page *r, struct draw *d, struct rect at, bool focus);

#endif

/*
 * The review of a proposal, new commits or a host key: the exact text that an approval binds, and
 * how much of that text has been on the screen. The approval dialog builds its request from this
 * data.
 */
#ifndef OPSDECK_UI_CHANGE_REVIEW_H
#define OPSDECK_UI_CHANGE_REVIEW_H

#include "base/hash.h"
#include "model/proposal/proposal.h"
#include "model/proposal/review.h"
#include "ui/keymap/action.h"
#include "ui/page/runbook_pane.h"
#include "ui/widget/reviewtext.h"

struct app;
struct doc;

struct review_page {
	struct subject about;
	enum {
		REVIEW_ASKING, /* waiting for the server to send the review */
		REVIEW_SHOWN,  /* the server sent a current review, which can be approved */
		REVIEW_STORED, /* the last review in the store: for reading only */
		REVIEW_FAILED
	} state;
	char *why;  /* why no current review is available */
	char *note; /* why the stored review is obsolete, or NULL */
	struct review review;
	char shown[SHA256_HEX]; /* hash of `review`, computed by the client */
	char *plan, *reason, *runbook;
	enum action action;
	char *fingerprint;  /* fingerprint of the host key under review */
	char *confirm;	    /* the word that the operator must type to approve, if required */
	char *question;	    /* what approval does, such as "trust this key"; NULL for a change */
	char *forbidden;    /* why the policy forbids the change, if it does */
	struct doc *window; /* the next maintenance window, or NULL if the change cannot wait */
	char *when;	    /* that window as text, or else why there is none */
	bool later;	    /* true if the approval dialog was opened to schedule the change */
	enum proposal_state at;
	bool changed; /* true if the proposal's state changed after the review was fetched */
	bool fresh;   /* true if the displayed text reflects the current review */
	char unread[120];
	bool postponed;	  /* true if the review must be requested once the server is connected */
	bool tentative;	  /* true if proposed from a menu: leaving withdraws the proposal */
	char reverts[24]; /* the change that the key U has just proposed to revert; may be empty */
	struct text text;
	struct reviewtext form;
	bool folds;		   /* true if the displayed diff omits unchanged lines */
	enum action_id scroll_for; /* the user action after which the next draw must scroll */
	/* Show old and new side by side. Lines seen in this view do not count as read. */
	bool sides;
	struct text split;
	struct runbook_pane beside;
};

/* The current review page, even under a dialog, or NULL. Valid until that page is closed. */
struct review_page *review_current(struct app *a);
/* Scroll so that a frame of this size, at least 3 rows high, shows the first line that is still
 * unread, or else the first changed line. */
void review_show_first_step(struct app *a, struct review_page *r, struct draw *d, struct rect at);
/* Return a hint (borrowed) that tells the user which lines of the review are unread, and to scroll
 * with `key` (NULL: the page keys). Return NULL if everything has been read. */
const char *review_unread(struct review_page *r, const char *key);
/* Draw the change without the runbook. */
void review_draw_change(
	struct app *a, struct review_page *r, struct draw *d, struct rect at, bool focus);

#endif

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
		REVIEW_SHOWN,  /* the server sent a current review, which can be approved */
		REVIEW_STORED, /* the last review in the store: for reading only */
		REVIEW_FAILED
	} state;
	char *why;  /* REVIEW_FAILED: the error; REVIEW_STORED: why there is no fresh review */
	char *note; /* REVIEW_STORED: why the stored review is obsolete; or NULL */
	struct review review;
	char shown[SHA256_HEX]; /* hash of `review`, computed by the client */
	char *plan, *reason, *runbook;
	enum action action;
	char *fingerprint; /* fingerprint of the host key under review */
	char *confirm;	   /* ACTION_TYPED: what the operator must type */
	char *question;	   /* what approval does, such as "trust this key"; NULL for a change */
	char *forbidden;   /* ACTION_FORBID: why the policy forbids the change */
	enum proposal_state at;
	bool changed; /* the proposal's state has changed since the review was fetched */
	bool fresh;   /* the displayed text reflects the current review */
	char unread[120];
	bool postponed; /* request the review as soon as the server is available */
	bool tentative; /* proposed from a menu: leaving the review withdraws it */
	struct text text;
	struct reviewtext form;
	bool folds;		   /* the text leaves out unchanged lines */
	enum action_id scroll_for; /* the user action after which the next draw must scroll */
	/* Show old and new side by side. Lines seen in this view do not count as read. */
	bool sides;
	struct text split;
	struct runbook_pane beside;
};

/* The current review page, even under a dialog, or NULL. Valid until that page is closed. */
struct review_page *review_current(struct app *a);
/* Scroll so that a frame of this size, at least 3 rows high, shows the first line that is still
 * unread, or else the first changed one. */
void review_show_first_step(struct app *a, struct review_page *r, struct draw *d, struct rect at);
/* A borrowed hint that names the unread lines and `key` (NULL: page keys); NULL if all is read. */
const char *review_unread(struct review_page *r, const char *key);
/* Draw the change without the runbook. */
void review_draw_change(
	struct app *a, struct review_page *r, struct draw *d, struct rect at, bool focus);

#endif

/* The fields with which an operator approves what is shown above them: a reason and a confirmation.
 */
#ifndef OPSDECK_UI_CHANGE_APPROVAL_FORM_H
#define OPSDECK_UI_CHANGE_APPROVAL_FORM_H

#include "ui/app/app.h"

/* This must be the first member of a dialog's state, which the callbacks below receive. */
struct approval_form {
	char *action;	  /* what the approval does, such as "approve plan 1234abcd" */
	char *confirm;	  /* the word to type as confirmation; NULL or "" if none is needed */
	bool is_question; /* true if no reason is asked for */
	bool can_take;	  /* true if there is a proposer's reason to take */
	bool taken;	  /* true if the reason was copied from the proposal */
	bool confirming;  /* true if the cursor is in the confirmation field */
	struct field why, typed;
};

void approval_form_finish(struct approval_form *f);
/* Return the number of rows that the form takes in a page of this size. */
int approval_form_rows(const struct approval_form *f, struct rect page);
/* Draw the form. An `alarm` that is not NULL takes the place of the confirmation. */
void approval_form_draw(
	struct app *a, struct approval_form *f, struct draw *d, struct rect at, const char *alarm);
/* Return what the operator still has to fill in (static), or NULL. */
const char *approval_form_obstacle(const struct approval_form *f);

void approval_form_key(struct app *a, void *state, int32_t key);
void approval_form_paste(struct app *a, void *state, const char *text, size_t n);
void approval_form_next_field(const struct call *c);

#endif

/*
 * A page of the cockpit is one constant of functions. The app keeps the open pages on a stack and
 * calls the one on top.
 */
#ifndef OPSDECK_UI_APP_PAGE_CLASS_H
#define OPSDECK_UI_APP_PAGE_CLASS_H

#include <stdbool.h>
#include <stdint.h>

#include "ui/app/handler.h"
#include "ui/list/list.h"
#include "ui/widget/widget.h"

struct app;
struct buf;
struct field;

/* Every function may be NULL, except close and draw. */
struct page_class {
	const char *name;  /* also its word in the breadcrumbs, unless crumb is set */
	unsigned contexts; /* actions that work here; dialogs: IN_DIALOG, others get IN_ANY too */
	const struct page_action *actions; /* ends with {0}; may be NULL */
	bool acts_on_subject; /* actions apply to what it was opened with, not to a row */
	bool can_reopen;      /* opening it changes nothing, so the trail may lead back to it */
	size_t size;	      /* of its state, which the app allocates, zeroes and frees */
	/* The strings of the subject last until the page closes. */
	void (*open)(struct app *a, void *state, const struct subject *subject);
	void (*close)(void *state);
	void (*draw)(struct app *a, void *state, struct draw *d, struct rect at);
	/* For dialogs: the field that takes pasted text, and keys that are bound to no action. */
	struct field *(*field)(void *state);
	/* For a dialog that decides by itself what to do with those. */
	void (*key)(struct app *a, void *state, int32_t key);
	void (*paste)(struct app *a, void *state, const char *text, size_t n);
	/* Take over a new snapshot, size or filter. */
	void (*refresh)(struct app *a, void *state);
	/* The list with the cursor. */
	struct list *(*list)(void *state);
	/* The filter that `/` edits, for pages without a list. */
	struct filter *(*filter)(void *state);
	/* Give the focus to the list that was drawn at this cell. */
	void (*focus)(void *state, int x, int y);
	void (*crumb)(void *state, struct buf *out);
	/* Write the line below the page: what to do next. By default, the status of the selected
	 * row. */
	void (*status)(struct app *a, void *state, struct buf *out);
	/* Return the word for an action in the footer instead of `usual`; NULL leaves it out. */
	const char *(*hint)(void *state, enum action_id action, const char *usual);
};

#endif

/*
 * Each type of page is a constant table of callbacks. The app keeps the open pages on a stack and
 * calls the top page's callbacks.
 */
#ifndef OPSDECK_UI_APP_PAGE_CLASS_H
#define OPSDECK_UI_APP_PAGE_CLASS_H

#include <stdint.h>

#include "ui/app/handler.h"
#include "ui/list/list.h"
#include "ui/widget/widget.h"

struct app;
struct buf;
struct field;

/* A type of page. Every callback may be NULL, except close and draw. */
struct page_class {
	const char *name;  /* the page's default name in the breadcrumbs */
	unsigned contexts; /* IN_* bits that decide which keys work; non-dialogs also get IN_ANY */
	const struct page_action *actions; /* page-specific handlers, ending with {0}; or NULL */
	bool acts_on_subject; /* true if actions target what the page shows, not a row */
	bool can_reopen; /* true if opening the page has no side effects, so "back" may reopen it */
	bool takes_all_keys; /* true to get Ctrl-C, and to close any prompt or menu */
	size_t size;	     /* size of the page's state, which the app allocates and zeroes */
	/* Initialize the page's state. The strings of `subject` last until the page closes. */
	void (*open)(struct app *a, void *state, const struct subject *subject);
	void (*close)(void *state);
	void (*draw)(struct app *a, void *state, struct draw *d, struct rect at);
	/* For dialogs: the field that takes pasted text, and keys that are bound to no action. */
	struct field *(*field)(void *state);
	/* For dialogs that handle unbound keys and pasted text themselves. */
	void (*key)(struct app *a, void *state, int32_t key);
	void (*paste)(struct app *a, void *state, const char *text, size_t n);
	/* Called when the snapshot, the screen size or the filter has changed. */
	void (*refresh)(struct app *a, void *state);
	/* Return the page's list that has the keyboard focus. */
	struct list *(*list)(void *state);
	/* The filter that `/` edits, for pages without a list. */
	struct filter *(*filter)(void *state);
	/* Give the focus to the list at screen position (x, y). */
	void (*focus)(void *state, int x, int y);
	void (*crumb)(void *state, struct buf *out);
	/* Write the line below the page: what to do next. By default, the status of the selected
	 * row. */
	void (*status)(struct app *a, void *state, struct buf *out);
	/* Return an action's footer label (by default `usual`), or NULL to show no label. */
	const char *(*hint)(void *state, enum action_id action, const char *usual);
};

#endif

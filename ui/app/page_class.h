/*
 * A page of the cockpit: one constant of functions, defined in page_*.c. The app keeps the open
 * pages on a stack and calls the one on top.
 */
#ifndef OPSDECK_UI_APP_PAGE_CLASS_H
#define OPSDECK_UI_APP_PAGE_CLASS_H

#include <stdbool.h>
#include <stdint.h>

#include "ui/keymap/action.h"
#include "ui/widget/widget.h"
#include "ui/list/list.h"

struct app;
struct buf;

/* Every function may be NULL, except open, close and draw. */
struct page_class {
	const char *name;  /* also its word in the breadcrumbs, unless crumb is set */
	unsigned contexts; /* actions that work here; dialogs: IN_DIALOG, others get IN_ANY too */
	/* Return the page's state. The subject is borrowed for the call. */
	void *(*open)(struct app *a, const struct subject *subject);
	void (*close)(void *state);
	void (*draw)(struct app *a, void *state, struct draw *d, struct rect at);
	/* Handle an action; return false to leave it to the app. */
	bool (*act)(struct app *a, void *state, enum action_id action);
	/* Whether the action would do anything now; decides which keys the footer shows. */
	bool (*offers)(void *state, enum action_id action);
	/* Handle a key that is bound to no action, and pasted text: for dialogs. */
	bool (*key)(struct app *a, void *state, int32_t key);
	void (*paste)(struct app *a, void *state, const char *text, size_t n);
	/* Take over a new snapshot, size or filter. */
	void (*refresh)(struct app *a, void *state);
	/* The list with the cursor. */
	struct list *(*list)(void *state);
	/* The filter that `/` edits, for pages without a list. */
	struct filter *(*filter)(void *state);
	/* Give the focus to the list that was drawn at this cell. */
	void (*focus)(void *state, int x, int y);
	/* What a page without a list is about; may return NULL. */
	const struct subject *(*subject)(void *state);
	void (*crumb)(void *state, struct buf *out);
	/* Write the line below the page: what to do next. By default, the status of the selected
	 * row. */
	void (*status)(struct app *a, void *state, struct buf *out);
};

extern const struct page_class page_home, page_list, page_finding, page_diff, page_look, page_doc,
	page_runbook, page_raw, page_review, page_approve, page_reason, page_progress, page_commit,
	page_incoming, page_adopt, page_alike, page_put_back, page_undo, page_edit, page_help;
/* subject.kind is the action's name. `hosts` has one target a line, as its request names them;
 * `name` is the item to waive, or the id of the silence to end. */
extern const struct page_class page_silence;

#endif

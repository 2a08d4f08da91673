/*
 * What an action does, and when it is offered. The row of an action (ui/keymap/action.h) names a
 * constant that any file may define. A page may have a row of its own for the action.
 */
#ifndef OPSDECK_UI_APP_HANDLER_H
#define OPSDECK_UI_APP_HANDLER_H

#include <stdbool.h>

#include "model/snapshot.h"
#include "ui/keymap/action.h"
#include "ui/list/subject.h"

struct app;

/* An action, and what it would apply to. Everything in it is borrowed. */
struct call {
	struct app *app;
	enum action_id action;
	void *state;		       /* of the page on top */
	struct subject subject;	       /* what the cursor is on, or the page is about */
	struct subject narrowed;       /* the same, but a host stands for its worst finding */
	const struct finding *finding; /* that finding, or NULL */
	const struct snap_proposal *proposal; /* of the subject, or NULL */
};

struct handler {
	void (*run)(const struct call *c);
	/* Whether it would do anything now: the footer shows only such keys. NULL: always. */
	bool (*offered)(const struct call *c);
	/* The error for a key that is not offered. NULL: run it anyway. */
	const char *refusal;
	/* Its word in the footer, if that depends on what is selected. */
	const char *(*hint)(const struct call *c);
};

#define X(id, name, keys, contexts, access, handler_, ...) extern const struct handler handler_;
ACTIONS(X)
#undef X

/* How a page handles an action. */
struct page_action {
	enum action_id action;
	void (*run)(const struct call *c);     /* replaces the handler's, unless it is NULL */
	bool (*offered)(const struct call *c); /* in addition to the handler's; may be NULL */
};

#endif

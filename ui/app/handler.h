/*
 * Each entry of the action table (ui/keymap/action.h) names a handler, which any file may define. A
 * page can override the handler with a page_action.
 */
#ifndef OPSDECK_UI_APP_HANDLER_H
#define OPSDECK_UI_APP_HANDLER_H

#include "model/snapshot.h"
#include "ui/keymap/action.h"
#include "ui/list/subject.h"

struct app;

/* A user action and the action's target. All pointers are borrowed. */
struct call {
	struct app *app;
	enum action_id action;
	void *state;		 /* the state of the top page */
	struct subject subject;	 /* what the selected row, or else the page, is about */
	struct subject narrowed; /* the selection, with a host replaced by its worst finding */
	const struct finding *finding;	      /* the selected (or host's worst) finding, or NULL */
	const struct snap_proposal *proposal; /* the selected proposal, or NULL */
};

struct handler {
	void (*run)(const struct call *c);
	/* True if the action applies now and belongs in the footer. If NULL, always true. */
	bool (*offered)(const struct call *c);
	/* The error to show if the action does not apply now. NULL: run the action anyway. */
	const char *refusal;
	/* The action's label in the footer, if that depends on the selection. */
	const char *(*hint)(const struct call *c);
};

#define X(id, name, keys, contexts, access, handler_, ...) extern const struct handler handler_;
ACTIONS(X)
#undef X

/* How a page handles an action. */
struct page_action {
	enum action_id action;
	void (*run)(const struct call *c);     /* replaces the default handler; may be NULL */
	bool (*offered)(const struct call *c); /* extra condition for the action, or NULL */
};

#endif

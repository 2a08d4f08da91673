/* Decides which actions are available, and dispatches each to its handler (handler.h). */
#ifndef OPSDECK_UI_APP_DISPATCH_H
#define OPSDECK_UI_APP_DISPATCH_H

#include "ui/app/app.h"

/* Run an action on the page on top, or show why that is forbidden. */
void app_act(struct app *a, enum action_id action);
/* Return the IN_* bits of the top page and the selected row, which decide what keys apply. */
unsigned app_contexts(struct app *a);
/* Why the action is forbidden now, as a constant string; NULL if it is allowed. */
const char *app_forbidden(struct app *a, enum action_id action);
/* True if the action would do anything to what is selected. */
bool app_offers(struct app *a, enum action_id action);
/* The word for the action in the footer; a constant. */
const char *app_hint(struct app *a, enum action_id action);

#endif

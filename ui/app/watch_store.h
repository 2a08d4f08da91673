/* Keeps the reader and the snapshot of the app up to date with the store. */
#ifndef OPSDECK_UI_APP_WATCH_STORE_H
#define OPSDECK_UI_APP_WATCH_STORE_H

#include "ui/app/app.h"

/* Create a->watch, read the store and watch it for changes. The app shows any error. */
void watch_init(struct app *a);
/* Free a->watch and close the store. */
void watch_finish(struct app *a);
/* Read the store now, and start watching the store's directory if it has only just appeared. */
void watch_resume(struct app *a);
/* Reload the snapshot: immediately, or after a short delay in a large fleet. */
void watch_reload_soon(struct app *a);
/* Pause or resume the screen's clock and reloads. Any request to the server ends the pause. */
void watch_pause(struct app *a, bool on);
/* True if a change of the store would be noticed without a server. */
bool watch_is_active(const struct app *a);
/* Return the reason why the store could not be opened; the string is borrowed. */
const char *watch_problem(const struct app *a);

#endif

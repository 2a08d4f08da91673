/* Back and forward through the views that were visited. */
#ifndef OPSDECK_UI_APP_TRAIL_H
#define OPSDECK_UI_APP_TRAIL_H

#include "ui/app/app.h"

struct trail *trail_new(void);
void trail_free(struct trail *t);
/* Record the top page in the back/forward history. Call this before each action. */
void trail_note(struct app *a);

#endif

/* Scrolling, filtering, sorting, searching and closing the top page's list or text. */
#ifndef OPSDECK_UI_APP_VIEW_H
#define OPSDECK_UI_APP_VIEW_H

#include "ui/app/app.h"

/* The filter or search that `/` edits here, which the page owns; or NULL. */
struct filter *app_filter(struct app *a);
/* Set and apply the top page's filter. A bad pattern shows an error and returns false. */
bool app_set_filter(struct app *a, const char *text);
/* Remove the marks, or else the filter; false if there is neither. */
bool app_clear_view(struct app *a);

#endif

/*
 * A review as styled text.
 */
#ifndef OPSDECK_UI_WIDGET_REVIEWTEXT_H
#define OPSDECK_UI_WIDGET_REVIEWTEXT_H

#include <stdbool.h>

struct text;
struct view;

/* Append every line, and mark the last as the end. `sides` puts old and new side by side. */
void reviewtext_add(struct text *t, const struct view *v, bool sides);

#endif

/*
 * A review as styled text.
 */
#ifndef OPSDECK_UI_WIDGET_REVIEWTEXT_H
#define OPSDECK_UI_WIDGET_REVIEWTEXT_H

#include <stdbool.h>

struct text;
struct review;

/* Append every line, and mark the last as the end. `sides` puts old and new side by side. */
void reviewtext_add(struct text *t, const struct review *v, bool sides);

#endif

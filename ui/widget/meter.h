/* Meters, and strips with one cell for each period of time. Both are text, drawn in colours. */
#ifndef OPSDECK_UI_WIDGET_METER_H
#define OPSDECK_UI_WIDGET_METER_H

#include "ui/term/canvas.h"

#define METER_CELLS 5

struct buf;

/* Append a meter for a ratio from 0 to 1. It is thin, so that neighbouring rows stay apart. */
void meter_text(struct buf *out, double ratio);
/* Draw a text that has meters. Their filled part gets the role `filled`, and words `role`. */
void meter_draw(
	struct canvas *c, struct rect at, enum role_id role, enum role_id filled, const char *text);
/* Draw a strip such as "··■■x■". */
void strip_draw(struct canvas *c, struct rect at, bool dim, const char *text);

#endif

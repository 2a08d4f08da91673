/* The graph of a metric, with its axes, limits, forecast and events. */
#ifndef OPSDECK_UI_WIDGET_PLOT_H
#define OPSDECK_UI_WIDGET_PLOT_H

#include "model/finding/forecast.h"
#include "ui/term/canvas.h"

/* A horizontal line for a limit, or an event on the time axis. */
struct plot_mark {
	double at; /* a limit's value in the metric's unit, or an event's epoch seconds */
	enum role_id role;
	char label[40];
};

struct plot {
	const struct series *series;
	struct forecast forecast;
	int64_t now_s, span_s; /* the graph covers the span_s seconds before now_s */
	const struct plot_mark *levels, *events;
	size_t level_count, event_count;
	int cursor; /* the cursor's column, counting left from 1 at the present; 0 if none */
	/* The members below are set by plot_draw. */
	int past_columns;
	int64_t cursor_s;
};

/* Draw the graph. The y axis starts at 0, and reaches 100% for a ratio. A forecast takes the right
 * quarter of the width. */
void plot_draw(struct plot *p, struct canvas *c, struct rect at);

#endif

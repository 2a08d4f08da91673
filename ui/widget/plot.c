#include "config.h"

#include "ui/widget/plot.h"

#include <math.h>
#include <stdlib.h>
#include <time.h>

#include "base/buf.h"
#include "base/mem.h"
#include "model/table.h"

#define AXIS_W 7
#define TICK_EVERY 14 /* columns between labels of the time axis */
#define DOTS_X 2      /* number of dot columns in a braille character */
#define DOTS_Y 4

struct grid {
	struct rect at;
	double low, high;
	double from_s, column_s; /* time at the left edge, and seconds per column */
	unsigned char *dots;	 /* for each cell, the bits of its braille pattern */
};

/* Find a series' lowest and highest value in the time range [from, to). False without data. */
static bool range_of(const struct series *s, double from, double to, double *low, double *high)
{
	*low = *high = NAN;
	if (!s->point_count || to <= (double)s->points[0].at_s || from > (double)s->seen_s)
		return false;
	*low = *high = series_at(s, (int64_t)from);
	for (size_t i = 0; i < s->point_count; i++)
		if ((double)s->points[i].at_s >= from && (double)s->points[i].at_s < to) {
			*low = fmin(*low, s->points[i].low);
			*high = fmax(*high, s->points[i].high);
		}
	return isfinite(*low) && isfinite(*high);
}

/* Round up the axis maximum so that its quarters are round numbers in the metric's unit. */
static double round_up(double v, const char *unit)
{
	double base = 1, step;

	while (str_eq(unit, "bytes") && v / base >= 1024)
		base *= 1024;
	if (str_eq(unit, "seconds"))
		base = v > 4 * 86400 ? 86400 : v > 4 * 3600 ? 3600 : v > 240 ? 60 : 1;
	if (!(v > 0))
		return 0;
	step = pow(10, floor(log10(v / base / 4)));
	return ceil(v / base / 4 / step - 1e-9) * step * 4 * base;
}

static void set_scale(struct grid *g, const struct plot *p)
{
	const struct series *s = p->series;
	double low, high;

	range_of(s, g->from_s, (double)p->now_s + 1, &low, &high);
	high = fmax(fmax(high, s->full), str_eq(s->unit, "ratio"));
	for (size_t i = 0; i < p->level_count; i++)
		high = fmax(high, p->levels[i].at);
	g->low = 0 - round_up(fmin(-low, 1e30), s->unit) * (low < 0);
	g->high = high == s->full || high == 1 ? high : round_up(fmin(high, 1e30), s->unit);
	if (g->high <= g->low)
		g->high = g->low + 1;
}

/*
 * Map a value to a row of braille dots, counted from the top. The scale runs from the middle of the
 * first text row to the middle of the last, to line up with the axis labels.
 */
static int dot_row(const struct grid *g, double value)
{
	double share = fmin(fmax((g->high - value) / (g->high - g->low), 0), 1);

	return (int)lround(1.5 + share * (g->at.h - 1) * DOTS_Y - 1e-9);
}

static void set_dot(struct grid *g, int x, int y)
{
	static const unsigned char bits[DOTS_Y][DOTS_X] = {{1, 8}, {2, 16}, {4, 32}, {64, 128}};

	g->dots[y / DOTS_Y * g->at.w + x / DOTS_X] |= bits[y % DOTS_Y][x % DOTS_X];
}

static void flush_dots(struct grid *g, struct canvas *c, enum role_id role)
{
	const char *ascii = role == AS_DIM ? "." : "*";

	for (int i = 0; i < g->at.w * g->at.h; i++) {
		const char braille[] = {'\xe2', (char)(0xa0 | g->dots[i] >> 6),
			(char)(0x80 | (g->dots[i] & 63)), 0};

		if (g->dots[i])
			canvas_repeat(c, g->at.x + i % g->at.w, g->at.y + i / g->at.w, 1, role,
				c->ascii ? ascii : braille);
		g->dots[i] = 0;
	}
}

static void draw_values(struct grid *g, const struct plot *p, struct canvas *c)
{
	const struct series *s = p->series;
	double step = g->column_s / DOTS_X, last = series_at(s, s->seen_s), low, high;

	for (int x = p->past_columns * DOTS_X; x < g->at.w * DOTS_X; x += 2) {
		double ahead = g->from_s + x * step - (double)s->seen_s;

		if (ahead <= p->forecast.seconds && isfinite(last))
			set_dot(g, x,
				dot_row(g, last + (s->full - last) * ahead / p->forecast.seconds));
	}
	flush_dots(g, c, AS_DIM);
	for (int x = 0; x < p->past_columns * DOTS_X; x++)
		if (range_of(s, g->from_s + x * step, g->from_s + (x + 1) * step + 1, &low, &high))
			for (int y = dot_row(g, high); y <= dot_row(g, low); y++)
				set_dot(g, x, y);
	flush_dots(g, c, AS_KEY);
}

static void draw_levels(const struct grid *g, const struct plot *p, struct canvas *c)
{
	int quarters = g->at.h > 8 ? 4 : 1;
	enum column_unit unit = UNIT_NUMBER;

	column_unit_parse(p->series->unit, &unit);
	for (int y = 0; y < g->at.h; y++)
		canvas_repeat(c, g->at.x - 1, g->at.y + y, 1, AS_FRAME, "│");
	for (int i = 0; i <= quarters; i++) {
		struct value v = {.number = g->low + (g->high - g->low) * i / quarters};
		int y = g->at.y + dot_row(g, v.number) / DOTS_Y;
		CLEANUP(buf_finish) struct buf label = {0};

		table_format(&label, v.number ? unit : UNIT_NUMBER, &v, 0);
		canvas_right(c, g->at.x - AXIS_W, y, g->at.x - 1, AS_DIM, buf_str(&label));
		canvas_repeat(c, g->at.x - 1, y, 1, AS_FRAME, "┤");
	}
	for (const struct plot_mark *m = p->levels; m && m < p->levels + p->level_count; m++) {
		int y = g->at.y + dot_row(g, m->at) / DOTS_Y;

		canvas_repeat(c, g->at.x, y, g->at.w, m->role, "╌");
		canvas_text(c, g->at.x + 1, y, g->at.x + g->at.w, m->role, m->label);
	}
}

static size_t format_tick(char label[static 16], const struct tm *tm, int64_t span_s)
{
	if (span_s <= 86400)
		return strftime(label, 16, "%H:%M", tm);
	return strftime(label, 16, span_s < 365 * 86400 ? "%b %d" : "%b %Y", tm);
}

static void draw_times(const struct grid *g, const struct plot *p, struct canvas *c)
{
	int y = g->at.y + g->at.h, limit = g->at.x + g->at.w;

	canvas_repeat(c, g->at.x - 1, y, 1, AS_FRAME, "╰");
	canvas_repeat(c, g->at.x, y, g->at.w, AS_FRAME, "─");
	canvas_right(c, g->at.x, y + 1, g->at.x + p->past_columns, AS_DIM, "now");
	for (int x = 0; x + 8 < g->at.w; x += TICK_EVERY) {
		time_t at = (time_t)(g->from_s + x * g->column_s);
		char label[16];
		struct tm tm;

		if (x + 12 > p->past_columns && x <= p->past_columns)
			continue;
		canvas_repeat(c, g->at.x + x, y, 1, AS_FRAME, "┬");
		if (localtime_r(&at, &tm) && format_tick(label, &tm, p->span_s))
			canvas_text(c, g->at.x + x, y + 1, limit, AS_DIM, label);
	}
	for (const struct plot_mark *m = p->events; m && m < p->events + p->event_count; m++)
		if (m->at >= g->from_s)
			canvas_text(c,
				g->at.x + (int)fmin((m->at - g->from_s) / g->column_s,
						  p->past_columns - 1),
				y, limit, m->role, m->label);
}

void plot_draw(struct plot *p, struct canvas *c, struct rect at)
{
	struct grid g = {.at = {at.x + AXIS_W, at.y, at.w - AXIS_W - 1, at.h - 2}};

	if (g.at.w < 8 || g.at.h < 2)
		return;
	p->past_columns = p->forecast.type == FORECAST_FULL ? g.at.w * 3 / 4 : g.at.w;
	g.from_s = (double)(p->now_s - p->span_s);
	g.column_s = (double)p->span_s / p->past_columns;
	g.dots = xcalloc((size_t)(g.at.w * g.at.h), 1);
	set_scale(&g, p);
	draw_levels(&g, p, c);
	if (p->cursor > p->past_columns)
		p->cursor = p->past_columns;
	p->cursor_s = p->now_s - (int64_t)((p->cursor - 1) * g.column_s);
	for (int y = 0; p->cursor && y < g.at.h; y++)
		canvas_repeat(
			c, g.at.x + p->past_columns - p->cursor, g.at.y + y, 1, AS_STRONG, "│");
	draw_values(&g, p, c);
	draw_times(&g, p, c);
	free(g.dots);
}

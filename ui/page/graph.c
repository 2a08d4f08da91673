/* The graphs of a host's or a finding's metrics, one at a time. */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/check/limits.h"
#include "store/read.h"
#include "ui/app/selection.h"
#include "ui/widget/plot.h"

#define DAY 86400

static const struct {
	const char *name;
	int64_t seconds;
} ranges[] = {{"6h", DAY / 4}, {"1d", DAY}, {"2w", 14 * DAY}, {"3m", 91 * DAY}, {"2y", 730 * DAY}};
#define RANGE_COUNT (sizeof ranges / sizeof *ranges)
#define RANGE_DEFAULT 2

struct plot_marks {
	struct plot_mark *v;
	size_t n, cap;
};

/* The state of a graph page, which plots the metric about.name of the check about.check. */
struct graph_page {
	struct subject about;
	size_t range;
	struct series *all; /* the series of all metrics of the check */
	size_t count;
	struct plot_marks levels, events;
	struct plot plot;
	int64_t read_ms;   /* the finding's timestamp when the graph's data was loaded */
	char accepted[72]; /* the commit from which the graph's warn and crit limits were read */
};

/* ---- choosing a metric ---- */

struct figure {
	const struct finding *finding;
	const struct metric *metric;
};

/* The metrics of a host, or of one of its checks, ending with {0}. Caller frees. */
static struct figure *figures_of(const struct snapshot *s, const char *host, const char *check)
{
	const struct snap_host *h = snapshot_host(s, host);
	struct figure *all = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = 0; h && i < h->finding_count; i++) {
		const struct finding *f = &s->findings[h->first_finding + i];

		for (size_t k = 0; (!check || str_eq(check, f->check)) && k < f->metric_count; k++)
			*ARR_ADD(all, n, cap) = (struct figure){f, &f->metrics[k]};
	}
	*ARR_ADD(all, n, cap) = (struct figure){0};
	return all;
}

/* True if a metric, which is called "NAME" or "NAME ITEM", has this NAME. */
static bool is_named(const char *metric, const char *name)
{
	return str_starts(metric, name) && strcspn(metric, " ") == strlen(name);
}

/* Rank a metric to choose which graph opens. In order of weight: the row names it, it belongs to
 * the selected item, the list is sorted by the metric, the finding is a problem, the value is a
 * high percentage. */
static double score_metric(const struct figure *f, const struct call *c)
{
	const struct metric *m = f->metric;
	const char *item = strchr(m->name, ' ');
	const struct list *l = app_list(c->app);

	return 32 * str_eq(m->name, c->subject.name) +
	       16 * (item && str_eq(item + 1, c->subject.item)) +
	       8 * (l && is_named(m->name, l->order.column)) +
	       4 * (f->finding == c->finding && f->finding->state != FINDING_OK) +
	       (str_eq(m->unit, "ratio") ? 1 + fmin(fmax(m->value, 0), 1) : 0);
}

/* ---- reading series, limits and events ---- */

static void add_mark(
	struct plot_marks *to, double at, enum role_id role, const char *sign, const char *text)
{
	struct plot_mark *m = ARR_ADD(to->v, to->n, to->cap);

	*m = (struct plot_mark){.at = at, .role = role};
	snprintf(m->label, sizeof m->label, "%s%s", sign, text);
}

static void read_levels(struct app *a, struct graph_page *p)
{
	CLEANUP(check_limits_finish) struct check_limits limits = {0};

	p->levels.n = 0;
	app_limits(a, &limits, p->about.host, p->about.check);
	for (const struct check_limit *l = limits.v; l && l < limits.v + limits.n; l++) {
		bool warns = strstr(l->name, "warn");
		CLEANUP_FREE char *text = xasprintf("%s at %g%s ",
			warns			  ? "warning"
			: strstr(l->name, "crit") ? "critical"
						  : "limit",
			l->value, str_eq(l->unit, "percent") ? "%" : "");

		if (l->metric && is_named(p->about.name, l->metric) && l->value > 0)
			add_mark(&p->levels, l->in_metric, warns ? AS_WARN : AS_CRIT, " ", text);
	}
}

/* Load the events to mark on the graph: the finding's state changes, and changes to the host. */
static void read_events(struct app *a, struct graph_page *p)
{
	struct applied_change *changes;
	struct transition *t;
	size_t n;

	p->events.n = 0;
	if (!reader_applied(a->reader, app_now(a) - ranges[RANGE_COUNT - 1].seconds * 1000,
		    &changes, &n, NULL)) {
		for (size_t i = 0; i < n; i++)
			if (strs_has(&changes[i].hosts, p->about.host))
				add_mark(&p->events, (double)changes[i].at_ms / 1000, AS_STRONG,
					"◆", changes[i].id);
		applied_changes_free(changes, n);
	}
	if (reader_transitions(a->reader, p->about.host, p->about.check, SIZE_MAX, &t, &n, NULL))
		return;
	for (size_t i = n; i-- > 0;)
		add_mark(&p->events, (double)t[i].at_ms / 1000, state_role(t[i].to),
			finding_state_sign(t[i].to, false), "");
	transitions_free(t, n);
}

static void read_series(struct app *a, struct graph_page *p)
{
	series_list_free(TAKE(p->all), p->count);
	p->count = 0;
	p->plot.series = NULL;
	if (!a->reader ||
		reader_series(a->reader, p->about.host, p->about.check, &p->all, &p->count, NULL))
		return;
	for (size_t i = 0; i < p->count; i++)
		if (str_eq(p->all[i].name, p->about.name))
			p->plot.series = &p->all[i];
	if (p->plot.series)
		p->plot.forecast = forecast_of(p->plot.series);
	read_events(a, p);
}

static void refresh(struct app *a, void *state)
{
	struct graph_page *p = state;
	const struct finding *f = app_finding(a, &p->about);
	const char *accepted = a->snap->accepted ? a->snap->accepted : "none";

	if (!str_eq(accepted, p->accepted))
		read_levels(a, p);
	if (!f || f->at_ms != p->read_ms)
		read_series(a, p);
	snprintf(p->accepted, sizeof p->accepted, "%s", accepted);
	p->read_ms = f ? f->at_ms : 0;
}

static void open_page(struct app *a, void *state, const struct subject *s)
{
	struct graph_page *p = state;
	const struct series *series;

	*p = (struct graph_page){.about = *s, .range = RANGE_DEFAULT, .read_ms = -1};
	refresh(a, p);
	series = p->plot.series;
	while (p->range && series && series->point_count &&
		app_now(a) / 1000 - series->points[0].at_s < ranges[p->range - 1].seconds)
		p->range--;
}

static void close_page(void *state)
{
	struct graph_page *p = state;

	series_list_free(p->all, p->count);
	free(p->levels.v);
	free(p->events.v);
}

/* ---- the page ---- */

/* Explain, on the frame's lower edge, the marks that the graph has. */
static void draw_legend(const struct plot *p, struct canvas *c, struct rect at)
{
	CLEANUP(buf_finish) struct buf text = {0};
	bool has_change = false, has_state = false;

	for (size_t i = 0; i < p->event_count; i++)
		if (p->events[i].at >= (double)(p->now_s - p->span_s))
			*(p->events[i].role == AS_STRONG ? &has_change : &has_state) = true;
	buf_adds(&text, has_state ? " ▲ ✖ ● the check's state changed " : "");
	buf_adds(&text, has_change ? " ◆ a change " : "");
	buf_adds(&text, p->forecast.type == FORECAST_FULL ? " after now: the forecast " : "");
	canvas_fit(c, at.x + 1, at.y + at.h, at.x + at.w, AS_DIM, buf_str(&text));
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct graph_page *p = state;
	CLEANUP_FREE char *title =
		str_starts(p->about.name, p->about.check)
			? xasprintf("%s  %s", p->about.host, p->about.name)
			: xasprintf("%s  %s: %s", p->about.host, p->about.check, p->about.name);
	CLEANUP(buf_finish) struct buf right = {0};

	(void)a;
	for (size_t i = 0; i < RANGE_COUNT; i++)
		buf_addf(&right, i == p->range ? "[%s]" : " %s ", ranges[i].name);
	at = frame_draw(
		d->c, at, &(struct frame){.title = title, .right = buf_str(&right), .focus = true});
	d->c->cursor_x = -1;
	p->plot.now_s = d->now_ms / 1000;
	p->plot.span_s = ranges[p->range].seconds;
	p->plot.levels = p->levels.v;
	p->plot.level_count = p->levels.n;
	p->plot.events = p->events.v;
	p->plot.event_count = p->events.n;
	if (!p->plot.series) {
		canvas_fit(d->c, at.x + 1, at.y, at.x + at.w, AS_DIM, "this figure has no history");
		return;
	}
	plot_draw(&p->plot, d->c, at);
	draw_legend(&p->plot, d->c, at);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct plot *p = &((struct graph_page *)state)->plot;
	const struct series *s = p->series;
	char when[CLOCK_MAX], value[48], forecast[96];
	int64_t at;

	if (!s || !s->point_count)
		return;
	at = p->cursor > 1 ? p->cursor_s : s->seen_s;
	draw_clock_text(when, at * 1000, app_now(a));
	metric_text(value, sizeof value, s->unit,
		at < s->points[0].at_s || at > s->seen_s ? NAN : series_at(s, at));
	forecast_text(forecast, sizeof forecast, &p->forecast);
	buf_addf(out, "%s: %s", when, value);
	if (!p->cursor)
		buf_addf(out, "%s%s   ← → read a value", *forecast ? ", " : "", forecast);
}

static void change_range(const struct call *c)
{
	struct graph_page *p = c->state;

	if (c->action == DO_LONGER)
		p->range += p->range + 1 < RANGE_COUNT;
	else
		p->range -= p->range > 0;
}

static void move_cursor(const struct call *c)
{
	struct plot *p = &((struct graph_page *)c->state)->plot;

	p->cursor += c->action == DO_LEFT ? 1 : -(p->cursor > 0);
}

static const struct page_class page_graph;

static struct graph_page *open_figure(struct app *a, const struct figure *f)
{
	return app_open(a, &page_graph,
		&(struct subject){.host = f->finding->host,
			.check = f->finding->check,
			.name = f->metric->name});
}

/* Switch the graph page to the host's next or previous metric. */
static void cycle_metric(const struct call *c)
{
	const struct graph_page *p = c->state;
	CLEANUP_FREE struct figure *all = figures_of(c->app->snap, p->about.host, NULL);
	size_t range = p->range, n = 0, at = 0;

	for (; all[n].metric; n++)
		if (str_eq(all[n].finding->check, p->about.check) &&
			str_eq(all[n].metric->name, p->about.name))
			at = n;
	if (!n)
		return;
	app_back(c->app);
	open_figure(c->app, &all[(at + (c->action == DO_NEXT_FIGURE ? 1 : n - 1)) % n])->range =
		range;
}

static bool never(const struct call *c)
{
	(void)c;
	return false;
}

static const struct page_action actions[] = {
	{DO_LONGER, change_range, NULL},
	{DO_SHORTER, change_range, NULL},
	{DO_LEFT, move_cursor, NULL},
	{DO_RIGHT, move_cursor, NULL},
	{DO_NEXT_FIGURE, cycle_metric, NULL},
	{DO_PREVIOUS_FIGURE, cycle_metric, NULL},
	{DO_GRAPH, cycle_metric, never},
	{0},
};

static const struct page_class page_graph = {
	.name = "graph",
	.contexts = IN_GRAPH | IN_FINDING,
	.actions = actions,
	.acts_on_subject = true,
	.can_reopen = true,
	.size = sizeof(struct graph_page),
	.open = open_page,
	.close = close_page,
	.draw = draw_page,
	.refresh = refresh,
	.status = status,
};

static void open_graph(const struct call *c)
{
	CLEANUP_FREE struct figure *all =
		figures_of(c->app->snap, c->subject.host, c->subject.check);
	const struct figure *best = all;

	for (const struct figure *f = all; f->metric; f++)
		if (score_metric(f, c) > score_metric(best, c))
			best = f;
	if (best->metric)
		open_figure(c->app, best);
}

static bool has_figures(const struct call *c)
{
	CLEANUP_FREE struct figure *all =
		figures_of(c->app->snap, c->subject.host, c->subject.check);

	return all->metric;
}

const struct handler do_graph = {
	.run = open_graph, .offered = has_figures, .refusal = "graph: this row has no metrics"};

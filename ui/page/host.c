/* A host's page: what the host is, whether it is well, and what has happened to it. */
#include "config.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/mem.h"
#include "model/guests.h"
#include "store/read.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/page/rights.h"
#include "ui/rows/host.h"
#include "ui/widget/plot.h"

#define WIDE 160 /* screen width from which details are shown beside the list */
#define DAY 86400
#define SPARK 16
#define RECENT_MAX 12

static const struct {
	const char *label, *check, *metric;
	int days; /* the time that the graph covers */
} figures[] = {
	{"CPU", "load", "cpu", 1}, {"Memory", "memory", "memory", 1}, {"Disk", "disk", "disk", 14}};
#define FIGURE_COUNT ((int)(sizeof figures / sizeof *figures))

struct history {
	struct series *all; /* the series of all metrics of the check */
	size_t count;
	int64_t read_ms; /* the time of the finding for which they were read */
	struct plot plot;
};

struct host_page {
	struct subject about;
	struct list list;
	struct text detail;
	struct rights rights;
	struct history past[FIGURE_COUNT];
};

static bool has_room_for_graphs(const struct app *a)
{
	return a->now.w >= 100 && a->now.h >= 36;
}

static void read_history(
	struct app *a, struct history *past, const struct finding *f, const char *metric)
{
	if (past->read_ms == f->at_ms)
		return;
	series_list_free(past->all, past->count);
	*past = (struct history){.read_ms = f->at_ms};
	if (!a->reader ||
		reader_series(a->reader, f->host, f->check, &past->all, &past->count, NULL))
		return;
	for (struct series *s = past->all; s && s < past->all + past->count; s++)
		if (str_eq(s->name, metric))
			past->plot = (struct plot){.series = s, .forecast = forecast_of(s)};
}

static void add_figure(struct app *a, struct host_page *p, const struct snap_host *h, int i)
{
	const struct finding *f = snapshot_finding(a->snap, h->name, figures[i].check);
	const struct metric *m = rows_metric(a->snap, h, figures[i].check, figures[i].metric);
	const struct plot *plot = &p->past[i].plot;
	char spark[4 * SPARK + 1], full[96] = "";

	if (!m)
		return;
	read_history(a, &p->past[i], f, m->name);
	if (plot->forecast.type == FORECAST_FULL)
		forecast_text(full, sizeof full, &plot->forecast);

	const char *mount = m->name + strlen(figures[i].metric);
	struct row *r = rows_add_link(&p->list, figures[i].label,
		xasprintf("%s%2.0f%%%s%s%s%s", f->expired ? "last seen: " : "", m->value * 100,
			*mount ? " of" : "", mount, *full ? ", " : "", full),
		(struct subject){.type = SUBJECT_METRIC,
			.host = h->name,
			.check = f->check,
			.name = m->name});

	r->sign = true;
	r->state = f->state;
	if (plot->series && !has_room_for_graphs(a)) {
		forecast_spark(spark, SPARK, plot->series, DAY);
		r->right = xasprintf("%s 24h", spark);
	}
}

static void add_gap(const struct app *a, struct list *l)
{
	if (has_room_for_graphs(a) && l->rows[l->row_count - 1].key && !l->filter.text)
		list_add(l, NULL);
}

static void refresh(struct app *a, void *state)
{
	struct host_page *p = state;
	const struct snap_host *h = snapshot_host(a->snap, p->about.host);
	const char *rights = doc_get_str(p->rights.answer, "summary", NULL);
	size_t most = a->now.h < 30 ? 2 : (size_t)a->now.h / 10;
	CLEANUP(list_finish) struct list recent = {0};
	struct list *l = &p->list;

	list_clear(l);
	l->input = app_rows_input(a, &p->about);
	l->empty = h ? "reading ..." : "fleet.yml no longer lists this host";
	if (!h || a->snap->hosts_pending)
		return;
	rows_fill(&recent, &rows_recent, &l->input);
	/* These come first, so that the cursor never begins on a row about another host. */
	rows_host_problems(l, h, &recent);
	add_gap(a, l);
	rows_host_relations(l, h, most);
	for (int i = 0; i < FIGURE_COUNT; i++)
		add_figure(a, p, h, i);
	add_gap(a, l);
	rows_host_tables(l, h, most);
	if (rights)
		rows_add_link(l, "Agent", xstrdup(rights),
			(struct subject){.type = SUBJECT_RIGHTS, .host = h->name})
			->dim = true;
	add_gap(a, l);
	rows_host_recent(l, &recent, RECENT_MAX);
	list_settle(l);
}

static void on_rights(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	rights_take(&((struct host_page *)state)->rights, result, error);
	refresh(a, state);
}

static void open_page(struct app *a, void *state, const struct subject *subject)
{
	struct host_page *p = state;

	p->about.host = subject->host;
	text_init(&p->detail, &a->now, 0);
	refresh(a, p);
}

static void close_page(void *state)
{
	struct host_page *p = state;

	list_finish(&p->list);
	text_finish(&p->detail);
	rights_finish(&p->rights);
	for (int i = 0; i < FIGURE_COUNT; i++)
		series_list_free(p->past[i].all, p->past[i].count);
}

/* ---- drawing ---- */

/* Return "Debian 13 · 192.0.2.14 · up 41d · seen 12s ago". Caller frees. */
static char *describe(const struct snapshot *s, const struct snap_host *h, struct draw *d)
{
	const struct finding *f = snapshot_finding(s, h->name, COVERAGE_CHECK);
	const struct metric *up = rows_metric(s, h, "load", "uptime");
	struct value system = values_find(f ? f->values : NULL, "system");
	struct buf out = {0};
	char ago[AGO_MAX];

	if (system.len)
		buf_addf(&out, "%.*s · ", (int)system.len, system.text);
	if (!str_empty(h->address))
		buf_addf(&out, "%s · ", h->address);
	if (up && !h->error) {
		buf_adds(&out, "up ");
		table_format(&out, UNIT_SECONDS, &(struct value){.number = up->value}, 0);
		buf_adds(&out, " · ");
	}
	draw_ago_text(d, ago, h->at_ms);
	buf_addf(&out, "%s%s", h->at_ms ? "seen " : "never seen", ago);
	return buf_take(&out);
}

/* Draw the notes on the host in at most a third of *at, and shrink *at accordingly. */
static void draw_notes(struct app *a, const char *host, struct draw *d, struct rect *at)
{
	int most = at->h / 3, rows;
	CLEANUP(text_finish) struct text t = {0};

	text_init(&t, d->c, text_wrap_in(*at));
	detail_notes(a, &t, host, NULL);
	rows = (int)t.line_count + 2;
	if (t.line_count && most > 2)
		text_draw_framed(&t, d, rect_cut_bottom(at, rows < most ? rows : most),
			&(struct frame){
				.title = rows > most ? "Notes  (all are in :notes)" : "Notes"});
}

/* Draw the graphs side by side at the bottom of *at, and shrink *at accordingly. */
static void draw_graphs(struct host_page *p, struct draw *d, struct rect *at)
{
	int left = 0;

	for (int i = 0; i < FIGURE_COUNT; i++)
		left += p->past[i].plot.series != NULL;

	struct rect strip = rect_cut_bottom(at, !left ? 0 : at->h < 50 ? 9 : 17);

	for (int i = FIGURE_COUNT; i-- > 0;) {
		struct plot *plot = &p->past[i].plot;

		if (!plot->series)
			continue;
		plot->now_s = d->now_ms / 1000;
		plot->span_s = figures[i].days * DAY;
		plot_draw(plot, d->c,
			frame_draw(d->c, rect_cut_right(&strip, strip.w / left--),
				&(struct frame){.title = plot->series->name}));
	}
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct host_page *p = state;
	const struct snap_host *h = snapshot_host(a->snap, p->about.host);
	CLEANUP_FREE char *facts = h ? describe(a->snap, h, d) : xstrdup("");
	CLEANUP_FREE char *title = xasprintf("Host  %s", p->about.host);
	struct frame f = {.title = title, .focus = true, .bad = h && h->state == FINDING_CRIT};

	rights_request(&p->rights, a, p, p->about.host, on_rights);
	if (has_room_for_graphs(a))
		draw_graphs(p, d, &at);
	if (d->c->w >= WIDE)
		detail_draw(a, &p->detail, d, rect_cut_right(&at, at.w / 3), &p->list);
	draw_notes(a, p->about.host, d, &at);
	at = list_frame(&p->list, d->c, at, f);
	canvas_fit(d->c, at.x + 1, at.y, at.x + at.w, AS_DIM, facts);
	list_draw(&p->list, d, rect_cut_bottom(&at, at.h - 1), true);
	list_draw_more(&p->list, d->c);
}

/* ---- keys ---- */

static struct list *list_of(void *state)
{
	return &((struct host_page *)state)->list;
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((struct host_page *)state)->about.host);
}

const struct page_class page_host = {
	.name = "host",
	.contexts = IN_LIST,
	.can_reopen = true,
	.size = sizeof(struct host_page),
	.open = open_page,
	.close = close_page,
	.draw = draw_page,
	.refresh = refresh,
	.list = list_of,
	.crumb = crumb,
};

static void open_rights(const struct call *c)
{
	rights_open(c->app, c->subject.host);
}

/* The footer offers "rights" only on a host's page, though the key works elsewhere. */
static bool is_on_host_page(const struct call *c)
{
	return app_top(c->app)->class == &page_host;
}

const struct handler do_rights = {.run = open_rights, .offered = is_on_host_page};

#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "ui/app/selection.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/page/rights.h"

#define WIDE 160 /* screen width from which details are shown beside the list */

struct list_page {
	const struct rows_source *source;
	struct subject about;
	struct list list;
	struct text detail;
	struct rights rights; /* the agent's rights; only on the page of a host */
};

static void refresh(struct app *a, void *state)
{
	struct list_page *p = state;
	struct rows_input in = app_rows_input(a, &p->about);

	rows_fill(&p->list, p->source, &in);
}

static void open_list(struct app *a, void *state, const struct subject *subject)
{
	struct list_page *p = state;

	p->about = *subject;
	p->list.wide = true;
	p->source = subject->list ? subject->list : &rows_findings;
	if (p->source == &rows_timeline && !subject->host && !subject->check && !subject->name)
		visit_list(&a->visit, app_now(a));
	text_init(&p->detail, &a->now, 0);
	refresh(a, p);
}

static void close_list(void *state)
{
	struct list_page *p = state;

	list_finish(&p->list);
	text_finish(&p->detail);
	rights_finish(&p->rights);
}

/* True if the page shows a single host, with the host's facts and findings. */
static bool is_host(const struct list_page *p)
{
	return p->source == &rows_findings && p->about.host && !p->about.check;
}

static void on_rights(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	(void)a;
	rights_take(&((struct list_page *)state)->rights, result, error);
}

static const char *title_of(const struct list_page *p)
{
	enum finding_condition c;

	if (is_host(p))
		return "Host";
	if (p->source == &rows_table)
		return p->about.name;
	if (p->about.type == SUBJECT_CONDITION && finding_condition_parse(p->about.name, &c) &&
		rows_condition(c))
		return rows_condition(c);
	return p->source->title;
}

/* Draw the host's address, tags and rights, and shrink *at by the rows used. */
static void draw_host(struct app *a, struct list_page *p, struct draw *d, struct rect *at)
{
	const struct snap_host *h = snapshot_host(a->snap, p->about.host);
	CLEANUP_FREE char *tags = NULL;
	char ago[AGO_MAX], line[256];

	if (!h || at->h < 6)
		return;
	tags = strs_join(&h->tags, " ");
	draw_ago_text(d, ago, h->at_ms);
	snprintf(line, sizeof line, "%s  %s  %s  %s%s", h->address ? h->address : "",
		h->transport ? h->transport : "", tags, h->at_ms ? "checked " : "not checked yet",
		ago);
	canvas_fit(d->c, at->x + 1, at->y, at->x + at->w, AS_DIM, line + strspn(line, " "));
	rights_request(&p->rights, a, p, h->name, on_rights);
	canvas_fit(d->c, at->x + 1, at->y + 1, at->x + at->w - 1, AS_DIM,
		doc_get_str(p->rights.answer, "summary", ""));
	if (h->error)
		canvas_fit(d->c, at->x + 1, at->y + 2, at->x + at->w, AS_CRIT, h->error);
	at->y += 3;
	at->h -= 3;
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

static void draw_list(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct list_page *p = state;
	const char *part =
		p->source == &rows_fleet || p->source == &rows_proposals ? p->about.name : NULL;
	const char *host = part ? part : p->about.host;
	const char *file = p->about.item ? p->about.item : p->about.name;
	const char *check = p->source == &rows_timeline && file ? file : p->about.check;
	char title[160], right[64];
	struct frame f = {.title = title, .right = part ? right : NULL, .focus = true};

	snprintf(title, sizeof title, "%s%s%s%s%s", title_of(p), host ? "  " : "", host ? host : "",
		check ? "  " : "", check ? check : "");
	snprintf(right, sizeof right, "%zu", p->list.row_count);
	f.bad = p->list.crit && !p->list.clock;
	if (d->c->w >= WIDE)
		detail_draw(a, &p->detail, d, rect_cut_right(&at, at.w / 3), &p->list);
	if (is_host(p))
		draw_notes(a, p->about.host, d, &at);
	at = list_frame(&p->list, d->c, at, f);
	if (is_host(p))
		draw_host(a, p, d, &at);
	list_draw(&p->list, d, at, true);
	list_draw_more(&p->list, d->c);
}

static struct list *list_of(void *state)
{
	return &((struct list_page *)state)->list;
}

static void crumb(void *state, struct buf *out)
{
	const struct list_page *p = state;
	const char *name = p->about.type == SUBJECT_CONDITION || p->source == &rows_table
				   ? title_of(p)
				   : p->source->name;

	buf_addf(out, "%s%s%s", is_host(p) ? "" : name, p->about.host && !is_host(p) ? " " : "",
		p->about.host ? p->about.host : "");
}

const struct page_class page_list = {
	.name = "list",
	.contexts = IN_LIST,
	.can_reopen = true,
	.size = sizeof(struct list_page),
	.open = open_list,
	.close = close_list,
	.draw = draw_list,
	.refresh = refresh,
	.list = list_of,
	.crumb = crumb,
};

void page_open_list(
	struct app *a, const struct rows_source *source, const char *host, const char *check)
{
	app_open(a, &page_list, &(struct subject){.list = source, .host = host, .check = check});
}

static void open_history(const struct call *c)
{
	const struct subject *s = &c->subject;
	bool is_file = subject_table[s->type].document;

	app_open(c->app, &page_list,
		&(struct subject){.list = &rows_timeline,
			.type = is_file ? s->type : SUBJECT_PLAIN,
			.name = is_file ? s->name : NULL,
			.host = s->drift_group ? NULL : s->host,
			/* Commits opened from the timeline show this host's file first. */
			.hosts = s->drift_group ? s->host : NULL,
			.check = s->check,
			.item = s->item && *s->item == '/' && call_has_drift(c) ? s->item : NULL});
}

static void open_timeline(const struct call *c)
{
	page_open_list(c->app, &rows_timeline, NULL, NULL);
}

static void open_rights(const struct call *c)
{
	rights_open(c->app, c->subject.host);
}

/* The footer offers "rights" only on a host's page, though the key works elsewhere. */
static bool is_on_host_page(const struct call *c)
{
	return app_top(c->app)->class == &page_list && is_host(c->state);
}

const struct handler do_rights = {.run = open_rights, .offered = is_on_host_page};
const struct handler do_history = {.run = open_history};
const struct handler do_timeline = {.run = open_timeline};

#include "config.h"

#include <stdio.h>

#include "base/buf.h"
#include "ui/app/selection.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"

#define WIDE 160 /* screen width from which details are shown beside the list */

struct list_page {
	const struct rows_source *source;
	struct subject about;
	struct list list;
	struct text detail;
	struct app *app;
	struct loop_timer *timer; /* for the next turn of a search */
};

static void on_turn(void *arg);

static void refresh(struct app *a, void *state)
{
	struct list_page *p = state;
	struct rows_input in = app_rows_input(a, &p->about);

	rows_fill(&p->list, p->source, &in);
	if (p->list.searching && !p->timer)
		p->timer = loop_timer_add(a->loop, 0, on_turn, p);
}

static void on_turn(void *arg)
{
	struct list_page *p = arg;

	p->timer = NULL;
	refresh(p->app, p);
	app_dirty(p->app);
}

static void open_list(struct app *a, void *state, const struct subject *subject)
{
	struct list_page *p = state;

	p->app = a;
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

	loop_timer_del(p->timer);
	list_finish(&p->list);
	text_finish(&p->detail);
}

static const char *title_of(const struct list_page *p)
{
	enum finding_condition c;

	if (p->source == &rows_table)
		return p->about.name;
	if (p->about.type == SUBJECT_CONDITION && finding_condition_parse(p->about.name, &c) &&
		rows_condition(c))
		return rows_condition(c);
	return p->source->title;
}

static void draw_list(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct list_page *p = state;
	const char *part = p->source == &rows_fleet || p->source == &rows_proposals ||
					   p->source == &rows_updates
				   ? p->about.name
				   : NULL;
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
		detail_draw(a, &p->detail, d, detail_cut(&at, &p->list), &p->list);
	at = list_frame(&p->list, d->c, at, f);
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
	const char *name = p->source == &rows_updates && p->about.name ? p->about.name
			   : p->about.type == SUBJECT_CONDITION || p->source == &rows_table
				   ? title_of(p)
				   : p->source->name;

	buf_addf(out, "%s%s%s", name, p->about.host ? " " : "", p->about.host ? p->about.host : "");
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

const struct handler do_history = {.run = open_history};
const struct handler do_timeline = {.run = open_timeline};

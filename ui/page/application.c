/* An application's page: whether it answers, what it consists of, and whether it is saved. */
#include "config.h"

#include "base/buf.h"
#include "base/mem.h"
#include "model/application.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"

#define WIDE 160 /* screen width from which details are shown beside the list */

struct application_page {
	struct subject about;
	struct list list;
	struct text detail;
};

static void refresh(struct app *a, void *state)
{
	struct application_page *p = state;
	struct rows_input in = app_rows_input(a, &p->about);

	rows_fill(&p->list, &rows_application, &in);
}

/* The cursor begins on the item from which the page was opened. */
static void open_page(struct app *a, void *state, const struct subject *subject)
{
	struct application_page *p = state;
	bool is_exact = false;

	p->about = *subject;
	text_init(&p->detail, &a->now, 0);
	refresh(a, p);
	for (size_t i = 0; subject->item && i < p->list.row_count; i++) {
		const struct row *r = &p->list.rows[i];

		/* A container's row may come from another check, and have its project's name. */
		if (str_eq(r->subject.item, subject->item) && !is_exact) {
			is_exact = str_eq(r->subject.check, subject->check);
			list_move(&p->list, (long)i - (long)p->list.at);
		}
	}
}

static void close_page(void *state)
{
	struct application_page *p = state;

	list_finish(&p->list);
	text_finish(&p->detail);
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct application_page *p = state;
	CLEANUP_FREE char *title = xasprintf("Application  %s on %s", p->about.name, p->about.host);

	if (d->c->w >= WIDE)
		detail_draw(a, &p->detail, d, rect_cut_right(&at, at.w / 3), &p->list);
	at = list_frame(&p->list, d->c, at,
		(struct frame){.title = title, .focus = true, .bad = p->list.crit});
	list_draw(&p->list, d, at, true);
	list_draw_more(&p->list, d->c);
}

static struct list *list_of(void *state)
{
	return &((struct application_page *)state)->list;
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((struct application_page *)state)->about.name);
}

/* These keys work here too, but a narrow footer needs their room for those of an application. */
static const char *hint(void *state, enum action_id action, const char *usual)
{
	(void)state;
	return action == DO_GRAPH || action == DO_HISTORY || action == DO_RUNBOOK ||
			       action == DO_SILENCE || action == DO_RAW || action == DO_SORT
		       ? NULL
		       : usual;
}

const struct page_class page_application = {
	.name = "application",
	.contexts = IN_LIST,
	.can_reopen = true,
	.size = sizeof(struct application_page),
	.open = open_page,
	.close = close_page,
	.draw = draw_page,
	.refresh = refresh,
	.list = list_of,
	.crumb = crumb,
	.hint = hint,
};

bool page_open_application(struct app *a, const struct subject *item)
{
	CLEANUP(applications_finish) struct applications all = {0};
	const struct open_page *top = app_top(a);
	const struct application *found;

	applications_of(&all, a->snap, snapshot_host(a->snap, item->host));
	found = item->item ? application_with(&all, item->check, item->item) : NULL;
	if (!found ||
		(top->about.type == SUBJECT_APPLICATION && str_eq(top->about.name, found->name)))
		return false;
	app_open(a, &page_application,
		&(struct subject){.type = SUBJECT_APPLICATION,
			.name = found->name,
			.host = item->host,
			.check = item->check,
			.item = item->item});
	return true;
}

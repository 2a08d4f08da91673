/* The page with a diff and the hosts that share this drift. The first row selects all hosts. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/codec/diff.h"
#include "store/read.h"
#include "ui/app/dispatch.h"
#include "ui/app/selection.h"
#include "ui/page/page.h"
#include "ui/widget/difftext.h"

struct drift_group {
	char *check;
	struct finding drift; /* the finding as it was when the page opened */
	struct diff *diff;
	struct marks seen; /* hosts listed so far, which stay listed after their drift is fixed */
	size_t count;	   /* number of hosts that have the drift now */
	struct list list;
	struct text text;
};

static bool has_same_drift(const struct drift_group *p, const struct finding *f)
{
	return f->fingerprint && f->condition == p->drift.condition &&
	       finding_state_is_problem(f->state) && str_eq(f->fingerprint, p->drift.fingerprint);
}

static struct row *add_row(struct drift_group *p, const char *key, const struct finding *f)
{
	struct row *r = list_add(&p->list, key);

	r->sign = true;
	r->state = f->state;
	r->name = xstrdup(key);
	subject_copy(&r->subject, &(struct subject){.host = f->host, .check = f->check});
	return r;
}

static void refresh(struct app *a, void *state)
{
	struct drift_group *p = state;
	const struct finding **shown = xcalloc(a->snap->host_count + 1, sizeof *shown);
	size_t n = 0;

	list_clear(&p->list);
	p->list.input = app_rows_input(a, NULL);
	p->count = 0;
	for (size_t i = 0; i < a->snap->finding_count && n < a->snap->host_count; i++) {
		const struct finding *f = &a->snap->findings[i];

		if (!str_eq(f->check, p->check) ||
			!(has_same_drift(p, f) || marks_has(&p->seen, f->host)))
			continue;
		shown[n++] = f;
		/* While filtering, omit the "all of them" row, which would include hidden hosts. */
		if (has_same_drift(p, f) && !p->count++ && !p->list.filter.text)
			add_row(p, "all of them", f)->subject.drift_group = true;
	}
	if (p->list.row_count)
		p->list.rows[0].text = xasprintf("%zu host%s", p->count, p->count == 1 ? "" : "s");
	marks_finish(&p->seen);
	for (size_t i = 0; i < n; i++) {
		struct row *r = add_row(p, shown[i]->host, shown[i]);

		r->text = xstrdup(shown[i]->summary);
		r->age_ms = shown[i]->since_ms;
		r->stale = finding_is_stale(shown[i], app_now(a));
		r->dim = !has_same_drift(p, shown[i]);
		strs_add(&p->seen.fixed, shown[i]->host);
	}
	strs_sort(&p->seen.fixed);
	free(shown);
	list_settle(&p->list);
}

static void open_drift_group(struct app *a, void *state, const struct subject *s)
{
	struct drift_group *p = state;
	struct err e;

	p->check = xstrdup(s->check);
	p->list.empty = "no host has this drift any longer";
	if (a->reader && reader_finding(a->reader, s->host, s->check, &p->drift, &e) == 0)
		p->diff = difftext_read(&p->drift);
	text_init(&p->text, &a->now, 0);
	refresh(a, p);
}

static void close_drift_group(void *state)
{
	struct drift_group *p = state;

	free(p->check);
	finding_finish(&p->drift);
	diff_free(p->diff);
	marks_finish(&p->seen);
	list_finish(&p->list);
	text_finish(&p->text);
}

/* Draw the diff at the top of *at and shrink *at, leaving up to half for the list of hosts. */
static void draw_diff(struct drift_group *p, struct draw *d, struct rect *at)
{
	int rows = (int)p->list.row_count + 2, h = at->h - (rows < at->h / 2 ? rows : at->h / 2);
	struct rect top = *at;
	char title[128];

	if (p->text.wrap != text_wrap_in(top)) {
		text_clear(&p->text);
		p->text.wrap = text_wrap_in(top);
		difftext_add(&p->text, p->diff, &(struct difftext){.context = 2});
	}
	if (h > (int)p->text.line_count + 2)
		h = (int)p->text.line_count + 2;
	*at = rect_cut_bottom(&top, top.h - h);
	snprintf(title, sizeof title, "%s  +%d -%d", p->check, p->diff->added, p->diff->removed);
	text_draw_framed(
		&p->text, d, top, &(struct frame){.title = title, .right = "− reference  + live"});
}

static void draw_drift_group(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct drift_group *p = state;

	(void)a;
	if (p->diff && p->count)
		draw_diff(p, d, &at);
	at = list_frame(&p->list, d->c, at, (struct frame){.title = "Hosts", .focus = true});
	list_draw(&p->list, d, at, true);
}

static struct list *list_of(void *state)
{
	return &((struct drift_group *)state)->list;
}

static void open_row(const struct call *c)
{
	if (c->subject.host)
		app_open(c->app, c->subject.drift_group ? &page_diff : &page_finding, &c->subject);
}

static const struct page_action actions[] = {
	{DO_OPEN, open_row, NULL},
	{0},
};

static void crumb(void *state, struct buf *out)
{
	buf_addf(out, "%s drift", ((const struct drift_group *)state)->check);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct row *r = list_row(list_of(state));
	char mark[32], range[32];

	if (!r || app_forbidden(a, DO_ADOPT))
		return;
	keymap_key(&a->keymap, DO_MARK, mark, sizeof mark);
	keymap_key(&a->keymap, DO_MARK_RANGE, range, sizeof range);
	buf_addf(out, "restore or adopt %s; %s marks a host, %s a range",
		app_has_marks(a) ? "the marked hosts" : r->name, mark, range);
}

const struct page_class page_drift_group = {
	.name = "drift-group",
	.contexts = IN_LIST,
	.actions = actions,
	.can_reopen = true,
	.size = sizeof(struct drift_group),
	.open = open_drift_group,
	.close = close_drift_group,
	.draw = draw_drift_group,
	.refresh = refresh,
	.list = list_of,
	.crumb = crumb,
	.status = status,
};

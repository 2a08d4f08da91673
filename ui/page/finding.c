/* The page that shows one finding, and the page that shows the finding's diff. */
#include "config.h"

#include <stdio.h>

#include "base/buf.h"
#include "base/codec/diff.h"
#include "model/displayed_state.h"
#include "store/read.h"
#include "ui/app/selection.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/page/runbook_pane.h"
#include "ui/widget/difftext.h"

#define WIDE 120 /* screen width from which diff and runbook are shown at the side */

struct finding_page {
	struct subject about;
	bool found;
	struct finding finding;
	struct diff *diff;   /* differences from the reference, or NULL if there is no drift */
	struct series *past; /* history of the finding's metrics */
	size_t past_count;
	struct subject host;
	struct list recent; /* what has happened to the host */
	struct text text, beside;
	struct runbook_pane runbook;
	/* The remaining members are used only by the diff page. */
	struct difftext style;
	bool fresh; /* true if the displayed text matches the current diff and options */
};

static void refresh(struct app *a, void *state)
{
	struct finding_page *p = state;
	const char *host = p->about.host, *check = p->about.check;
	const struct snap_check *c = check ? snapshot_check(a->snap, check) : NULL;
	struct rows_input in = app_rows_input(a, &p->host);
	struct err e;

	finding_finish(&p->finding);
	diff_free(p->diff);
	p->diff = NULL;
	series_list_free(p->past, p->past_count);
	p->past = NULL;
	p->past_count = 0;
	p->fresh = false;
	p->found = a->reader && host && check &&
		   reader_finding(a->reader, host, check, &p->finding, &e) == 0;
	if (!p->found)
		return;
	summary_update_finding(&p->finding, a->snap, app_now(a));
	/* A runbook's heading names a fault, which would mislead beside a finding that is ok. */
	runbook_pane_load(
		&p->runbook, a, c && p->finding.state != FINDING_OK ? c->runbook : NULL, &p->about);
	if (reader_series(a->reader, host, check, &p->past, &p->past_count, &e) < 0)
		p->past_count = 0;
	rows_fill(&p->recent, &rows_recent, &in);
	p->diff = difftext_read(&p->finding);
}

static void open_finding(struct app *a, void *state, const struct subject *subject)
{
	struct finding_page *p = state;

	p->about = *subject;
	p->host.host = subject->host;
	p->style = (struct difftext){.context = 3};
	text_init(&p->text, &a->now, 0);
	text_init(&p->beside, &a->now, 0);
	refresh(a, p);
}

static void close_finding(void *state)
{
	struct finding_page *p = state;

	finding_finish(&p->finding);
	diff_free(p->diff);
	series_list_free(p->past, p->past_count);
	list_finish(&p->recent);
	text_finish(&p->text);
	text_finish(&p->beside);
	runbook_pane_finish(&p->runbook);
}

/* ---- the finding ---- */

/* Draw the diff beside the finding, and the runbook in the remaining rows. */
static void draw_beside(struct app *a, struct finding_page *p, struct draw *d, struct rect at)
{
	int rows = at.h;

	if (p->diff) {
		text_clear(&p->beside);
		p->beside.wrap = text_wrap_in(at);
		difftext_add(&p->beside, p->diff, &p->style);
		rows -= (int)p->beside.line_count + 2;
	}
	if (p->runbook.source && (rows > 5 || !p->diff))
		runbook_pane_draw(&p->runbook, a, d, rect_cut_bottom(&at, rows), false);
	if (p->diff)
		text_draw_framed(&p->beside, d, at, &(struct frame){.title = "diff"});
}

static void draw_finding(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct finding_page *p = state;
	char title[160];
	struct frame f = {.title = title, .focus = true};
	bool beside = (p->diff || p->runbook.source) && d->c->w >= WIDE;

	detail_title(&p->about, title, sizeof title);
	f.bad = p->found && p->finding.state == FINDING_CRIT;
	if (beside)
		draw_beside(a, p, d, rect_cut_right(&at, at.w * (p->diff ? 11 : 8) / 20));
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	if (p->found) {
		detail_item(a, &p->text, d, &p->finding, p->about.item);
		detail_finding(a, &p->text, d, &p->finding, p->past, p->past_count, &p->recent);
	} else {
		text_add(&p->text, AS_DIM, " this finding no longer exists");
	}
	if (p->diff && !beside) {
		text_break(&p->text);
		difftext_add(&p->text, p->diff, &p->style);
	}
	d->c->cursor_x = -1;
	text_draw_framed(&p->text, d, at, &f);
}

static void open_diff(const struct call *c)
{
	app_open(c->app, &page_diff, &c->narrowed);
}

const struct handler do_diff = {.run = open_diff, .offered = call_has_drift};

static void open_below(const struct call *c)
{
	const struct finding_page *p = c->state;

	if (p->diff)
		open_diff(c);
	else
		app_info(c->app, "there is no diff; w shows the raw output");
}

static const struct page_action finding_actions[] = {
	{DO_OPEN, open_below, NULL},
	{0},
};

static void finding_crumb(void *state, struct buf *out)
{
	const struct finding_page *p = state;

	buf_addf(out, "%s %s", p->about.host, p->about.check ? p->about.check : "");
}

static void finding_status(struct app *a, void *state, struct buf *out)
{
	const struct finding_page *p = state;
	CLEANUP_FREE char *summary = localize_times(p->finding.summary, app_now(a));

	if (p->found && p->finding.summary)
		buf_addf(out, "%s on %s: %s", p->finding.check, p->finding.host, summary);
}

const struct page_class page_finding = {
	.name = "finding",
	.contexts = IN_FINDING | IN_TEXT,
	.actions = finding_actions,
	.acts_on_subject = true,
	.can_reopen = true,
	.size = sizeof(struct finding_page),
	.open = open_finding,
	.close = close_finding,
	.draw = draw_finding,
	.refresh = refresh,
	.crumb = finding_crumb,
	.status = finding_status,
};

/* ---- the diff page ---- */

static void build_diff(struct finding_page *p, int wrap)
{
	text_clear(&p->text);
	p->text.wrap = wrap;
	p->fresh = true;
	if (!p->diff) {
		text_add(&p->text, AS_DIM,
			p->finding.condition == CONDITION_CHECKING
				? " the host is being checked again"
				: " no difference from the reference");
		return;
	}
	text_add(&p->text, AS_REMOVED, " − reference  ");
	text_to(&p->text, p->style.sides ? wrap / 2 + 1 : 0);
	text_add(&p->text, AS_ADDED, " + live\n\n");
	difftext_add(&p->text, p->diff, &p->style);
}

static void draw_diff(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct finding_page *p = state;
	char title[160], counts[48] = "";
	struct frame f = {.title = title, .focus = true};
	int wrap = difftext_wrap(&p->style, at);

	(void)a;
	if (!p->fresh || p->text.wrap != wrap)
		build_diff(p, wrap);
	if (p->diff)
		snprintf(counts, sizeof counts, "  +%d -%d", p->diff->added, p->diff->removed);
	snprintf(title, sizeof title, "%s%s  %s%s", p->about.host ? p->about.host : "",
		p->about.drift_group ? " and all with the same drift" : "",
		p->about.check ? p->about.check : "", counts);
	text_draw_framed(&p->text, d, at, &f);
}

static void restyle(const struct call *c)
{
	struct finding_page *p = c->state;

	difftext_act(&p->style, c->action);
	p->text.left = 0;
	p->fresh = false;
}

static const struct page_action diff_actions[] = {
	{DO_MORE, restyle, NULL},
	{DO_LESS, restyle, NULL},
	{DO_SPACES, restyle, NULL},
	{DO_SIDES, restyle, NULL},
	{DO_WRAP, restyle, NULL},
	{0},
};

static void diff_status(struct app *a, void *state, struct buf *out)
{
	const struct finding_page *p = state;

	(void)a;
	difftext_status(out, &p->style);
}

const struct page_class page_diff = {
	.name = "diff",
	.contexts = IN_DIFF | IN_PATCH | IN_TEXT,
	.actions = diff_actions,
	.acts_on_subject = true,
	.can_reopen = true,
	.size = sizeof(struct finding_page),
	.open = open_finding,
	.close = close_finding,
	.draw = draw_diff,
	.refresh = refresh,
	.status = diff_status,
};

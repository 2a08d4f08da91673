/* One finding, and its diff on a page of its own. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "codec/diff.h"
#include "model/summary.h"
#include "store/read.h"
#include "ui/app/app.h"
#include "ui/page/detail.h"
#include "ui/widget/difftext.h"
#include "ui/page/runbook_pane.h"

#define WIDE 120 /* columns from which diff and runbook are shown beside the finding */

struct finding_page {
	struct subject about;
	bool found;
	struct finding finding;
	struct diff *diff;   /* NULL: there is no drift */
	struct series *past; /* of its metrics */
	size_t past_count;
	struct text text, beside;
	struct runbook_pane runbook;
	/* Of the diff page. */
	struct difftext style;
	bool fresh; /* text matches diff and style */
};

static void refresh(struct app *a, void *state)
{
	struct finding_page *p = state;
	const char *host = p->about.host, *check = p->about.check;
	const struct snap_check *c = check ? snapshot_check(a->snap, check) : NULL;
	struct err e;

	runbook_pane_load(&p->runbook, a, c ? c->runbook : NULL, &p->about);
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
	if (reader_series(a->reader, host, check, &p->past, &p->past_count, &e) < 0)
		p->past_count = 0;
	p->diff = difftext_read(&p->finding);
}

static void *open_finding(struct app *a, const struct subject *subject)
{
	struct finding_page *p = xcalloc(1, sizeof *p);

	subject_copy(&p->about, subject);
	p->style = (struct difftext){.context = 3};
	text_init(&p->text, &a->now, 0);
	text_init(&p->beside, &a->now, 0);
	refresh(a, p);
	return p;
}

static void close_finding(void *state)
{
	CLEANUP_FREE struct finding_page *p = state;

	subject_finish(&p->about);
	finding_finish(&p->finding);
	diff_free(p->diff);
	series_list_free(p->past, p->past_count);
	text_finish(&p->text);
	text_finish(&p->beside);
	runbook_pane_finish(&p->runbook);
}

static const struct subject *subject_of(void *state)
{
	return &((struct finding_page *)state)->about;
}

/* ---- the finding ---- */

/* The diff, and the runbook in the rows that it leaves. */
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
	if (p->found)
		detail_finding(a, &p->text, d, &p->finding, p->past, p->past_count);
	else
		text_add(&p->text, AS_DIM, " this finding no longer exists");
	if (p->diff && !beside) {
		text_break(&p->text);
		difftext_add(&p->text, p->diff, &p->style);
	}
	d->c->cursor_x = -1;
	text_draw_framed(&p->text, d, at, &f);
}

static bool act_on_finding(struct app *a, void *state, enum action_id action)
{
	struct finding_page *p = state;

	if (action != DO_OPEN)
		return text_act(&p->text, action);
	if (p->diff)
		app_act(a, DO_DIFF);
	else
		app_info(a, "there is no diff; w shows the raw output");
	return true;
}

static void finding_crumb(void *state, struct buf *out)
{
	const struct finding_page *p = state;

	buf_addf(out, "%s %s", p->about.host, p->about.check ? p->about.check : "");
}

static void finding_status(struct app *a, void *state, struct buf *out)
{
	const struct finding_page *p = state;

	(void)a;
	if (p->found && p->finding.summary)
		buf_addf(
			out, "%s on %s: %s", p->finding.check, p->finding.host, p->finding.summary);
}

const struct page_class page_finding = {
	.name = "finding",
	.contexts = IN_FINDING | IN_TEXT,
	.open = open_finding,
	.close = close_finding,
	.draw = draw_finding,
	.act = act_on_finding,
	.refresh = refresh,
	.subject = subject_of,
	.crumb = finding_crumb,
	.status = finding_status,
};

/* ---- its diff ---- */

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
		snprintf(counts, sizeof counts, "  +%d −%d", p->diff->added, p->diff->removed);
	snprintf(title, sizeof title, "%s%s  %s%s", p->about.host ? p->about.host : "",
		p->about.alike ? " and all with the same drift" : "",
		p->about.check ? p->about.check : "", counts);
	text_draw_framed(&p->text, d, at, &f);
}

static bool act_on_diff(struct app *a, void *state, enum action_id action)
{
	struct finding_page *p = state;

	(void)a;
	if (action == DO_OPEN) /* there is nothing below a diff */
		return true;
	if (!difftext_act(&p->style, action))
		return text_act(&p->text, action);
	p->text.left = 0;
	p->fresh = false;
	return true;
}

static void diff_status(struct app *a, void *state, struct buf *out)
{
	const struct finding_page *p = state;

	(void)a;
	difftext_status(out, &p->style);
}

const struct page_class page_diff = {
	.name = "diff",
	.contexts = IN_DIFF | IN_PATCH | IN_TEXT,
	.open = open_finding,
	.close = close_finding,
	.draw = draw_diff,
	.act = act_on_diff,
	.refresh = refresh,
	.subject = subject_of,
	.status = diff_status,
};

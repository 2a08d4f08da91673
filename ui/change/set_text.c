/* The text of the page of a set. */
#include "config.h"

#include "ui/change/set.h"

#include <string.h>

#include "base/mem.h"
#include "config/proposal/review.h"
#include "ui/widget/reviewtext.h"

#define BOX 5	    /* columns of " [x] " */
#define HOST_MAX 16 /* columns for the hosts of a member */
#define NARROW 60   /* below this width, a member's line has no id */
#define STAGES 3    /* applied, verified, committed */
#define NAMES_MAX 6 /* updates that the line of a member names */

static int by_text(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

/* ---- what has been read ---- */

static void remember_seen(struct set_page *p)
{
	const struct text *t = &p->text;

	for (size_t i = 0, next; i < t->line_count; i = next) {
		CLEANUP(buf_finish) struct buf line = {};
		bool seen = true;

		for (next = text_unwrap(t, i, &line); i < next; i++)
			seen &= t->lines[i].seen;
		if (seen)
			strs_add(&p->seen, buf_str(&line));
	}
}

static void recall_seen(struct set_page *p)
{
	struct text *t = &p->text;

	/* In a whole review, the same line can mean something else. */
	for (size_t i = 0; i < p->set.text.rows.n; i++)
		if (p->set.text.rows.v[i].whole)
			strs_finish(&p->seen);
	strs_sort(&p->seen);
	for (size_t i = 0, next; p->seen.n && i < t->line_count; i = next) {
		CLEANUP(buf_finish) struct buf line = {};
		const char *text;

		next = text_unwrap(t, i, &line);
		text = buf_str(&line);
		if (!bsearch(&text, p->seen.v, p->seen.n, sizeof *p->seen.v, by_text))
			continue;
		for (t->seen_count += next - i; i < next; i++)
			t->lines[i].seen = true;
	}
	strs_finish(&p->seen);
}

void set_text_expire(struct set_page *p, bool adds)
{
	if (adds)
		strs_finish(&p->seen);
	else if (p->is_fresh && !p->follows)
		remember_seen(p);
	p->is_fresh = p->text.end_seen = false;
	p->stop_count = 0;
}

/* ---- the review ---- */

static void begin_stop(struct set_page *p, const struct set_row *row, struct set_member *member)
{
	*ARR_ADD(p->stops, p->stop_count, p->stop_cap) =
		(struct set_stop){.line = p->text.line_count, .row = row, .member = member};
	text_last(&p->text)->mark = true;
}

static void end_stop(struct set_page *p)
{
	text_break(&p->text);
	p->text.indent = 0;
	p->stops[p->stop_count - 1].end = p->text.line_count;
}

static void add_box(struct text *t, bool ticked)
{
	text_add(t, ticked ? AS_OK : AS_DIM, ticked ? " [x] " : " [ ] ");
	t->indent = BOX + 2;
}

static void add_cells(struct text *t, const struct strs *cells, const struct set_row *r)
{
	static const enum role_id roles[SET_CELL_COUNT] = {AS_STRONG, AS_TEXT, AS_DIM, AS_TEXT};

	for (enum set_cell i = 0; i < SET_CELL_COUNT; i++) {
		enum role_id role =
			i == SET_CELL_TYPE && r->type == SET_ROW_SECURITY ? AS_WARN : roles[i];

		text_words(t, r->left_out ? AS_DIM : role, cells->v[i]);
	}
}

static void add_row(struct set_page *p, const struct set_row *r, const struct set_layout *layout)
{
	CLEANUP(strs_finish) struct strs cells = {};
	struct text *t = &p->text;

	set_row_cells(&cells, r, layout);
	if (p->follows) {
		text_to(t, BOX - 2);
		t->indent = BOX;
		add_cells(t, &cells, r);
		text_break(t);
	} else {
		begin_stop(p, r, nullptr);
		add_box(t, !r->left_out);
		add_cells(t, &cells, r);
		end_stop(p);
	}
	for (size_t i = SET_CELL_COUNT; i < cells.n; i++)
		text_column(t, BOX + 2, AS_DIM, cells.v[i]);
	if (r->whole && !p->follows) {
		reviewtext_add(t, r->whole, &(struct reviewtext){});
		text_break(t);
	}
}

static void add_rows(struct set_page *p)
{
	const struct set_rows *rows = &p->set.text.rows;
	struct set_layout layout = set_rows_layout(rows,
		p->text.wrap > BOX ? (size_t)(p->text.wrap - BOX) : 1, p->text.measure->ascii);

	for (size_t i = 0; i < rows->n; i++)
		if (!p->follows || (!rows->v[i].left_out && rows->v[i].type < SET_ROW_PROPOSAL))
			add_row(p, &rows->v[i], &layout);
}

/* A warning needs no label beside its sign. */
static void add_lines(struct text *t, const struct review *v)
{
	for (const struct review_line *l = v->lines; l && l < v->lines + v->line_count; l++) {
		int label = (int)(review_value(l) - l->text) - 1;

		text_to(t, 1);
		if (l->state)
			text_addf(t, state_role(l->state), "%s ",
				finding_state_sign(l->state, t->measure->ascii));
		t->indent = 3;
		if (!str_starts(l->text, REVIEW_RISKS "\t"))
			text_addf(t, l->state ? state_role(l->state) : AS_TITLE_FOCUS,
				"%.*s: ", label, l->text);
		text_words(t, AS_TEXT, review_value(l));
		text_break(t);
		t->indent = 0;
	}
}

static void add_review(struct set_page *p)
{
	const struct condensed *c = &p->set.text;
	CLEANUP_FREE char *rollback = set_explain_rollback(&p->set);
	CLEANUP_FREE char *when = review_window_text(p->set.window);
	struct text *t = &p->text;

	if (when && t->measure->w < SET_WIDE)
		text_addf(t, AS_DIM, " next window %s\n", when);
	if (p->queued)
		text_addf(t, AS_STRONG, " %zu other%s approved already, and queued\n", p->queued,
			p->queued == 1 ? " is" : "s are");
	add_lines(t, &c->common);
	if ((c->common.line_count || p->queued) && c->rows.n)
		text_break(t);
	add_rows(p);
	if (c->notes.line_count || rollback)
		text_break(t);
	add_lines(t, &c->notes);
	if (rollback) {
		begin_stop(p, nullptr, nullptr);
		add_box(t, p->set.rolls_back);
		t->indent = BOX;
		text_words(t, AS_STRONG, "Always roll back. ");
		text_words(t, AS_TEXT, rollback);
		end_stop(p);
	}
	if (!p->set.members)
		text_column(t, 1, AS_DIM,
			"No routine updates are waiting. S checks the hosts now, and fetches new "
			"commits. Hosts look for new packages and images once a day. :updates "
			"shows those that are held back.");
	t->lines[t->line_count - 1].end = true;
}

/* ---- the progress ---- */

/* Return how many stages a change has passed. */
static int stages_passed(enum proposal_state state)
{
	if (state == PROPOSAL_APPLIED || state == PROPOSAL_WAVE_DONE)
		return 1;
	if (state == PROPOSAL_VERIFIED || state == PROPOSAL_UNCOMMITTED)
		return 2;
	return state == PROPOSAL_COMMITTED ? STAGES : 0;
}

static bool is_running(enum proposal_state state)
{
	return state != PROPOSAL_APPROVED && !proposal_state_waits(state) &&
	       !proposal_state_is_final(state);
}

/* Return the state of a member in a word or two, and set *role. Caller frees. */
static char *describe_state(
	const struct set_member *m, const struct snap_proposal *s, enum role_id *role)
{
	const char *status = s ? proposal_status(s) : "", *detail = strchr(status, '(');
	enum finding_state severity = s ? rows_proposal_severity(s->state) : FINDING_OK;

	*role = set_failure(m, s) ? AS_CRIT : AS_DIM;
	if (set_failure(m, s) || !s || s->state == PROPOSAL_PROPOSED)
		return xstrdup(set_failure(m, s) ? "not approved"
			       : m->is_sent	 ? "approving"
						 : "not approved yet");
	if (s->state == PROPOSAL_APPROVED || s->cancelled)
		return xstrdup(s->state == PROPOSAL_APPROVED ? "queued" : "cancelled");
	*role = severity == FINDING_CRIT || severity == FINDING_WARN ? state_role(severity)
		: is_running(s->state)				     ? AS_DRIFT
								     : AS_TEXT;
	if (s->state == PROPOSAL_COMMITTED) {
		*role = AS_OK;
		return xasprintf("committed %.7s", s->commit ? s->commit : "");
	}
	return is_running(s->state) && detail ? xstrndup(detail + 1, strcspn(detail + 1, ")"))
					      : xstrdup(status);
}

static void add_stages(struct text *t, const struct snap_proposal *s, enum role_id role)
{
	int passed = s ? stages_passed(s->state) : 0;
	bool ascii = t->measure->ascii;

	for (int i = 0; i < STAGES; i++)
		if (i < passed)
			text_add(t, AS_OK, ascii ? "*" : "●");
		else if (i == passed && role != AS_DIM)
			text_add(t, role,
				is_running(s ? s->state : PROPOSAL_PROPOSED)
					? (ascii ? ">" : "▸")
					: finding_state_sign(FINDING_CRIT, ascii));
		else
			text_add(t, AS_DIM, ascii ? "." : "·");
}

static void add_member(
	struct set_page *p, struct set_member *m, const struct snap_proposal *s, int host_width)
{
	CLEANUP_FREE char *hosts = strs_join_first(&m->hosts, 2), *what = nullptr;
	const char *note = set_failure(m, s) ? set_failure(m, s) : s ? s->note : nullptr;
	struct text *t = &p->text;
	enum role_id role;
	CLEANUP_FREE char *state = describe_state(m, s, &role);

	what = strs_join_first(set_name_updates(m), t->wrap > 100 ? NAMES_MAX : NAMES_MAX / 2);
	begin_stop(p, nullptr, m);
	text_to(t, 1);
	add_stages(t, s, role);
	text_to(t, BOX);
	t->indent = BOX + 2;
	text_addf(t, AS_STRONG, "%s ", hosts);
	text_to(t, BOX + host_width + 2);
	text_addf(t, role, "%-*s ", t->wrap < NARROW ? 9 : 18, state);
	if (t->wrap >= NARROW)
		text_addf(t, AS_DIM, "%-5s ", m->id);
	text_words(t, AS_TEXT, what);
	end_stop(p);
	if (note && role != AS_DIM) /* the status line says what a change waits for */
		text_column(t, BOX + 2, role == AS_CRIT || role == AS_WARN ? role : AS_DIM, note);
}

/* Return the note that all members share, such as the time of their window; or NULL. */
static const char *find_common_note(const struct set_page *p, const struct snapshot *snap)
{
	const char *note = nullptr;

	for (const struct set_member *m = p->set.members; m; m = m->next) {
		const struct snap_proposal *s = snapshot_proposal(snap, m->id);

		if (!set_is_chosen(m))
			continue;
		if (!s || !s->note || s->state != PROPOSAL_APPROVED ||
			(note && !str_eq(note, s->note)))
			return nullptr;
		note = s->note;
	}
	return note;
}

struct followed {
	struct set_member *member;
	const struct snap_proposal *now;
};

static bool needs_attention(const struct followed *f)
{
	enum finding_state severity = f->now ? rows_proposal_severity(f->now->state) : FINDING_OK;

	return set_failure(f->member, f->now) || severity == FINDING_CRIT ||
	       severity == FINDING_WARN;
}

static int by_attention_and_host(const void *a, const void *b)
{
	const struct followed *x = a, *y = b;
	const struct strs *p = &x->member->hosts, *q = &y->member->hosts;
	int order = needs_attention(y) - needs_attention(x);

	order = order || !p->n || !q->n ? order : strverscmp(p->v[0], q->v[0]);
	return order ? order : strverscmp(x->member->id, y->member->id);
}

static void add_progress(struct app *a, struct set_page *p)
{
	const char *note = find_common_note(p, a->snap);
	CLEANUP_FREE struct followed *all = xcalloc(p->set.known.n + 1, sizeof *all);
	int host_width = 0;
	size_t n = 0;

	if (note)
		text_column(&p->text, 1, AS_STRONG, note);
	for (struct set_member *m = p->set.members; m; m = m->next) {
		CLEANUP_FREE char *hosts = strs_join_first(&m->hosts, 2);
		int width = canvas_cells(p->text.measure, hosts);

		if (!set_is_chosen(m))
			continue;
		all[n++] = (struct followed){m, set_find_state(m, a->snap, a->reader)};
		if (width > host_width && width <= HOST_MAX)
			host_width = width;
	}
	arr_sort(all, n, sizeof *all, by_attention_and_host);
	for (size_t i = 0; i < n; i++)
		add_member(p, all[i].member, all[i].now, host_width);
	text_break(&p->text);
	add_rows(p);
}

/* ---- the page ---- */

void set_text_build(struct app *a, struct set_page *p)
{
	int wrap = text_wrap_in((struct rect){.w = a->now.w});
	bool was_read = p->text.end_seen;

	if (p->is_fresh && p->text.wrap == wrap)
		return;
	set_text_expire(p, false);
	text_clear(&p->text);
	p->text.wrap = wrap;
	p->text.end_seen = was_read;
	if (p->follows && p->has_rows)
		add_progress(a, p);
	else if (p->has_rows)
		add_review(p);
	else
		text_add(&p->text, AS_DIM, " reading the present state ...");
	recall_seen(p);
	p->is_fresh = true;
	if (p->cursor >= p->stop_count && p->stop_count)
		p->cursor = p->stop_count - 1;
}

void set_text_count(struct buf *out, const struct set_page *p)
{
	const struct set_rows *rows = &p->set.text.rows;
	CLEANUP(strs_finish) struct strs hosts = {};
	bool all_updates = true;
	size_t n = 0;

	for (const struct set_row *r = rows->v; r && r < rows->v + rows->n; r++) {
		n += !r->left_out;
		all_updates &= r->left_out || r->type != SET_ROW_PROPOSAL || p->is_stored;
	}
	for (const struct set_member *m = p->set.members; m; m = m->next)
		if (set_is_chosen(m))
			strs_merge(&hosts, &m->hosts);
	buf_addf(out, "%zu %s%s", n, all_updates ? "update" : "change", n == 1 ? "" : "s");
	if (hosts.n)
		buf_addf(out, " on %zu host%s", hosts.n, hosts.n == 1 ? "" : "s");
}

/* Move the cursor onto the screen, after the text has been scrolled without it. */
static void follow_scrolling(struct set_page *p)
{
	const struct text *t = &p->text;

	while (p->cursor + 1 < p->stop_count && p->stops[p->cursor].line < t->top &&
		p->stops[p->cursor + 1].line < t->top + (size_t)t->height)
		p->cursor++;
	while (p->cursor && p->cursor < p->stop_count &&
		p->stops[p->cursor].line >= t->top + (size_t)t->height)
		p->cursor--;
}

void set_text_draw(struct app *a, struct set_page *p, struct draw *d, struct rect at, bool focus)
{
	CLEANUP(buf_finish) struct buf title = {};
	CLEANUP_FREE char *when = p->follows ? nullptr : review_window_text(p->set.window);
	CLEANUP_FREE char *right = when ? xasprintf("next window %s", when) : nullptr;
	struct text *t = &p->text;
	struct frame f = {.focus = focus};

	set_text_build(a, p);
	if (p->has_rows && p->set.members)
		set_text_count(&title, p);
	f.title = title.len ? buf_str(&title) : "Updates";
	f.right = at.w >= SET_WIDE ? right : nullptr;
	d->c->cursor_x = -1;
	text_draw_framed(t, d, at, &f);
	if (!focus || !p->stop_count)
		return;
	follow_scrolling(p);
	for (size_t i = p->stops[p->cursor].end; i-- > p->stops[p->cursor].line;) {
		int y = at.y + 1 + (int)(i - t->top);

		if (i < t->top || i >= t->top + (size_t)t->height)
			continue;
		canvas_background(d->c, at.x + 1, y, at.w - 2, AS_SELECTED);
		canvas_park(d->c, y);
	}
}

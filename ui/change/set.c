#include "config.h"

#include "ui/change/set.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "ui/app/connection.h"
#include "ui/app/dispatch.h"
#include "ui/change/change.h"

#define WHOLE_REVIEWS_MAX 50
#define CHANGED "the hosts offer other updates by now: look at the rows again"

/* ---- getting the reviews ---- */

static struct set_page *page_of(struct set_member *m)
{
	return (struct set_page *)(void *)((char *)m->set - offsetof(struct set_page, set));
}

/* Derive the rows again, and keep the cursor on its update. */
static void sum_up(struct app *a, struct set_page *p, bool adds)
{
	const struct set_row *row = p->cursor < p->stop_count ? p->stops[p->cursor].row : nullptr;
	CLEANUP_FREE char *name = row ? xstrdup(row->names.v[0]) : nullptr;
	size_t was = p->cursor;

	set_text_expire(p, adds);
	set_sum_up(&p->set);
	p->has_rows |= !set_count_due(&p->set);
	set_text_build(a, p);
	for (size_t i = p->stop_count; name && i-- > 0;)
		if (p->stops[i].row && strs_has(&p->stops[i].row->names, name)) {
			p->cursor = i;
			if (i == was)
				break;
		}
}

static void send_requests(struct app *a, struct set_page *p);

static void on_answer(struct app *a, void *arg, const struct doc *result, const struct err *error)
{
	struct set_member *m = arg;
	struct set_page *p = page_of(m);
	const struct set_rows *rows = &p->set.text.rows;

	/* A row must not refer to the review that this answer replaces. */
	for (size_t i = 0; i < rows->n; i++)
		if (rows->v[i].whole == &m->review)
			rows->v[i].whole = nullptr;
	p->set.window = nullptr;
	set_take_answer(m, result, error);
	if (set_count_due(&p->set))
		send_requests(a, p);
	else
		sum_up(a, p, false);
}

static void send_requests(struct app *a, struct set_page *p)
{
	struct app_request r = {.page = p, .answer = on_answer};

	while ((r.arg = set_next_request(&p->set, &r.request, &r.args)))
		app_send(a, &r);
}

/* Read the stored reviews in slices, so that keys are answered meanwhile. */
static void read_stored(void *arg)
{
	struct set_page *p = arg;

	set_read_stored(&p->set, p->app->reader);
	p->timer =
		set_count_due(&p->set) ? loop_timer_add(p->app->loop, 0, read_stored, p) : nullptr;
	if (!p->timer)
		sum_up(p->app, p, true);
	app_dirty(p->app);
}

/* Add the proposals that have arrived, and get their reviews as far as this cockpit may. */
static void follow_proposals(struct app *a, struct set_page *p)
{
	bool is_stored = app_forbidden(a, DO_REVIEW);

	if (p->follows || set_count_due(&p->set))
		return;
	if (p->is_stored && !is_stored) {
		set_text_expire(p, true);
		set_finish(&p->set);
		p->has_rows = p->is_stored = false;
	}
	if (!set_add_named(&p->set, &p->names, a->snap) && p->has_rows)
		return;
	p->has_changed = p->has_rows;
	p->is_stored |= is_stored;
	if (p->has_rows || !set_count_due(&p->set))
		sum_up(a, p, true);
	if (p->is_stored)
		read_stored(p);
	else
		send_requests(a, p);
}

/* ---- following the changes ---- */

static bool is_under_way(const struct snap_proposal *p)
{
	return !proposal_state_waits(p->state) && !proposal_state_is_final(p->state);
}

/* If no update waits for a decision, follow those that are approved. */
static void follow_approved(struct app *a, struct set_page *p)
{
	CLEANUP(strs_finish) struct strs ids = {};

	for (size_t i = 0; i < a->snap->proposal_count; i++) {
		const struct snap_proposal *s = &a->snap->proposals[i];

		if (pending_is_update(s))
			return;
		if (proposer_is_updates(s->proposer) && is_under_way(s))
			strs_add(&ids, s->id);
	}
	p->follows = set_add_named(&p->set, &ids, a->snap);
	for (struct set_member *m = p->set.members; m; m = m->next)
		m->is_queued = !app_forbidden(a, DO_REVIEW);
	if (p->follows)
		read_stored(p);
}

static void report_failure(struct app *a, void *, const struct doc *, const struct err *error)
{
	if (error)
		app_error(a, "%s", error->msg);
}

static void sign_commits(struct app *a, struct set_page *p);

static void on_committed(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct set_page *p = state;

	report_failure(a, p, result, error);
	p->is_signing = false;
	sign_commits(a, p);
}

/* The server cannot sign, so ask it for each commit that it has left to this client, in turn. */
static void sign_commits(struct app *a, struct set_page *p)
{
	for (struct set_member *m = p->set.members; m && !p->is_signing; m = m->next) {
		const struct snap_proposal *s =
			m->is_queued ? snapshot_proposal(a->snap, m->id) : nullptr;
		struct doc *args;

		if (!s || !s->unrecorded || !proposal_state_needs_record(s->state))
			continue;
		m->is_queued = false;
		p->is_signing = true;
		doc_set_str(args = doc_new_map(), "id", m->id);
		app_request_for(a, p, REQUEST_COMMIT, args, nullptr, on_committed);
	}
}

/* New package lists bring new updates, so look for them at once. */
static void sweep_after_refresh(struct app *a, struct set_page *p)
{
	const struct set_rows *rows = &p->set.text.rows;
	bool refreshes = false;

	for (size_t i = 0; i < rows->n; i++)
		refreshes |= rows->v[i].type == SET_ROW_LISTS && !rows->v[i].left_out;
	for (struct set_member *m = p->set.members; refreshes && m; m = m->next) {
		const struct snap_proposal *s = set_find_state(m, a->snap, a->reader);

		if (set_is_chosen(m) && !set_failure(m, s) &&
			!(m->is_sent && s && proposal_state_is_final(s->state)))
			return;
	}
	if (refreshes && !p->has_swept) {
		p->has_swept = true;
		app_request_for(a, p, REQUEST_SWEEP, doc_new_map(), nullptr, report_failure);
	}
}

/* ---- the page ---- */

/* List the queued members, oldest first, and on the page of all updates also those queued earlier.
 */
static void list_queued(struct strs *ids, const struct app *a, const struct set_page *p)
{
	bool all = strs_has(&p->names, PENDING_UPDATES);

	for (size_t i = a->snap->proposal_count; i-- > 0;) {
		const struct snap_proposal *s = &a->snap->proposals[i];

		if (s->state == PROPOSAL_APPROVED && ((all && proposer_is_updates(s->proposer)) ||
							     strs_has(&p->set.known, s->id)))
			strs_add(ids, s->id);
	}
}

static void count_queued(const struct app *a, struct set_page *p)
{
	CLEANUP(strs_finish) struct strs ids = {};

	list_queued(&ids, a, p);
	if (ids.n != p->queued)
		set_text_expire(p, false);
	p->queued = ids.n;
}

static void open_set(struct app *a, void *state, const struct subject *subject)
{
	struct set_page *p = state;

	p->app = a;
	text_init(&p->text, &a->now, 0);
	strs_split(&p->names, subject->name, ' ');
	if (str_eq(subject->name, PENDING_UPDATES))
		follow_approved(a, p);
	follow_proposals(a, p);
}

static void close_set(void *state)
{
	struct set_page *p = state;

	loop_timer_del(p->timer);
	strs_finish(&p->names);
	set_finish(&p->set);
	text_finish(&p->text);
	strs_finish(&p->seen);
	free(p->stops);
}

static void refresh(struct app *a, void *state)
{
	struct set_page *p = state;

	if (!p->follows)
		return;
	set_text_expire(p, true);
	sign_commits(a, p);
	sweep_after_refresh(a, p);
}

/* Only the page on top is drawn here, so the set never changes below the dialog that approves it.
 */
static void draw_set(struct app *a, void *state, struct draw *d, struct rect at)
{
	if (app_top(a)->state == state) {
		follow_proposals(a, state);
		count_queued(a, state);
	}
	set_text_draw(a, state, d, at, true);
}

/* Return the stop with the cursor if that is on the screen, or NULL. */
static const struct set_stop *selected(const struct call *c)
{
	struct set_page *p = c->state;
	const struct set_stop *s;

	set_text_build(c->app, p);
	s = p->cursor < p->stop_count ? &p->stops[p->cursor] : nullptr;
	return s && s->end > p->text.top && s->line < p->text.top + (size_t)p->text.height
		       ? s
		       : nullptr;
}

/* Go to the next row, or scroll by a line where that is not on the screen. */
static void move(const struct call *c)
{
	struct set_page *p = c->state;
	struct text *t = &p->text;
	bool down = c->action == DO_DOWN;
	const struct set_stop *next;

	set_text_build(c->app, p);
	next = down ? (p->cursor + 1 < p->stop_count ? &p->stops[p->cursor + 1] : nullptr)
		    : (p->cursor ? &p->stops[p->cursor - 1] : nullptr);
	if (!next || (down ? next->end > t->top + (size_t)t->height : next->line < t->top))
		text_scroll(t, down ? 1 : -1);
	if (next && next->line >= t->top && next->line < t->top + (size_t)t->height)
		p->cursor = (size_t)(next - p->stops);
}

static bool can_choose(const struct call *c)
{
	const struct set_page *p = c->state;

	return !p->follows && !p->is_stored && selected(c);
}

static void choose(const struct call *c)
{
	struct set_page *p = c->state;
	const struct set_stop *stop = selected(c);
	bool adds = stop && stop->row && stop->row->left_out;

	if (!can_choose(c))
		return;
	if (set_count_due(&p->set)) {
		app_error(c->app, "wait until the hosts have been read");
		return;
	}
	p->has_changed = false;
	if (stop->row)
		set_choose_row(&p->set, stop->row, !adds);
	else
		p->set.rolls_back = !p->set.rolls_back;
	sum_up(c->app, p, adds && !set_row_has_packages(stop->row));
	send_requests(c->app, p);
}

static const char *approval_obstacle(const struct set_page *p)
{
	if (p->follows || p->is_stored)
		return p->follows ? "they are approved already" : "this is not a fresh review";
	if (set_count_due(&p->set))
		return "wait until the hosts have been read";
	return p->set.count ? nullptr : "nothing is chosen";
}

static void approve(const struct call *c)
{
	struct set_page *p = c->state;
	const char *why = approval_obstacle(p);
	size_t first, last;

	set_text_build(c->app, p);
	if (why) {
		app_error(c->app, "approve: %s", why);
	} else if (c->app->snap->incoming) {
		app_error(c->app, "new commits must be approved first: press i to see them");
	} else if (p->has_changed) {
		p->has_changed = false;
		app_error(c->app, CHANGED);
	} else if (!p->text.end_seen) {
		if (text_unseen(&p->text, &first, &last))
			p->text.top = first > 1 ? first - 2 : 0;
		app_error(c->app, "read all of it first; here is more");
	} else if (c->action == DO_SCHEDULE && !p->set.window) {
		app_error(c->app, "none of them can wait for the window: press A");
	} else {
		set_open_approval(c->app, p, c->action == DO_SCHEDULE);
	}
}

static bool can_approve(const struct call *c)
{
	const struct set_page *p = c->state;

	return !approval_obstacle(p) && (c->action == DO_APPROVE || p->set.window);
}

static bool has_obstacles(const struct call *c)
{
	const struct set_page *p = c->state;

	for (const struct set_member *m = p->set.members; m; m = m->next)
		if (m->obstacle && !p->follows)
			return !set_count_due(&p->set);
	return false;
}

static void read_again(const struct call *c)
{
	struct set_page *p = c->state;

	if (!has_obstacles(c))
		return;
	for (struct set_member *m = p->set.members; m; m = m->next)
		if (m->obstacle)
			set_choose_member(m, false);
	set_text_expire(p, true);
	send_requests(c->app, p);
}

static bool has_queued(const struct call *c)
{
	CLEANUP(strs_finish) struct strs ids = {};

	list_queued(&ids, c->app, c->state);
	return ids.n;
}

static void cancel_queued(const struct call *c)
{
	CLEANUP(strs_finish) struct strs ids = {};

	list_queued(&ids, c->app, c->state);
	change_cancel(c->app, &ids);
}

static void open_selected(const struct call *c)
{
	const struct set_page *p = c->state;
	const struct set_stop *stop = selected(c);
	CLEANUP(review_finish) struct review all = {};
	size_t count = 0;

	if (stop && stop->member)
		change_open_proposal(c->app, &(struct subject){.proposal = stop->member->id});
	if (!stop || !stop->row)
		return;
	for (const struct set_member *m = p->set.members; m; m = m->next) {
		if (!strs_has(&stop->row->ids, m->id) || ++count > WHOLE_REVIEWS_MAX)
			continue;
		for (size_t i = 0; i < m->review.line_count; i++)
			review_copy_line(&all, &m->review.lines[i]);
	}
	if (all.line_count && count > WHOLE_REVIEWS_MAX)
		review_addf(&all, REVIEW_WARN, SAFE_ASCII,
			"%zu more are not shown: Enter on this update in :updates lists them all",
			count - WHOLE_REVIEWS_MAX);
	if (all.line_count && stop->row->type != SET_ROW_MAJOR)
		change_show_reviews(c->app, set_row_name(stop->row), &all);
	else
		change_open_proposal(c->app, &(struct subject){.proposal = stop->row->ids.v[0]});
}

static bool can_open(const struct call *c)
{
	const struct set_stop *stop = selected(c);

	return stop && (stop->row || stop->member);
}

static const struct page_action actions[] = {
	{DO_UP, move, nullptr},
	{DO_DOWN, move, nullptr},
	{DO_OPEN, open_selected, can_open},
	{DO_LEAVE_OUT, choose, can_choose},
	{DO_APPROVE, approve, can_approve},
	{DO_SCHEDULE, approve, can_approve},
	{DO_REVIEW, read_again, has_obstacles},
	{DO_UNQUEUE, cancel_queued, has_queued},
	{},
};

static const char *hint(void *state, enum action_id action, const char *usual)
{
	const struct set_page *p = state;
	const struct set_row *row = p->cursor < p->stop_count ? p->stops[p->cursor].row : nullptr;

	if (action == DO_LEAVE_OUT)
		return !row ? "choose" : row->left_out ? "take" : usual;
	if (action == DO_APPROVE || action == DO_SCHEDULE)
		return action == DO_APPROVE ? "apply now" : "in window";
	if (action == DO_REVIEW || action == DO_UNQUEUE)
		return action == DO_REVIEW ? "try again" : "cancel all queued";
	return action == DO_CLOSE || action == DO_UPDATES ? nullptr : usual;
}

static void sum_up_progress(struct app *a, const struct set_page *p, struct buf *out)
{
	const struct set_member *at =
		p->cursor < p->stop_count ? p->stops[p->cursor].member : nullptr;
	const struct snap_proposal *shown = at ? snapshot_proposal(a->snap, at->id) : nullptr;
	size_t done = 0, open = 0, waiting = 0;

	for (struct set_member *m = p->set.members; m; m = m->next) {
		const struct snap_proposal *s = set_find_state(m, a->snap, a->reader);

		done += set_is_chosen(m) && s && s->state == PROPOSAL_COMMITTED;
		open += set_is_chosen(m) && s && !set_failure(m, s) &&
			(is_under_way(s) || s->state == PROPOSAL_PROPOSED);
	}
	for (size_t i = 0; i < a->snap->proposal_count; i++)
		waiting += pending_is_update(&a->snap->proposals[i]);
	buf_addf(out, "%zu of %zu committed", done, p->set.count);
	if (done + open < p->set.count)
		buf_addf(out, ", %zu did not succeed", p->set.count - done - open);
	if (shown && shown->state == PROPOSAL_APPROVED && shown->note)
		buf_addf(out, "; %s: %s", shown->id, shown->note);
	else if (open)
		buf_adds(out, "; the rest goes on if you leave");
	else if (waiting)
		buf_adds(out, "; M reviews the updates that still wait");
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct set_page *p = state;
	size_t due = set_count_due(&p->set), first, last;

	if (p->follows)
		sum_up_progress(a, p, out);
	else if (p->is_stored && due)
		buf_addf(out, "reading the last reviews: %zu to go", due);
	else if (p->is_stored)
		buf_addf(out, "the last reviews; %s",
			app_forbidden(a, DO_REVIEW) ? app_forbidden(a, DO_REVIEW) : "");
	else if (due)
		buf_addf(out, "reading the hosts: %zu review%s to go", due, due == 1 ? "" : "s");
	else if (p->has_changed)
		buf_adds(out, CHANGED);
	else if (!p->set.count)
		buf_adds(out, p->set.members ? "nothing is chosen" : "");
	else if (!p->text.end_seen && text_unseen(&p->text, &first, &last))
		buf_addf(out, "read all of it first: press %s",
			first <= p->text.top ? "page-up" : "page-down");
	else if (p->set.window && a->now.w < SET_WIDE)
		buf_adds(out, "all is read: A applies now, W in window");
	else
		buf_addf(out, "you have read all of it; A applies it now%s",
			p->set.window ? ", W in the window" : "");
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, strs_has(&((const struct set_page *)state)->names, PENDING_UPDATES)
			      ? PENDING_UPDATES
			      : "proposals");
}

static const struct page_class page_set = {
	.name = "set",
	.contexts = IN_SET | IN_TEXT,
	.actions = actions,
	.size = sizeof(struct set_page),
	.open = open_set,
	.close = close_set,
	.draw = draw_set,
	.refresh = refresh,
	.crumb = crumb,
	.status = status,
	.hint = hint,
};

void change_review_set(struct app *a, const struct strs *ids)
{
	CLEANUP_FREE char *names = strs_join(ids, " ");

	if (a->snap->mirror) {
		app_error(a, "review several proposals in the cockpit of their own bastion");
		return;
	}
	if (app_top(a)->class == &page_set && !((struct set_page *)app_top(a)->state)->follows &&
		str_eq(app_top(a)->about.name, names))
		return;
	if (app_top(a)->class == &page_set)
		app_back(a);
	app_open(a, &page_set, &(struct subject){.name = names});
}

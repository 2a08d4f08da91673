/* The dialog that starts or ends a silence: its targets, a reason and a duration. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "model/finding/cause.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/app/selection.h"

#define FORM_LINES 8
#define LISTED_MAX 100 /* findings whose items are read */

static const struct form {
	enum action_id action;
	enum request request;
	const struct silence_row *starts; /* NULL: it ends one */
	const char *targets;		  /* their name in the request */
	const char *effect;
} forms[] = {
	{DO_ACK, REQUEST_ACK, &silence_table[SILENCE_ACK], "findings",
		"No reminders, unless it gets worse or something else fails."},
	{DO_WAIVE, REQUEST_WAIVE, &silence_table[SILENCE_WAIVER], "findings",
		"Commits an exception to waivers.yml. For a file, it covers later edits too."},
	{DO_MAINTENANCE, REQUEST_MAINTENANCE, &silence_table[SILENCE_MAINTENANCE], "hosts",
		"Checks go on. At the end, only what differs is reported."},
	{DO_UNSILENCE, REQUEST_UNSILENCE, NULL, NULL,
		"It ends now. A waiver is removed by a commit."},
};

struct silence_page {
	const struct form *form;
	char *name;
	struct strs targets;
	struct strs lines; /* that describe the targets */
	struct field why, lasts, *focus;
	bool sent;
};

static void describe_finding(struct app *a, struct silence_page *p, const char *target)
{
	CLEANUP(strs_finish) struct strs words = {0};
	struct buf line = {0};
	CLEANUP(finding_finish) struct finding f = {0};
	struct cause c;

	strs_split(&words, target, ' ');
	buf_addf(&line, "%s %s", words.v[0], words.v[1]);
	if (p->name)
		buf_addf(&line, "  only %s", p->name);
	else if (a->reader && !reader_finding(a->reader, words.v[0], words.v[1], &f, NULL))
		buf_addf(&line, "  %s", f.summary ? f.summary : "");
	strs_take(&p->lines, buf_take(&line));
	for (const char *at = f.causes; p->form->action == DO_WAIVE && cause_next(&at, &c);)
		strs_addf(&p->lines, "  %s %s", finding_state_sign(c.state, false), c.name);
}

static void close_silence(void *state)
{
	struct silence_page *p = state;

	free(p->name);
	strs_finish(&p->targets);
	strs_finish(&p->lines);
	field_finish(&p->why);
	field_finish(&p->lasts);
}

static struct rect frame_over(struct canvas *c, struct rect at, const struct frame *f)
{
	for (int y = at.y; y < at.y + at.h; y++) {
		canvas_repeat(c, at.x, y, at.w, AS_TEXT, " ");
		canvas_background(c, at.x, y, at.w, AS_TEXT);
	}
	return frame_draw(c, at, f);
}

/* Draw at the bottom of *at, and shrink it by the lines used. */
static void draw_targets(const struct silence_page *p, struct canvas *c, struct rect *at)
{
	CLEANUP_FREE char *count = xasprintf("%zu", p->targets.n);
	size_t room = (size_t)at->h - 2, n = p->lines.n < room ? p->lines.n : room;
	bool cut = n < p->lines.n || p->targets.n > LISTED_MAX;
	struct rect in = frame_over(c, rect_cut_bottom(at, (int)n + 2),
		&(struct frame){.title = "Targets", .right = count});

	for (size_t i = 0; i < n; i++)
		canvas_fit(c, in.x + 1, in.y + (int)i, in.x + in.w - 1, AS_TEXT,
			cut && i == n - 1 ? "and more" : p->lines.v[i]);
}

static void draw_form(struct silence_page *p, struct canvas *c, struct rect at)
{
	const struct frame f = {.title = action_table[p->form->action].name,
		.right = p->sent ? "sending ..." : NULL,
		.focus = true};
	struct rect in = frame_over(c, at, &f);
	int x = in.x + 1, limit = in.x + in.w - 1, last = in.y + in.h - 1;

	c->cursor_x = -1;
	if (in.h < 3)
		return;
	canvas_fit(c, x, in.y, limit, AS_DIM, p->form->effect);
	canvas_fit(c, x, in.y + 1, limit, AS_STRONG, "Why?");
	field_draw(&p->why, c, (struct rect){x + 6, in.y + 1, in.w - 8, in.h > 3 ? in.h - 3 : 1},
		p->focus == &p->why);
	if (!p->form->starts)
		return;
	canvas_fit(c, x, last, limit, AS_STRONG, "For");
	field_draw(&p->lasts, c, (struct rect){x + 6, last, 8, 1}, p->focus == &p->lasts);
	x = canvas_fit(c, x + 16, last, limit, AS_DIM, "at most ");
	canvas_fit(c, x, last, limit, AS_DIM, p->form->starts->longest);
}

static void draw_silence(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct open_page *below = &a->pages[a->page_count - 2];
	struct rect form;

	below->class->draw(a, below->state, d, at);
	form = rect_cut_bottom(&at, at.h >= FORM_LINES + 3 ? FORM_LINES : at.h);
	if (at.h > 2)
		draw_targets(state, d->c, &at);
	draw_form(state, d->c, form);
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct silence_page *p = state;

	p->sent = false;
	if (error) {
		app_error(a, "%s", error->msg);
		return;
	}
	app_info(a, "%s%s%.7s%s", p->form->starts ? p->form->starts->done : "the silence has ended",
		doc_get(result, "commit") ? ", committed as " : "",
		doc_get_str(result, "commit", ""), p->form->starts ? "; :silences can end it" : "");
	app_back(a);
	app_unmark(a);
}

static void send_form(const struct call *c)
{
	struct silence_page *p = c->state;
	struct doc *args;

	if (p->sent)
		return;
	args = doc_new_map();
	doc_set_str(args, "reason", field_text(&p->why));
	if (p->form->starts) {
		doc_set_str(args, "for", field_text(&p->lasts));
		doc_set_strs(args, p->form->targets, &p->targets);
	}
	if (p->name)
		doc_set_str(args, p->form->starts ? "item" : "id", p->name);
	p->sent = true;
	app_request(c->app, p->form->request, args, NULL, on_answer);
}

static bool has_duration(const struct call *c)
{
	return ((struct silence_page *)c->state)->form->starts;
}

static void next_field(const struct call *c)
{
	struct silence_page *p = c->state;

	if (has_duration(c))
		p->focus = p->focus == &p->why ? &p->lasts : &p->why;
}

static const struct page_action actions[] = {
	{DO_NEXT_FIELD, next_field, has_duration},
	{DO_CONFIRM, send_form, NULL},
	{0},
};

static struct field *focused(void *state)
{
	return ((struct silence_page *)state)->focus;
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, action_table[((struct silence_page *)state)->form->action].name);
}

static const struct page_class page_silence = {
	.name = "silence",
	.contexts = IN_DIALOG | IN_FORM,
	.actions = actions,
	.size = sizeof(struct silence_page),
	.close = close_silence,
	.draw = draw_silence,
	.field = focused,
	.crumb = crumb,
};

/* Takes `targets`, which are named as the request names them. `name` is the item to waive, or the
 * id of the silence to end. */
static void open_dialog(const struct call *c, struct strs targets, const char *name)
{
	struct silence_page *p = app_open(c->app, &page_silence, NULL);

	p->form = forms;
	while (p->form->action != c->action)
		p->form++;
	p->name = xstrdup(name);
	p->targets = targets;
	for (size_t i = 0; i < targets.n && i < LISTED_MAX; i++)
		if (c->action == DO_ACK || c->action == DO_WAIVE)
			describe_finding(c->app, p, targets.v[i]);
		else
			strs_add(&p->lines, targets.v[i]);
	field_set(&p->lasts, p->form->starts ? p->form->starts->usual : "");
	p->focus = &p->why;
}

/* ---- what the keys apply to ---- */

struct selection {
	const struct snapshot *snap;
	enum action_id action;
	struct strs targets;
	const char *item; /* a waiver is for this one, or for all if it is NULL */
	bool mixed;	  /* the rows are about different items */
};

static void add_finding(struct selection *s, const struct finding *f)
{
	if (f && s->action == DO_MAINTENANCE)
		strs_add(&s->targets, f->host);
	else if (f && finding_state_stands(f->state) && !f->expired &&
		 f->condition != CONDITION_NOT_CHECKED)
		strs_take(&s->targets, silence_target(f));
}

/* The row of a host names all its problems, so all are acknowledged. Only the worst is waived. */
static void add_host(struct selection *s, const struct snap_host *h)
{
	if (s->action == DO_WAIVE || h->state == FINDING_UNREACHABLE)
		add_finding(s, snapshot_reason(s->snap, h));
	else
		for (size_t i = 0; i < h->finding_count; i++)
			add_finding(s, &s->snap->findings[h->first_finding + i]);
}

static void add_subject(struct selection *s, const struct subject *about)
{
	const struct snapshot *snap = s->snap;
	const struct finding *f = snapshot_finding(snap, about->host, about->check);
	const struct snap_host *h = snapshot_host(snap, about->host);
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (about->kind == SUBJECT_OUTAGE) {
		for (h = snap->hosts; h < snap->hosts + snap->host_count; h++)
			if (h->outage && str_eq(h->outage->host, about->name))
				add_finding(s, h->down);
	} else if (about->kind == SUBJECT_CONDITION) {
		for (f = snap->findings; f < snap->findings + snap->finding_count; f++)
			if (str_eq(about->name, finding_condition_name(f->condition)))
				add_finding(s, f);
	} else if (f && about->drift_group) {
		rows_same_drift(&hosts, snap, f);
		for (size_t i = 0; i < hosts.n; i++)
			add_finding(s, snapshot_finding(snap, hosts.v[i], f->check));
	} else if (about->check) {
		add_finding(s, f);
	} else if (h) {
		add_host(s, h);
	}
}

/* `row` is NULL outside of lists. */
static void add_row(struct selection *s, const struct subject *about, const struct row *row)
{
	const struct finding_item *item = row && s->action == DO_WAIVE ? row->ref.item : NULL;
	const char *name = item ? item->name : NULL;
	size_t before = s->targets.n;

	if (item && item->state == FINDING_SUGGESTION)
		strs_take(&s->targets, silence_target(row->ref.finding));
	else if (!item || finding_state_stands(item->state))
		add_subject(s, about);
	if (s->targets.n == before)
		return;
	s->mixed |= before && name != s->item && !str_eq(name, s->item);
	s->item = name;
}

static void start(const struct call *c)
{
	struct app *a = c->app;
	struct selection s = {.snap = a->snap, .action = c->action};
	struct list *l = app_list(a);
	struct strs unique = {0};

	if (!app_has_marks(a))
		add_row(&s, &c->subject, l ? list_row(l) : NULL);
	for (size_t i = 0; l && app_has_marks(a) && i < l->row_count; i++)
		if (list_is_marked(l, i))
			add_row(&s, &list_at(l, i)->subject, list_at(l, i));
	strs_sort(&s.targets);
	for (size_t i = 0; !s.mixed && i < s.targets.n; i++)
		if (!i || !str_eq(s.targets.v[i - 1], s.targets.v[i]))
			strs_add(&unique, s.targets.v[i]);
	strs_finish(&s.targets);
	if (s.mixed)
		app_error(a, "waive: a waiver is for one item; mark rows with the same name");
	else if (unique.n)
		open_dialog(c, unique, s.item);
	else
		app_error(a, "%s: select %s", action_table[c->action].name,
			c->action == DO_MAINTENANCE ? "a host"
						    : "a problem; :silences lists what is waived");
}

static bool can_acknowledge(const struct call *c)
{
	const struct finding *f = c->finding;

	return app_has_marks(c->app) || !f || (finding_state_stands(f->state) && !f->expired);
}

static void end(const struct call *c)
{
	const struct row *row = app_list(c->app) ? list_row(app_list(c->app)) : NULL;
	struct strs scope = {0};

	if (!row || c->subject.kind != SUBJECT_SILENCE)
		return;
	strs_split(&scope, row->name, '\n');
	open_dialog(c, scope, c->subject.name);
}

const struct handler do_ack = {.run = start, .offered = can_acknowledge};
const struct handler do_silence = {.run = start};
const struct handler do_unsilence = {.run = end};

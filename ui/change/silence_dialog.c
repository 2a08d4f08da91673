/* The dialog that starts or ends a silence or an exception. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "model/finding/cause.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/app/keyboard.h"
#include "ui/app/selection.h"

#define FORM_LINES 9
#define LISTED_MAX 100 /* maximum number of targets that the dialog describes */

static const struct {
	const char *label, *effect;
} choices[SILENCE_TYPE_COUNT] = {
	[SILENCE_FINDING] = {"silence the problem",
		"No reminders, unless it gets worse or something else fails."},
	[SILENCE_HOSTS] = {"silence the host",
		"Checks go on. At the end, only what differs is reported."},
	[SILENCE_EXCEPTION] = {"add an exception",
		"Commits it to exceptions.yml. For a file, it covers later edits too."},
};

/* The targets for one type of silence, determined when the dialog opens. */
struct selection {
	const struct snapshot *snap; /* the store's data; valid only while the dialog opens */
	enum silence_type type;
	struct strs targets;
	struct strs lines; /* descriptions of the hosts or findings to silence */
	char *item;	   /* item that the exception covers; NULL: the whole finding */
	bool mixed;	   /* true if the marked rows do not all name the same item */
};

struct silence_page {
	struct selection selections[SILENCE_TYPE_COUNT];
	enum silence_type type;
	char *ends; /* ID of the silence to end, or NULL to start a new silence */
	struct field why, lasts, from, *focus;
	bool sent;
};

static void describe_target(struct app *a, struct selection *s, const char *target)
{
	CLEANUP(strs_finish) struct strs words = {0};
	struct buf line = {0};
	CLEANUP(finding_finish) struct finding f = {0};
	struct cause c;

	strs_split(&words, target, ' ');
	buf_addf(&line, "%s %s", words.v[0], words.n > 1 ? words.v[1] : "");
	if (s->item)
		buf_addf(&line, "  only %s", s->item);
	else if (words.n > 1 && a->reader &&
		 !reader_finding(a->reader, words.v[0], words.v[1], &f, NULL))
		buf_addf(&line, "  %s", f.summary ? f.summary : "");
	strs_take(&s->lines, buf_take(&line));
	for (const char *at = f.causes; s->type == SILENCE_EXCEPTION && cause_next(&at, &c);)
		strs_addf(&s->lines, "  %s %s", finding_state_sign(c.state, false), c.name);
}

static void close_silence(void *state)
{
	struct silence_page *p = state;

	for (int i = 0; i < SILENCE_TYPE_COUNT; i++) {
		strs_finish(&p->selections[i].targets);
		strs_finish(&p->selections[i].lines);
		free(p->selections[i].item);
	}
	free(p->ends);
	field_finish(&p->why);
	field_finish(&p->lasts);
	field_finish(&p->from);
}

static struct rect frame_over(struct canvas *c, struct rect at, const struct frame *f)
{
	for (int y = at.y; y < at.y + at.h; y++) {
		canvas_repeat(c, at.x, y, at.w, AS_TEXT, " ");
		canvas_background(c, at.x, y, at.w, AS_TEXT);
	}
	return frame_draw(c, at, f);
}

/* List the targets of the silence at the bottom of *at, and shrink *at by the lines used. */
static void draw_targets(const struct selection *s, struct canvas *c, struct rect *at)
{
	CLEANUP_FREE char *count = xasprintf("%zu", s->targets.n);
	size_t room = (size_t)at->h - 2, n = s->lines.n < room ? s->lines.n : room;
	bool cut = n < s->lines.n || s->targets.n > LISTED_MAX;
	struct rect in = frame_over(c, rect_cut_bottom(at, (int)n + 2),
		&(struct frame){.title = "Targets", .right = count});

	for (size_t i = 0; i < n; i++)
		canvas_fit(c, in.x + 1, in.y + (int)i, in.x + in.w - 1, AS_TEXT,
			cut && i == n - 1 ? "and more" : s->lines.v[i]);
}

static void draw_choices(const struct silence_page *p, struct canvas *c, int x, int y, int limit)
{
	for (enum silence_type i = 0; i < SILENCE_TYPE_COUNT; i++) {
		x = canvas_fit(c, x, y, limit, AS_TEXT, i == p->type ? "(*) " : "( ) ");
		x = canvas_fit(
			    c, x, y, limit, i == p->type ? AS_STRONG : AS_TEXT, choices[i].label) +
		    3;
	}
}

static void draw_form(struct silence_page *p, struct canvas *c, struct rect at, bool takes_keys)
{
	const struct frame f = {.title = p->ends ? "end" : "silence",
		.right = p->sent ? "sending ..." : NULL,
		.focus = true};
	struct rect in = frame_over(c, at, &f);
	int x = in.x + 1, limit = in.x + in.w - 1, last = in.y + in.h - 1;

	c->cursor_x = -1;
	if (!p->ends && in.h > 3) {
		draw_choices(p, c, x, in.y++, limit);
		in.h--;
	}
	if (in.h < 3)
		return;
	canvas_fit(c, x, in.y, limit, AS_DIM,
		p->ends ? "It ends now. An exception is removed by a commit."
			: choices[p->type].effect);
	canvas_fit(c, x, in.y + 1, limit, AS_STRONG, takes_keys ? "Why?" : "");
	field_draw(&p->why, c, (struct rect){x + 6, in.y + 1, in.w - 8, in.h > 3 ? in.h - 3 : 1},
		p->focus == &p->why);
	if (p->ends)
		return;
	if (p->type == SILENCE_HOSTS && in.h > 3) {
		canvas_fit(c, x, last, limit, AS_STRONG, "From");
		field_draw(&p->from, c, (struct rect){x + 6, last, 17, 1}, p->focus == &p->from);
		canvas_fit(
			c, x + 25, last--, limit, AS_DIM, "like 22:00 or sat 8:30; empty: at once");
	}
	canvas_fit(c, x, last, limit, AS_STRONG, "For");
	field_draw(&p->lasts, c, (struct rect){x + 6, last, 8, 1}, p->focus == &p->lasts);
	x = canvas_fit(c, x + 16, last, limit, AS_DIM,
		p->type == SILENCE_EXCEPTION ? "empty for no end, or at most " : "at most ");
	canvas_fit(c, x, last, limit, AS_DIM, silence_table[p->type].longest);
}

static void draw_silence(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct open_page *below = &a->pages[a->page_count - 2];
	struct silence_page *p = state;
	struct rect form;

	below->class->draw(a, below->state, d, at);
	form = rect_cut_bottom(&at, at.h >= FORM_LINES + 3 ? FORM_LINES : at.h);
	if (at.h > 2)
		draw_targets(&p->selections[p->type], d->c, &at);
	draw_form(state, d->c, form, !keyboard_is_discarding(a->keyboard));
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct silence_page *p = state;
	char from[CLOCK_MAX] = "";
	int64_t from_ms;

	p->sent = false;
	if (error) {
		app_error(a, "%s", error->msg);
		return;
	}
	if (time_parse(doc_get_str(result, "from", ""), &from_ms))
		draw_clock_text(from, from_ms, app_now(a));
	app_info(a, "%s%s%s%s%.7s%s", p->ends ? "ended" : silence_table[p->type].done,
		*from ? " from " : "", from, doc_get(result, "commit") ? ", committed as " : "",
		doc_get_str(result, "commit", ""), p->ends ? "" : "; :silences can end it");
	app_back(a);
	app_unmark(a);
}

static void send_form(const struct call *c)
{
	struct silence_page *p = c->state;
	enum request request = p->type == SILENCE_EXCEPTION ? REQUEST_EXCEPT : REQUEST_SILENCE;
	bool is_later = p->type == SILENCE_HOSTS && !str_blank(field_text(&p->from));
	struct doc *args;
	int64_t from_ms = 0;

	if (p->sent)
		return;
	if (is_later && !time_parse_coming(field_text(&p->from), app_now(c->app), &from_ms)) {
		app_error(c->app, "give the beginning like " TIME_COMING_FORMS);
		return;
	}
	args = doc_new_map();
	if (is_later)
		doc_set_int(args, "from_ms", from_ms);
	doc_set_str(args, "reason", field_text(&p->why));
	if (p->ends) {
		request = REQUEST_UNSILENCE;
		doc_set_str(args, "id", p->ends);
	} else {
		doc_set_str(args, "for", field_text(&p->lasts));
		doc_set_strs(args, "targets", &p->selections[p->type].targets);
		doc_set_str(args, "item", p->selections[p->type].item);
	}
	p->sent = true;
	app_request(c->app, request, args, NULL, on_answer);
}

static bool is_starting(const struct call *c)
{
	return !((struct silence_page *)c->state)->ends;
}

static void next_field(const struct call *c)
{
	struct silence_page *p = c->state;

	if (p->focus == &p->lasts && p->type == SILENCE_HOSTS)
		p->focus = &p->from;
	else if (is_starting(c))
		p->focus = p->focus == &p->why ? &p->lasts : &p->why;
}

/* Switch to the next type of silence, keeping a duration that the operator has typed. */
static void next_choice(const struct call *c)
{
	struct silence_page *p = c->state;
	bool is_default = str_eq(field_text(&p->lasts), silence_table[p->type].usual);

	if (p->ends || p->sent)
		return;
	p->type = (p->type + 1) % SILENCE_TYPE_COUNT;
	if (p->focus == &p->from)
		p->focus = &p->why;
	if (is_default)
		field_set(&p->lasts, silence_table[p->type].usual);
}

static const struct page_action actions[] = {
	{DO_NEXT_CHOICE, next_choice, is_starting},
	{DO_NEXT_FIELD, next_field, is_starting},
	{DO_CONFIRM, send_form, NULL},
	{0},
};

static struct field *focused(void *state)
{
	return ((struct silence_page *)state)->focus;
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((struct silence_page *)state)->ends ? "end" : "silence");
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

/* ---- finding the targets of a silence ---- */

static void add_finding(struct selection *s, const struct finding *f)
{
	if (f && s->type == SILENCE_HOSTS)
		strs_add(&s->targets, f->host);
	else if (f && finding_state_is_problem(f->state) && !f->expired &&
		 f->condition != CONDITION_NOT_CHECKED)
		strs_take(&s->targets, silence_target(f));
}

/* Select a host: a silence covers all the host's problems, an exception only the worst. */
static void add_host(struct selection *s, const struct snap_host *h)
{
	if (s->type == SILENCE_EXCEPTION || h->state == FINDING_UNREACHABLE)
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

	if (about->type == SUBJECT_OUTAGE) {
		for (h = snap->hosts; h < snap->hosts + snap->host_count; h++)
			if (h->outage && str_eq(h->outage->host, about->name))
				add_finding(s, h->down);
	} else if (about->type == SUBJECT_CONDITION) {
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

static void add_item(struct selection *s, const struct subject *about, const struct finding *f,
	const struct finding_item *item)
{
	if (item && item->state == FINDING_SUGGESTION)
		strs_take(&s->targets, silence_target(f));
	else if (!item || finding_state_is_problem(item->state))
		add_subject(s, about);
}

/* Add each host of a shared row as its own row would. `item` is NULL for the whole finding. */
static void add_shared(struct selection *s, const struct subject *about, const char *item)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	subject_list_hosts(&hosts, about);
	for (size_t i = 0; i < hosts.n; i++) {
		const struct subject own = {.host = hosts.v[i], .check = about->check};
		const struct finding *f = snapshot_finding(s->snap, own.host, own.check);

		if (!item)
			add_subject(s, &own);
		for (size_t k = 0; item && f && k < f->item_count; k++)
			if (str_eq(f->items[k].name, item))
				add_item(s, &own, f, &f->items[k]);
	}
}

/* Add a host or finding to the targets of a silence. `row` is NULL outside a list. */
static void add_row(struct selection *s, const struct subject *about, const struct row *row)
{
	const struct finding_item *item =
		row && s->type == SILENCE_EXCEPTION ? row->ref.item : NULL;
	const char *name = item ? item->name : NULL;
	size_t before = s->targets.n;

	if (subject_is_shared(about))
		add_shared(s, about, name);
	else
		add_item(s, about, item ? row->ref.finding : NULL, item);
	if (s->targets.n == before)
		return;
	s->mixed |= before && name != s->item && !str_eq(name, s->item);
	str_set(&s->item, name);
}

static void select_targets(struct selection *s, const struct call *c)
{
	struct app *a = c->app;
	struct list *l = app_list(a);
	struct strs unique = {0};

	if (!app_has_marks(a))
		add_row(s, &c->subject, l ? list_row(l) : NULL);
	for (size_t i = 0; l && app_has_marks(a) && i < l->row_count; i++)
		if (list_is_marked(l, i))
			add_row(s, &list_at(l, i)->subject, list_at(l, i));
	strs_sort(&s->targets);
	for (size_t i = 0; !s->mixed && i < s->targets.n; i++)
		if (!i || !str_eq(s->targets.v[i - 1], s->targets.v[i]))
			strs_add(&unique, s->targets.v[i]);
	strs_finish(&s->targets);
	s->targets = unique;
	for (size_t i = 0; i < unique.n && i < LISTED_MAX; i++)
		describe_target(a, s, unique.v[i]);
	if (s->mixed)
		strs_add(&s->lines, "An exception is for one item: mark rows with the same name.");
	else if (!unique.n)
		strs_add(&s->lines, "None: make another choice, or select another row.");
}

static void start_silence(const struct call *c)
{
	struct silence_page page = {.type = SILENCE_FINDING}, *p;

	for (enum silence_type i = 0; i < SILENCE_TYPE_COUNT; i++) {
		page.selections[i] = (struct selection){.snap = c->app->snap, .type = i};
		select_targets(&page.selections[i], c);
	}
	p = app_open(c->app, &page_silence, NULL);
	*p = page;
	/* If no problem is selected, default to an exception for the item or a host silence. */
	if (!p->selections[SILENCE_FINDING].targets.n)
		p->type = p->selections[SILENCE_EXCEPTION].item ? SILENCE_EXCEPTION : SILENCE_HOSTS;
	field_set(&p->lasts, silence_table[p->type].usual);
	p->focus = &p->why;
}

/* Any row can be silenced, but the footer offers that only for a problem. */
static bool has_problem(const struct call *c)
{
	const struct finding *f = c->finding;

	return app_has_marks(c->app) || !f || (finding_state_is_problem(f->state) && !f->expired);
}

static void end_silence(const struct call *c)
{
	const struct row *row = app_list(c->app) ? list_row(app_list(c->app)) : NULL;
	struct silence_page *p;

	if (!row || c->subject.type != SUBJECT_SILENCE)
		return;
	p = app_open(c->app, &page_silence, NULL);
	p->ends = xstrdup(c->subject.name);
	strs_add(&p->selections[p->type].targets, p->ends);
	strs_add(&p->selections[p->type].lines, row->name);
	p->focus = &p->why;
}

const struct handler do_silence = {.run = start_silence, .offered = has_problem};
const struct handler do_unsilence = {.run = end_silence};

/* The dialog that starts or ends a silence: its targets, a reason and a duration. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "codec/doc.h"
#include "model/cause.h"
#include "store/read.h"
#include "ui/app/app.h"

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

static void *open_silence(struct app *a, const struct subject *subject)
{
	struct silence_page *p = xcalloc(1, sizeof *p);

	p->form = forms;
	while (p->form->starts && p->form->action != action_parse_name(subject->kind))
		p->form++;
	p->name = xstrdup(subject->name);
	strs_split(&p->targets, subject->hosts, '\n');
	for (size_t i = 0; i < p->targets.n && i < LISTED_MAX; i++)
		if (str_eq(p->form->targets, "findings"))
			describe_finding(a, p, p->targets.v[i]);
		else
			strs_add(&p->lines, p->targets.v[i]);
	field_set(&p->lasts, p->form->starts ? p->form->starts->usual : "");
	p->focus = &p->why;
	app_discard_input(a);
	return p;
}

static void close_silence(void *state)
{
	CLEANUP_FREE struct silence_page *p = state;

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

static void send_form(struct app *a, struct silence_page *p)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "reason", field_text(&p->why));
	if (p->form->starts) {
		doc_set_str(args, "for", field_text(&p->lasts));
		doc_set_strs(args, p->form->targets, &p->targets);
	}
	if (p->name)
		doc_set_str(args, p->form->starts ? "item" : "id", p->name);
	p->sent = true;
	app_request(a, p->form->request, args, NULL, on_answer);
}

static bool offers(void *state, enum action_id action)
{
	return action != DO_NEXT_FIELD || ((struct silence_page *)state)->form->starts;
}

static bool act(struct app *a, void *state, enum action_id action)
{
	struct silence_page *p = state;

	if (action == DO_NEXT_FIELD && offers(p, action))
		p->focus = p->focus == &p->why ? &p->lasts : &p->why;
	else if (action == DO_CONFIRM && !p->sent)
		send_form(a, p);
	return action == DO_NEXT_FIELD || action == DO_CONFIRM;
}

static bool key(struct app *a, void *state, int32_t k)
{
	(void)a;
	return field_key(((struct silence_page *)state)->focus, k);
}

static void paste(struct app *a, void *state, const char *text, size_t n)
{
	(void)a;
	field_paste(((struct silence_page *)state)->focus, text, n);
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, action_table[((struct silence_page *)state)->form->action].name);
}

const struct page_class page_silence = {
	.name = "silence",
	.contexts = IN_DIALOG | IN_FORM,
	.open = open_silence,
	.close = close_silence,
	.draw = draw_silence,
	.act = act,
	.offers = offers,
	.key = key,
	.paste = paste,
	.crumb = crumb,
};

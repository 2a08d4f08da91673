/* A dialog that asks for a reason or a question, and sends the typed text in a request. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "ui/app/connection.h"
#include "ui/app/keyboard.h"
#include "ui/app/selection.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/page/runbook_pane.h"

static const struct reason_type {
	const char *name;
	enum request request;
	const char *question;
	const char *field; /* name of the request argument for the text that the user types */
	const char *done;
	bool optional; /* true if the user may leave the text field empty */
} types[REASON_COUNT] = {
	[REASON_REJECT] = {"reject", REQUEST_REJECT,
		"Why not? The proposer gets this answer:", "reason", "rejected", false},
	[REASON_ASK] = {"ask", REQUEST_ASK,
		"Your question for the agent (none: what is the cause, and what to do?)",
		"question", "asked: the answer will be shown with the finding", true},
	[REASON_KEEP] = {"keep", REQUEST_RESOLVE,
		"The hosts stay as they are. What did you find, and what did you do?", "reason",
		"closed", false},
	[REASON_ROLL_BACK] = {"roll back", REQUEST_RESOLVE,
		"The change will be rolled back. What did you find on the hosts?", "reason",
		"closed", false},
	[REASON_ADOPT] = {"adopt", REQUEST_ADOPT,
		"Why is the live state right? (for the commit message)", "reason",
		"adopted and committed", false},
	[REASON_UNFREEZE] = {"unfreeze", REQUEST_FREEZE, "Why may changes be applied again?",
		"reason", "changes can be applied again", false},
	[REASON_FREEZE] = {"freeze", REQUEST_FREEZE,
		"Stop all changes, and roll back one that is running? Reason (optional):", "reason",
		"nothing is applied until you press the same key again", true},
	[REASON_STOP_AUTO] = {"stop-auto", REQUEST_STOP_AUTO,
		"End all automatic changes until each is approved again? Reason (optional):",
		"reason", "nothing runs automatically until it is approved again", true},
};

struct reason {
	struct subject about; /* the request's target; for an adoption, .name is the review hash */
	const struct reason_type *type;
	struct field why;
	struct runbook_pane runbook; /* runbook whose ticked steps are sent with an adoption */
	bool keep;		     /* true to also commit the reason for a rejection as a note */
	bool sent;
};

static void open_reason(struct app *a, void *state, const struct subject *subject)
{
	struct reason *p = state;

	(void)a;
	p->about = *subject;
	p->why.multiline = true;
}

static void close_reason(void *state)
{
	struct reason *p = state;

	field_finish(&p->why);
	runbook_pane_finish(&p->runbook);
}

/* Draw the target hosts above the dialog, and shrink *at by the rows used. */
static void draw_hosts(const char *hosts, struct draw *d, struct rect *at)
{
	CLEANUP(text_finish) struct text t = {0};

	text_init(&t, d->c, text_wrap_in(*at));
	detail_hosts(&t, hosts);
	text_draw_framed(&t, d, rect_cut_bottom(at, (int)t.line_count + 2),
		&(struct frame){.title = "Targets"});
}

static void draw_reason(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct reason *p = state;
	const char *about = p->about.proposal ? p->about.proposal : p->about.check;
	char title[128], text[96], key[32];
	struct frame f = {.title = title, .focus = true};
	struct rect in = rect_cut_bottom(&at, at.h > 30 ? 10 : at.h > 12 ? 7 : at.h);
	struct open_page *below = a->page_count > 1 ? &a->pages[a->page_count - 2] : NULL;
	bool is_waiting = keyboard_is_discarding(a->keyboard);

	if (p->about.hosts && at.h > 2)
		draw_hosts(p->about.hosts, d, &at);
	if (below && at.h > 3)
		below->class->draw(a, below->state, d, at);
	snprintf(
		title, sizeof title, "%s%s%s", p->type->name, about ? " " : "", about ? about : "");
	in = frame_draw(d->c, in, &f);
	canvas_fit(d->c, in.x + 1, in.y, in.x + in.w, AS_STRONG, p->type->question);
	d->c->cursor_x = -1;
	field_draw(&p->why, d->c,
		(struct rect){in.x + 1, in.y + 1, in.w - 2, in.h > 4 ? in.h - 3 : 1}, true);
	if (p->type->request == REQUEST_REJECT && in.h > 3) {
		keymap_key(&a->keymap, DO_KEEP_NOTE, key, sizeof key);
		snprintf(text, sizeof text, "[%c] also keep it as a note in memory/ (%s)",
			p->keep ? 'x' : ' ', key);
		canvas_fit(d->c, in.x + 1, in.y + in.h - 2, in.x + in.w, AS_TEXT, text);
	}
	keymap_key(&a->keymap, DO_CONFIRM, key, sizeof key);
	snprintf(text, sizeof text, p->sent ? "sending ..." : "%s: confirm   esc: cancel", key);
	canvas_fit(d->c, in.x + 1, in.y + in.h - 1, in.x + in.w, is_waiting ? AS_WARN : AS_DIM,
		is_waiting ? KEYBOARD_DISCARDING : text);
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct reason *p = state;
	bool has_page = p->type->request != REQUEST_FREEZE && p->type->request != REQUEST_ASK &&
			p->type->request != REQUEST_STOP_AUTO;
	const char *commit;

	if (error) {
		p->sent = false;
		app_error(a, "%s: %s", p->type->name, error->msg);
		return;
	}
	checklist_spend(&a->checklist, p->runbook.name, &p->runbook.scope, NULL);
	commit = doc_get_str(result, "commit", NULL);
	app_info(a, "%s%s%s%s%.7s", p->about.proposal ? p->about.proposal : "",
		p->about.proposal ? " " : "", p->type->done, commit ? " as " : "",
		commit ? commit : "");
	app_back(a); /* closes this dialog and frees its state */
	if (has_page) {
		app_back(a); /* also close the page that opened the dialog */
		app_unmark(a);
	}
}

static void send_reason(const struct call *c)
{
	struct app *a = c->app;
	struct reason *p = c->state;
	const char *why = field_text(&p->why);
	struct doc *args;

	if (p->sent)
		return;
	if (!p->type->optional && strspn(why, " \n") == strlen(why)) {
		app_error(a, "write a reason first");
		return;
	}
	args = doc_new_map();
	if (p->about.proposal)
		doc_set_str(args, "id", p->about.proposal);
	if (p->type->request == REQUEST_ADOPT)
		doc_set_str(args, "review_hash", p->about.name);
	if (p->type == &types[REASON_UNFREEZE])
		doc_set_bool(args, "off", true);
	if (p->type->request == REQUEST_ASK) {
		doc_set_str(args, "host", p->about.host);
		doc_set_str(args, "check", p->about.check);
	}
	if (p->type == &types[REASON_ROLL_BACK])
		doc_set_bool(args, "rollback", true);
	if (p->keep)
		doc_set_bool(args, "note", true);
	if (*why)
		doc_set_str(args, p->type->field, why);
	runbook_pane_ticked(&p->runbook, a, args);
	p->sent = true;
	app_request(a, p->type->request, args, NULL, on_answer);
}

static void toggle_note(const struct call *c)
{
	struct reason *p = c->state;

	p->keep = !p->keep && p->type->request == REQUEST_REJECT;
}

static const struct page_action actions[] = {
	{DO_CONFIRM, send_reason, NULL},
	{DO_KEEP_NOTE, toggle_note, NULL},
	{0},
};

static struct field *focused(void *state)
{
	return &((struct reason *)state)->why;
}

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((const struct reason *)state)->type->name);
}

static const struct page_class page_reason = {
	.name = "reason",
	.contexts = IN_DIALOG,
	.actions = actions,
	.size = sizeof(struct reason),
	.open = open_reason,
	.close = close_reason,
	.draw = draw_reason,
	.field = focused,
	.crumb = crumb,
};

void change_ask_reason(struct app *a, enum reason_for what, const struct subject *s)
{
	struct reason *p = app_open(a, &page_reason, s);

	p->type = &types[what];
	if (what == REASON_ADOPT && p->about.check) {
		const struct snap_check *c = snapshot_check(a->snap, p->about.check);

		runbook_pane_load(&p->runbook, a, c ? c->runbook : NULL, &p->about);
	}
}

/* Open the dialog for asking the agent, over the finding's page, where the answer will appear. */
static void ask_agent(const struct call *c)
{
	struct subject about;

	if (!c->finding) {
		app_error(c->app, "ask: select a finding");
		return;
	}
	about = (struct subject){.host = c->finding->host, .check = c->finding->check};
	if (app_top(c->app)->class != &page_finding)
		app_open(c->app, &page_finding, &about);
	change_ask_reason(c->app, REASON_ASK, &about);
}

static void freeze(const struct call *c)
{
	change_ask_reason(c->app, c->app->snap->frozen ? REASON_UNFREEZE : REASON_FREEZE, NULL);
}

static void stop_auto(const struct call *c)
{
	change_ask_reason(c->app, REASON_STOP_AUTO, NULL);
}

const struct handler do_ask = {.run = ask_agent};
const struct handler do_freeze = {.run = freeze};
const struct handler do_stop_auto = {.run = stop_auto};

/* The dialog that approves a set. It stays open, above the progress, until all approvals are sent.
 */
#include "config.h"

#include "ui/change/set.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "ui/app/connection.h"
#include "ui/app/own_login.h"
#include "ui/change/approval_form.h"
#include "ui/keymap/key.h"

struct set_approval {
	struct approval_form form;
	struct set_page *page; /* the page below, which does not change its set meanwhile */
	bool later;
	char *when;
	struct own_login *login; /* set once the operator has confirmed */
	struct set_member *sending;
	size_t sent;
	bool stops;
};

static void close_approval(void *state)
{
	struct set_approval *p = state;

	approval_form_finish(&p->form);
	free(p->when);
	own_login_release(p->login);
}

static void draw_approval(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct set_approval *p = state;
	CLEANUP_FREE char *title =
		xasprintf("approve %s%s", p->when ? "for " : "now", p->when ? p->when : "");
	CLEANUP_FREE char *right =
		xasprintf("%zu changes, each with its own commit", p->page->set.count);
	struct rect panel =
		rect_cut_bottom(&at, p->login ? 0 : approval_form_rows(&p->form, at) + 2);

	if (at.h > 2)
		set_text_draw(a, p->page, d, at, false);
	if (!p->login)
		approval_form_draw(a, &p->form, d,
			frame_draw(d->c, panel,
				&(struct frame){.title = title,
					.right = p->page->set.count > 1 && at.w >= 76 ? right
										      : nullptr,
					.focus = true}),
			nullptr);
}

/* ---- sending the approvals ---- */

static void on_approved(
	struct app *a, void *state, const struct doc *result, const struct err *error);

static void send_next(struct app *a, struct set_approval *p)
{
	struct set_page *page = p->page;
	struct doc *args;

	set_text_expire(page, true);
	p->sending = p->stops ? nullptr : set_next_approval(&page->set, p->later, &args);
	if (p->sending) {
		p->sent++;
		doc_set_str(args, "reason", field_text(&p->form.why));
		app_send(a, &(struct app_request){.page = p,
				    .request = REQUEST_APPROVE,
				    .args = args,
				    .answer = on_approved,
				    .login = p->login});
		return;
	}
	for (struct set_member *m = page->set.members; m; m = m->next)
		if (set_is_chosen(m) && !m->is_sent)
			m->failure = xstrdup(p->stops ? "the approval was stopped"
						      : review_unschedulable(m->answer));
	app_close(a, p);
}

static void on_approved(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct set_approval *p = state;
	const char *now = doc_get_str(result, "state", "");

	p->stops |= error && error->code == ERR_UNREACHABLE;
	if (error)
		p->sending->failure = xstrdup(error->msg);
	else if (str_eq(now, "proposed"))
		p->sending->failure =
			xstrdup(doc_get_str(result, "note", "it needs a second approval"));
	p->sending->is_queued = str_eq(now, "approved");
	p->stops |= own_login_was_cancelled(p->login);
	send_next(a, p);
}

static void confirm(const struct call *c)
{
	struct set_approval *p = c->state;
	const char *why = approval_form_obstacle(&p->form);

	if (p->login)
		return;
	if (why) {
		app_error(c->app, "not approved: %s", why);
		return;
	}
	p->login = own_login_new(c->app, &p->page->set.permit_hosts);
	p->page->follows = true;
	p->page->cursor = p->page->text.top = 0;
	send_next(c->app, p);
}

/* ---- the dialog ---- */

static bool is_asking(const struct call *c)
{
	return !((const struct set_approval *)c->state)->login;
}

static void leave(const struct call *c)
{
	struct set_approval *p = c->state;

	p->stops = true;
	if (!p->login)
		app_close(c->app, p);
}

static void turn_page(const struct call *c)
{
	struct text *t = &((struct set_approval *)c->state)->page->text;

	text_scroll(t, (c->action == DO_PAGE_UP ? -1L : 1L) * text_page(t));
}

static const struct page_action actions[] = {
	{DO_PAGE_UP, turn_page, nullptr},
	{DO_PAGE_DOWN, turn_page, nullptr},
	{DO_NEXT_FIELD, approval_form_next_field, is_asking},
	{DO_CONFIRM, confirm, is_asking},
	{DO_LEAVE, leave, nullptr},
	{},
};

/* The reason must not change between the approvals. */
static void key(struct app *a, void *state, int32_t k)
{
	if (!((struct set_approval *)state)->login)
		approval_form_key(a, state, k);
}

static void paste(struct app *a, void *state, const char *text, size_t n)
{
	if (!((struct set_approval *)state)->login)
		approval_form_paste(a, state, text, n);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct set_approval *p = state;
	char k[KEY_NAME_MAX];

	keymap_key(&a->keymap, DO_CONFIRM, k, sizeof k);
	if (p->login && set_needs_client(p->sending))
		buf_addf(out, "%s needs this cockpit: do not quit until it has ended",
			p->sending->id);
	else if (p->login)
		buf_addf(out, "%s %zu of %zu ...", p->stops ? "stopping after" : "approving",
			p->sent, p->page->set.count);
	else if (approval_form_obstacle(&p->form))
		buf_adds(out, approval_form_obstacle(&p->form));
	else
		buf_addf(out, "%s approves them %s%s", k, p->when ? "for " : "and applies them now",
			p->when ? p->when : "");
}

static const char *hint(void *state, enum action_id action, const char *usual)
{
	return action == DO_LEAVE && ((const struct set_approval *)state)->login ? "stop approving"
										 : usual;
}

static const struct page_class page_set_approval = {
	.name = "approve",
	.contexts = IN_DIALOG | IN_APPROVE,
	.actions = actions,
	.size = sizeof(struct set_approval),
	.close = close_approval,
	.draw = draw_approval,
	.key = key,
	.paste = paste,
	.status = status,
	.hint = hint,
};

void set_open_approval(struct app *a, struct set_page *page, bool later)
{
	struct set_approval *p = app_open(a, &page_set_approval, nullptr);

	*p = (struct set_approval){.form = {.action = xstrdup("approve"),
					   .confirm = xstrdup(page->set.confirm),
					   .why.multiline = true},
		.page = page,
		.later = later,
		.when = later ? review_window_text(page->set.window) : nullptr};
}

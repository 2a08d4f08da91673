/* The page on which an auto rule is promoted. */
#include "config.h"

#include "base/strs.h"
#include "base/codec/doc.h"
#include "ui/app/connection.h"
#include "ui/change/change.h"
#include "ui/widget/text.h"

struct rule_page {
	const char *name;
	struct strs lines;
	struct text text;
};

static void refresh(struct app *a, void *state)
{
	struct rule_page *p = state;

	strs_finish(&p->lines);
	auto_read_page(&p->lines, a->reader, p->name);
}

static void open_rule(struct app *a, void *state, const struct subject *s)
{
	struct rule_page *p = state;

	p->name = s->name;
	text_init(&p->text, &a->now, 0);
	refresh(a, p);
}

static void close_rule(void *state)
{
	struct rule_page *p = state;

	strs_finish(&p->lines);
	text_finish(&p->text);
}

static void draw_rule(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct rule_page *p = state;

	(void)a;
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	for (size_t i = 0; i < p->lines.n; i++) {
		text_addf(&p->text, AS_DIM, " %.*s", AUTO_LABEL_WIDTH - 1, p->lines.v[i]);
		text_column(&p->text, AUTO_LABEL_WIDTH + 1, i ? AS_TEXT : AS_STRONG,
			auto_value(p->lines.v[i]));
	}
	text_column(&p->text, 1, AS_DIM,
		"A promotion is a proposal to change policy.yml. If you approve it, the server "
		"takes this step without asking, for 90 days at most.");
	text_draw_framed(
		&p->text, d, at, &(struct frame){.title = p->name, .right = "", .focus = true});
}

static void on_proposed(struct app *a, void *state, const struct doc *result, const struct err *e)
{
	if (e)
		app_error(a, "promote: %s", e->msg);
	else if (app_top(a)->state == state)
		app_open(a, &page_review,
			&(struct subject){.proposal = doc_get_str(result, "id", "")});
}

static void promote(const struct call *c)
{
	const struct rule_page *p = c->state;
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", p->name);
	app_request(c->app, REQUEST_PROMOTE, args, NULL, on_proposed);
}

static const struct page_action actions[] = {
	{DO_PROMOTE, promote, NULL},
	{0},
};

const struct page_class page_auto = {
	.name = "promotion",
	.contexts = IN_TEXT | IN_AUTO_RULE,
	.actions = actions,
	.size = sizeof(struct rule_page),
	.open = open_rule,
	.close = close_rule,
	.draw = draw_rule,
	.refresh = refresh,
};

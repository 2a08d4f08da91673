/* The whole reviews behind one row of a set, one after the other, for reading only. */
#include "config.h"

#include "base/mem.h"
#include "model/proposal/review.h"
#include "ui/change/change.h"
#include "ui/widget/reviewtext.h"
#include "ui/widget/text.h"

struct reviews_page {
	char *name;
	struct review all;
	size_t count;
	bool details;
	struct text text;
};

static void close_reviews(void *state)
{
	struct reviews_page *p = state;

	free(p->name);
	review_finish(&p->all);
	text_finish(&p->text);
}

static void build_text(struct reviews_page *p, int wrap, int64_t now_ms)
{
	const struct review_line *end = p->all.lines + p->all.line_count;

	text_clear(&p->text);
	p->text.wrap = wrap;
	p->count = 0;
	for (struct review_line *l = p->all.lines, *next; l < end; l = next, p->count++) {
		for (next = l + 1; next < end && next->type != REVIEW_TITLE;)
			next++;
		if (p->count)
			text_break(&p->text);
		text_column(&p->text, 1, AS_HEADING, l->text);
		reviewtext_add(&p->text,
			&(struct review){.lines = l, .line_count = (size_t)(next - l)},
			&(struct reviewtext){.details = p->details, .now_ms = now_ms});
	}
}

static void draw_reviews(struct app *, void *state, struct draw *d, struct rect at)
{
	struct reviews_page *p = state;
	CLEANUP_FREE char *title = nullptr;

	if (p->text.wrap != text_wrap_in(at))
		build_text(p, text_wrap_in(at), d->now_ms);
	title = xasprintf("%s: %zu review%s", p->name, p->count, p->count == 1 ? "" : "s");
	text_draw_framed(&p->text, d, at, &(struct frame){.title = title, .focus = true});
}

static void toggle_details(const struct call *c)
{
	struct reviews_page *p = c->state;

	p->details = !p->details;
	p->text.wrap = 0;
}

static const struct page_action actions[] = {
	{DO_DETAILS, toggle_details, nullptr},
	{},
};

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((const struct reviews_page *)state)->name);
}

static const struct page_class page_reviews = {
	.name = "reviews",
	.contexts = IN_TEXT | IN_REVIEWS,
	.actions = actions,
	.size = sizeof(struct reviews_page),
	.close = close_reviews,
	.draw = draw_reviews,
	.crumb = crumb,
};

void change_show_reviews(struct app *a, const char *name, struct review *all)
{
	struct reviews_page *p = app_open(a, &page_reviews, nullptr);

	p->name = xstrdup(name);
	p->all = *all;
	*all = (struct review){};
	text_init(&p->text, &a->now, 0);
}

#include "config.h"

#include "ui/command/prompt.h"

#include <stdlib.h>

#include "base/mem.h"
#include "ui/app/view.h"
#include "ui/command/command.h"
#include "ui/keymap/key.h"

struct prompt {
	enum { PROMPT_CLOSED, PROMPT_COMMAND, PROMPT_FILTER } mode;
	struct field input;
	struct strs history;
	size_t history_at;
	char *old_filter; /* the filter to restore if the prompt is cancelled */
	char *remark;	  /* the message that the typed filter has caused; or NULL */
	bool remark_bad;
};

struct prompt *prompt_new(void)
{
	return xcalloc(1, sizeof(struct prompt));
}

void prompt_free(struct prompt *p)
{
	field_finish(&p->input);
	strs_finish(&p->history);
	free(p->old_filter);
	free(p->remark);
	free(p);
}

bool prompt_is_open(const struct prompt *p)
{
	return p->mode != PROMPT_CLOSED;
}

void prompt_close(struct prompt *p)
{
	p->mode = PROMPT_CLOSED;
}

static void ask_command(const struct call *c)
{
	struct prompt *p = c->app->prompt;

	p->mode = PROMPT_COMMAND;
	p->history_at = p->history.n;
	field_set(&p->input, c->action == DO_SAVE ? "save " : "");
}

static void ask_filter(const struct call *c)
{
	const struct filter *f = app_filter(c->app);
	struct prompt *p = c->app->prompt;

	p->mode = PROMPT_FILTER;
	str_set(&p->old_filter, f && f->text ? f->text : "");
	field_set(&p->input, p->old_filter);
}

static const char *filter_hint(const struct call *c)
{
	return app_list(c->app) ? "filter" : "search";
}

const struct handler do_command = {.run = ask_command};
const struct handler do_filter = {.run = ask_filter, .hint = filter_hint};

/* Filter by the text so far. Keep the resulting message apart from those of earlier actions. */
static void preview_filter(struct app *a, struct prompt *p)
{
	char *earlier = TAKE(a->message);
	bool earlier_bad = a->message_bad;

	if (p->mode == PROMPT_FILTER)
		app_set_filter(a, field_text(&p->input));
	free(p->remark);
	p->remark = a->message;
	p->remark_bad = a->message_bad;
	a->message = earlier;
	a->message_bad = earlier_bad;
}

static void cancel(struct app *a, struct prompt *p)
{
	if (p->mode == PROMPT_FILTER)
		app_set_filter(a, p->old_filter);
	p->mode = PROMPT_CLOSED;
}

static char *submit(struct app *a, struct prompt *p)
{
	const char *line = field_text(&p->input);
	bool is_command = p->mode == PROMPT_COMMAND;

	if (is_command || app_set_filter(a, line))
		p->mode = PROMPT_CLOSED;
	else
		app_clear_message(a); /* the prompt's remark has the same error */
	preview_filter(a, p);
	if (!is_command || !*line)
		return NULL;
	strs_add(&p->history, line);
	return xstrdup(line);
}

static void recall_history(struct prompt *p, bool older)
{
	if (older && p->history_at > 0)
		p->history_at--;
	else if (!older && p->history_at < p->history.n)
		p->history_at++;
	field_set(&p->input, p->history_at < p->history.n ? p->history.v[p->history_at] : "");
}

char *prompt_key(struct app *a, int32_t key)
{
	struct prompt *p = a->prompt;

	switch (key) {
	case KEYCODE_ESC:
	case KEY_MOD_CTRL | 'g':
	case KEY_MOD_CTRL | 'c':
		cancel(a, p);
		break;
	case KEYCODE_ENTER:
		return submit(a, p);
	case KEYCODE_TAB:
		if (p->mode == PROMPT_COMMAND)
			command_complete(a, &p->input);
		break;
	case KEYCODE_UP:
	case KEYCODE_DOWN:
		if (p->mode == PROMPT_COMMAND)
			recall_history(p, key == KEYCODE_UP);
		break;
	default:
		if (key == KEYCODE_BACKSPACE && !field_text(&p->input)[0])
			cancel(a, p);
		else
			field_key(&p->input, key);
		break;
	}
	preview_filter(a, p);
	return NULL;
}

void prompt_paste(struct app *a, const char *text, size_t n)
{
	field_paste(&a->prompt->input, text, n);
	preview_filter(a, a->prompt);
}

/* This line belongs to the prompt. Messages about earlier actions are not shown in it. */
static void draw_hint(struct app *a, int y)
{
	const struct prompt *p = a->prompt;
	struct canvas *c = &a->now;
	CLEANUP(buf_finish) struct buf offers = {0};
	const char *hint =
		app_list(a) ? "⏎ keep   !WORD all others   -f WORD fuzzy   -t TAG   esc cancel"
			    : "⏎ keep   esc cancel";

	if (app_list(a) && app_list(a)->searches)
		hint = "⏎ keep   WORDS   tuesday   Nov 24   since DAY   !WORD all others   esc "
		       "cancel";
	if (a->prompt->mode == PROMPT_COMMAND) {
		command_offers(a, &a->prompt->input, &offers);
		hint = offers.len ? buf_str(&offers)
				  : "⏎ open   tab complete   ↑ ↓ history   esc cancel";
	}
	canvas_fit(c, 1, y, c->w - 1, p->remark && p->remark_bad ? AS_CRIT : AS_HINT,
		p->remark ? p->remark : hint);
}

void prompt_draw(struct app *a, int y)
{
	struct canvas *c = &a->now;
	int x = canvas_text(c, 1, y, c->w, AS_KEY, a->prompt->mode == PROMPT_COMMAND ? ":" : "/");

	field_draw(&a->prompt->input, c, (struct rect){x, y, c->w - x - 1, 1}, true);
	draw_hint(a, y + 1);
}

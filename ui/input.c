#include "config.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/safe.h"
#include "base/strs.h"
#include "ui/app/app.h"
#include "ui/keymap/key.h"

static void end_prompt(struct app *a)
{
	a->prompt = PROMPT_NONE;
	field_set(&a->input, "");
	free(a->old_filter);
	a->old_filter = NULL;
	app_dirty(a);
}

static void run_command(struct app *a)
{
	CLEANUP_FREE char *line = xstrdup(field_text(&a->input));

	end_prompt(a);
	if (line[0]) {
		strs_add(&a->history, line);
		app_draw(a); /* without the prompt, in case the screen is saved */
		command_run(a, line);
	}
}

/* Put an older or newer command into the prompt. */
static void recall(struct app *a, bool older)
{
	if (older && a->history_at > 0)
		a->history_at--;
	else if (!older && a->history_at < a->history.n)
		a->history_at++;
	field_set(&a->input, a->history_at < a->history.n ? a->history.v[a->history_at] : "");
}

static void prompt_key(struct app *a, int32_t key)
{
	switch (key) {
	case KEYCODE_ESC:
	case KEY_MOD_CTRL | 'g':
	case KEY_MOD_CTRL | 'c':
		if (a->prompt == PROMPT_FILTER)
			app_set_filter(a, a->old_filter ? a->old_filter : "");
		end_prompt(a);
		return;
	case KEYCODE_ENTER:
		if (a->prompt == PROMPT_COMMAND)
			run_command(a);
		else if (app_set_filter(a, field_text(&a->input)))
			end_prompt(a);
		return;
	case KEYCODE_TAB:
		if (a->prompt == PROMPT_COMMAND)
			command_complete(a, &a->input);
		break;
	case KEYCODE_UP:
	case KEYCODE_DOWN:
		if (a->prompt == PROMPT_COMMAND)
			recall(a, key == KEYCODE_UP);
		break;
	case KEYCODE_BACKSPACE:
		if (!field_text(&a->input)[0]) {
			prompt_key(a, KEYCODE_ESC);
			return;
		}
		field_key(&a->input, key);
		break;
	default:
		field_key(&a->input, key);
		break;
	}
	if (a->prompt == PROMPT_FILTER)
		app_set_filter(a, field_text(&a->input));
	app_dirty(a);
}

void app_key(struct app *a, int32_t key)
{
	struct open_page *top = app_top(a);
	enum action_id action;

	/* Esc and a letter that are read together look like Alt and that letter. */
	if ((key & KEY_MOD_ALT) &&
		(a->prompt != PROMPT_NONE ||
			keymap_find(&a->keymap, key, app_contexts(a)) == DO_COUNT)) {
		app_key(a, KEYCODE_ESC);
		app_key(a, key & ~KEY_MOD_ALT);
		return;
	}
	free(a->message);
	a->message = NULL;
	app_dirty(a);
	if (a->prompt != PROMPT_NONE) {
		prompt_key(a, key);
		return;
	}
	if (key == (KEY_MOD_CTRL | 'c')) {
		a->quit = true;
		return;
	}
	action = keymap_find(&a->keymap, key, app_contexts(a));
	if (!top->text && (action == DO_FILTER || action == DO_COPY))
		app_draw(a); /* typed ahead: a page builds its text when it is drawn */
	if (action != DO_COUNT)
		app_act(a, action);
	else if ((app_contexts(a) & IN_ANY) && keymap_command(&a->keymap, key))
		app_run_own(a, keymap_command(&a->keymap, key));
	else if (top->class->key)
		top->class->key(a, top->state, key);
}

void app_click(struct app *a, int x, int y)
{
	struct open_page *top = app_top(a);
	const struct row *before = app_list(a) ? list_row(app_list(a)) : NULL;

	if (!app_list(a) || a->prompt != PROMPT_NONE)
		return;
	app_dirty(a);
	if (top->class->focus)
		top->class->focus(top->state, x, y);
	if (list_click(app_list(a), x, y) && list_row(app_list(a)) == before)
		app_act(a, DO_OPEN);
	else
		app_extend_range(a);
}

static void on_click(void *arg, int x, int y)
{
	app_click(arg, x, y);
}

void app_text(struct app *a, const char *text)
{
	size_t n = strlen(text);

	while (n) {
		int32_t cp;
		size_t used = safe_decode(text, n, &cp);

		app_key(a, cp == ' ' ? KEYCODE_SPACE : cp == '\n' ? KEYCODE_ENTER : cp);
		text += used;
		n -= used;
	}
}

static void on_key(void *arg, int32_t key)
{
	struct app *a = arg;

	if (a->discard_timer) {
		app_discard_input(a); /* start waiting again */
		return;
	}
	app_key(a, key);
}

static void on_paste(void *arg, const char *text, size_t n)
{
	struct app *a = arg;

	if (a->discard_timer)
		app_discard_input(a);
	else
		app_paste(a, text, n);
}

/* Pasted text goes into a field; it never runs as keys. */
void app_paste(struct app *a, const char *text, size_t n)
{
	struct open_page *top = app_top(a);

	if (a->prompt != PROMPT_NONE)
		field_paste(&a->input, text, n);
	else if (top->class->paste)
		top->class->paste(a, top->state, text, n);
	else
		app_info(a, "there is no text field to paste into");
	if (a->prompt == PROMPT_FILTER)
		app_set_filter(a, field_text(&a->input));
	app_dirty(a);
}

static struct keyin_handlers handlers(struct app *a)
{
	return (struct keyin_handlers){.key = on_key,
		.paste = on_paste,
		.click = a->keymap.mouse ? on_click : NULL,
		.arg = a};
}

static void key_timeout(void *arg)
{
	struct app *a = arg;
	struct keyin_handlers to = handlers(a);

	a->key_timer = NULL;
	keyin_timeout(&a->keyin, &to);
}

static void on_input(void *arg, int fd, short revents)
{
	struct app *a = arg;
	struct keyin_handlers to = handlers(a);
	char bytes[4096];
	ssize_t n = read(fd, bytes, sizeof bytes);
	int wait;

	if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR) ||
		(n < 0 && (revents & (POLLHUP | POLLERR)))) {
		a->quit = true; /* the terminal was closed */
		return;
	}
	if (n > 0)
		keyin_bytes(&a->keyin, bytes, (size_t)n, &to);
	loop_timer_del(a->key_timer);
	a->key_timer = NULL;
	wait = keyin_wait_ms(&a->keyin);
	if (wait)
		a->key_timer = loop_timer_add(a->loop, wait, key_timeout, a);
}

void app_listen(struct app *a)
{
	if (a->term->fd >= 0)
		a->key_io = loop_io_add(a->loop, a->term->fd, POLLIN, on_input, a);
}

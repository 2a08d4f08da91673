#include "config.h"

#include "ui/input.h"

#include <string.h>

#include "base/safe.h"
#include "ui/app/dispatch.h"
#include "ui/app/menu.h"
#include "ui/app/selection.h"
#include "ui/command/command.h"
#include "ui/command/prompt.h"
#include "ui/keymap/key.h"
#include "ui/screen.h"

static void type_into_prompt(struct app *a, int32_t key)
{
	CLEANUP_FREE char *command = prompt_key(a, key);

	if (!command)
		return;
	screen_draw(a); /* remove the prompt first, in case the command saves the screen */
	command_run(a, command);
}

static bool only_moves_cursor(struct app *a, enum action_id action)
{
	return (action == DO_UP || action == DO_DOWN) && app_list(a) && !app_list(a)->marks.anchor;
}

void input_key(struct app *a, int32_t key)
{
	struct open_page *top = app_top(a);
	bool is_drawn = !a->dirty || a->cursor_only;
	enum action_id action;

	/* Esc and a letter that are read together look like Alt and that letter. */
	if ((key & KEY_MOD_ALT) &&
		(prompt_is_open(a->prompt) || menu_is_open(a) ||
			keymap_find(&a->keymap, key, app_contexts(a)) == DO_COUNT)) {
		input_key(a, KEYCODE_ESC);
		input_key(a, key & ~KEY_MOD_ALT);
		return;
	}
	/* An error that arrives behind a prompt stays until the prompt is closed. */
	if (!prompt_is_open(a->prompt) || !a->message_bad)
		app_clear_message(a);
	app_dirty(a);
	if (prompt_is_open(a->prompt)) {
		type_into_prompt(a, key);
		return;
	}
	if (menu_is_open(a)) {
		menu_key(a, key);
		return;
	}
	if (key == (KEY_MOD_CTRL | 'c') && !top->class->takes_all_keys) {
		a->quit = true;
		return;
	}
	action = keymap_find(&a->keymap, key, app_contexts(a));
	if (!top->text && (action == DO_FILTER || action == DO_COPY))
		screen_draw(a); /* searching and copying need the text that drawing builds */
	if (action != DO_COUNT)
		app_act(a, action);
	else if ((app_contexts(a) & IN_ANY) && keymap_command(&a->keymap, key))
		command_run_own(a, keymap_command(&a->keymap, key));
	else if (top->class->key)
		top->class->key(a, top->state, key);
	else if (top->class->field)
		field_key(top->class->field(top->state), key);
	a->cursor_only = is_drawn && only_moves_cursor(a, action);
}

void input_click(struct app *a, int x, int y)
{
	struct open_page *top = app_top(a);
	const struct row *before = app_list(a) ? list_row(app_list(a)) : NULL;

	if (!app_list(a) || prompt_is_open(a->prompt) || menu_is_open(a))
		return;
	app_dirty(a);
	if (top->class->focus)
		top->class->focus(top->state, x, y);
	if (list_click(app_list(a), x, y) && list_row(app_list(a)) == before)
		app_act(a, DO_OPEN);
	else
		app_extend_range(a);
}

void input_text(struct app *a, const char *text)
{
	size_t n = strlen(text);

	while (n) {
		int32_t cp;
		size_t used = safe_decode(text, n, &cp);

		input_key(a, cp == ' ' ? KEYCODE_SPACE : cp == '\n' ? KEYCODE_ENTER : cp);
		text += used;
		n -= used;
	}
}

void input_paste(struct app *a, const char *text, size_t n)
{
	struct open_page *top = app_top(a);

	if (prompt_is_open(a->prompt))
		prompt_paste(a, text, n);
	else if (top->class->paste)
		top->class->paste(a, top->state, text, n);
	else if (top->class->field)
		field_paste(top->class->field(top->state), text, n);
	else
		app_info(a, "there is no text field to paste into");
	app_dirty(a);
}

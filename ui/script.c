#include "config.h"

#include "ui/script.h"

#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/strs.h"
#include "ui/app/dispatch.h"
#include "ui/app/watch_store.h"
#include "ui/input.h"
#include "ui/keymap/key.h"
#include "ui/screen.h"

#define WAIT_MS 90000
#define SCRIPT_MAX ((size_t)1 << 20)

/* Handle pending events and redraw, without waiting for more. */
static void run_pending(struct app *a)
{
	do {
		if (a->dirty)
			screen_draw(a);
		loop_step(a->loop, 0);
	} while (a->dirty);
}

static void print_screen(const struct app *a)
{
	CLEANUP(buf_finish) struct buf text = {0};

	canvas_dump(&a->shown, &text);
	fputs(buf_str(&text), stderr);
}

static int wait_for(struct app *a, const char *text, struct err *e)
{
	int64_t end = clock_mono(clock_system()) + WAIT_MS;

	for (;;) {
		int64_t left = end - clock_mono(clock_system());

		if (a->dirty)
			screen_draw(a);
		if (canvas_has(&a->shown, text))
			return 0;
		if (left <= 0)
			break;
		if (!loop_step(a->loop, left) && !a->server.connected && !watch_is_active(a))
			break; /* without a server or store, waiting longer is pointless */
	}
	print_screen(a);
	return err_set(e, ERR_TIMEOUT, "\"%s\" did not appear on the screen", text);
}

static int resize(struct app *a, const char *size, struct err *e)
{
	CLEANUP(strs_finish) struct strs parts = {0};
	long long w, h;

	strs_split(&parts, size, 'x');
	if (parts.n != 2 || !str_int(parts.v[0], 1, 1000, &w) || !str_int(parts.v[1], 1, 1000, &h))
		return err_set(e, ERR_INPUT, "\"%s\" is not a size like 80x24", size);
	term_memory_resize(a->term, (int)w, (int)h);
	app_resize(a);
	return 0;
}

static int press(struct app *a, const char *word, struct err *e)
{
	int32_t key;

	if (!key_parse(word, strlen(word), &key))
		return err_set(e, ERR_INPUT, "\"%s\" is not a key", word);
	input_key(a, key);
	return 0;
}

/* Terminate the first word of `text` in place, and return the rest of the text. */
static char *split_word(char *text)
{
	char *rest = text + strcspn(text, " ");

	if (*rest)
		*rest++ = '\0';
	return rest;
}

static int press_all(struct app *a, char *words, struct err *e)
{
	do {
		char *word = words;

		words = split_word(word);
		if (press(a, word, e))
			return -1;
	} while (*words);
	return 0;
}

static int repeat(struct app *a, char *count, struct err *e)
{
	char *key = split_word(count), *text = split_word(key);
	long long n;

	if (!str_int(count, 1, 1000, &n) || !*text)
		return err_set(e, ERR_INPUT,
			"the script command `repeat` needs a number, a key and a text");
	for (; canvas_has(&a->shown, text); run_pending(a)) {
		if (!n--)
			return err_set(e, ERR_FAIL, "\"%s\" is still on the screen", text);
		if (press(a, key, e))
			return -1;
	}
	return 0;
}

static int act_named(struct app *a, const char *name, struct err *e)
{
	enum action_id action = action_parse_name(name);

	if (action == DO_COUNT)
		return err_set(e, ERR_INPUT, "no action is called \"%s\"", name);
	app_clear_message(a);
	app_act(a, action);
	return 0;
}

static int skip(struct app *a, const char *time, struct err *e)
{
	int64_t ms;

	if (!a->spec->skip || !duration_parse(time, &ms))
		return err_set(e, ERR_INPUT,
			"the script command `skip` works only in the demo, and needs a time such "
			"as 90s");
	a->spec->skip(a->spec->demo_clock, ms);
	app_dirty(a);
	return 0;
}

static int run_line(struct app *a, char *line, struct err *e)
{
	char *arg = split_word(line);

	if (strcmp(line, "wait-for") == 0)
		return wait_for(a, arg, e);
	if (strcmp(line, "resize") == 0)
		return resize(a, arg, e);
	if (strcmp(line, "skip") == 0)
		return skip(a, arg, e);
	if (strcmp(line, "repeat") == 0)
		return repeat(a, arg, e);
	if (strcmp(line, "key") == 0)
		return press_all(a, arg, e);
	if (strcmp(line, "type") == 0)
		input_text(a, arg);
	else if (strcmp(line, "paste") == 0)
		input_paste(a, arg, strlen(arg));
	else if (strcmp(line, "save-screen") == 0) {
		if (a->dirty)
			screen_draw(a);
		return app_save_screen(a, arg, e);
	} else
		return act_named(a, line, e);
	return 0;
}

int script_run(struct app *a, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(strs_finish) struct strs lines = {0};

	if (file_read(&text, path, SCRIPT_MAX, e))
		return -1;
	strs_split(&lines, buf_str(&text), '\n');
	screen_draw(a);
	for (size_t i = 0; i < lines.n && !a->quit; i++) {
		if (!lines.v[i][0] || lines.v[i][0] == '#')
			continue;
		if (run_line(a, lines.v[i], e))
			return err_prefix(e, "%s:%zu", path, i + 1);
		run_pending(a);
	}
	return 0;
}

#include "config.h"

#include "ui/app/menu.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "ui/app/app.h"
#include "ui/keymap/key.h"

#define ENTRIES_MAX 26

struct menu {
	char *title;
	menu_fn *fn;
	char keys[ENTRIES_MAX + 1];
	struct strs labels, helps, values;
	bool asks;
	size_t omitted; /* the number of entries for which no key was left */
	struct field input;
};

static void menu_free(struct menu *m)
{
	if (!m)
		return;
	free(m->title);
	strs_finish(&m->labels);
	strs_finish(&m->helps);
	strs_finish(&m->values);
	field_finish(&m->input);
	free(m);
}

void menu_close(struct app *a)
{
	menu_free(TAKE(a->menu));
}

void menu_begin(struct app *a, const char *title, menu_fn *fn)
{
	menu_close(a);
	a->menu = xcalloc(1, sizeof *a->menu);
	a->menu->title = xstrdup(title);
	a->menu->fn = fn;
}

static bool is_key(int32_t key)
{
	return (key >= 'a' && key <= 'z') || (key >= '1' && key <= '9');
}

void menu_add(
	struct app *a, const char *keys, const char *label, const char *help, const char *value)
{
	CLEANUP_FREE char *letters = xasprintf("%s%sabcdefghijklmnopqrstuvwxyz", keys, label);
	struct menu *m = a->menu;
	const char *key = letters;

	if (m->labels.n == ENTRIES_MAX) {
		m->omitted++;
		return;
	}
	while (!is_key(*key) || strchr(m->keys, *key))
		key++;
	m->keys[m->labels.n] = *key;
	strs_add(&m->labels, label);
	strs_add(&m->helps, help ? help : "");
	strs_add(&m->values, value);
}

void menu_ask(struct app *a, const char *title, const char *label, const char *value, menu_fn *fn)
{
	menu_begin(a, title, fn);
	menu_add(a, "", label, NULL, value);
	a->menu->asks = true;
}

bool menu_is_open(const struct app *a)
{
	return a->menu && a->menu->labels.n;
}

static void choose_entry(struct app *a, size_t entry)
{
	struct menu *m = TAKE(a->menu);

	m->fn(a, m->values.v[entry], m->asks ? field_text(&m->input) : NULL);
	menu_free(m);
}

void menu_key(struct app *a, int32_t key)
{
	struct menu *m = a->menu;
	const char *chosen = is_key(key) ? strchr(m->keys, key) : NULL;

	if (key == KEYCODE_ESC || key == (KEY_MOD_CTRL | 'c') || key == (KEY_MOD_CTRL | 'g'))
		menu_close(a);
	else if (m->asks && key == KEYCODE_ENTER)
		choose_entry(a, 0);
	else if (m->asks)
		field_key(&m->input, key);
	else if (chosen)
		choose_entry(a, (size_t)(chosen - m->keys));
}

/* Return the column in which the explanations begin, counted from the inside of the frame. */
static int help_column(const struct menu *m, const struct canvas *c)
{
	int widest = 0;

	for (size_t i = 0; i < m->labels.n; i++)
		if (canvas_cells(c, m->labels.v[i]) > widest)
			widest = canvas_cells(c, m->labels.v[i]);
	return widest + 6;
}

/* Return the blank at which a text goes on in a second line; NULL if it fits, or has no blank. */
static const char *find_break(const struct canvas *c, const char *text, int room)
{
	int used;

	if (room < 1 || canvas_cells(c, text) <= room)
		return NULL;
	return memrchr(text, ' ', canvas_take(c, text, strlen(text), room + 1, &used));
}

/* Count the lines of the entries in a box of this width, with its frame. */
static int count_lines(const struct menu *m, const struct canvas *c, int width)
{
	int room = width - 3 - help_column(m, c), lines = (int)m->labels.n;

	for (size_t i = 0; i < m->labels.n; i++)
		lines += find_break(c, m->helps.v[i], room) != NULL;
	return lines;
}

/* An explanation gets a second line only if that pushes no entry out. */
static void draw_entries(const struct menu *m, struct canvas *c, struct rect at)
{
	int limit = at.x + at.w - 1, x = at.x + help_column(m, c), spare = at.h - (int)m->labels.n;

	for (int i = 0, y = at.y; i < (int)m->labels.n && y < at.y + at.h; i++, y++) {
		const char *help = m->helps.v[i];
		const char *rest = spare > 0 ? find_break(c, help, limit - x) : NULL;

		canvas_textn(c, at.x + 1, y, limit, AS_KEY, m->keys + i, 1);
		canvas_fit(c, at.x + 4, y, limit, AS_TEXT, m->labels.v[i]);
		if (rest) {
			canvas_textn(c, x, y++, limit, AS_DIM, help, (size_t)(rest - help));
			spare--;
		}
		if (x + 1 < limit)
			canvas_fit(c, x, y, limit, AS_DIM, rest ? rest + 1 : help);
	}
}

void menu_draw(struct app *a, struct rect at)
{
	struct menu *m = a->menu;
	struct canvas *c = &a->now;
	char more[48] = "";
	int x;

	canvas_fit(c, 1, at.y + at.h, c->w - 1, AS_HINT,
		m->asks ? "⏎ go on   esc cancel" : "a key chooses   esc cancel");
	at = rect_cut_bottom(&at, count_lines(m, c, at.w) + 2);
	for (int y = 0; y < at.h; y++) {
		canvas_repeat(c, at.x, at.y + y, at.w, AS_TEXT, " ");
		canvas_background(c, at.x, at.y + y, at.w, AS_TEXT);
	}
	if (m->omitted)
		snprintf(more, sizeof more, "%zu more have no key", m->omitted);
	else if (at.h < (int)m->labels.n + 2)
		snprintf(more, sizeof more, "more in a taller window");
	at = frame_draw(c, at,
		&(struct frame){.title = m->title, .right = *more ? more : NULL, .focus = true});
	c->cursor_x = -1;
	if (!m->asks) {
		draw_entries(m, c, at);
		return;
	}
	x = canvas_fit(c, at.x + 1, at.y, at.x + at.w - 14, AS_TEXT, m->labels.v[0]) + 1;
	field_draw(&m->input, c, (struct rect){x, at.y, at.x + at.w - 1 - x, 1}, true);
}

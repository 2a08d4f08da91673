/*
 * Keys as numbers, and as words for keys.yml and the help ("ctrl-x", "shift-tab", "G").
 */
#ifndef OPSDECK_UI_KEYMAP_KEY_H
#define OPSDECK_UI_KEYMAP_KEY_H

#include <stddef.h>
#include <stdint.h>

/* Special keys. A key code is one of these or a Unicode code point, plus KEY_MOD_* bits. */
#define KEY_SPECIALS(X)                                                                            \
	X(ENTER, "enter")                                                                          \
	X(ESC, "esc")                                                                              \
	X(TAB, "tab")                                                                              \
	X(SHIFT_TAB, "shift-tab")                                                                  \
	X(SPACE, "space")                                                                          \
	X(BACKSPACE, "backspace")                                                                  \
	X(DELETE, "delete")                                                                        \
	X(INSERT, "insert")                                                                        \
	X(UP, "up")                                                                                \
	X(DOWN, "down")                                                                            \
	X(LEFT, "left")                                                                            \
	X(RIGHT, "right")                                                                          \
	X(HOME, "home")                                                                            \
	X(END, "end")                                                                              \
	X(PAGE_UP, "page-up")                                                                      \
	X(PAGE_DOWN, "page-down")

enum {
	KEYCODE_NONE = 0,
	KEYCODE_FIRST = 0x110000, /* special keys are numbered above all Unicode code points */
#define X(id, name) KEYCODE_##id,
	KEY_SPECIALS(X)
#undef X
		KEYCODE_END_OF_LIST,
	KEY_MOD_CTRL = 0x1000000,
	KEY_MOD_ALT = 0x2000000,
};

/* Parse a key name; false if invalid. A capital letter is written "A", not "shift-a". */
bool key_parse(const char *word, size_t n, int32_t *key);
#define KEY_NAME_MAX 24
void key_name(char out[KEY_NAME_MAX], int32_t key);
/* The Latin key in the same position as a Cyrillic or Greek letter; other keys are returned as they
 * are. */
int32_t key_latin(int32_t key);

#endif

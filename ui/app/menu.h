/*
 * A question in a box above the footer: a choice by one key, or a line to type. An open menu
 * receives all keys. Entries carry their own values, so a later change of selection has no effect.
 */
#ifndef OPSDECK_UI_APP_MENU_H
#define OPSDECK_UI_APP_MENU_H

#include <stdint.h>

#include "ui/widget/widget.h"

struct app;

/* Called with the chosen menu entry's value and any typed text, both borrowed. May open a menu. */
typedef void menu_fn(struct app *a, const char *value, const char *typed);

/* Start building a menu; it appears once an entry is added. All strings are copied. */
void menu_begin(struct app *a, const char *title, menu_fn *fn);
/*
 * Add a menu entry. The shortcut key is the first unused character of `keys`, or else of the label.
 * Keys are small letters and digits. `help` may be NULL.
 */
void menu_add(
	struct app *a, const char *keys, const char *label, const char *help, const char *value);
/* Open a menu that asks for a line of text. */
void menu_ask(struct app *a, const char *title, const char *label, const char *value, menu_fn *fn);
void menu_close(struct app *a);
bool menu_is_open(const struct app *a);

void menu_key(struct app *a, int32_t key);
/* Draw the open menu at the bottom of `at`, and its key hints in the line below. */
void menu_draw(struct app *a, struct rect at);

#endif

/*
 * A question in a box above the footer: a choice by one key, or a line to type. It takes all keys
 * while it is open. What it is about is fixed when it opens, in the values of its entries.
 */
#ifndef OPSDECK_UI_APP_MENU_H
#define OPSDECK_UI_APP_MENU_H

#include <stdbool.h>
#include <stdint.h>

#include "ui/widget/widget.h"

struct app;

/* `typed` is NULL after a choice. Both texts are borrowed. It may open the next menu. */
typedef void menu_fn(struct app *a, const char *value, const char *typed);

/* All texts are copied. Without entries, a menu is not open. */
void menu_begin(struct app *a, const char *title, menu_fn *fn);
/* Its key is the first of `keys`, and then of the label, that is still free. Keys are small letters
 * and digits. `help` may be NULL. */
void menu_add(
	struct app *a, const char *keys, const char *label, const char *help, const char *value);
/* Ask for a line. */
void menu_ask(struct app *a, const char *title, const char *label, const char *value, menu_fn *fn);
void menu_close(struct app *a);
bool menu_is_open(const struct app *a);

/* These are for an open menu only. */
void menu_key(struct app *a, int32_t key);
/* Draw it at the bottom of `at`, and its keys into the line below. */
void menu_draw(struct app *a, struct rect at);

#endif

/* Where a key, a click or pasted text goes: to the prompt, to an action, or to a dialog. */
#ifndef OPSDECK_UI_INPUT_H
#define OPSDECK_UI_INPUT_H

#include "ui/app/app.h"

void input_key(struct app *a, int32_t key);
/* Select the row at this cell, or open it if it is selected. */
void input_click(struct app *a, int x, int y);
/* Type a text, for scripts. */
void input_text(struct app *a, const char *text);
/* Pasted text goes into a field; it never runs as keys. */
void input_paste(struct app *a, const char *text, size_t n);

#endif

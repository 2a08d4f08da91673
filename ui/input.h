/* Where a key, a click or pasted text goes: to the prompt, to an action, or to a dialog. */
#ifndef OPSDECK_UI_INPUT_H
#define OPSDECK_UI_INPUT_H

#include "ui/app/app.h"

void input_key(struct app *a, int32_t key);
/* Select the row at screen position (x, y). If the row is already selected, open it. */
void input_click(struct app *a, int x, int y);
/* Type a text, for scripts. */
void input_text(struct app *a, const char *text);
/* Insert pasted text into the active field. Pasted text is never treated as key presses. */
void input_paste(struct app *a, const char *text, size_t n);

#endif

/* The line below the page into which a command (":") or a filter ("/") is typed. */
#ifndef OPSDECK_UI_COMMAND_PROMPT_H
#define OPSDECK_UI_COMMAND_PROMPT_H

#include "ui/app/app.h"

struct prompt *prompt_new(void);
void prompt_free(struct prompt *p);
bool prompt_is_open(const struct prompt *p);
void prompt_close(struct prompt *p);

/* Handle a key in the open prompt. After Enter, return the command to run and free; else NULL. */
char *prompt_key(struct app *a, int32_t key);
void prompt_paste(struct app *a, const char *text, size_t n);
/* Draw the open prompt in row y, and a message, completions or key hints in the next row. */
void prompt_draw(struct app *a, int y);

#endif

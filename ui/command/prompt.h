/* The line below the page into which a command (":") or a filter ("/") is typed. */
#ifndef OPSDECK_UI_COMMAND_PROMPT_H
#define OPSDECK_UI_COMMAND_PROMPT_H

#include "ui/app/app.h"

/* Free the result with prompt_free. */
struct prompt *prompt_new(void);
void prompt_free(struct prompt *p);
bool prompt_is_open(const struct prompt *p);

/* Call these only while it is open. */
/* Return the command that this key has completed, for the caller to run and free; or NULL. */
char *prompt_key(struct app *a, int32_t key);
void prompt_paste(struct app *a, const char *text, size_t n);
/* Draw it in row y, and below it the message, the completions or its keys. */
void prompt_draw(struct app *a, int y);

#endif

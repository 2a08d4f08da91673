/*
 * What the user can ask for on any page: the commands after ":" (command.c, prompt.h), the help,
 * what Enter opens (open.c), a sweep, a shell, enrolment, copying and saving. A key that belongs to
 * one page is handled in that page's file.
 */
#ifndef OPSDECK_UI_COMMAND_COMMAND_H
#define OPSDECK_UI_COMMAND_COMMAND_H

#include "ui/app/app.h"

/* Run what was typed after ":". */
void command_run(struct app *a, const char *line);
/* Complete the word at the end of the field. */
void command_complete(struct app *a, struct field *f);
/* Append the possible completions of the field's text. */
void command_offers(struct app *a, const struct field *f, struct buf *out);

struct command_row {
	const char *name, *aliases, *help;
};

/* Return the help entry of the i-th ":" command, or NULL past the end. Lists are not included. */
const struct command_row *command_row_at(size_t i);

/*
 * Save the current view to a new file in the current directory. `format` is one of command_formats,
 * or "" for the first.
 */
void command_save(struct app *a, const char *format);
extern const char *const command_formats[]; /* names of the export formats; NULL-terminated */

/* Run a command on a host with the user's own login, or a shell if it is empty. The other arguments
 * and the result are those of app_run. The cockpit must have a store. */
int command_run_on_host(struct app *a, const char *what, const char *host,
	const struct strs *inside, int pause_from);

/* Run a user-defined command from keys.yml for the selected hosts, and wait until it exits. */
void command_run_own(struct app *a, const struct own_command *c);

#endif

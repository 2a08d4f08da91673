/* Lending the terminal to other programs, and to the shell. */
#ifndef OPSDECK_UI_APP_LEND_TERMINAL_H
#define OPSDECK_UI_APP_LEND_TERMINAL_H

#include "ui/app/app.h"

struct doc;

/* Return why this cockpit may not start programs (a constant string), or NULL if allowed. */
const char *app_may_not_run(struct app *a);
/* Run a program from $PATH on the terminal, and return its exit status. After a status of at least
 * `pause_from`, wait for Enter before redrawing. If the program is forbidden or cannot start,
 * return -1 and show an error prefixed with `what`. */
int app_run(struct app *a, const char *what, const struct strs *argv, int pause_from);
/* Let git sign a commit; arguments and errors are those of sign_answer_to (client/sign.h). Git gets
 * the terminal, since signing may ask for a passphrase. */
int app_sign(struct app *a, enum request *request, struct doc *args, const struct doc *answer,
	struct err *e) WARN_UNUSED;
/* Add the secrets that an answer asks for to `args` (cli/enrol/permit.h). The user's commands that
 * print them get the terminal, since they may draw a screen to ask for a passphrase. */
int app_fetch_secrets(
	struct app *a, struct doc *args, const struct doc *answer, struct err *e) WARN_UNUSED;

#endif

/* Lending the terminal to programs that ask the operator: git for signing, and `opsdeck enrol`. */
#include "config.h"

#include <signal.h>
#include <stdio.h>

#include "base/child.h"
#include "client/sign.h"
#include "codec/doc.h"
#include "ui/app.h"

/* With `pause`, let the operator read what the program said first. */
static void take_back(struct app *a, bool pause)
{
	sigset_t typed;
	int c;

	if (pause) {
		printf("\nPress Enter to go back to opsdeck. ");
		fflush(stdout);
		while ((c = getchar()) != '\n' && c != EOF)
			;
		clearerr(stdin);
	}
	/* Signals from the keyboard were meant for the program. */
	sigemptyset(&typed);
	sigaddset(&typed, SIGINT);
	sigaddset(&typed, SIGQUIT);
	sigaddset(&typed, SIGTSTP);
	while (sigtimedwait(&typed, NULL, &(struct timespec){0}) > 0)
		;
	a->term->ops->resume(a->term);
	app_resize(a);
	a->term->ops->redraw(a->term);
	app_dirty(a);
}

int app_sign(struct app *a, enum request *request, struct doc *args, const struct doc *answer,
	struct err *e)
{
	bool real = a->term->fd >= 0 && doc_get(answer, "sign");
	int rc;

	if (real)
		a->term->ops->suspend(a->term);
	rc = sign_answer_to(request, args, answer, e);
	if (real)
		take_back(a, rc != 0);
	return rc;
}

void app_enrol(struct app *a, const struct strs *hosts)
{
	struct strs argv = {0};
	struct err e;
	int rc;

	if (a->term->fd < 0 || !a->spec->command) {
		app_error(a, "enrolling %zu host%s needs a terminal", hosts->n,
			hosts->n == 1 ? "" : "s");
		return;
	}
	strs_copy(&argv, a->spec->command);
	strs_add(&argv, "enrol");
	strs_add(&argv, "--");
	strs_copy(&argv, hosts);
	a->term->ops->suspend(a->term);
	rc = child_foreground((const char *const *)argv.v, &e);
	take_back(a, rc == 0);
	if (rc)
		app_error(a, "enrol: %s", e.msg);
	strs_finish(&argv);
}

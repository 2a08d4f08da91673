/* Lending the terminal to other programs. */
#include "config.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "base/child.h"
#include "client/sign.h"
#include "codec/doc.h"
#include "ui/app/app.h"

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

const char *app_may_not_run(struct app *a)
{
	if (a->spec->read_only)
		return "a read-only cockpit starts no programs";
	if (a->is_operator)
		return NULL;
	return a->client && !a->joining ? "only an operator may do that"
					: "not connected to a server";
}

/* A shell that is killed does not give the terminal back. */
static void become_foreground(int fd)
{
	void (*old)(int) = signal(SIGTTOU, SIG_IGN);

	tcsetpgrp(fd, getpgrp());
	signal(SIGTTOU, old);
}

int app_run(struct app *a, const char *what, const struct strs *argv, int pause_from)
{
	const char *refusal = app_may_not_run(a);
	CLEANUP(strs_finish) struct strs all = {0};
	struct err e;
	int status;

	if (refusal || a->term->fd < 0) {
		app_error(a, "%s: %s", what, refusal ? refusal : "this needs a terminal");
		return -1;
	}
	if (argv->v[0][0] != '/')
		strs_split(&all, "/usr/bin/env --", ' ');
	strs_copy(&all, argv);
	a->term->ops->suspend(a->term);
	status = child_foreground((const char *const *)all.v, &e);
	become_foreground(a->term->fd);
	take_back(a, status >= pause_from);
	if (status < 0)
		app_error(a, "%s: %s", what, e.msg);
	return status;
}

void app_enrol(struct app *a, const struct strs *hosts)
{
	CLEANUP(strs_finish) struct strs argv = {0};

	if (a->spec->demo_clock) {
		app_error(a, "the hosts of the demo cannot be enrolled");
		return;
	}
	if (a->term->fd < 0 || !a->spec->command) {
		app_error(a, "enrolling %zu host%s needs a terminal", hosts->n,
			hosts->n == 1 ? "" : "s");
		return;
	}
	strs_copy(&argv, a->spec->command);
	strs_add(&argv, "enrol");
	strs_add(&argv, "--");
	strs_copy(&argv, hosts);
	app_run(a, "enrol", &argv, 0);
}

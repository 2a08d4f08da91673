#include "config.h"

#include "ui/app/lend_terminal.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "base/event/child.h"
#include "client/sign.h"
#include "base/codec/doc.h"

/* Take the terminal back from a program. With `pause`, wait for Enter first. */
static void reclaim_terminal(struct app *a, bool pause)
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
	/* Discard pending keyboard signals, which were meant for the child program. */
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
		reclaim_terminal(a, rc != 0);
	return rc;
}

int app_fetch_secrets(struct app *a, struct doc *args, const struct doc *answer, struct err *e)
{
	struct permit_session *session = NULL;
	enum request request = REQUEST_APPROVE;
	bool real = a->term->fd >= 0;
	int rc;

	if (real)
		a->term->ops->suspend(a->term);
	rc = a->spec->permit_answer(&session, &request, args, answer, e);
	a->spec->permit_session_free(session);
	if (real)
		reclaim_terminal(a, false);
	return rc;
}

const char *app_may_not_run(struct app *a)
{
	if (a->spec->read_only)
		return "a read-only cockpit starts no programs";
	/* The view of all sites has no server that could grant a role. */
	if (a->server.is_operator || a->snap->mirror)
		return NULL;
	return a->server.connected && !a->server.joining ? "only an operator may do that"
							 : "not connected to a server";
}

/* Become the terminal's foreground process group again, in case a killed shell did not yield. */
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
	reclaim_terminal(a, status >= pause_from);
	if (status < 0)
		app_error(a, "%s: %s", what, e.msg);
	return status;
}

static void redraw(const struct call *c)
{
	struct app *a = c->app;

	a->term->ops->redraw(a->term);
	canvas_resize(&a->shown, 1, 1);
	app_dirty(a);
}

const struct handler do_redraw = {.run = redraw};

static void suspend(const struct call *c)
{
	struct app *a = c->app;
	sigset_t stop, old;

	if (a->term->fd < 0)
		return;
	a->term->ops->suspend(a->term);
	/* Use SIGTSTP: unlike SIGSTOP, SIGTSTP is ignored if no shell could resume us. */
	sigemptyset(&stop);
	sigaddset(&stop, SIGTSTP);
	kill(0, SIGTSTP);
	sigprocmask(SIG_UNBLOCK, &stop, &old);
	sigprocmask(SIG_SETMASK, &old, NULL);
	a->term->ops->resume(a->term);
	app_resize(a);
	redraw(c);
}

const struct handler do_suspend = {.run = suspend};

/*
 * A process with a terminal of its own, whose lines appear in a dialog. So ssh, sudo and opsdeck's
 * own commands can ask their questions without taking over the screen. The output is plain text: no
 * escape sequence has an effect. Keys go straight to the process, so the cockpit holds no password.
 */
#ifndef OPSDECK_UI_APP_PTY_H
#define OPSDECK_UI_APP_PTY_H

#include "ui/app/app.h"

struct pty;

#define PTY_CHANNEL_FD 3

struct pty_spec {
	const char *title;
	/* Runs in the new process, and returns its exit status. Only fds 0 to 2 are open there. */
	int (*main)(void *arg);
	void (*ended)(void *arg); /* called when the process has ended; may be NULL */
	void *arg;
	int channel; /* an fd that the process gets as PTY_CHANNEL_FD; or -1 */
};

/* Start the process. The dialog opens below the page on top when the process first prints. */
int pty_start(
	struct pty **out, struct app *a, const struct pty_spec *spec, struct err *e) WARN_UNUSED;
/* Close the dialog and forget the output, until the process prints again. */
void pty_hide(struct pty *p);
/* End the process, and close the dialog. NULL is allowed. */
void pty_free(struct pty *p);

/* Run opsdeck with these arguments in a dialog that fills the page, and that stays until the
 * operator closes it. Show an error if this cockpit may start no programs. */
void pty_run_opsdeck(struct app *a, const char *title, const struct strs *args);

#endif

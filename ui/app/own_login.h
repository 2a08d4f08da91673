/*
 * The operator's own ssh and sudo, for the permits and test logins that the server asks for after
 * an approval (cli/enrol/permit.h). They run in a process of their own (pty.h), which alone knows
 * the passwords, so the cockpit never waits for them.
 */
#ifndef OPSDECK_UI_APP_OWN_LOGIN_H
#define OPSDECK_UI_APP_OWN_LOGIN_H

#include "ui/app/app.h"

struct doc;
struct own_login;

/* Return a login for one approval or, with `hosts`, for a set whose hosts may share one password.
 */
struct own_login *own_login_new(struct app *a, const struct strs *hosts);
struct own_login *own_login_hold(struct own_login *l);
/* Drop a reference. The last one ends the process, without a further callback. NULL is allowed. */
void own_login_release(struct own_login *l);
/* True if the operator has interrupted it. */
bool own_login_was_cancelled(const struct own_login *l);

/* Receives the request to send next, with arguments that are borrowed; or else an error. */
typedef void own_login_done_fn(
	void *arg, enum request request, const struct doc *args, const struct err *error);
/* Do what the server's answer to a request asks for. `fn` is called once, and perhaps at once. */
void own_login_answer(struct own_login *l, enum request request, const struct doc *args,
	const struct doc *answer, own_login_done_fn *fn, void *arg);

#endif

#include "config.h"

#include "ui/app/own_login.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "ui/app/lend_terminal.h"
#include "ui/app/pty.h"

struct own_login {
	struct app *app;
	size_t references;
	struct strs hosts;
	bool for_set, cancelled;
	struct pty *pty;
	int channel; /* carries one line of JSON each way for each question; open with `pty` */
	struct loop_io *io;
	struct buf reply;
	own_login_done_fn *fn; /* set while a question is open */
	void *arg;
};

static bool send_line(int fd, const struct doc *message)
{
	CLEANUP(buf_finish) struct buf line = {.max = (size_t)-1};
	ssize_t n = 0;

	json_write(&line, message);
	buf_addc(&line, '\n');
	for (size_t at = 0; n >= 0 && at < line.len; at += (size_t)n)
		n = send(fd, line.data + at, line.len - at, MSG_NOSIGNAL);
	return n >= 0;
}

/* ---- in the process of the login ---- */

static void on_interrupt(int)
{
}

/* An interrupt ends the process while it leaves permits. Later it only fails what is being tried,
 * since the server must then be told to roll the change back. */
static void handle_interrupts(const struct doc *answer)
{
	sigaction(SIGINT,
		&(struct sigaction){
			.sa_handler = doc_get(answer, "permit") ? SIG_DFL : on_interrupt},
		nullptr);
}

static int serve(void *arg)
{
	const struct own_login *l = arg;
	const struct ui_spec *spec = l->app->spec;
	struct permit_session *session =
		l->for_set ? spec->permit_session_for_set(&l->hosts) : nullptr;
	FILE *questions = fdopen(PTY_CHANNEL_FD, "r");
	CLEANUP_FREE char *line = nullptr;
	size_t size = 0;

	while (questions && getline(&line, &size, questions) > 0) {
		CLEANUP(doc_freep) struct doc *question = json_parse(line), *reply = doc_new_map();
		struct doc *args = doc_copy(doc_get(question, "args"));
		enum request request = (enum request)doc_get_int(question, "request", 0);
		struct err e;

		handle_interrupts(doc_get(question, "answer"));
		if (spec->permit_answer(&session, &request, args, doc_get(question, "answer"), &e))
			doc_set_str(reply, "error", e.msg);
		signal(SIGINT, SIG_IGN);
		doc_set_int(reply, "request", request);
		doc_set(reply, "args", args);
		fflush(nullptr);
		send_line(PTY_CHANNEL_FD, reply);
	}
	spec->permit_session_free(session);
	return 0;
}

/* ---- in the cockpit ---- */

struct own_login *own_login_new(struct app *a, const struct strs *hosts)
{
	struct own_login *l = xcalloc(1, sizeof *l);

	*l = (struct own_login){
		.app = a, .references = 1, .for_set = hosts, .reply.max = (size_t)-1};
	if (hosts)
		strs_copy(&l->hosts, hosts);
	return l;
}

struct own_login *own_login_hold(struct own_login *l)
{
	l->references++;
	return l;
}

static void stop(struct own_login *l)
{
	if (!l->pty)
		return;
	loop_io_del(TAKE(l->io));
	close(l->channel);
	pty_free(TAKE(l->pty));
	buf_reset(&l->reply);
}

void own_login_release(struct own_login *l)
{
	if (!l || --l->references)
		return;
	stop(l);
	strs_finish(&l->hosts);
	buf_finish(&l->reply);
	free(l);
}

bool own_login_was_cancelled(const struct own_login *l)
{
	return l->cancelled;
}

/* The callback may release the login. */
static void report(struct own_login *l, const struct doc *reply, const char *failure)
{
	own_login_done_fn *fn = TAKE(l->fn);
	struct err e;

	if (failure)
		err_set(&e, ERR_REFUSED, "%s", failure);
	if (fn)
		fn(l->arg, (enum request)doc_get_int(reply, "request", 0), doc_get(reply, "args"),
			failure ? &e : nullptr);
}

static void on_ended(void *arg)
{
	struct own_login *l = arg;

	stop(l);
	l->cancelled = true;
	report(l, nullptr, "not approved: your login was interrupted");
}

static void on_reply(void *arg, int fd, short)
{
	struct own_login *l = arg;
	CLEANUP(doc_freep) struct doc *reply = nullptr;
	char chunk[65536];
	ssize_t n = read(fd, chunk, sizeof chunk);

	if (n <= 0) {
		on_ended(l);
		return;
	}
	buf_add(&l->reply, chunk, (size_t)n);
	if (chunk[n - 1] != '\n')
		return;
	reply = json_parse(buf_str(&l->reply));
	buf_reset(&l->reply);
	pty_hide(l->pty);
	report(l, reply, reply ? doc_get_str(reply, "error", nullptr) : "your login has failed");
}

static int start(struct own_login *l, struct err *e)
{
	int ends[2], rc;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
		return err_set(e, ERR_FAIL, "cannot start your login: %s", strerror(errno));
	rc = pty_start(&l->pty, l->app,
		&(struct pty_spec){"the approval", serve, on_ended, l, ends[1]}, e);
	close(ends[1]);
	if (rc)
		close(ends[0]);
	else
		l->io = loop_io_add(l->app->loop, l->channel = ends[0], POLLIN, on_reply, l);
	return rc;
}

void own_login_answer(struct own_login *l, enum request request, const struct doc *args,
	const struct doc *answer, own_login_done_fn *fn, void *arg)
{
	CLEANUP(doc_freep) struct doc *question = doc_new_map();
	struct doc *next = doc_copy(args);
	struct err e;

	doc_set_int(question, "request", request);
	doc_set(question, "args", next);
	doc_set(question, "answer", doc_copy(answer));
	l->fn = fn;
	l->arg = arg;
	if (!l->app->spec->permit_answer)
		report(l, nullptr,
			"this cockpit cannot leave permits on hosts: approve the change with "
			"`opsdeck proposal review`");
	else if (doc_get(answer, "fetch"))
		report(l, question, app_fetch_secrets(l->app, next, answer, &e) ? e.msg : nullptr);
	else if (!l->pty && start(l, &e))
		report(l, nullptr, e.msg);
	else if (!send_line(l->channel, question))
		on_ended(l);
}

#include "config.h"

#include "ui/app/connection.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/mem.h"
#include "client/client.h"
#include "client/sign.h"
#include "base/codec/doc.h"
#include "ui/app/lend_terminal.h"
#include "ui/app/own_login.h"
#include "ui/app/watch_store.h"
#include "base/strs.h"

#define RETRY_FIRST_MS 1000
#define RETRY_MOST_MS 30000

struct connection {
	struct client *client; /* the connection to the server; NULL if disconnected */
	struct request_wait *waits;
	pid_t start_pid; /* the child process that starts a server; valid while start_io is set */
	int start_fd;
	struct loop_io *start_io;
	struct loop_timer *retry_timer;
	int64_t retry_ms;
};

/* A request without an answer yet. */
struct request_wait {
	struct request_wait *next;
	struct app *app;
	int64_t page; /* unique ID of the page that sent the request; or 0 */
	void *arg;
	app_progress_fn *progress;
	app_answer_fn *answer;
	enum request request;
	struct doc *args; /* request arguments, to resend with a signature or permit; or NULL */
	struct own_login *login;
	bool at_login; /* true while it waits for that login, and not for the server */
};

static void on_update(void *arg, int64_t seq)
{
	struct app *a = arg;

	if (seq != a->snap->seq)
		watch_reload_soon(a);
}

static void on_retry(void *arg)
{
	struct app *a = arg;

	a->connection->retry_timer = NULL;
	connection_join(a);
}

/* Reconnect later, waiting twice as long after each failure. */
static void schedule_retry(struct app *a)
{
	struct connection *c = a->connection;

	c->retry_ms = c->retry_ms ? c->retry_ms * 2 : RETRY_FIRST_MS;
	if (c->retry_ms > RETRY_MOST_MS)
		c->retry_ms = RETRY_MOST_MS;
	loop_timer_del(c->retry_timer);
	c->retry_timer = a->spec->script && !a->spec->read_only
				 ? NULL
				 : loop_timer_add(a->loop, c->retry_ms, on_retry, a);
}

static void end_request(struct request_wait *w, const struct doc *result, const struct err *error);

static void on_disconnect(void *arg, const struct err *why)
{
	struct app *a = arg;

	client_close(TAKE(a->connection->client));
	a->server.connected = false;
	a->server.joining = false;
	a->server.role = ROLE_VIEWER;
	/* The callbacks of the failed requests may have sent further ones. */
	for (struct request_wait *w = a->connection->waits; w;) {
		if (w->at_login) {
			w = w->next;
		} else {
			end_request(w, NULL, why);
			w = a->connection->waits;
		}
	}
	app_error(a, "lost the connection to the server (%s); showing the last stored state",
		why->msg);
	schedule_retry(a);
}

static void on_hello(void *arg, const struct doc *result, const struct err *error)
{
	struct app *a = arg;
	const char *role = doc_get_str(result, "role", "");

	a->server.joining = false;
	if (error) {
		app_error(a, "%s", error->msg);
		return;
	}
	if (a->connection->retry_ms)
		app_info(a, "connected to the server again");
	a->connection->retry_ms = 0;
	if (!role_parse(role, &a->server.role))
		a->server.role = ROLE_VIEWER;
	a->server.is_operator = a->server.role == ROLE_OPERATOR;
	str_set(&a->server.user, doc_get_str(result, "user", NULL));
	app_dirty(a);
}

static void on_connect(struct app *a)
{
	a->server.connected = a->server.joining = true;
	client_attach(a->connection->client, a->loop, on_update, on_disconnect, a);
	client_send(a->connection->client, REQUEST_HELLO,
		a->spec->read_only ? doc_new_map() : client_hello(), NULL, on_hello, a);
	watch_resume(a); /* the server may just have created the store's directory */
}

/* Handle the exit of the child process that starts a server, and read any error message. */
static void on_started(void *arg, int fd, short revents)
{
	struct app *a = arg;
	struct connection *c = a->connection;
	char why[ERR_MSG_MAX];
	ssize_t n = read(fd, why, sizeof why - 1);
	struct err e = {0};

	(void)revents;
	loop_io_del(c->start_io);
	c->start_io = NULL;
	close(fd);
	c->start_fd = -1;
	waitpid(c->start_pid, NULL, 0);
	if (n <= 0 && client_open(&c->client, a->spec->socket, &e) == 0) {
		on_connect(a);
		return;
	}
	c->client = NULL;
	a->server.joining = false;
	if (n > 0)
		why[n] = '\0';
	app_error(a, "cannot start a server: %s", n > 0 ? why : e.msg);
	schedule_retry(a);
}

/* Start a server in a child process, because starting can take seconds. */
static void start_server(struct app *a)
{
	struct connection *c = a->connection;
	struct client *client = NULL;
	struct err e = {0};
	int ends[2];

	if (c->start_io || pipe2(ends, O_CLOEXEC) < 0)
		return;
	c->start_pid = fork();
	if (c->start_pid == 0) {
		sigset_t none;

		sigemptyset(&none); /* the server must not inherit our blocked signals */
		sigprocmask(SIG_SETMASK, &none, NULL);
		if (client_open_or_start(&client, a->spec->start, &e) < 0 &&
			write(ends[1], e.msg, strlen(e.msg)) < 0)
			_exit(2);
		_exit(0);
	}
	close(ends[1]);
	if (c->start_pid < 0) {
		close(ends[0]);
		return;
	}
	c->start_fd = ends[0];
	c->start_io = loop_io_add(a->loop, ends[0], POLLIN, on_started, a);
	a->server.joining = true;
	app_dirty(a);
}

void connection_join(struct app *a)
{
	struct connection *c = a->connection;
	struct err e = {0};

	if (!a->spec->socket || c->client)
		return;
	if (a->server.joining)
		app_dirty(a);
	a->server.joining = false;
	if (client_open(&c->client, a->spec->socket, &e) == 0) {
		on_connect(a);
		return;
	}
	c->client = NULL;
	if (a->spec->read_only) { /* a read-only cockpit starts no server: retry silently */
		c->retry_timer = loop_timer_add(a->loop, RETRY_FIRST_MS, on_retry, a);
		return;
	}
	if (a->spec->start) {
		start_server(a);
		return;
	}
	app_error(a, "cannot connect to the server: %s", e.msg);
	schedule_retry(a);
}

void connection_init(struct app *a)
{
	a->connection = xcalloc(1, sizeof *a->connection);
	a->connection->start_fd = -1;
	a->server = (struct server_status){.joining = a->spec->socket, .role = ROLE_VIEWER};
}

static void remove_wait(struct request_wait *w)
{
	struct request_wait **at = &w->app->connection->waits;

	while (*at && *at != w)
		at = &(*at)->next;
	if (*at)
		*at = w->next;
	own_login_release(w->login);
	doc_free(w->args);
	free(w);
}

void connection_finish(struct app *a)
{
	struct connection *c = a->connection;

	client_close(c->client);
	loop_timer_del(c->retry_timer);
	loop_io_del(c->start_io);
	if (c->start_fd >= 0)
		close(c->start_fd); /* the process that starts the server exits by itself */
	while (c->waits)
		remove_wait(c->waits);
	free(TAKE(a->server.user));
	free(TAKE(a->connection));
}

static void on_progress(void *arg, const struct doc *progress);

/* True for a read-only request that a page sends automatically to fetch its contents. */
static bool is_read_request(enum request request)
{
	return request == REQUEST_PATCH || request == REQUEST_RIGHTS || request == REQUEST_REVIEW;
}

static void end_request(struct request_wait *w, const struct doc *result, const struct err *error)
{
	const struct request_wait was = *w;
	void *state;

	remove_wait(w);
	state = app_state_of(was.app, was.page);
	if (state || !was.page)
		was.answer(was.app, was.arg ? was.arg : state, result, error);
	else if (error && !is_read_request(was.request))
		app_error(was.app, "%s", error->msg);
	app_dirty(was.app);
}

static void on_answer(void *arg, const struct doc *result, const struct err *error);

static void send_again(struct request_wait *w)
{
	struct client *client = w->app->connection->client;
	struct err e;

	if (client) {
		client_send(client, w->request, doc_copy(w->args), w->progress ? on_progress : NULL,
			on_answer, w);
	} else {
		err_set(&e, ERR_UNREACHABLE, "not connected to a server");
		end_request(w, NULL, &e);
	}
}

static void on_login(void *arg, enum request next, const struct doc *args, const struct err *error)
{
	struct request_wait *w = arg;

	w->at_login = false;
	if (error) {
		end_request(w, NULL, error);
		return;
	}
	w->request = next;
	doc_free(w->args);
	w->args = doc_copy(args);
	send_again(w);
}

static void on_answer(void *arg, const struct doc *result, const struct err *error)
{
	struct request_wait *w = arg;
	struct err e;

	if (error || !w->args || !(sign_is_asked(result) || client_login_is_asked(result))) {
		end_request(w, result, error);
	} else if (!sign_is_asked(result)) {
		w->login = w->login ? w->login : own_login_new(w->app, NULL);
		w->at_login = true;
		own_login_answer(w->login, w->request, w->args, result, on_login, w);
	} else if (app_sign(w->app, &w->request, w->args, result, &e)) {
		end_request(w, result, &e);
	} else {
		send_again(w);
	}
}

static void on_progress(void *arg, const struct doc *progress)
{
	struct request_wait *w = arg;
	void *state = app_state_of(w->app, w->page);

	if (state && w->progress)
		w->progress(w->app, state, progress);
	app_dirty(w->app);
}

void app_request(struct app *a, enum request request, struct doc *args, app_progress_fn *progress,
	app_answer_fn *answer)
{
	app_request_for(a, app_top(a)->state, request, args, progress, answer);
}

void app_request_for(struct app *a, void *state, enum request request, struct doc *args,
	app_progress_fn *progress, app_answer_fn *answer)
{
	app_send(a, &(struct app_request){.page = state,
			    .request = request,
			    .args = args,
			    .progress = progress,
			    .answer = answer});
}

void app_send(struct app *a, const struct app_request *r)
{
	struct connection *c = a->connection;
	const struct open_page *page = app_top(a);
	struct request_wait *w;
	struct err e;

	if (!c->client || (a->spec->read_only && !is_read_request(r->request))) {
		doc_free(r->args);
		err_set(&e, a->spec->read_only ? ERR_REFUSED : ERR_UNREACHABLE, "%s",
			a->spec->read_only ? "this cockpit is read-only"
					   : "not connected to a server");
		r->answer(a, r->arg ? r->arg : r->page, NULL, &e);
		return;
	}
	while (r->page && page->state != r->page)
		page--;
	watch_pause(a, false);
	w = xcalloc(1, sizeof *w);
	*w = (struct request_wait){.next = c->waits,
		.app = a,
		.page = r->page ? page->serial : 0,
		.arg = r->arg,
		.progress = r->progress,
		.answer = r->answer,
		.request = r->request,
		.login = r->login ? own_login_hold(r->login) : NULL};
	c->waits = w;
	if (request_is(r->request, REQ_COMMITS)) {
		sign_add_identity(r->args, a->spec->start ? a->spec->start->repo : NULL);
		w->args = doc_copy(r->args);
	}
	client_send(c->client, r->request, r->args, r->progress ? on_progress : NULL, on_answer, w);
}

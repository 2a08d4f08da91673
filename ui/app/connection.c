#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/strs.h"
#include "client/client.h"
#include "client/sign.h"
#include "codec/doc.h"
#include "store/read.h"
#include "ui/app/app.h"

#define LARGE_FLEET 100 /* hosts */
#define FIRST_HOSTS 100 /* whose findings are read before the first screen */
#define NEXT_HOSTS 500	/* and then between keystrokes */
#define RETRY_FIRST_MS 1000
#define RETRY_MOST_MS 30000

/* A request without an answer yet. */
struct request_wait {
	struct request_wait *next;
	struct app *app;
	int64_t page; /* serial of the page that asked */
	app_progress_fn *progress;
	app_answer_fn *answer;
	enum request request;
	struct doc *args; /* to send again with a signature; NULL if that cannot happen */
};

static void open_reader(struct app *a)
{
	struct err e;

	if (a->reader)
		return;
	if (reader_open(&a->reader, a->spec->state, &e) < 0) {
		a->reader = NULL;
		a->no_reader = e;
		if (e.code != ERR_MISSING)
			app_error(a, "%s", e.msg);
	}
}

/* Only the first load is done in parts. In a later one, rows would vanish from under the cursor. */
static size_t hosts_to_read(const struct app *a)
{
	if (a->spec->script)
		return SIZE_MAX;
	return !a->snap->host_count ? FIRST_HOSTS : a->snap->hosts_pending ? NEXT_HOSTS : SIZE_MAX;
}

static void on_reload_due(void *arg);

static void reload(struct app *a)
{
	int64_t announced;
	struct err e;
	int rc;

	open_reader(a);
	if (!a->reader || a->held_ms)
		return;
	announced = reader_seq(a->reader); /* first, since the server may commit at any time */
	if (a->snap->seq && announced == a->snap->seq && !a->snap->hosts_pending)
		return;
	rc = reader_update(a->reader, &a->snap, hosts_to_read(a), &e);
	if (rc < 0 || a->snap->seq < announced) {
		/* Unreadable, or older than announced: the store was deleted and created again. */
		reader_close(a->reader);
		a->reader = NULL;
		open_reader(a);
		rc = a->reader ? reader_update(a->reader, &a->snap, hosts_to_read(a), &e) : -1;
		if (rc < 0 && a->reader)
			app_error(a, "cannot read the store: %s", e.msg);
	}
	if (rc == 0 && a->snap->hosts_pending) {
		loop_timer_del(a->reload_timer);
		a->reload_timer = loop_timer_add(a->loop, 1, on_reload_due, a);
	}
	visit_update(&a->visit, a->reader, a->snap);
	app_refresh(a);
}

static void on_reload_due(void *arg)
{
	struct app *a = arg;

	a->reload_timer = NULL;
	reload(a);
}

/*
 * A sweep commits once for each host, and each reload sorts all rows again. So delay the reload in
 * a large fleet: by a second at 10,000 hosts.
 */
static void reload_soon(struct app *a)
{
	if (a->snap->host_count < LARGE_FLEET)
		reload(a);
	else if (!a->reload_timer)
		a->reload_timer = loop_timer_add(
			a->loop, (int64_t)a->snap->host_count / 10, on_reload_due, a);
}

void app_hold(struct app *a, bool on)
{
	if (a->held_ms &&
		!a->reload_timer) /* not at once: the caller may point into the snapshot */
		a->reload_timer = loop_timer_add(a->loop, 0, on_reload_due, a);
	a->held_ms = on ? app_now(a) : 0;
}

/* Reload after a write to store.seq, which follows every commit; ignore other files. */
static void on_folder_change(void *arg, int fd, short revents)
{
	struct app *a = arg;
	char bytes[4096] __attribute__((aligned(__alignof__(struct inotify_event))));
	bool committed = false;
	ssize_t n;

	(void)revents;
	while ((n = read(fd, bytes, sizeof bytes)) > 0) {
		for (ssize_t at = 0; at + (ssize_t)sizeof(struct inotify_event) <= n;) {
			const struct inotify_event *ev = (const void *)(bytes + at);

			committed |= (ev->len && strcmp(ev->name, "store.seq") == 0);
			at += (ssize_t)(sizeof *ev + ev->len);
		}
	}
	if (committed)
		reload_soon(a);
}

static void watch_folder(struct app *a)
{
	a->watch = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	if (a->watch < 0)
		return;
	if (inotify_add_watch(a->watch, a->spec->state,
		    IN_MODIFY | IN_CLOSE_WRITE | IN_MOVED_TO | IN_CREATE) < 0) {
		close(a->watch);
		a->watch = -1;
		return;
	}
	a->watch_io = loop_io_add(a->loop, a->watch, POLLIN, on_folder_change, a);
}

static void on_news(void *arg, int64_t seq)
{
	struct app *a = arg;

	if (seq != a->snap->seq)
		reload_soon(a);
}

static void on_retry(void *arg)
{
	struct app *a = arg;

	a->retry_timer = NULL;
	app_join_server(a);
}

/* Reconnect later, waiting twice as long after each failure. */
static void schedule_retry(struct app *a)
{
	a->retry_ms = a->retry_ms ? a->retry_ms * 2 : RETRY_FIRST_MS;
	if (a->retry_ms > RETRY_MOST_MS)
		a->retry_ms = RETRY_MOST_MS;
	loop_timer_del(a->retry_timer);
	a->retry_timer = a->spec->script && !a->spec->read_only
				 ? NULL
				 : loop_timer_add(a->loop, a->retry_ms, on_retry, a);
}

static void on_disconnect(void *arg, const struct err *why)
{
	struct app *a = arg;

	client_close(a->client);
	a->client = NULL;
	a->joining = false;
	a->role = ROLE_VIEWER;
	app_error(a, "lost the connection to the server (%s); showing the last stored state",
		why->msg);
	schedule_retry(a);
}

static void on_hello(void *arg, const struct doc *result, const struct err *error)
{
	struct app *a = arg;
	const char *role = doc_get_str(result, "role", "");

	a->joining = false;
	if (error) {
		app_error(a, "%s", error->msg);
		return;
	}
	if (a->retry_ms)
		app_info(a, "connected to the server again");
	a->retry_ms = 0;
	if (!role_parse(role, &a->role))
		a->role = ROLE_VIEWER;
	a->is_operator = a->role == ROLE_OPERATOR;
	free(a->user);
	a->user = xstrdup(doc_get_str(result, "user", ""));
	app_dirty(a);
}

static void on_connect(struct app *a)
{
	a->joining = true;
	client_attach(a->client, a->loop, on_news, on_disconnect, a);
	client_send(a->client, REQUEST_HELLO, a->spec->read_only ? doc_new_map() : client_hello(),
		NULL, on_hello, a);
	if (a->watch < 0) /* the server may just have created the folder */
		watch_folder(a);
	reload(a);
}

/* The child that starts a server has ended; it writes an error message if that failed. */
static void on_started(void *arg, int fd, short revents)
{
	struct app *a = arg;
	char why[ERR_MSG_MAX];
	ssize_t n = read(fd, why, sizeof why - 1);
	struct err e = {0};

	(void)revents;
	loop_io_del(a->start_io);
	a->start_io = NULL;
	close(fd);
	a->start_fd = -1;
	waitpid(a->start_pid, NULL, 0);
	if (n <= 0 && client_open(&a->client, a->spec->socket, &e) == 0) {
		on_connect(a);
		return;
	}
	a->client = NULL;
	a->joining = false;
	if (n > 0)
		why[n] = '\0';
	app_error(a, "cannot start a server: %s", n > 0 ? why : e.msg);
	schedule_retry(a);
}

/* Start a server in a child process, because it can take seconds. */
static void start_server(struct app *a)
{
	struct client *client = NULL;
	struct err e = {0};
	int ends[2];

	if (a->start_io || pipe2(ends, O_CLOEXEC) < 0)
		return;
	a->start_pid = fork();
	if (a->start_pid == 0) {
		sigset_t none;

		sigemptyset(&none); /* the loop blocks signals; a server must not inherit that */
		sigprocmask(SIG_SETMASK, &none, NULL);
		if (client_open_or_start(&client, a->spec->start, &e) < 0 &&
			write(ends[1], e.msg, strlen(e.msg)) < 0)
			_exit(2);
		_exit(0);
	}
	close(ends[1]);
	if (a->start_pid < 0) {
		close(ends[0]);
		return;
	}
	a->start_fd = ends[0];
	a->start_io = loop_io_add(a->loop, ends[0], POLLIN, on_started, a);
	a->joining = true;
	app_dirty(a);
}

void app_join_server(struct app *a)
{
	struct err e = {0};

	if (!a->spec->socket || a->client)
		return;
	if (client_open(&a->client, a->spec->socket, &e) == 0) {
		on_connect(a);
		return;
	}
	a->client = NULL;
	if (a->spec->read_only) { /* starts no server, and needs none: look again quietly */
		a->retry_timer = loop_timer_add(a->loop, RETRY_FIRST_MS, on_retry, a);
		return;
	}
	if (a->spec->start) {
		start_server(a);
		return;
	}
	app_error(a, "cannot connect to the server: %s", e.msg);
	schedule_retry(a);
}

void app_open_store(struct app *a)
{
	watch_folder(a);
	reload(a);
}

void app_disconnect(struct app *a)
{
	client_close(a->client);
	a->client = NULL;
	loop_timer_del(a->retry_timer);
	loop_timer_del(a->reload_timer);
	loop_io_del(a->start_io);
	if (a->start_fd >= 0)
		close(a->start_fd); /* the child ends on its own */
	while (a->waits) {
		CLEANUP_FREE struct request_wait *w = a->waits;

		a->waits = w->next;
		doc_free(w->args);
	}
	loop_io_del(a->watch_io);
	a->watch_io = NULL;
	if (a->watch >= 0)
		close(a->watch);
	a->watch = -1;
	reader_close(a->reader);
	a->reader = NULL;
}

static void remove_wait(struct request_wait *w)
{
	struct request_wait **at = &w->app->waits;

	while (*at && *at != w)
		at = &(*at)->next;
	if (*at)
		*at = w->next;
	doc_free(w->args);
	free(w);
}

static void on_progress(void *arg, const struct doc *progress);

static void on_answer(void *arg, const struct doc *result, const struct err *error)
{
	struct request_wait *w = arg;
	struct app *a = w->app;
	void *state = app_state_of(a, w->page);
	app_answer_fn *answer = w->answer;
	struct err e;

	if (!error && w->args && sign_is_asked(result)) {
		if (app_sign(a, &w->request, w->args, result, &e) == 0) {
			client_send(a->client, w->request, doc_copy(w->args),
				w->progress ? on_progress : NULL, on_answer, w);
			return;
		}
		error = &e;
	}
	remove_wait(w);
	if (state)
		answer(a, state, result, error);
	else if (error)
		app_error(a, "%s", error->msg);
	app_dirty(a);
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
	const struct open_page *page = app_top(a);
	struct request_wait *w;
	struct err e;

	if (!a->client || (a->spec->read_only && request != REQUEST_PATCH)) {
		doc_free(args);
		err_set(&e, a->spec->read_only ? ERR_REFUSED : ERR_UNREACHABLE, "%s",
			a->spec->read_only ? "this cockpit is read-only"
					   : "not connected to a server");
		answer(a, state, NULL, &e);
		return;
	}
	while (page->state != state)
		page--;
	app_hold(a, false);
	w = xcalloc(1, sizeof *w);
	*w = (struct request_wait){.next = a->waits,
		.app = a,
		.page = page->serial,
		.progress = progress,
		.answer = answer,
		.request = request};
	a->waits = w;
	if (request_is(request, REQ_COMMITS)) {
		sign_add_identity(args, a->spec->start ? a->spec->start->repo : NULL);
		w->args = doc_copy(args);
	}
	client_send(a->client, request, args, progress ? on_progress : NULL, on_answer, w);
}

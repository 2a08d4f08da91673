#include "config.h"

#include "client/client.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "client/wire.h"

#define READ_CHUNK 16384

struct pending {
	int64_t id;
	client_progress_fn *progress;
	client_answer_fn *answer;
	void *arg;
};

struct client {
	int fd;
	struct wire_in in;
	struct buf out;
	struct pending *pending;
	size_t pending_count, pending_cap;
	int64_t last_id;
	bool broken; /* true if the connection ended */
	struct err why;
	bool reported; /* true if the caller has been notified that the connection ended */
	bool closed;   /* true if client_close was called from a callback */
	int depth;     /* number of nested calls that are handling messages */
	struct loop *loop;
	struct loop_io *io;
	struct loop_timer *fail_timer; /* fails requests that were sent on a broken connection */
	client_update_fn *on_update;
	client_closed_fn *on_closed;
	void *arg;
};

int client_open(struct client **out, const char *socket, struct err *e)
{
	struct client *c;
	int fd;

	if (sock_connect(&fd, socket, e))
		return -1;
	c = xcalloc(1, sizeof *c);
	c->fd = fd;
	*out = c;
	return 0;
}

struct doc *client_hello(void)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "ssh_agent", getenv("SSH_AUTH_SOCK"));
	return args;
}

struct doc *client_hello_as_agent(void)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "as", role_name(ROLE_AGENT));
	return args;
}

static void free_client(struct client *c)
{
	loop_io_del(c->io);
	loop_timer_del(c->fail_timer);
	close(c->fd);
	wire_in_finish(&c->in);
	buf_finish(&c->out);
	free(c->pending);
	free(c);
}

void client_close(struct client *c)
{
	if (!c)
		return;
	if (!c->depth) {
		free_client(c);
		return;
	}
	c->closed = true;
	loop_io_del(c->io);
	c->io = NULL;
}

static void set_broken(struct client *c, enum err_code code, const char *why)
{
	if (c->broken)
		return;
	c->broken = true;
	err_set(&c->why, code, "%s", why);
}

static void flush_output(struct client *c)
{
	while (c->out.len && !c->broken) {
		ssize_t n = send(c->fd, c->out.data, c->out.len, MSG_NOSIGNAL);

		if (n > 0)
			buf_consume(&c->out, (size_t)n);
		else if (n < 0 && errno == EINTR)
			continue;
		else if (n < 0 && errno == EAGAIN)
			break;
		else /* receive() reads the remaining answers, then detects the disconnect */
			buf_reset(&c->out);
	}
	if (c->io)
		loop_io_events(c->io, (short)(c->out.len ? POLLIN | POLLOUT : POLLIN));
}

static void receive(struct client *c)
{
	char chunk[READ_CHUNK];
	ssize_t n = recv(c->fd, chunk, sizeof chunk, 0);

	c->in.max = WIRE_ANSWER_MAX;
	if (n > 0)
		wire_feed(&c->in, chunk, (size_t)n);
	else if (n == 0)
		set_broken(c, ERR_UNREACHABLE, "the server closed the connection");
	else if (errno != EAGAIN && errno != EINTR)
		set_broken(c, ERR_UNREACHABLE, "the connection to the server broke");
}

static bool take_pending(struct client *c, int64_t id, struct pending *out)
{
	for (size_t i = 0; i < c->pending_count; i++) {
		if (c->pending[i].id != id)
			continue;
		*out = c->pending[i];
		c->pending[i] = c->pending[--c->pending_count];
		return true;
	}
	return false;
}

static void report_progress(struct client *c, const struct wire_message *m)
{
	for (size_t i = 0; i < c->pending_count; i++)
		if (c->pending[i].id == m->id && c->pending[i].progress) {
			c->pending[i].progress(c->pending[i].arg, m->doc);
			return;
		}
}

static void dispatch_message(struct client *c, const struct wire_message *m)
{
	struct pending p;

	switch (m->type) {
	case WIRE_UPDATE:
		if (c->on_update)
			c->on_update(c->arg, m->id);
		break;
	case WIRE_PROGRESS:
		report_progress(c, m);
		break;
	case WIRE_ANSWER:
		if (take_pending(c, m->id, &p))
			p.answer(p.arg, m->doc, NULL);
		break;
	case WIRE_ERROR:
		if (take_pending(c, m->id, &p))
			p.answer(p.arg, NULL, &m->error);
		else if (!m->id)
			set_broken(c, m->error.code, m->error.msg);
		break;
	}
}

static void fail_pending_requests(struct client *c)
{
	/* Fail only the requests that are pending now, and leave new ones to fail_timer. Otherwise
	 * a callback that always retries would cause an endless loop. */
	for (size_t n = c->pending_count; n && c->pending_count && !c->closed; n--) {
		struct pending p = c->pending[0];

		take_pending(c, p.id, &p);
		p.answer(p.arg, NULL, &c->why);
	}
	if (!c->reported && !c->closed && c->on_closed) {
		c->reported = true;
		c->on_closed(c->arg, &c->why);
	}
}

/* Deliver all complete messages. Frees the client if a callback has called client_close. */
static void handle_messages(struct client *c)
{
	c->depth++;
	while (!c->closed) {
		struct wire_message m;
		struct err e;
		const char *line;
		size_t n;
		int rc = wire_line(&c->in, &line, &n, &e);

		if (rc == 0)
			break;
		if (rc < 0 || wire_read_message(&m, line, n, &e)) {
			set_broken(c, ERR_INPUT, e.msg);
			break;
		}
		dispatch_message(c, &m);
		wire_message_finish(&m);
	}
	if (c->broken && !c->closed) {
		loop_io_del(c->io);
		c->io = NULL;
		fail_pending_requests(c);
	}
	if (!--c->depth && c->closed)
		free_client(c);
}

static void on_io(void *arg, int fd, short revents)
{
	struct client *c = arg;

	(void)fd;
	if (revents & POLLOUT)
		flush_output(c);
	if (revents & (POLLIN | POLLHUP | POLLERR))
		receive(c);
	handle_messages(c);
}

static void ignore_answer(void *arg, const struct doc *result, const struct err *error)
{
	(void)arg;
	(void)result;
	(void)error;
}

void client_attach(struct client *c, struct loop *loop, client_update_fn *on_update,
	client_closed_fn *closed, void *arg)
{
	c->loop = loop;
	c->on_update = on_update;
	c->on_closed = closed;
	c->arg = arg;
	c->io = loop_io_add(loop, c->fd, POLLIN, on_io, c);
	if (on_update)
		client_send(c, REQUEST_SUBSCRIBE, NULL, NULL, ignore_answer, NULL);
}

static void on_fail_timer(void *arg)
{
	struct client *c = arg;

	c->fail_timer = NULL;
	handle_messages(c);
}

void client_send(struct client *c, enum request request, struct doc *args,
	client_progress_fn *progress_fn, client_answer_fn *answer, void *arg)
{
	struct pending *p = ARR_ADD(c->pending, c->pending_count, c->pending_cap);

	*p = (struct pending){
		.id = ++c->last_id, .progress = progress_fn, .answer = answer, .arg = arg};
	if (!c->broken) {
		wire_put_request(&c->out, p->id, request, args);
		flush_output(c);
	} else if (c->loop && !c->fail_timer) {
		c->fail_timer = loop_timer_add(c->loop, 0, on_fail_timer, c);
	}
	doc_free(args);
}

struct waiting {
	bool done;
	struct doc *result;
	bool failed;
	struct err error;
	client_progress_fn *progress;
	void *arg;
};

static void wait_answer(void *arg, const struct doc *result, const struct err *error)
{
	struct waiting *w = arg;

	w->done = true;
	w->failed = error;
	if (error)
		w->error = *error;
	else
		w->result = doc_copy(result);
}

static void wait_progress(void *arg, const struct doc *doc)
{
	struct waiting *w = arg;

	w->progress(w->arg, doc);
}

/* Wait until the connection is ready, then send and receive what is possible. */
static void exchange(struct client *c)
{
	struct pollfd p = {.fd = c->fd, .events = (short)(c->out.len ? POLLIN | POLLOUT : POLLIN)};

	if (!c->broken && poll(&p, 1, -1) < 0 && errno != EINTR)
		set_broken(c, ERR_FAIL, "cannot wait for the server");
	flush_output(c);
	receive(c);
	handle_messages(c);
}

void client_wait(struct client *c, client_answer_fn *answer, size_t most)
{
	for (;; exchange(c)) {
		size_t open = 0;

		for (size_t i = 0; i < c->pending_count; i++)
			open += c->pending[i].answer == answer;
		if (open <= most)
			return;
	}
}

int client_call(struct client *c, enum request request, struct doc *args,
	client_progress_fn *progress_fn, void *arg, struct doc **result, struct err *e)
{
	struct waiting w = {.progress = progress_fn, .arg = arg};

	client_send(c, request, args, progress_fn ? wait_progress : NULL, wait_answer, &w);
	while (!w.done)
		exchange(c);
	if (w.failed)
		return err_set(e, w.error.code, "%s", w.error.msg);
	if (result)
		*result = w.result;
	else
		doc_free(w.result);
	return 0;
}

int client_wait_end(struct client *c, int64_t ms, struct err *e)
{
	int64_t until = clock_mono(clock_system()) + ms;

	while (!c->broken) {
		struct pollfd p = {.fd = c->fd, .events = POLLIN};
		int64_t left = until - clock_mono(clock_system());

		if (left <= 0)
			return err_set(e, ERR_TIMEOUT,
				"the server is still running %lld s after the request to stop",
				(long long)(ms / 1000));
		if (poll(&p, 1, (int)left) > 0)
			receive(c);
	}
	return 0;
}

bool client_login_is_asked(const struct doc *answer)
{
	return doc_get(answer, "fetch") || doc_get(answer, "permit") || doc_get(answer, "login") ||
	       doc_get(answer, "objection");
}

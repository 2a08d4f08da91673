#include "config.h"

#include "server/socket/socket.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/doc.h"
#include "server/socket/check_permissions.h"
#include "client/wire.h"

#define CONNS_MAX 128	    /* maximum number of connections; operators may always connect */
#define CONNS_OF_UID_MAX 48 /* maximum number of connections per user */
#define ACCEPTS_A_TURN 16
#define LINES_A_TURN 8 /* maximum requests read from one connection before others are served */
#define READ_CHUNK 16384
#define OUT_LAG                                                                                    \
	((size_t)256 << 10) /* unsent bytes beyond which progress and updates are withheld */
/* Maximum unsent bytes before a connection is closed; low, as a user can have many connections. */
#define OUT_MAX ((size_t)2 << 20)
#define OUT_MAX_OPERATOR (WIRE_ANSWER_MAX + OUT_MAX)

struct server_conn {
	struct socket_server *server;
	int fd;
	struct loop_io *io;
	struct loop_timer *again; /* timer for handling buffered requests; or NULL */
	struct wire_in in;
	struct buf out;
	size_t sent; /* number of bytes of the output buffer that are already sent */
	enum role role;
	bool lowered;
	long uid;
	char *user;
	struct req **open;
	size_t open_count, open_cap;
	bool until_exit; /* true to keep the connection open until the server exits */
	bool subscribed;
	int64_t sent_seq;
	bool ending; /* true to stop reading, and close the connection once all is sent */
	bool dead;   /* true if the connection has ended, and will be freed */
};

struct socket_server {
	struct socket_spec spec;
	struct ratelimit *ratelimit;
	struct loop_io *listen_io;
	struct server_conn **conns;
	size_t conn_count, conn_cap;
	int64_t seq;
	int depth;	  /* nesting depth of handlers; connections are freed only at 0 */
	struct req *live; /* unanswered requests, also of clients that left */
};

/* ---- connections ---- */

static void conn_free(struct server_conn *c)
{
	for (size_t i = 0; i < c->open_count; i++)
		c->open[i]->conn = NULL;
	loop_io_del(c->io);
	loop_timer_del(c->again);
	if (!c->until_exit)
		close(c->fd);
	wire_in_finish(&c->in);
	buf_finish(&c->out);
	free(c->open);
	free(c->user);
	free(c);
}

static void free_dead_conns(struct socket_server *s)
{
	size_t kept = 0;

	if (s->depth)
		return;
	for (size_t i = 0; i < s->conn_count; i++) {
		if (s->conns[i]->dead)
			conn_free(s->conns[i]);
		else
			s->conns[kept++] = s->conns[i];
	}
	if (kept != s->conn_count) {
		s->conn_count = kept;
		if (!kept && s->spec.idle)
			s->spec.idle(s->spec.arg, true);
	}
}

static void conn_flush(struct server_conn *c)
{
	while (c->sent < c->out.len && !c->dead) {
		ssize_t n = send(c->fd, c->out.data + c->sent, c->out.len - c->sent, MSG_NOSIGNAL);

		if (n > 0)
			c->sent += (size_t)n;
		else if (n < 0 && errno == EAGAIN)
			break;
		else if (n >= 0 || errno != EINTR)
			c->dead = true;
	}
	/* Compact the buffer only when half is sent, to avoid moving a long answer many times. */
	if (c->sent == c->out.len && c->out.cap > OUT_MAX) {
		free(buf_take(&c->out));
		c->sent = 0;
	} else if (c->sent >= c->out.len / 2) {
		buf_consume(&c->out, c->sent);
		c->sent = 0;
	}
	if (c->out.len - c->sent > (c->role == ROLE_OPERATOR ? OUT_MAX_OPERATOR : OUT_MAX) ||
		(c->ending && !c->out.len))
		c->dead = true;
	if (!c->dead)
		loop_io_events(c->io,
			(short)((c->ending || c->again ? 0 : POLLIN) | (c->out.len ? POLLOUT : 0)));
}

static void conn_send_update(struct server_conn *c)
{
	if (!c->subscribed || c->ending || c->sent_seq == c->server->seq || c->out.len > OUT_LAG)
		return;
	c->sent_seq = c->server->seq;
	wire_put_update(&c->out, c->sent_seq);
	conn_flush(c);
}

/* ---- answers ---- */

static void req_free(struct req *r)
{
	struct server_conn *c = r->conn;

	*r->link = r->next;
	if (r->next)
		r->next->link = r->link;
	for (size_t i = 0; c && i < c->open_count; i++)
		if (c->open[i] == r) {
			c->open[i] = c->open[--c->open_count];
			break;
		}
	doc_free((struct doc *)(uintptr_t)r->args);
	free((char *)(uintptr_t)r->user);
	free(r);
}

static void end_turn(struct server_conn *c)
{
	if (!c)
		return;
	conn_flush(c);
	free_dead_conns(c->server);
}

void req_charge(const struct req *r, int64_t server_ms, int64_t hosts_ms)
{
	ratelimit_spent(r->core->socket->ratelimit, r->role, r->uid, server_ms, hosts_ms);
}

/* Charge and log a request. `outcome` is no error message, which might quote the arguments. */
static void end_request(const struct req *r, const char *outcome)
{
	long long ms = clock_mono(r->core->clock) - r->received_ms;

	req_charge(r, 0, request_is(r->request, REQ_HOSTS) ? ms : 0);
	log_line(r->core->log, LOG_LEVEL_DEBUG, "request %s from %s (%s): %s after %lld ms",
		request_table[r->request].name, r->user, role_name(r->role), outcome, ms);
}

void req_answer(struct req *r, struct doc *result)
{
	struct server_conn *c = r->conn;

	end_request(r, "answered");
	if (c && !c->dead) {
		size_t before = c->out.len;

		wire_put_answer(&c->out, r->id, result);
		if (c->out.len - before > (c->role == ROLE_OPERATOR ? WIRE_ANSWER_MAX : WIRE_MAX)) {
			struct err e;

			c->out.len = before;
			c->out.overflow = false;
			err_set(&e, ERR_LIMIT, "the answer is too large%s",
				c->role == ROLE_OPERATOR ? "" : ": only an operator can read it");
			wire_put_error(&c->out, r->id, &e);
		}
	}
	doc_free(result);
	req_free(r);
	end_turn(c);
}

void req_fail(struct req *r, const struct err *e)
{
	struct server_conn *c = r->conn;

	end_request(r, err_code_name(e->code));
	if (c)
		admit_failed(c->server->ratelimit, r, e);
	if (c && !c->dead)
		wire_put_error(&c->out, r->id, e);
	req_free(r);
	end_turn(c);
}

void req_progress(struct req *r, struct doc *progress)
{
	struct server_conn *c = r->conn;

	if (c && !c->dead && c->out.len <= OUT_LAG) {
		wire_put_progress(&c->out, r->id, progress);
		conn_flush(c);
	}
	doc_free(progress);
}

static void on_deferred(void *arg)
{
	struct req *r = arg;
	const struct req sender = *r; /* a copy, since the callback may free the request */
	int64_t began = clock_mono(r->core->clock);

	r->deferred(r->deferred_arg);
	req_charge(&sender, clock_mono(sender.core->clock) - began, 0);
}

void req_defer(struct req *r, void (*fn)(void *arg), void *arg)
{
	r->deferred = fn;
	r->deferred_arg = arg;
	loop_timer_add(r->core->loop, 0, on_deferred, r);
}

const char *req_str(const struct req *r, const char *key, struct err *e)
{
	const char *s = doc_get_str(r->args, key, NULL);

	if (!s)
		err_set(e, ERR_INPUT, "%s needs `%s`", request_table[r->request].name, key);
	else if (strlen(s) == doc_str_len(doc_get(r->args, key)))
		return s;
	else
		err_set(e, ERR_INPUT, "`%s` holds a NUL byte", key);
	return NULL;
}

/*
 * Count the sender's earlier unanswered requests. For operators, count only this connection. For
 * others, count all connections, including closed ones whose requests are still running.
 */
static size_t count_open(const struct req *r)
{
	size_t n = 0;

	if (r->role == ROLE_OPERATOR)
		return r->conn->open_count;
	for (const struct req *older = r->next; older; older = older->next)
		n += older->uid == r->uid && older->role != ROLE_OPERATOR;
	return n;
}

/* ---- requests ---- */

/* A `hello` request with {as: agent} permanently reduces an operator's connection to an agent's. */
static void drop_to_agent_role(struct server_conn *c, const struct doc *hello)
{
	if (c->role != ROLE_OPERATOR || !str_eq(doc_get_str(hello, "as", NULL), "agent"))
		return;
	c->role = ROLE_AGENT;
	c->lowered = true;
}

static void handle_request(struct server_conn *c, struct wire_request *w)
{
	struct req *r = xcalloc(1, sizeof *r);
	struct err e;

	if (w->request == REQUEST_HELLO)
		drop_to_agent_role(c, w->args);
	*r = (struct req){.core = c->server->spec.core,
		.request = w->request,
		.role = c->role,
		.lowered = c->lowered,
		.uid = c->uid,
		.user = xstrdup(c->user),
		.args = w->args,
		.conn = c,
		.received_ms = clock_mono(c->server->spec.core->clock),
		.id = w->id};
	w->args = NULL;
	r->link = &c->server->live;
	r->next = c->server->live;
	if (r->next)
		r->next->link = &r->next;
	c->server->live = r;
	if (admit_request(c->server->ratelimit, r, count_open(r), &e)) {
		req_fail(r, &e);
		return;
	}
	*ARR_ADD(c->open, c->open_count, c->open_cap) = r;
	c->server->spec.dispatch(r);
}

static void bad_request(struct server_conn *c, int64_t id, const struct err *e)
{
	wire_put_error(&c->out, id, e);
	if (!id) /* without an id the peer cannot match the error, and the stream is unreliable */
		c->ending = true;
}

static void handle_line(struct server_conn *c, const char *line, size_t n)
{
	struct wire_request w;
	struct err e;

	if (wire_read_request(&w, line, n, &e)) {
		bad_request(c, w.id, &e);
	} else if (w.request == REQUEST_COUNT) {
		CLEANUP(buf_finish) struct buf name = {0};

		safe_text(&name, w.name, strlen(w.name), SAFE_ASCII);
		err_set(&e, ERR_MISSING,
			"invalid request from the client: there is no request `%s`",
			buf_str(&name));
		bad_request(c, w.id, &e);
	} else {
		handle_request(c, &w);
	}
	wire_request_finish(&w);
}

/* ---- serving the connections in turn ---- */

static void more_lines(void *arg);

static int64_t wait_of(const struct server_conn *c)
{
	return ratelimit_wait(c->server->ratelimit, c->role, c->uid);
}

static void take_lines_in(struct server_conn *c, int64_t ms)
{
	c->again = loop_timer_add(c->server->spec.core->loop, ms, more_lines, c);
}

static void take_lines(struct server_conn *c)
{
	const struct clock *clock = c->server->spec.core->clock;

	for (int i = 0; !c->ending && !c->dead; i++) {
		int64_t began = clock_mono(clock), wait = wait_of(c);
		const char *line;
		struct err e;
		size_t n;
		int rc;

		if (i == LINES_A_TURN || wait) {
			/* Wait 1 ms longer, so that this user's other connections go first. */
			take_lines_in(c, wait ? wait + 1 : 0);
			return;
		}
		rc = wire_line(&c->in, &line, &n, &e);
		if (rc == 0)
			return;
		if (rc < 0)
			bad_request(c, 0, &e);
		else
			handle_line(c, line, n);
		ratelimit_spent(
			c->server->ratelimit, c->role, c->uid, clock_mono(clock) - began, 0);
	}
}

static void serve_conn(struct server_conn *c, bool more)
{
	struct socket_server *s = c->server;

	s->depth++;
	if (more)
		take_lines(c);
	conn_flush(c);
	conn_send_update(c);
	s->depth--;
	free_dead_conns(s);
}

static void more_lines(void *arg)
{
	struct server_conn *c = arg;
	int64_t wait = wait_of(c);

	c->again = NULL;
	if (wait)
		take_lines_in(c, wait);
	else
		serve_conn(c, true);
}

static void on_conn(void *arg, int fd, short revents)
{
	struct server_conn *c = arg;
	char chunk[READ_CHUNK];
	ssize_t n;

	if (!(revents & (POLLIN | POLLHUP | POLLERR)) ||
		(c->ending && !(revents & (POLLHUP | POLLERR)))) {
		serve_conn(c, false);
		return;
	}
	n = recv(fd, chunk, sizeof chunk, 0);
	if (n > 0 && !c->ending)
		wire_feed(&c->in, chunk, (size_t)n);
	else if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR))
		c->dead = true;
	/* Delay the requests of agents and viewers, so that operators are served first. */
	if (n > 0 && !c->again && c->role != ROLE_OPERATOR)
		take_lines_in(c, wait_of(c));
	serve_conn(c, n > 0 && !c->again);
}

static struct server_conn *conn_new(
	struct socket_server *s, int fd, enum role role, long uid, const char *user)
{
	struct server_conn *c = xcalloc(1, sizeof *c);

	*c = (struct server_conn){.server = s,
		.fd = fd,
		.out.max = 3 * OUT_MAX_OPERATOR,
		.role = role,
		.uid = uid,
		.user = xstrdup(user),
		.sent_seq = s->seq};
	c->io = loop_io_add(s->spec.core->loop, fd, POLLIN, on_conn, c);
	*ARR_ADD(s->conns, s->conn_count, s->conn_cap) = c;
	if (s->conn_count == 1 && s->spec.idle)
		s->spec.idle(s->spec.arg, false);
	return c;
}

void socket_adopt(struct socket_server *s, int fd, enum role role, long uid, const char *user)
{
	conn_new(s, fd, role, uid, user);
}

/* ---- new connections ---- */

static void reject_conn(struct server_conn *c, const char *request, const struct err *e)
{
	const struct socket_spec *spec = &c->server->spec;
	const struct req r = {.core = spec->core, .role = c->role, .uid = c->uid, .user = c->user};
	struct err audit;

	if (request &&
		ratelimit_audit(c->server->ratelimit, &r, request, NULL, false, e->msg, &audit))
		log_line(spec->core->log, LOG_LEVEL_ERROR,
			"cannot write a refusal to the audit log: %s", audit.msg);
	bad_request(c, 0, e);
	serve_conn(c, false);
}

static size_t count_of_uid(const struct socket_server *s, long uid)
{
	size_t n = 0;

	for (size_t i = 0; i < s->conn_count; i++)
		n += s->conns[i]->uid == uid;
	return n;
}

static void accept_conn(struct socket_server *s, int fd, const struct sock_peer *peer)
{
	struct server_core *core = s->spec.core;
	enum role role = role_of_peer(core->config.roles, core->on_demand, getuid(), peer);
	size_t before = count_of_uid(s, (long)peer->uid);
	CLEANUP_FREE char *user = user_name(peer->uid);
	struct server_conn *c = conn_new(s, fd, role, (long)peer->uid, user);
	struct err e;

	if ((s->conn_count > CONNS_MAX && role != ROLE_OPERATOR) || before >= CONNS_OF_UID_MAX) {
		err_set(&e, ERR_BUSY, "the server has too many connections (%zu, %zu of them %s's)",
			s->conn_count, before + 1, user);
		reject_conn(c, NULL, &e);
	} else if (role == ROLE_NONE) {
		err_set(&e, ERR_REFUSED, "%s has no role on this server; serve.yml assigns roles",
			user);
		reject_conn(c, "connect", &e);
	}
}

static void on_listen(void *arg, int fd, short revents)
{
	struct socket_server *s = arg;

	(void)revents;
	for (int i = 0; i < ACCEPTS_A_TURN; i++) {
		int conn = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
		struct sock_peer peer;
		struct err e;

		if (conn < 0)
			return;
		if (sock_peer(&peer, conn, &e)) {
			log_line(s->spec.core->log, LOG_LEVEL_WARN, "%s", e.msg);
			close(conn);
			continue;
		}
		accept_conn(s, conn, &peer);
		free(peer.groups);
	}
}

/* ---- the server ---- */

struct socket_server *socket_server_new(const struct socket_spec *spec)
{
	struct socket_server *s = xcalloc(1, sizeof *s);

	s->spec = *spec;
	s->ratelimit = ratelimit_new(spec->core, spec->audit);
	if (spec->listen_fd >= 0)
		s->listen_io = loop_io_add(spec->core->loop, spec->listen_fd, POLLIN, on_listen, s);
	return s;
}

void socket_server_close(struct socket_server *s)
{
	if (!s)
		return;
	for (size_t i = 0; i < s->conn_count; i++) {
		conn_flush(s->conns[i]);
		conn_free(s->conns[i]);
	}
	s->conn_count = 0;
	loop_io_del(s->listen_io);
	s->listen_io = NULL;
	sock_close(&s->spec.listen_fd);
	ratelimit_free(s->ratelimit);
	s->ratelimit = NULL;
}

void socket_server_free(struct socket_server *s)
{
	if (!s)
		return;
	socket_server_close(s);
	while (s->live)
		req_free(s->live);
	free(s->conns);
	free(s);
}

bool socket_is_busy(const struct socket_server *s)
{
	return s->live;
}

size_t socket_client_count(const struct socket_server *s)
{
	return s->conn_count;
}

void socket_send_update(struct socket_server *s, int64_t seq)
{
	if (s->seq == seq)
		return;
	s->seq = seq;
	s->depth++;
	for (size_t i = 0; i < s->conn_count; i++)
		conn_send_update(s->conns[i]);
	s->depth--;
	free_dead_conns(s);
}

void socket_keep_until_exit(struct req *r)
{
	if (r->conn)
		r->conn->until_exit = true;
}

void socket_subscribe(struct req *r)
{
	if (!r->conn)
		return;
	r->conn->subscribed = true;
	r->conn->sent_seq = 0;
	req_answer(r, NULL);
}

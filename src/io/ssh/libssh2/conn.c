#include "config.h"

#include "io/ssh/libssh2/conn.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/mem.h"
#include "base/safe.h"

#define ROUND_BYTES ((size_t)512 << 10)
#define GREETING_MAX ((size_t)8 << 10)
#define ADDRESS_MS 5000	      /* connect timeout per IP address, if the host has several */
#define USER_TIMEOUT_MS 45000 /* TCP gives up after this time without acknowledgement (tcp(7)) */
#define SMALL_READ 64	      /* smaller reads are buffered: libssh2 reads the banner bytewise */

/* ---- reading and writing for libssh2 ---- */

/* Avoid delayed acknowledgements, which slow down the handshake. The kernel resets this option, so
 * set it again each time (tcp(7)). */
static void set_quickack(int fd)
{
	int one = 1;

	setsockopt(fd, IPPROTO_TCP, TCP_QUICKACK, &one, sizeof one);
}

static ssize_t read_socket(struct conn *c, void *p, size_t n)
{
	ssize_t got;

	if (c->ended)
		return -ECONNRESET;
	if (!c->round_left)
		return -EAGAIN;
	do {
		got = recv(c->fd, p, n < c->round_left ? n : c->round_left, 0);
	} while (got < 0 && errno == EINTR);
	if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK))
		return -EAGAIN;
	if (got <= 0) {
		c->ended = true;
		c->errnum = got ? errno : 0;
		return got ? -errno : 0;
	}
	set_quickack(c->fd);
	c->round_left -= (size_t)got;
	c->received += (size_t)got;
	if (c->greeting.len < GREETING_MAX)
		buf_add(&c->greeting, p, (size_t)got);
	return got;
}

static LIBSSH2_RECV_FUNC(on_recv)
{
	struct conn *c = *abstract;

	(void)socket;
	(void)flags;
	if (c->closing)
		return -ECONNRESET;
	if (c->ahead_at == c->ahead_len) {
		ssize_t got;

		if (length >= SMALL_READ)
			return read_socket(c, buffer, length);
		got = read_socket(c, c->ahead, sizeof c->ahead);
		if (got <= 0)
			return got;
		c->ahead_at = 0;
		c->ahead_len = (size_t)got;
	}
	if (length > c->ahead_len - c->ahead_at)
		length = c->ahead_len - c->ahead_at;
	memcpy(buffer, c->ahead + c->ahead_at, length);
	c->ahead_at += length;
	return (ssize_t)length;
}

static LIBSSH2_SEND_FUNC(on_send)
{
	struct conn *c = *abstract;
	ssize_t put;

	(void)socket;
	(void)flags;
	if (c->closing || c->ended)
		return -EPIPE;
	do {
		put = send(c->fd, buffer, length, MSG_NOSIGNAL);
	} while (put < 0 && errno == EINTR);
	if (put >= 0) {
		c->sent += (size_t)put;
		set_quickack(c->fd);
		return put;
	}
	if (errno == EAGAIN || errno == EWOULDBLOCK)
		return -EAGAIN;
	c->errnum = errno;
	c->ended = true;
	return -errno;
}

/* ---- connecting ---- */

static void fail_connection(struct conn *c)
{
	c->state = CONN_FAILED;
	c->fn(c->arg);
}

static void on_io(void *arg, int fd, short revents)
{
	struct conn *c = arg;

	(void)fd;
	/* Reset the read limit, so that libssh2 reads the socket and sees the error. */
	if (revents & (POLLERR | POLLNVAL))
		c->round_left = ROUND_BYTES;
	c->fn(c->arg);
}

static void set_callbacks(LIBSSH2_SESSION *ssh)
{
#if LIBSSH2_VERSION_NUM >= 0x010b01
	libssh2_session_callback_set2(ssh, LIBSSH2_CALLBACK_RECV, (libssh2_cb_generic *)on_recv);
	libssh2_session_callback_set2(ssh, LIBSSH2_CALLBACK_SEND, (libssh2_cb_generic *)on_send);
#else
	libssh2_session_callback_set(ssh, LIBSSH2_CALLBACK_RECV, (void *)on_recv);
	libssh2_session_callback_set(ssh, LIBSSH2_CALLBACK_SEND, (void *)on_send);
#endif
}

static void open_session(struct conn *c)
{
	loop_timer_del(c->timer);
	c->timer = NULL;
	loop_io_del(c->io);
	c->io = loop_io_add(c->loop, c->fd, 0, on_io, c);
	c->ssh = libssh2_session_init_ex(NULL, NULL, NULL, c);
	if (!c->ssh) {
		err_set(&c->error, ERR_FAIL, "cannot create a libssh2 session");
		c->state = CONN_FAILED;
		return;
	}
	libssh2_session_set_blocking(c->ssh, 0);
	set_callbacks(c->ssh);
	c->state = CONN_OPEN;
}

static void connect_next(struct conn *c);

static void close_socket(struct conn *c)
{
	loop_timer_del(c->timer);
	c->timer = NULL;
	loop_io_del(c->io);
	c->io = NULL;
	sock_close(&c->fd);
}

static void address_failed(struct conn *c, int errnum)
{
	close_socket(c);
	err_set(&c->error, errnum == ETIMEDOUT ? ERR_TIMEOUT : ERR_UNREACHABLE,
		"cannot connect to %s port %d: %s", c->address, c->port, strerror(errnum));
	connect_next(c);
}

static void on_address_timeout(void *arg)
{
	struct conn *c = arg;

	c->timer = NULL;
	address_failed(c, ETIMEDOUT);
}

static void on_connected(void *arg, int fd, short revents)
{
	struct conn *c = arg;
	int errnum = 0;
	socklen_t n = sizeof errnum;

	(void)revents;
	if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &errnum, &n))
		errnum = errno;
	if (errnum) {
		address_failed(c, errnum);
		return;
	}
	open_session(c);
	c->fn(c->arg);
}

static void set_socket_options(int fd)
{
	int one = 1, idle = 30, interval = 15;
	unsigned user_timeout = USER_TIMEOUT_MS;

	setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
	setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &one, sizeof one);
	setsockopt(fd, IPPROTO_TCP, TCP_KEEPIDLE, &idle, sizeof idle);
	setsockopt(fd, IPPROTO_TCP, TCP_KEEPINTVL, &interval, sizeof interval);
	setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &user_timeout, sizeof user_timeout);
}

static void connect_next(struct conn *c)
{
	const struct sockaddr_storage *to;
	socklen_t n;

	if (c->next_address == c->addresses.count) {
		fail_connection(c);
		return;
	}
	to = &c->addresses.v[c->next_address++];
	n = to->ss_family == AF_INET6 ? sizeof(struct sockaddr_in6) : sizeof(struct sockaddr_in);
	c->state = CONN_CONNECTING;
	c->fd = socket(to->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (c->fd < 0) {
		address_failed(c, errno);
		return;
	}
	set_socket_options(c->fd);
	if (connect(c->fd, (const struct sockaddr *)to, n) && errno != EINPROGRESS) {
		address_failed(c, errno);
		return;
	}
	set_quickack(c->fd);
	c->io = loop_io_add(c->loop, c->fd, POLLOUT, on_connected, c);
	if (c->next_address < c->addresses.count)
		c->timer = loop_timer_add(c->loop, ADDRESS_MS, on_address_timeout, c);
}

static void on_resolved(void *arg, const struct addresses *found, const struct err *e)
{
	struct conn *c = arg;

	c->resolve = NULL;
	if (!found) {
		c->error = *e;
		fail_connection(c);
		return;
	}
	c->addresses = *found;
	connect_next(c);
}

struct conn *conn_new(struct loop *loop, const char *address, int port, conn_fn *fn, void *arg)
{
	struct conn *c = xcalloc(1, sizeof *c);

	*c = (struct conn){.loop = loop, .port = port, .fn = fn, .arg = arg, .fd = -1};
	c->address = xstrdup(address);
	buf_init(&c->greeting, GREETING_MAX);
	c->resolve = resolve_start(loop, address, port, on_resolved, c);
	return c;
}

struct conn *conn_adopt(struct loop *loop, int fd, conn_fn *fn, void *arg)
{
	struct conn *c = xcalloc(1, sizeof *c);

	*c = (struct conn){.loop = loop, .fn = fn, .arg = arg, .fd = fd};
	buf_init(&c->greeting, GREETING_MAX);
	open_session(c);
	return c;
}

void conn_free(struct conn *c, bool goodbye)
{
	if (!c)
		return;
	resolve_cancel(c->resolve);
	if (c->ssh) {
		c->round_left = 0;
		if (goodbye && !c->ended)
			libssh2_session_disconnect(c->ssh, "opsdeck is done");
		/* Let every read and write fail now, so that freeing the session cannot block. */
		c->closing = true;
		for (int i = 0; i < 64 && libssh2_session_free(c->ssh) == LIBSSH2_ERROR_EAGAIN; i++)
			continue;
	}
	close_socket(c);
	buf_finish(&c->greeting);
	free(c->address);
	free(c);
}

/* ---- waiting ---- */

void conn_start_round(struct conn *c)
{
	c->round_left = ROUND_BYTES;
}

void conn_wait(struct conn *c)
{
	int directions = libssh2_session_block_directions(c->ssh);
	short events = POLLIN;

	if (directions & LIBSSH2_SESSION_BLOCK_OUTBOUND)
		events |= POLLOUT;
	loop_io_events(c->io, events);
}

void conn_listen(struct conn *c)
{
	loop_io_rest(c->io);
}

void conn_pause(struct conn *c)
{
	loop_io_events(c->io, 0);
}

void conn_resume(struct conn *c)
{
	c->fn(c->arg);
}

void conn_explain(const struct conn *c, struct err *e, const char *what)
{
	struct buf text = {0};
	char *message = NULL;
	int n = 0, code;

	code = libssh2_session_last_error(c->ssh, &message, &n, 0);
	if (c->ended && c->errnum) {
		err_set(e, c->errnum == ETIMEDOUT ? ERR_TIMEOUT : ERR_UNREACHABLE,
			"%s: the connection broke: %s", what, strerror(c->errnum));
	} else if (c->ended) {
		err_set(e, ERR_UNREACHABLE, "%s: the host closed the connection", what);
	} else {
		safe_text(&text, message ? message : "", n > 0 ? (size_t)n : 0, SAFE_TEXT);
		err_set(e, ERR_UNREACHABLE, "%s: %s (libssh2 %d)", what, buf_str(&text), code);
		buf_finish(&text);
	}
}

#include "config.h"

#include "io/ssh/mux/mux.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/mem.h"
#include "io/ssh/common/bytes.h"
#include "io/ssh/mux/master.h"

#define MUX_VERSION 4
#define MSG_HELLO 1
#define C_NEW_SESSION 0x10000002
#define C_NEW_STDIO_FWD 0x10000008
#define S_PERMISSION_DENIED 0x80000002
#define S_FAILURE 0x80000003
#define S_EXIT_MESSAGE 0x80000004
#define S_SESSION_OPENED 0x80000006
#define NO_ESCAPE_CHAR 0xffffffff

#define RECEIVED_MAX 4096 /* maximum bytes to read from the ssh master, which sends little */
#define SOCKET_TYPE (SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC)

static void hang_up(struct mux *m)
{
	loop_io_del(m->io);
	m->io = NULL;
	sock_close(&m->fd);
	m->closed = true;
}

static void take_message(struct mux *m, struct bytes *message)
{
	uint32_t type, first, status;

	if (!bytes_u32(message, &type) || !bytes_u32(message, &first))
		return;
	m->greeted |= type == MSG_HELLO && first == MUX_VERSION;
	m->opened |= type == S_SESSION_OPENED;
	m->refused |= !m->opened && (type == S_FAILURE || type == S_PERMISSION_DENIED);
	if (type == S_EXIT_MESSAGE && bytes_u32(message, &status)) {
		m->exited = true;
		m->exit_status = status > 255 ? 255 : (int)status;
	}
}

void mux_read(struct mux *m)
{
	struct bytes all, message;

	while (!m->closed) {
		char chunk[256];
		ssize_t n = read(m->fd, chunk, sizeof chunk);

		if (n < 0 && (errno == EAGAIN || errno == EINTR))
			break;
		if (n > 0 && m->in.len < RECEIVED_MAX)
			buf_add(&m->in, chunk, (size_t)n);
		else
			hang_up(m);
	}
	all = (struct bytes){(const unsigned char *)buf_str(&m->in), m->in.len};
	while (bytes_string(&all, &message))
		take_message(m, &message);
}

static void on_readable(void *arg, int fd, short revents)
{
	struct mux *m = arg;

	(void)fd;
	(void)revents;
	mux_read(m);
	if (m->fn)
		m->fn(m->arg);
}

struct mux *mux_new(const struct master *master, void (*fn)(void *arg), void *arg)
{
	struct sockaddr_un to = {.sun_family = AF_UNIX};
	struct mux *m = xcalloc(1, sizeof *m);

	*m = (struct mux){.fd = socket(AF_UNIX, SOCKET_TYPE, 0), .fn = fn, .arg = arg};
	/* Go through /proc, since the real path may be too long for a socket address. */
	snprintf(to.sun_path, sizeof to.sun_path, "/proc/self/fd/%d/%s",
		master->ssh->openssh.dir_fd, master->socket);
	if (m->fd < 0 || connect(m->fd, (const struct sockaddr *)&to, sizeof to)) {
		m->busy = errno == EAGAIN;
		hang_up(m);
		return m;
	}
	m->io = loop_io_add(master->ssh->loop, m->fd, POLLIN, on_readable, m);
	return m;
}

void mux_free(struct mux *m)
{
	if (!m)
		return;
	hang_up(m);
	buf_finish(&m->in);
	free(m);
}

/* Pass one end of a new socket pair to ssh, `times` times. Return the other end, or -1. */
static int send_stream(const struct mux *m, int times)
{
	int pair[2];

	if (socketpair(AF_UNIX, SOCKET_TYPE, 0, pair))
		return -1;
	while (times && sock_send(m->fd, "", 1, pair[1]) == 1)
		times--;
	close(pair[1]);
	if (times)
		close(pair[0]);
	return times ? -1 : pair[0];
}

static void begin_request(struct buf *request, uint32_t type)
{
	bytes_add_u32(request, type);
	bytes_add_u32(request, 1);	  /* request id */
	bytes_add_string(request, "", 0); /* reserved field */
}

/* Send the hello message and the request, and free the request. Both fit the socket buffer. */
static bool send_request(struct mux *m, struct buf *request)
{
	CLEANUP(buf_finish) struct buf out = {0};
	bool sent;

	bytes_add_u32(&out, 8);
	bytes_add_u32(&out, MSG_HELLO);
	bytes_add_u32(&out, MUX_VERSION);
	bytes_add_string(&out, request->data, request->len);
	sent = !m->closed && send(m->fd, out.data, out.len, MSG_NOSIGNAL) == (ssize_t)out.len;
	buf_finish(request);
	return sent;
}

bool mux_command(struct mux *m, const char *command, int ends[3])
{
	struct buf request = {0};
	int n = 0;

	begin_request(&request, C_NEW_SESSION);
	for (int i = 0; i < 4; i++)
		bytes_add_u32(&request, 0); /* request no terminal, X11, agent or subsystem */
	bytes_add_u32(&request, NO_ESCAPE_CHAR);
	bytes_add_string(&request, "", 0); /* no terminal type ($TERM) */
	bytes_add_string(&request, command, strlen(command));
	if (send_request(m, &request))
		while (n < 3 && (ends[n] = send_stream(m, 1)) >= 0)
			n++;
	if (n == 3)
		return true;
	while (n--)
		close(ends[n]);
	hang_up(m);
	return false;
}

bool mux_forward(struct mux *m, const char *address, int port, int *end)
{
	struct buf request = {0};

	begin_request(&request, C_NEW_STDIO_FWD);
	bytes_add_string(&request, address, strlen(address));
	bytes_add_u32(&request, (size_t)port); /* ssh expects a number, contrary to PROTOCOL.mux */
	*end = send_request(m, &request) ? send_stream(m, 2) : -1;
	if (*end < 0)
		hang_up(m);
	return *end >= 0;
}

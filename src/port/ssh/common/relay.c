#include "config.h"

#include "port/ssh/common/relay.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/mem.h"
#include "port/ssh/common/agent.h"

/* A login that uses the socket. It sends one request and waits for the answer. */
struct peer {
	struct relay *relay;
	struct peer *next;
	int fd;
	struct loop_io *io;
	struct buf in, out;
};

struct relay {
	struct loop *loop;
	char *socket;
	int agent_fd, listen_fd;
	struct loop_io *io;
	struct peer *peers;
	struct agent_call *call;
	struct peer *asking; /* gets the answer to `call`; NULL if it has left */
	bool broken;	     /* a late answer would be taken for that of the next request */
};

static void peer_free(struct peer *p)
{
	struct peer **at = &p->relay->peers;

	while (*at != p)
		at = &(*at)->next;
	*at = p->next;
	if (p->relay->asking == p)
		p->relay->asking = NULL;
	loop_io_del(p->io);
	close(p->fd);
	buf_finish(&p->in);
	buf_finish(&p->out);
	free(p);
}

static void reply(struct peer *p, const struct buf *answer)
{
	agent_write_answer(&p->out, answer);
	loop_io_events(p->io, POLLOUT);
}

static void ask_next(struct relay *r);

static void on_answer(void *arg, const struct buf *answer, const struct err *e)
{
	struct relay *r = arg;

	(void)e;
	r->call = NULL;
	r->broken = !answer;
	if (r->asking)
		reply(r->asking, answer);
	ask_next(r);
}

static void ask_next(struct relay *r)
{
	for (struct peer *p = r->peers; p && !r->call; p = p->next) {
		struct buf request = {0};

		if (!agent_take_message(&request, &p->in))
			continue;
		if (r->broken || !agent_is_for_login(&request)) {
			reply(p, NULL);
		} else {
			r->asking = p;
			r->call = agent_ask_on(r->loop, r->agent_fd, &request, on_answer, r);
		}
		buf_finish(&request);
	}
}

static void on_peer(void *arg, int fd, short revents)
{
	struct peer *p = arg;
	char chunk[4096];
	ssize_t n = p->out.len ? send(fd, p->out.data, p->out.len, MSG_NOSIGNAL)
			       : recv(fd, chunk, sizeof chunk, 0);

	(void)revents;
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n <= 0 || p->in.overflow) {
		peer_free(p);
		return;
	}
	if (p->out.len)
		buf_consume(&p->out, (size_t)n);
	else
		buf_add(&p->in, chunk, (size_t)n);
	loop_io_events(p->io, p->out.len ? POLLOUT : POLLIN);
	ask_next(p->relay);
}

static void on_listen(void *arg, int listen_fd, short revents)
{
	struct relay *r = arg;
	int fd = accept4(listen_fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
	struct peer *p;

	(void)revents;
	if (fd < 0)
		return;
	p = xcalloc(1, sizeof *p);
	*p = (struct peer){.relay = r, .next = r->peers, .fd = fd};
	buf_init(&p->in, AGENT_MESSAGE_MAX);
	p->io = loop_io_add(r->loop, fd, POLLIN, on_peer, p);
	r->peers = p;
}

static int open_relay(struct relay *r, int agent_fd, const char *folder, struct err *e)
{
	r->agent_fd = fcntl(agent_fd, F_DUPFD_CLOEXEC, 0);
	if (r->agent_fd < 0)
		return err_sys(e, errno, "cannot keep the connection to the SSH agent");
	r->socket = xasprintf("%s/agent.%d", folder, r->agent_fd);
	return sock_listen(&r->listen_fd, r->socket, 0600, e);
}

struct relay *relay_new(struct loop *loop, int agent_fd, const char *folder, struct err *e)
{
	struct relay *r = xcalloc(1, sizeof *r);

	*r = (struct relay){.loop = loop, .listen_fd = -1};
	if (open_relay(r, agent_fd, folder, e)) {
		relay_free(r);
		return NULL;
	}
	r->io = loop_io_add(loop, r->listen_fd, POLLIN, on_listen, r);
	return r;
}

void relay_free(struct relay *r)
{
	if (!r)
		return;
	agent_cancel(r->call);
	while (r->peers)
		peer_free(r->peers);
	loop_io_del(r->io);
	sock_close(&r->listen_fd);
	sock_close(&r->agent_fd);
	if (r->socket)
		unlink(r->socket);
	free(r->socket);
	free(r);
}

const char *relay_socket(const struct relay *r)
{
	return r->socket;
}

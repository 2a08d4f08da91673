#include "config.h"

#include "io/ssh/stream.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/mem.h"

constexpr size_t CHUNK = 131072;

struct stream {
	int fd;
	struct loop_io *io;
	bool is_input;
	struct buf output;
	size_t output_sent;
	void (*wake)(void *session);
};

static void on_ready(void *arg, int, short)
{
	struct transport_run *r = arg;

	loop_io_events(r->stream->io, 0);
	if (r->session)
		r->stream->wake(r->session);
}

void stream_open(
	struct transport_run *r, const struct transport_spec *spec, void (*wake)(void *session))
{
	const int *socket = spec->in_socket ? spec->in_socket : spec->out_socket;

	if (!socket)
		return;
	r->stream = xcalloc(1, sizeof *r->stream);
	*r->stream = (struct stream){.fd = fcntl(*socket, F_DUPFD_CLOEXEC, 0),
		.is_input = spec->in_socket != nullptr,
		.wake = wake};
	r->stream->io = loop_io_add(r->ssh->loop, r->stream->fd, 0, on_ready, r);
}

void stream_close(struct transport_run *r)
{
	CLEANUP_FREE struct stream *s = TAKE(r->stream);

	if (!s)
		return;
	loop_io_del(s->io);
	close(s->fd);
	buf_finish(&s->output);
}

bool stream_fill(struct transport_run *r)
{
	char chunk[CHUNK];
	ssize_t n;

	if (!r->stream || !r->stream->is_input)
		return false;
	if (r->input_sent < r->input.len)
		return true;
	n = recv(r->stream->fd, chunk, sizeof chunk, MSG_DONTWAIT);
	if (n > 0) {
		buf_reset(&r->input);
		buf_add(&r->input, chunk, (size_t)n);
		r->input_sent = 0;
	} else if (!n || errno != EAGAIN) {
		stream_close(r);
		return false;
	}
	loop_io_events(r->stream->io, n < 0 ? POLLIN : 0);
	return true;
}

void stream_take(struct transport_run *r, struct buf *into, const void *data, size_t n)
{
	if (r->stream && !r->stream->is_input && into == &r->result.out) {
		buf_add(&r->stream->output, data, n);
	} else {
		buf_add(into, data, n);
		r->received += n;
	}
}

enum step_result stream_flush(struct transport_run *r, struct err *e)
{
	struct stream *s = r->stream;

	while (s && s->output_sent < s->output.len) {
		ssize_t n = send(s->fd, s->output.data + s->output_sent,
			s->output.len - s->output_sent, MSG_DONTWAIT | MSG_NOSIGNAL);

		if (n < 0 && errno == EAGAIN) {
			loop_io_events(s->io, POLLOUT);
			return STEP_WAIT;
		}
		if (n < 0) {
			err_set(e, ERR_FAIL, "the other host has stopped reading");
			return STEP_FAILED;
		}
		s->output_sent += (size_t)n;
	}
	if (s) {
		buf_reset(&s->output);
		s->output_sent = 0;
	}
	return STEP_DONE;
}

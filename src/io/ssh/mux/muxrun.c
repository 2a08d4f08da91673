#include "config.h"

#include "io/ssh/mux/muxrun.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/mem.h"
#include "io/ssh/mux/master.h"
#include "io/ssh/mux/mux.h"
#include "io/ssh/stream.h"

#define CHUNK 65536
#define REFUSALS_MAX 5

enum { IN, OUT, ERR, STREAM_COUNT };

struct muxrun {
	const struct master *master;
	struct mux *mux;
	int fd[STREAM_COUNT];
	struct loop_io *io[STREAM_COUNT]; /* watchers of the command's streams; NULL once closed */
	int refusals; /* number of times that sshd refused a channel for this command */
	void (*fn)(void *arg);
	void *arg;
};

static void close_stream(struct muxrun *x, int stream)
{
	if (!x->io[stream])
		return;
	loop_io_del(x->io[stream]);
	x->io[stream] = NULL;
	close(x->fd[stream]);
}

static void close_all(struct muxrun *x)
{
	for (int i = 0; i < STREAM_COUNT; i++)
		close_stream(x, i);
	mux_free(x->mux);
}

static void reconnect(struct muxrun *x)
{
	close_all(x);
	x->mux = mux_new(x->master, x->fn, x->arg);
}

struct muxrun *muxrun_new(const struct master *master, void (*fn)(void *arg), void *arg)
{
	struct muxrun *x = xcalloc(1, sizeof *x);

	*x = (struct muxrun){.master = master, .fn = fn, .arg = arg};
	reconnect(x);
	return x;
}

void muxrun_free(struct muxrun *x)
{
	if (x)
		close_all(x);
	free(x);
}

static enum step_result connection_lost(struct err *e, const char *when)
{
	err_set(e, ERR_UNREACHABLE,
		"the connection was lost %s, or ssh was killed: the next sweep connects again",
		when);
	return STEP_FAILED;
}

static enum step_result wait_greeted(struct session *s, struct err *e)
{
	const struct mux *m = s->muxrun->mux;

	if (m->greeted)
		return STEP_DONE;
	return m->closed ? connection_lost(e, "after the login") : STEP_WAIT;
}

static enum step_result wait_idle(struct session *s, struct err *e)
{
	mux_read(s->muxrun->mux);
	return s->muxrun->mux->closed ? connection_lost(e, "between two runs") : STEP_WAIT;
}

static void on_stream(void *arg, int fd, short revents)
{
	struct muxrun *x = arg;

	(void)fd;
	(void)revents;
	x->fn(x->arg);
}

/* Send the command. Hold back stdin until the channel is open, so that a retry loses no input. */
static enum step_result send_command(struct session *s, struct err *e)
{
	struct muxrun *x = s->muxrun;
	struct transport_run *r = s->runs;

	/* Retry if refused: with MaxSessions 1, sshd may still be closing the last channel. */
	if (x->mux->refused) {
		r->result.started = false;
		if (++x->refusals >= REFUSALS_MAX) {
			err_set(e, ERR_REFUSED, "the host does not let %s run commands",
				s->at->user);
			return STEP_FAILED;
		}
		reconnect(x);
	}
	if (!r->result.started) {
		if (!mux_command(x->mux, r->command.data, x->fd))
			return connection_lost(e, "before the script was sent");
		/* Assume that the command ran: the ssh master may die before confirming that. */
		r->result.started = true;
		for (int i = 0; i < STREAM_COUNT; i++)
			x->io[i] = loop_io_add(s->ssh->loop, x->fd[i], 0, on_stream, x);
	}
	if (!x->mux->opened)
		return x->mux->closed ? connection_lost(e, "while the script ran") : STEP_WAIT;
	x->refusals = 0;
	for (int i = 0; i < STREAM_COUNT; i++)
		loop_io_events(x->io[i], i == IN ? POLLOUT : POLLIN);
	return STEP_DONE;
}

static bool must_wait(ssize_t n)
{
	return n < 0 && (errno == EAGAIN || errno == EINTR);
}

/* Send the script's input. Unread input is no error, since the exit status reports any failure. */
static void write_input(struct muxrun *x, struct transport_run *r)
{
	bool has_more = stream_fill(r), is_idle = r->input_sent == r->input.len;
	ssize_t n = send(x->fd[IN], buf_str(&r->input) + r->input_sent,
		r->input.len - r->input_sent, MSG_NOSIGNAL);

	if (n > 0)
		r->input_sent += (size_t)n;
	if ((r->input_sent == r->input.len && !has_more) || (n < 0 && !must_wait(n)))
		close_stream(x, IN);
	else
		loop_io_events(x->io[IN], is_idle ? 0 : POLLOUT);
}

static void read_stream(struct muxrun *x, struct transport_run *r, int stream)
{
	char chunk[CHUNK];
	ssize_t n = read(x->fd[stream], chunk, sizeof chunk);

	if (n > 0)
		stream_take(r, stream == OUT ? &r->result.out : &r->result.err, chunk, (size_t)n);
	else if (!must_wait(n))
		close_stream(x, stream);
}

static enum step_result transfer(struct session *s, struct err *e)
{
	struct muxrun *x = s->muxrun;
	struct transport_run *r = s->runs;
	enum step_result passed = stream_flush(r, e);

	if (x->io[IN])
		write_input(x, r);
	for (int i = passed == STEP_DONE ? OUT : ERR; i <= ERR; i++)
		if (x->io[i])
			read_stream(x, r, i);
	passed = stream_flush(r, e);
	if (x->io[OUT])
		loop_io_events(x->io[OUT], passed == STEP_DONE ? POLLIN : 0);
	if (passed == STEP_FAILED)
		return passed;
	if (r->received_max < r->received) {
		err_set(e, ERR_LIMIT, "the command was stopped: too much output");
		return STEP_FAILED;
	}
	if (x->io[OUT] || x->io[ERR] || !x->mux->closed)
		return STEP_WAIT;
	if (!x->mux->exited)
		return connection_lost(e, "while the script ran");
	r->result.exit_status = x->mux->exit_status;
	reconnect(x);
	return STEP_DONE;
}

/* Make sure that the output is complete. The streams also end if the ssh master dies, even after
 * the exit status, so check that the master still answers on a new control connection. */
static enum step_result read_status(struct session *s, struct err *e)
{
	const struct mux *next = s->muxrun->mux;

	if (!next->greeted)
		return next->closed ? connection_lost(e, "before all output arrived") : STEP_WAIT;
	s->runs->result.ended = true;
	return STEP_DONE;
}

const struct channel_ops muxrun_ops = {
	.open = wait_greeted,
	.wait_idle = wait_idle,
	.send_command = send_command,
	.transfer = transfer,
	.read_status = read_status,
	.close = wait_greeted,
};

#include "config.h"

#include "io/ssh/libssh2/channel.h"

#include <signal.h>

#include "base/strs.h"
#include "io/ssh/libssh2/conn.h"
#include "io/ssh/stream.h"

#define CHUNK 32768

static enum step_result wait_for_data(struct session *s)
{
	conn_wait(s->conn);
	return STEP_WAIT;
}

static enum step_result fail_step(struct session *s, struct err *e, const char *what)
{
	conn_explain(s->conn, e, what);
	return STEP_FAILED;
}

static enum step_result channel_open(struct session *s, struct err *e)
{
	LIBSSH2_SESSION *ssh = s->conn->ssh;

	s->channel = libssh2_channel_open_session(ssh);
	if (s->channel)
		return STEP_DONE;
	if (libssh2_session_last_errno(ssh) == LIBSSH2_ERROR_EAGAIN)
		return wait_for_data(s);
	return fail_step(s, e, "the host did not open an SSH channel");
}

static enum step_result channel_send_command(struct session *s, struct err *e)
{
	struct transport_run *r = s->runs;
	int rc = libssh2_channel_process_startup(
		s->channel, "exec", 4, r->command.data, (unsigned)r->command.len);

	r->result.started = s->conn->sent != s->sent_before;
	if (!rc)
		return STEP_DONE;
	if (rc == LIBSSH2_ERROR_EAGAIN)
		return wait_for_data(s);
	if (rc == LIBSSH2_ERROR_CHANNEL_REQUEST_DENIED) {
		r->result.started = false;
		err_set(e, ERR_REFUSED, "the host does not let %s run commands", s->at->user);
		return STEP_FAILED;
	}
	return fail_step(s, e, "cannot send the script");
}

/* Read the available stdout or stderr data, while *passed says that it can be passed on. Returns 0,
 * LIBSSH2_ERROR_EAGAIN or an error. */
static int read_stream(
	struct session *s, int stream, struct buf *into, enum step_result *passed, struct err *e)
{
	struct transport_run *r = s->runs;
	char chunk[CHUNK];

	while (*passed == STEP_DONE && r->received <= r->received_max) {
		ssize_t n = libssh2_channel_read_ex(s->channel, stream, chunk, sizeof chunk);

		if (n <= 0)
			return (int)n;
		stream_take(r, into, chunk, (size_t)n);
		*passed = stream_flush(r, e);
	}
	return 0;
}

/* Send the script's input, then EOF. Input that the script does not read is dropped without an
 * error, since the exit status reports any failure. */
static int write_input(struct session *s)
{
	struct transport_run *r = s->runs;
	bool has_more;
	int rc;

	while (has_more = stream_fill(r), r->input_sent < r->input.len) {
		ssize_t n = libssh2_channel_write(
			s->channel, r->input.data + r->input_sent, r->input.len - r->input_sent);

		if (n == LIBSSH2_ERROR_EAGAIN)
			return LIBSSH2_ERROR_EAGAIN;
		if (n < 0 && s->conn->ended)
			return (int)n;
		if (n < 0) {
			r->input_sent = r->input.len;
			stream_close(r);
		} else {
			r->input_sent += (size_t)n;
		}
	}
	/* Send EOF even without input: a forced command may be waiting for it. */
	if (!r->eof_sent && !has_more) {
		rc = libssh2_channel_send_eof(s->channel);
		if (rc == LIBSSH2_ERROR_EAGAIN || (rc && s->conn->ended))
			return rc;
		r->eof_sent = true;
	}
	return 0;
}

static bool is_failure(int rc)
{
	return rc < 0 && rc != LIBSSH2_ERROR_EAGAIN;
}

static enum step_result channel_transfer(struct session *s, struct err *e)
{
	struct transport_run *r = s->runs;
	enum step_result passed = stream_flush(r, e);
	uint64_t before;
	bool failed;

	/*
	 * Each libssh2 call reads all available data, including data that an earlier call waited
	 * for. poll(2) would not report that again, so repeat until a pass reads nothing.
	 */
	do {
		before = s->conn->received;
		failed = is_failure(write_input(s));
		failed |= is_failure(read_stream(s, 0, &r->result.out, &passed, e));
		failed |= is_failure(
			read_stream(s, SSH_EXTENDED_DATA_STDERR, &r->result.err, &passed, e));
	} while (s->conn->received != before && !failed && r->received <= r->received_max);
	if (passed != STEP_DONE) {
		conn_pause(s->conn);
		return passed;
	}
	if (r->received > r->received_max) {
		err_set(e, ERR_LIMIT, "the command was stopped: too much output");
		return STEP_FAILED;
	}
	if (!failed && libssh2_channel_eof(s->channel) == 1)
		return STEP_DONE;
	if (failed || s->conn->ended)
		return fail_step(s, e, "the connection was lost while the script ran");
	return wait_for_data(s);
}

/* Convert a signal name to the exit status 128+n, as a shell reports it. */
static int signal_status(const char *name)
{
	/* The signal names of RFC 4254 6.10. */
	static const struct {
		const char *name;
		int number;
	} signals[] = {{"ABRT", SIGABRT}, {"ALRM", SIGALRM}, {"FPE", SIGFPE}, {"HUP", SIGHUP},
		{"ILL", SIGILL}, {"INT", SIGINT}, {"KILL", SIGKILL}, {"PIPE", SIGPIPE},
		{"QUIT", SIGQUIT}, {"SEGV", SIGSEGV}, {"TERM", SIGTERM}, {"USR1", SIGUSR1},
		{"USR2", SIGUSR2}};

	for (size_t i = 0; i < sizeof signals / sizeof *signals; i++)
		if (str_eq(name, signals[i].name))
			return 128 + signals[i].number;
	return 255;
}

static enum step_result channel_read_status(struct session *s, struct err *e)
{
	struct transport_run *r = s->runs;
	char *name = NULL;
	size_t n = 0;
	int rc = libssh2_channel_wait_closed(s->channel);

	if (rc == LIBSSH2_ERROR_EAGAIN)
		return wait_for_data(s);
	if (rc)
		return fail_step(s, e, "the connection was lost before the exit status arrived");
	r->result.exit_status = libssh2_channel_get_exit_status(s->channel);
	if (!libssh2_channel_get_exit_signal(s->channel, &name, &n, NULL, NULL, NULL, NULL) &&
		name) {
		r->result.exit_status = signal_status(name);
		libssh2_free(s->conn->ssh, name);
	}
	r->result.ended = true;
	return STEP_DONE;
}

static enum step_result channel_close(struct session *s, struct err *e)
{
	int rc = libssh2_channel_free(s->channel);

	if (rc == LIBSSH2_ERROR_EAGAIN)
		return wait_for_data(s);
	if (rc)
		return fail_step(s, e, "cannot close the SSH channel");
	s->channel = NULL;
	return STEP_DONE;
}

static enum step_result channel_wait_idle(struct session *s, struct err *e)
{
	char byte;
	ssize_t n = libssh2_channel_read(s->channel, &byte, 1);

	if (n == LIBSSH2_ERROR_EAGAIN && !s->conn->ended) {
		conn_listen(s->conn);
		return STEP_WAIT;
	}
	return fail_step(s, e, "the host closed the session");
}

const struct channel_ops channel_ops = {
	.open = channel_open,
	.wait_idle = channel_wait_idle,
	.send_command = channel_send_command,
	.transfer = channel_transfer,
	.read_status = channel_read_status,
	.close = channel_close,
};

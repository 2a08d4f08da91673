#include "config.h"

#include <errno.h>
#include <poll.h>
#include <unistd.h>

#include "cli/mcp/mcp.h"
#include "client/wire.h"

#define RESUME_MS 250
#define READ_CHUNK 16384

/* Write the whole buffer, even if the parent process made standard output non-blocking. */
static int send_all(struct buf *out, struct err *e)
{
	while (out->len) {
		ssize_t n = write(STDOUT_FILENO, out->data, out->len);

		if (n >= 0)
			buf_consume(out, (size_t)n);
		else if (errno == EAGAIN)
			poll(&(struct pollfd){.fd = STDOUT_FILENO, .events = POLLOUT}, 1, -1);
		else if (errno != EINTR)
			return err_sys(e, errno, "cannot write to the client");
	}
	return 0;
}

/* Read stdin, waiting at most `ms` (-1: no limit). Return false at the end of the input. */
static bool receive(struct wire_in *in, int ms)
{
	char chunk[READ_CHUNK];
	ssize_t n;

	if (poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, ms) <= 0)
		return true;
	n = read(STDIN_FILENO, chunk, sizeof chunk);
	if (n > 0)
		wire_feed(in, chunk, (size_t)n);
	return n > 0 || (n < 0 && (errno == EINTR || errno == EAGAIN));
}

static int answer_lines(struct mcp *m, struct wire_in *in, struct buf *out, struct err *e)
{
	const char *line;
	size_t n;
	int rc;

	while ((rc = wire_line(in, &line, &n, e)) > 0) {
		mcp_message(m, line, n, out);
		if (send_all(out, e))
			return -1;
	}
	return rc;
}

int mcp_serve(const struct call_env *env, struct err *e)
{
	struct mcp *m = mcp_new(env);
	CLEANUP(wire_in_finish) struct wire_in in = {0};
	CLEANUP(buf_finish) struct buf out = {0};
	bool is_open = true, waiting = false;
	int rc = 0;

	while (is_open && rc == 0) {
		is_open = receive(&in, waiting ? RESUME_MS : -1);
		if (!is_open)
			wire_feed(&in, "\n", 1);
		rc = answer_lines(m, &in, &out, e);
		waiting = mcp_resume(m, !is_open, &out);
		if (rc == 0)
			rc = send_all(&out, e);
	}
	mcp_free(m);
	return rc;
}

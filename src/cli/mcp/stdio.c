#include "config.h"

#include <errno.h>
#include <poll.h>
#include <unistd.h>

#include "base/buf.h"
#include "cli/mcp/mcp.h"
#include "client/wire.h"

#define RESUME_MS 250
#define READ_CHUNK 16384
#define OUTLINE_MAX 4096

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

/* The line that is being read. */
struct line {
	struct buf text;
	/* The line without what its outermost object nests. It gives the id of a line that is too
	 * long. */
	struct buf outline;
	long depth;
	bool in_string, escaped;
};

static void line_finish(struct line *l)
{
	buf_finish(&l->text);
	buf_finish(&l->outline);
	*l = (struct line){.text.max = WIRE_MAX, .outline.max = OUTLINE_MAX};
}

static void line_add(struct line *l, char c)
{
	long before = l->depth;

	if (l->escaped)
		l->escaped = false;
	else if (c == '"')
		l->in_string = !l->in_string;
	else if (l->in_string)
		l->escaped = c == '\\';
	else
		l->depth += (c == '{' || c == '[') - (c == '}' || c == ']');
	if (before <= 1 || l->depth <= 1)
		buf_addc(&l->outline, c);
	buf_addc(&l->text, c);
}

static void answer_line(struct mcp *m, struct line *l, struct buf *out)
{
	if (l->text.overflow)
		mcp_too_long(buf_str(&l->outline), l->outline.len, out);
	else
		mcp_message(m, buf_str(&l->text), l->text.len, out);
	line_finish(l);
}

/* Read stdin, waiting at most `ms` (-1: no limit). Return the number of bytes, or -1 at its end. */
static ssize_t receive(char chunk[READ_CHUNK], int ms)
{
	ssize_t n;

	if (poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, ms) <= 0)
		return 0;
	n = read(STDIN_FILENO, chunk, READ_CHUNK);
	if (n < 0 && (errno == EINTR || errno == EAGAIN))
		return 0;
	return n > 0 ? n : -1;
}

static int answer_lines(struct mcp *m, struct line *l, const char *bytes, size_t n, struct err *e)
{
	CLEANUP(buf_finish) struct buf out = {0};

	for (size_t i = 0; i < n; i++) {
		if (bytes[i] != '\n') {
			line_add(l, bytes[i]);
			continue;
		}
		answer_line(m, l, &out);
		if (send_all(&out, e))
			return -1;
	}
	return 0;
}

int mcp_serve(const struct call_env *env, struct err *e)
{
	struct mcp *m = mcp_new(env);
	CLEANUP(line_finish) struct line line = {.text.max = WIRE_MAX, .outline.max = OUTLINE_MAX};
	CLEANUP(buf_finish) struct buf out = {0};
	bool is_open = true, waiting = false;
	int rc = 0;

	while (is_open && rc == 0) {
		char chunk[READ_CHUNK];
		ssize_t n = receive(chunk, waiting ? RESUME_MS : -1);

		is_open = n >= 0;
		rc = answer_lines(m, &line, is_open ? chunk : "\n", is_open ? (size_t)n : 1, e);
		waiting = mcp_resume(m, !is_open, &out);
		if (rc == 0)
			rc = send_all(&out, e);
	}
	mcp_free(m);
	return rc;
}

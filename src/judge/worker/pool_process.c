#include "config.h"

#include "judge/worker/pool_process.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/mem.h"
#include "judge/worker/packet.h"

#define CHUNK 65536
#define STALL_MS 300000 /* real time allowed to a worker beyond its CPU time limit */
#define RECHECK_MS 50

struct pool_process {
	struct process_spec spec;
	pid_t pid; /* the worker's process ID; 0 once it is reaped */
	int to, from;
	struct loop_io *to_io, *from_io;
	struct loop_timer *timer;
	int64_t cpu_end_ms, end_ms; /* the current task's deadlines in CPU time and real time */
	struct buf out, in;
	unsigned depth; /* number of callbacks in progress */
	bool ended, freed;
};

/* Kill and reap the process. Return how it ended, as a static string or in `text`. */
static const char *reap(struct pool_process *p, char text[64])
{
	int status = 0;

	if (!p->pid)
		return "ended";
	kill(-p->pid, SIGKILL);
	kill(p->pid, SIGKILL);
	while (waitpid(p->pid, &status, 0) < 0 && errno == EINTR)
		;
	p->pid = 0;
	if (WIFSIGNALED(status))
		snprintf(text, 64, "ended by signal %d", WTERMSIG(status));
	else
		snprintf(text, 64, "ended with status %d", WEXITSTATUS(status));
	return text;
}

static void release(struct pool_process *p)
{
	loop_io_del(p->to_io);
	loop_io_del(p->from_io);
	loop_timer_del(p->timer);
	p->to_io = p->from_io = NULL;
	p->timer = NULL;
	sock_close(&p->to);
	sock_close(&p->from);
}

static void leave_callback(struct pool_process *p)
{
	if (--p->depth || !p->freed)
		return;
	buf_finish(&p->out);
	buf_finish(&p->in);
	free(p);
}

/* Reap the worker and report `why` to the pool, or the worker's exit status if `why` is NULL. */
static void end_process(struct pool_process *p, const char *why)
{
	char text[64];
	const char *how;

	if (p->ended)
		return;
	p->ended = true;
	release(p);
	how = reap(p, text);
	p->depth++;
	p->spec.on_end(p->spec.arg, why ? why : how);
	leave_callback(p);
}

/* Return the CPU time that the process has used, or 0 if the system cannot tell. */
static int64_t cpu_ms(const struct pool_process *p)
{
	struct timespec t;
	clockid_t id;

	if (clock_getcpuclockid(p->pid, &id) || clock_gettime(id, &t))
		return 0;
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* Kill a worker that is out of time. Otherwise check again when its CPU time could run out. */
static void on_deadline(void *arg)
{
	struct pool_process *p = arg;
	int64_t left_ms = p->cpu_end_ms - cpu_ms(p);

	p->timer = NULL;
	if (left_ms <= 0)
		end_process(p, "took too long");
	else if (clock_mono(loop_clock(p->spec.loop)) >= p->end_ms)
		end_process(p, "stalled");
	else
		p->timer = loop_timer_add(p->spec.loop, left_ms + RECHECK_MS, on_deadline, p);
}

static void handle_frames(struct pool_process *p)
{
	size_t len;
	struct err e;

	while (!p->ended && !p->freed) {
		struct packet_in in;

		if (packet_frame(p->in.data ? p->in.data : "", p->in.len, &len, &e)) {
			end_process(p, "sent too much");
			return;
		}
		if (!len)
			return;
		if (packet_read(&in, p->in.data, len, &e)) {
			end_process(p, "sent a broken message");
			return;
		}
		p->spec.on_frame(p->spec.arg, &in);
		buf_consume(&p->in, len);
	}
}

static void on_readable(void *arg, int fd, short revents)
{
	struct pool_process *p = arg;
	CLEANUP_FREE char *chunk = xmalloc(CHUNK);
	ssize_t n = read(fd, chunk, CHUNK);

	(void)revents;
	p->depth++;
	if (n > 0) {
		buf_add(&p->in, chunk, (size_t)n);
		handle_frames(p);
	} else if (n == 0 || (errno != EAGAIN && errno != EINTR)) {
		end_process(p, NULL);
	}
	leave_callback(p);
}

static void on_writable(void *arg, int fd, short revents)
{
	struct pool_process *p = arg;
	ssize_t n;

	(void)revents;
	n = write(fd, p->out.data, p->out.len);
	if (n > 0)
		buf_consume(&p->out, (size_t)n);
	else if (errno != EAGAIN && errno != EINTR)
		p->out.len = 0; /* on_readable() will notice that the process has ended */
	if (!p->out.len) {
		loop_io_del(p->to_io);
		p->to_io = NULL;
	}
}

int process_start(struct pool_process **out, const struct process_spec *spec, struct err *e)
{
	/* The worker needs nothing from our environment. Judging allocates and frees many small
	 * values, so let glibc cache more than its default of 7 per size. */
	static const char *const env[] = {"GLIBC_TUNABLES=glibc.malloc.tcache_count=1024", NULL};
	const char *argv[] = {spec->self, "worker", NULL};
	struct pool_process *p = xcalloc(1, sizeof *p);

	*p = (struct pool_process){.spec = *spec, .to = -1, .from = -1};
	if (child_pipe(&p->pid, &p->to, &p->from, argv, env, e)) {
		free(p);
		return -1;
	}
	buf_init(&p->in, PACKET_FRAME_MAX + CHUNK);
	buf_init(&p->out, 4 * PACKET_FRAME_MAX);
	p->from_io = loop_io_add(spec->loop, p->from, POLLIN, on_readable, p);
	*out = p;
	return 0;
}

void process_free(struct pool_process *p)
{
	char text[64];

	if (!p || p->freed)
		return;
	p->ended = p->freed = true;
	release(p);
	reap(p, text);
	p->depth++;
	leave_callback(p);
}

void process_send(struct pool_process *p, const void *bytes, size_t n)
{
	if (p->ended)
		return;
	buf_add(&p->out, bytes, n);
	if (p->out.len && !p->to_io)
		p->to_io = loop_io_add(p->spec.loop, p->to, POLLOUT, on_writable, p);
}

void process_deadline(struct pool_process *p, int64_t ms)
{
	loop_timer_del(p->timer);
	p->timer = NULL;
	if (!ms || p->ended)
		return;
	p->cpu_end_ms = cpu_ms(p) + ms;
	p->end_ms = clock_mono(loop_clock(p->spec.loop)) + ms + STALL_MS;
	p->timer = loop_timer_add(p->spec.loop, ms, on_deadline, p);
}

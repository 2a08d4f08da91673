#include "config.h"

#include "base/event/loop.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/mem.h"

#define TIMERS_MS 10
#define WAKE_MAX 64 /* maximum number of epoll events to fetch in one iteration */

struct loop_io {
	struct loop *loop;
	int fd;
	short events;
	bool dead;  /* true once deleted; freeing waits until the outermost loop_step ends */
	bool rests; /* true if the fd is idle, and so watched by epoll instead of poll */
	size_t at;
	loop_io_fn *fn;
	void *arg;
};

struct loop_timer {
	struct loop *loop;
	int64_t due;  /* expiry time on the monotonic clock */
	uint64_t seq; /* sequence number, in the order in which timers were added */
	size_t at;    /* the timer's index in the event loop's heap of timers */
	bool fired;   /* true while the expired timer's callback is running */
	loop_timer_fn *fn;
	void *arg;
};

struct signal_source {
	int signo;
	bool was_blocked;
	loop_signal_fn *fn;
	void *arg;
};

struct loop {
	const struct clock *clock;
	struct loop_io **ios;
	size_t io_count, io_cap, io_live;
	struct loop_io **resting;
	size_t resting_count, resting_cap;
	int epoll_fd; /* the epoll instance that watches idle fds; -1 until first needed */
	struct loop_timer **timers; /* the pending timers as a binary heap, earliest first */
	size_t timer_count, timer_cap;
	uint64_t next_seq;
	struct signal_source *signals;
	size_t signal_count, signal_cap;
	int signal_fd;	 /* the signalfd; -1 until a signal handler is registered */
	unsigned depth;	 /* nesting depth of loop_step, which callbacks may call again */
	int64_t busy_ms; /* how long the last iteration's callbacks took */
	bool stopped;
};

[[noreturn]] static void die(const char *what)
{
	fprintf(stderr, "opsdeck: %s: %s\n", what, strerror(errno));
	abort();
}

struct loop *loop_new(const struct clock *clock)
{
	struct loop *l = xcalloc(1, sizeof *l);

	l->clock = clock;
	l->signal_fd = l->epoll_fd = -1;
	return l;
}

const struct clock *loop_clock(const struct loop *l)
{
	return l->clock;
}

/* ---- file descriptors ---- */

struct loop_io *loop_io_add(struct loop *l, int fd, short events, loop_io_fn *fn, void *arg)
{
	struct loop_io *io = xcalloc(1, sizeof *io);

	*io = (struct loop_io){.loop = l, .fd = fd, .events = events, .fn = fn, .arg = arg};
	*ARR_ADD(l->ios, l->io_count, l->io_cap) = io;
	l->io_live++;
	return io;
}

void loop_io_rest(struct loop_io *io)
{
	struct epoll_event event = {.events = EPOLLIN, .data.ptr = io};
	struct loop *l = io->loop;
	size_t i = 0;

	io->events = POLLIN;
	if (l->epoll_fd < 0)
		l->epoll_fd = epoll_create1(EPOLL_CLOEXEC);
	/* If epoll fails, poll keeps watching the fd. */
	if (io->rests || epoll_ctl(l->epoll_fd, EPOLL_CTL_ADD, io->fd, &event))
		return;
	while (l->ios[i] != io)
		i++;
	memmove(l->ios + i, l->ios + i + 1, (--l->io_count - i) * sizeof *l->ios);
	l->io_live--;
	io->rests = true;
	io->at = l->resting_count;
	*ARR_ADD(l->resting, l->resting_count, l->resting_cap) = io;
}

static void wake_source(struct loop_io *io)
{
	struct loop *l = io->loop;

	if (!io->rests)
		return;
	if (epoll_ctl(l->epoll_fd, EPOLL_CTL_DEL, io->fd, NULL))
		die("epoll_ctl");
	l->resting[io->at] = l->resting[--l->resting_count];
	l->resting[io->at]->at = io->at;
	io->rests = false;
	*ARR_ADD(l->ios, l->io_count, l->io_cap) = io;
	l->io_live++;
}

/* Move idle fds that now have input from epoll back to poll, for the next iteration to handle. */
static void wake_ready(struct loop *l)
{
	struct epoll_event ready[WAKE_MAX];
	int n = epoll_wait(l->epoll_fd, ready, WAKE_MAX, 0);

	for (int i = 0; i < n; i++)
		wake_source(ready[i].data.ptr);
}

void loop_io_events(struct loop_io *io, short events)
{
	wake_source(io);
	io->events = events;
}

static void free_dead(struct loop *l)
{
	size_t kept = 0;

	if (l->io_live == l->io_count)
		return;
	for (size_t i = 0; i < l->io_count; i++) {
		if (l->ios[i]->dead)
			free(l->ios[i]);
		else
			l->ios[kept++] = l->ios[i];
	}
	l->io_count = kept;
}

void loop_io_del(struct loop_io *io)
{
	struct loop *l;

	if (!io || io->dead)
		return;
	l = io->loop;
	wake_source(io);
	io->dead = true;
	l->io_live--;
	if (!l->depth)
		free_dead(l);
}

/* ---- timers ---- */

static struct loop_timer *next_timer(const struct loop *l)
{
	return l->timer_count ? l->timers[0] : NULL;
}

static bool is_earlier(const struct loop_timer *a, const struct loop_timer *b)
{
	return a->due != b->due ? a->due < b->due : a->seq < b->seq;
}

static void put_timer(struct loop *l, size_t at, struct loop_timer *t)
{
	l->timers[at] = t;
	t->at = at;
}

/* Insert the timer into the binary heap, sifting up or down from the empty slot `at`. */
static void sift_timer(struct loop *l, size_t at, struct loop_timer *t)
{
	for (; at && is_earlier(t, l->timers[(at - 1) / 2]); at = (at - 1) / 2)
		put_timer(l, at, l->timers[(at - 1) / 2]);
	for (size_t child; (child = 2 * at + 1) < l->timer_count; at = child) {
		if (child + 1 < l->timer_count &&
			is_earlier(l->timers[child + 1], l->timers[child]))
			child++;
		if (!is_earlier(l->timers[child], t))
			break;
		put_timer(l, at, l->timers[child]);
	}
	put_timer(l, at, t);
}

struct loop_timer *loop_timer_add(struct loop *l, int64_t ms, loop_timer_fn *fn, void *arg)
{
	struct loop_timer *t = xcalloc(1, sizeof *t);
	int64_t now = clock_mono(l->clock);

	if (ms < 0)
		ms = 0;
	*t = (struct loop_timer){.loop = l, .fn = fn, .arg = arg, .seq = l->next_seq++};
	if (ckd_add(&t->due, now, ms))
		t->due = INT64_MAX;
	*ARR_ADD(l->timers, l->timer_count, l->timer_cap) = t;
	sift_timer(l, l->timer_count - 1, t);
	return t;
}

static void remove_timer(struct loop_timer *t)
{
	struct loop *l = t->loop;
	struct loop_timer *last = l->timers[--l->timer_count];

	if (last != t)
		sift_timer(l, t->at, last);
}

void loop_timer_del(struct loop_timer *t)
{
	if (!t || t->fired)
		return;
	remove_timer(t);
	free(t);
}

/*
 * Run the timers that are due, for at most TIMERS_MS. Timers added by callbacks wait for the next
 * iteration, so that a 0 ms timer that renews itself cannot starve the rest.
 */
static void run_timers(struct loop *l, uint64_t seq_end)
{
	int64_t now = clock_mono(l->clock);
	struct loop_timer *t;

	while (!l->stopped && (t = next_timer(l)) && t->due <= now && t->seq < seq_end) {
		remove_timer(t);
		t->fired = true;
		t->fn(t->arg);
		free(t);
		if (clock_mono(l->clock) - now >= TIMERS_MS)
			break;
	}
}

/* ---- signals ---- */

static void watch_signals(struct loop *l)
{
	sigset_t set;

	sigemptyset(&set);
	for (size_t i = 0; i < l->signal_count; i++)
		sigaddset(&set, l->signals[i].signo);
	l->signal_fd = signalfd(l->signal_fd, &set, SFD_CLOEXEC | SFD_NONBLOCK);
	if (l->signal_fd < 0)
		die("signalfd");
}

static struct signal_source *find_signal(struct loop *l, int signo)
{
	for (size_t i = 0; i < l->signal_count; i++)
		if (l->signals[i].signo == signo)
			return &l->signals[i];
	return NULL;
}

void loop_signal(struct loop *l, int signo, loop_signal_fn *fn, void *arg)
{
	struct signal_source *s = find_signal(l, signo);
	sigset_t set, before;

	if (!s) {
		sigemptyset(&set);
		sigaddset(&set, signo);
		sigprocmask(SIG_BLOCK, &set, &before);
		s = ARR_ADD(l->signals, l->signal_count, l->signal_cap);
		s->signo = signo;
		s->was_blocked = sigismember(&before, signo) == 1;
		watch_signals(l);
	}
	s->fn = fn;
	s->arg = arg;
}

static void run_signals(struct loop *l)
{
	struct signalfd_siginfo info;

	while (read(l->signal_fd, &info, sizeof info) == (ssize_t)sizeof info) {
		struct signal_source *s = find_signal(l, (int)info.ssi_signo);

		if (s)
			s->fn(s->arg, s->signo);
		if (l->stopped)
			break;
	}
}

static void finish_signals(struct loop *l)
{
	struct signalfd_siginfo info;
	sigset_t set;

	if (l->signal_fd < 0)
		return;
	/* Discard pending signals, which would otherwise be delivered when unblocked. */
	while (read(l->signal_fd, &info, sizeof info) > 0)
		continue;
	sigemptyset(&set);
	for (size_t i = 0; i < l->signal_count; i++)
		if (!l->signals[i].was_blocked)
			sigaddset(&set, l->signals[i].signo);
	sigprocmask(SIG_UNBLOCK, &set, NULL);
	close(l->signal_fd);
	free(l->signals);
}

void loop_free(struct loop *l)
{
	if (!l)
		return;
	for (size_t i = 0; i < l->io_count; i++)
		free(l->ios[i]);
	for (size_t i = 0; i < l->timer_count; i++)
		free(l->timers[i]);
	for (size_t i = 0; i < l->resting_count; i++)
		free(l->resting[i]);
	if (l->epoll_fd >= 0)
		close(l->epoll_fd);
	finish_signals(l);
	free(l->resting);
	free(l->ios);
	free(l->timers);
	free(l);
}

/* ---- running the loop ---- */

static bool has_work(const struct loop *l)
{
	return !l->stopped && (l->io_live || l->resting_count || l->timer_count);
}

static int wait_ms(const struct loop *l, int64_t max_ms)
{
	const struct loop_timer *t = next_timer(l);
	int64_t ms = max_ms < 0 ? -1 : max_ms;

	if (t) {
		int64_t left = t->due - clock_mono(l->clock);

		if (left < 0)
			left = 0;
		if (ms < 0 || left < ms)
			ms = left;
	}
	return ms > INT_MAX ? INT_MAX : (int)ms;
}

/* Fill the arrays for poll. The signalfd and the epoll come first and have no loop_io. */
static nfds_t fill_pollfds(const struct loop *l, struct pollfd *fds, struct loop_io **ios)
{
	nfds_t n = 0;

	if (l->signal_fd >= 0) {
		ios[n] = NULL;
		fds[n++] = (struct pollfd){.fd = l->signal_fd, .events = POLLIN};
	}
	if (l->resting_count) {
		ios[n] = NULL;
		fds[n++] = (struct pollfd){.fd = l->epoll_fd, .events = POLLIN};
	}
	for (size_t i = 0; i < l->io_count; i++) {
		/* Omit paused fds: poll would keep reporting a hang-up even with no events set. */
		if (l->ios[i]->dead || !l->ios[i]->events)
			continue;
		ios[n] = l->ios[i];
		fds[n++] = (struct pollfd){.fd = l->ios[i]->fd, .events = l->ios[i]->events};
	}
	return n;
}

static void dispatch(struct loop *l, const struct pollfd *fds, struct loop_io **ios, nfds_t n)
{
	for (nfds_t i = 0; i < n && !l->stopped; i++) {
		struct loop_io *io = ios[i];
		short revents = fds[i].revents;

		if (!revents)
			continue;
		if (!io) {
			if (fds[i].fd == l->signal_fd)
				run_signals(l);
			else
				wake_ready(l);
			continue;
		}
		/* An earlier callback may have deleted this source or changed its events. */
		if (io->dead || !io->events)
			continue;
		revents &= io->events | POLLERR | POLLHUP | POLLNVAL;
		if (revents)
			io->fn(io->arg, io->fd, revents);
	}
}

bool loop_step(struct loop *l, int64_t max_ms)
{
	CLEANUP_FREE struct pollfd *fds = NULL;
	CLEANUP_FREE struct loop_io **ios = NULL;
	uint64_t seq_end;
	int64_t began;
	nfds_t n;
	int ready;

	if (!has_work(l))
		return false;
	l->depth++;
	fds = xcalloc(l->io_count + 2, sizeof *fds);
	ios = xcalloc(l->io_count + 2, sizeof *ios);
	n = fill_pollfds(l, fds, ios);
	ready = poll(fds, n, wait_ms(l, max_ms));
	if (ready < 0 && errno != EINTR && errno != EAGAIN)
		die("poll");
	began = clock_mono(l->clock);
	seq_end = l->next_seq;
	if (ready > 0)
		dispatch(l, fds, ios, n);
	/* If I/O callbacks were slow, newly added timers wait, so that input is polled first. */
	run_timers(l, clock_mono(l->clock) - began < TIMERS_MS ? l->next_seq : seq_end);
	l->busy_ms = clock_mono(l->clock) - began;
	if (!--l->depth)
		free_dead(l);
	return has_work(l);
}

int64_t loop_busy_ms(const struct loop *l)
{
	return l->busy_ms;
}

void loop_run(struct loop *l)
{
	while (loop_step(l, -1))
		continue;
	l->stopped = false;
}

void loop_stop(struct loop *l)
{
	l->stopped = true;
}

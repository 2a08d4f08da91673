/*
 * src/base/event/ is how opsdeck waits: for child processes (child.h), for Unix sockets (sock.h),
 * and in this event loop for file descriptors, timers and signals.
 *
 * A callback may add and delete any event source, also its own.
 *
 * We do not use libevent, because it cannot run on the clock that tests and the demo pass in.
 */
#ifndef OPSDECK_BASE_EVENT_LOOP_H
#define OPSDECK_BASE_EVENT_LOOP_H

#include <stdint.h>

struct loop;
struct loop_io;
struct loop_timer;
struct clock;

typedef void loop_io_fn(void *arg, int fd, short revents);
typedef void loop_timer_fn(void *arg);
typedef void loop_signal_fn(void *arg, int signo);

/* `clock` drives the timers and must outlive the loop. */
struct loop *loop_new(const struct clock *clock);
/* Free the event loop and all its event sources. Must not be called from a callback. */
void loop_free(struct loop *l);
const struct clock *loop_clock(const struct loop *l);

/* Watch fd for POLLIN|POLLOUT; with 0 the source is paused. Does not take ownership of fd. The loop
 * owns the source; loop_io_del frees it early. */
struct loop_io *loop_io_add(struct loop *l, int fd, short events, loop_io_fn *fn, void *arg);
void loop_io_events(struct loop_io *io, short events);
/*
 * Watch for POLLIN on an fd that is usually idle. The fd moves to epoll, so as not to slow down
 * each poll call. Delete the source before closing its fd.
 */
void loop_io_rest(struct loop_io *io);
void loop_io_del(struct loop_io *io);

/* Call fn once, `ms` from now. The timer is freed after the callback. A timer of 0 ms splits long
 * work: after a slow callback, the timer waits until the other events have been handled. */
struct loop_timer *loop_timer_add(struct loop *l, int64_t ms, loop_timer_fn *fn, void *arg);
void loop_timer_del(struct loop_timer *t); /* do not call after the timer's callback returned */

/* Call fn from the loop when the signal arrives. Blocks the signal until loop_free. A second call
 * for the same signal replaces the callback. */
void loop_signal(struct loop *l, int signo, loop_signal_fn *fn, void *arg);

/* Run the event loop until it has no fds or timers left, or loop_stop is called. If loop_stop was
 * called beforehand, return immediately. The loop can be run again. */
void loop_run(struct loop *l);
void loop_stop(struct loop *l);
/* Wait at most max_ms (-1 = forever) for events and handle them. False if loop_run would return. */
bool loop_step(struct loop *l, int64_t max_ms);
/* Return how long the callbacks of the event loop's last iteration took. */
int64_t loop_busy_ms(const struct loop *l);

#endif

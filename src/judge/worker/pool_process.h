/*
 * One worker process: its pipes, its output queue and the deadline of its current task. Passes
 * received frames to the pool and reports when the process ends.
 */
#ifndef OPSDECK_JUDGE_WORKER_POOL_PROCESS_H
#define OPSDECK_JUDGE_WORKER_POOL_PROCESS_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"

struct loop;
struct pool_process;
struct packet_in;

typedef void process_frame_fn(void *arg, struct packet_in *in);
/* The process died, hung or sent invalid data; `why` is one line. The process has already been
 * reaped; the callee only calls process_free(). Called at most once. */
typedef void process_end_fn(void *arg, const char *why);

struct process_spec {
	struct loop *loop;
	const char *self;
	process_frame_fn *on_frame;
	process_end_fn *on_end;
	void *arg;
};

/* Start a worker process. Free *out with process_free. On failure, *out is unchanged. */
int process_start(
	struct pool_process **out, const struct process_spec *spec, struct err *e) WARN_UNUSED;
/* Kill and free a worker process; p may be NULL. Safe to call from the process's callbacks. */
void process_free(struct pool_process *p);
/* Queue a frame for sending; the bytes are copied. */
void process_send(struct pool_process *p, const void *bytes, size_t n);
/* Kill the process once it has used `ms` more of CPU time, so that the load of the machine does not
 * matter, or when five minutes more than that have elapsed. 0 clears the deadline. */
void process_deadline(struct pool_process *p, int64_t ms);

#endif

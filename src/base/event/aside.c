#include "config.h"

#include "base/event/aside.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/cleanup.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"

#define OUTPUT_MAX (SIZE_MAX / 2)

struct aside {
	struct loop *loop;
	struct aside_task *waiting;
	size_t count, cap;
	struct aside_task running;
	struct child *child;	  /* the process of the running task, or NULL */
	struct loop_timer *timer; /* starts the next task, or NULL */
};

struct aside *aside_new(struct loop *loop)
{
	struct aside *a = xcalloc(1, sizeof *a);

	a->loop = loop;
	return a;
}

void aside_free(struct aside *a)
{
	if (!a)
		return;
	child_kill(a->child);
	loop_timer_del(a->timer);
	free(a->waiting);
	free(a);
}

static bool prepare(const struct aside_task *t)
{
	struct err e = {};

	if (!t->prepare || !t->prepare(t->arg, &e))
		return true;
	t->done(t->arg, nullptr, &e);
	return false;
}

static void work_here(const struct aside_task *t)
{
	CLEANUP(buf_finish) struct buf out = {.max = OUTPUT_MAX};
	struct err e = {};
	int rc = t->work(t->arg, &out, &e);

	t->done(t->arg, &out, rc ? &e : nullptr);
}

/* Write the task's output. If it fails, write its struct err instead, and exit with 1. */
static int work_in_child(void *arg)
{
	const struct aside_task *t = arg;
	CLEANUP(buf_finish) struct buf out = {.max = OUTPUT_MAX};
	struct err e = {};

	if (!t->work(t->arg, &out, &e))
		return file_write_all(STDOUT_FILENO, out.data, out.len) ? 2 : 0;
	return file_write_all(STDOUT_FILENO, (const char *)&e, sizeof e) ? 2 : 1;
}

static void start_next(void *arg);

static void schedule_next(struct aside *a)
{
	if (a->count && !a->child && !a->timer)
		a->timer = loop_timer_add(a->loop, 0, start_next, a);
}

static void on_child(void *arg, struct child_result *r)
{
	struct aside *a = arg;
	struct err e = {};

	a->child = nullptr;
	schedule_next(a);
	if (r->exit_status == 1 && r->out.len == sizeof e)
		memcpy(&e, r->out.data, sizeof e);
	else if (r->exit_status)
		err_set(&e, ERR_FAIL,
			"the server's process for long texts ended with status %d: try again, and "
			"check the bastion's memory",
			r->exit_status);
	a->running.done(a->running.arg, &r->out, r->exit_status ? &e : nullptr);
}

static void start_next(void *arg)
{
	struct aside *a = arg;
	const struct child_spec spec = {.call = work_in_child,
		.call_arg = &a->running,
		.out_max = OUTPUT_MAX,
		.tied = true};
	struct err e;

	a->running = a->waiting[0];
	memmove(a->waiting, a->waiting + 1, --a->count * sizeof *a->waiting);
	if (prepare(&a->running) && child_start(&a->child, a->loop, &spec, on_child, a, &e))
		work_here(&a->running);
	a->timer = nullptr;
	schedule_next(a);
}

void aside_run(struct aside *a, const struct aside_task *task)
{
	if (a && task->bytes >= ASIDE_FROM_BYTES) {
		*ARR_ADD(a->waiting, a->count, a->cap) = *task;
		schedule_next(a);
	} else if (prepare(task)) {
		work_here(task);
	}
}

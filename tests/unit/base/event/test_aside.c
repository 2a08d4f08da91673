#include "config.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/clock.h"
#include "base/event/aside.h"
#include "base/event/loop.h"

enum plan { WRITES, FAILS, DIES, NEVER_ENDS, IS_NOT_PREPARED };

struct world {
	struct loop *loop;
	struct aside *aside;
	pid_t pid;
	int value;
	struct buf log;
};

struct task {
	struct world *w;
	enum plan plan;
};

static int prepare(void *arg, struct err *e)
{
	const struct task *t = arg;

	t->w->value++;
	return t->plan == IS_NOT_PREPARED ? err_set(e, ERR_BUSY, "not prepared") : 0;
}

static int work(void *arg, struct buf *out, struct err *e)
{
	const struct task *t = arg;

	if (t->plan == DIES)
		raise(SIGKILL);
	while (t->plan == NEVER_ENDS)
		pause();
	buf_addf(out, "%d %s", t->w->value, getpid() == t->w->pid ? "here" : "aside");
	return t->plan == FAILS ? err_set(e, ERR_INPUT, "refused") : 0;
}

static void done(void *arg, struct buf *out, const struct err *e)
{
	const struct task *t = arg;

	buf_addf(&t->w->log, "%s; ", e ? err_code_name(e->code) : buf_str(out));
}

static void run(struct task *t, size_t bytes)
{
	aside_run(t->w->aside, &(struct aside_task){bytes, prepare, work, done, t});
}

static int setup(void **state)
{
	static struct world w;

	w = (struct world){.loop = loop_new(clock_system()), .pid = getpid()};
	w.aside = aside_new(w.loop);
	*state = &w;
	return 0;
}

static int teardown(void **state)
{
	struct world *w = *state;

	aside_free(w->aside);
	loop_free(w->loop);
	buf_finish(&w->log);
	return 0;
}

static void long_tasks_take_turns_and_report_errors(void **state)
{
	struct world *w = *state;
	struct task tasks[] = {
		{w, WRITES}, {w, FAILS}, {w, DIES}, {w, IS_NOT_PREPARED}, {w, WRITES}};

	for (size_t i = 0; i < sizeof tasks / sizeof *tasks; i++)
		run(&tasks[i], ASIDE_FROM_BYTES);
	assert_int_equal(w->value, 0);
	loop_run(w->loop);
	assert_string_equal(buf_str(&w->log), "1 aside; input; fail; busy; 5 aside; ");
}

static void a_short_task_does_not_wait_for_a_long_one(void **state)
{
	struct world *w = *state;
	struct task endless = {w, NEVER_ENDS}, quick = {w, WRITES};

	run(&endless, ASIDE_FROM_BYTES);
	while (!w->value)
		loop_step(w->loop, -1);
	run(&quick, ASIDE_FROM_BYTES - 1);
	assert_string_equal(buf_str(&w->log), "2 here; ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			long_tasks_take_turns_and_report_errors, setup, teardown),
		cmocka_unit_test_setup_teardown(
			a_short_task_does_not_wait_for_a_long_one, setup, teardown),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}

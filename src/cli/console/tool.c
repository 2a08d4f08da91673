#include "config.h"

#include "cli/console/tool.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/loop.h"

#define PARALLEL_MAX 8 /* maximum number of parallel runs */

struct tools;

struct run {
	struct tools *all;
	size_t item;
	struct child *child;
};

struct tools {
	const struct tool_spec *spec;
	struct strs env;
	struct loop *loop;
	struct run runs[PARALLEL_MAX];
	size_t next; /* index of the next item for which to run the program */
	tool_done_fn *fn;
	void *arg;
	struct err *e;
	int rc;
};

static bool sets_variable(const struct strs *env, const char *entry)
{
	size_t n = strcspn(entry, "=") + 1;

	for (size_t i = 0; env && i < env->n; i++)
		if (!strncmp(env->v[i], entry, n))
			return true;
	return false;
}

static void make_env(struct strs *out, const struct strs *own)
{
	for (char **entry = environ; *entry; entry++)
		if (!sets_variable(own, *entry))
			strs_add(out, *entry);
	if (own)
		strs_copy(out, own);
}

static void stop_runs(struct tools *t)
{
	t->rc = -1;
	loop_stop(t->loop);
}

static void on_signal(void *arg, int signo)
{
	struct tools *t = arg;

	(void)signo;
	err_set(t->e, ERR_FAIL, "interrupted");
	stop_runs(t);
}

static void start_next(struct run *r);

static void on_done(void *arg, struct child_result *result)
{
	struct run *r = arg;

	r->child = NULL;
	if (r->all->fn(r->all->arg, r->item, result, r->all->e))
		stop_runs(r->all);
	else
		start_next(r);
}

static void start_next(struct run *r)
{
	struct tools *t = r->all;
	const struct tool_spec *s = t->spec;
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf input = {0};

	if (t->next == s->items->n)
		return;
	r->item = t->next++;
	if (s->prepare) {
		s->prepare(t->arg, r->item, &argv, &input);
	} else {
		strs_copy(&argv, s->argv);
		strs_add(&argv, s->items->v[r->item]);
	}
	if (child_start(&r->child, t->loop,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)t->env.v,
			    .dir = s->dir,
			    .input = input.data,
			    .input_len = input.len,
			    .out_max = s->out_max,
			    .err_max = s->out_max,
			    .flood_max = s->out_max,
			    .deadline_ms = s->deadline_ms},
		    on_done, r, t->e))
		stop_runs(t);
}

int tool_run(const struct tool_spec *spec, tool_done_fn *fn, void *arg, struct err *e)
{
	struct tools t = {.spec = spec, .fn = fn, .arg = arg, .e = e};

	make_env(&t.env, spec->env);
	t.loop = loop_new(clock_system());
	loop_signal(t.loop, SIGINT, on_signal, &t);
	loop_signal(t.loop, SIGTERM, on_signal, &t);
	for (size_t i = 0; i < PARALLEL_MAX && !t.rc; i++) {
		t.runs[i].all = &t;
		start_next(&t.runs[i]);
	}
	if (!t.rc)
		loop_run(t.loop);
	for (size_t i = 0; i < PARALLEL_MAX; i++)
		child_kill(t.runs[i].child);
	loop_free(t.loop);
	strs_finish(&t.env);
	return t.rc;
}

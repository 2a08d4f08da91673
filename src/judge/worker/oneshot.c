#include "config.h"

#include "judge/worker/oneshot.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/strs.h"
#include "judge/worker/pool.h"
#include "model/fleet/check.h"

/* A fixed redaction key, so that the tokens in expected/ do not change. */
static const char key[] = "check test";

struct judge_worker {
	struct loop *loop;
	struct worker_pool *pool;
	char *self;
	bool done; /* true if the worker pool has answered the current request */
	struct err error;
	struct judge_answer answer;
};

static void on_loaded(
	void *arg, const struct strs *names, const struct strs *texts, const struct err *error)
{
	struct judge_worker *w = arg;

	(void)names;
	if (error)
		w->error = *error;
	else if (texts->n)
		err_set(&w->error, ERR_INPUT, "%s", texts->v[0]);
	w->done = true;
}

static void on_judged(void *arg, struct judge_answer *a)
{
	struct judge_worker *w = arg;

	w->answer = *a;
	*a = (struct judge_answer){0};
	w->done = true;
}

static void wait_until_done(struct judge_worker *w)
{
	while (!w->done)
		loop_step(w->loop, -1);
	w->done = false;
}

int judge_worker_new(struct judge_worker **out, const struct check *c, struct err *e)
{
	const struct catalogue one = {.checks = (struct check *)(uintptr_t)c, .check_count = 1};
	struct judge_worker *w = xcalloc(1, sizeof *w);

	w->loop = loop_new(clock_system());
	w->self = self_path();
	w->pool = pool_new(&(struct pool_spec){.loop = w->loop,
		.self = w->self,
		.key = key,
		.key_len = sizeof key - 1,
		.workers = 1});
	pool_load(w->pool, &one, on_loaded, w);
	wait_until_done(w);
	*out = w;
	if (!w->error.code)
		return 0;
	*e = w->error;
	judge_worker_free(w);
	*out = NULL;
	return -1;
}

void judge_worker_free(struct judge_worker *w)
{
	if (!w)
		return;
	pool_free(w->pool);
	loop_free(w->loop);
	free(w->self);
	free(w);
}

void judge_worker_run(
	struct judge_worker *w, const struct judge_request *r, struct judge_answer *out)
{
	struct judge_request fresh = *r;

	fresh.fresh = true;
	pool_judge(w->pool, &fresh, on_judged, w);
	wait_until_done(w);
	*out = w->answer;
	w->answer = (struct judge_answer){0};
}

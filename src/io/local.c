#include "config.h"

#include "io/local.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/strs.h"

struct local {
	struct transport base;
	struct local_config config;
	struct transport_run *runs;
};

struct transport_run {
	struct local *local;
	struct transport_run *next, *prev;
	struct child *child;
	struct loop_timer *failed; /* timer that reports a failure to start asynchronously */
	struct err error;
	char *label;	    /* a description of the running script, for the log */
	int64_t started_ms; /* start time on the monotonic clock */
	transport_done_fn *fn;
	void *arg;
};

static void run_free(struct transport_run *r)
{
	if (r->prev)
		r->prev->next = r->next;
	else
		r->local->runs = r->next;
	if (r->next)
		r->next->prev = r->prev;
	free(r->label);
	free(r);
}

static void end_run(struct transport_run *r, struct transport_result *result)
{
	const struct local_config *config = &r->local->config;
	transport_done_fn *fn = r->fn;
	void *fn_arg = r->arg;

	transport_log_end(config->log, r->label, result,
		clock_mono(loop_clock(config->loop)) - r->started_ms);
	run_free(r);
	fn(fn_arg, result);
}

static void on_failed(void *arg)
{
	struct transport_run *r = arg;

	end_run(r, &(struct transport_result){.error = r->error});
}

static void on_child(void *arg, struct child_result *c)
{
	struct transport_run *r = arg;
	struct transport_result result = {.out = c->out,
		.err = c->err,
		.exit_status = c->exit_status,
		.started = true,
		.ended = !c->timed_out && !c->flooded};

	if (c->flooded)
		err_set(&result.error, ERR_LIMIT, "the command was stopped: too much output");
	else if (c->timed_out)
		err_set(&result.error, ERR_TIMEOUT,
			"the command was stopped: not done within its deadline");
	c->out = c->err = (struct buf){0};
	end_run(r, &result);
	buf_finish(&result.out);
	buf_finish(&result.err);
}

/* Pass the script on stdin, unless stdin carries data: sudo logs the whole command line, and the
 * kernel limits the length of an argument. */
static void shell_argv(struct strs *argv, struct buf *input, const char *account,
	const struct transport_spec *spec)
{
	bool piped = !spec->input_len && !spec->in_socket;

	if (piped) /* the braces keep a truncated script from running */
		buf_addf(input, "{\n%s\n}", spec->script);
	if (account) {
		strs_add(argv, "/usr/bin/sudo");
		strs_add(argv, "-n");
		strs_add(argv, "-u");
		strs_add(argv, account);
		strs_add(argv, "--");
	}
	strs_add(argv, "/bin/sh");
	strs_add(argv, "-c");
	strs_add(argv, piped ? "eval \"$(cat)\" </dev/null" : spec->script);
}

static struct transport_run *local_start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct local *l = (struct local *)t;
	struct transport_run *r = xcalloc(1, sizeof *r);
	CLEANUP(buf_finish) struct buf input = {0};
	CLEANUP(strs_finish) struct strs argv = {0};

	*r = (struct transport_run){.local = l, .next = l->runs, .fn = fn, .arg = arg};
	if (l->runs)
		l->runs->prev = r;
	l->runs = r;
	r->label = transport_log_start(l->config.log, spec);
	r->started_ms = clock_mono(loop_clock(l->config.loop));
	shell_argv(&argv, &input, spec->to_gate ? NULL : l->config.account, spec);
	buf_add(&input, spec->input, spec->input_len);

	const struct child_spec child = {.argv = (const char *const *)argv.v,
		.input = input.data,
		.input_len = input.len,
		.in_fd = spec->in_socket,
		.out_fd = spec->out_socket,
		.out_max = spec->out_max,
		.err_max = spec->err_max,
		.flood_max = 2 * (spec->out_max + spec->err_max),
		.deadline_ms = spec->deadline_ms};

	if (l->config.refusal)
		err_set(&r->error, ERR_REFUSED, "%s", l->config.refusal);
	if (l->config.refusal ||
		child_start(&r->child, l->config.loop, &child, on_child, r, &r->error))
		r->failed = loop_timer_add(l->config.loop, 0, on_failed, r);
	return r;
}

static void local_cancel(struct transport_run *r)
{
	child_kill(r->child);
	loop_timer_del(r->failed);
	run_free(r);
}

static void local_forget(struct transport *t, const char *host)
{
	(void)t;
	(void)host;
}

static void free_local(struct transport *t)
{
	CLEANUP_FREE struct local *l = (struct local *)t;

	while (l->runs)
		local_cancel(l->runs);
}

struct transport *local_transport_new(const struct local_config *config)
{
	static const struct transport_ops ops = {.start = local_start,
		.cancel = local_cancel,
		.forget = local_forget,
		.free = free_local};
	struct local *l = xcalloc(1, sizeof *l);

	l->base.ops = &ops;
	l->config = *config;
	return &l->base;
}

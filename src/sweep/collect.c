#include "config.h"

#include "sweep/collect.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "estate/check/argv.h"
#include "estate/sudo/wrapper.h"
#include "port/replay.h"
#include "sweep/frame.h"

#define DEADLINE_DEFAULT_MS 30000
#define SILENT_MS 1000	 /* a host that has not answered by then no longer counts for the width */
#define STARTS_A_ROUND 4 /* of the loop, so that it stays responsive */
#define NOISE_SHOWN 160

/* Commands run on the host, or on the bastion for checks with `from: bastion`. */
enum place { PLACE_HOST, PLACE_BASTION, PLACE_COUNT };

struct part {
	struct collect_job *job;
	enum place place;
	struct frame *frame;		/* NULL if there is nothing to run */
	struct frame_command *commands; /* they point into calls and items */
	struct collect_call *calls;
	char **items;
	size_t *at; /* index of the sample for each command */
	size_t count;
	size_t first; /* the command with which the frame begins */
	struct transport *transport;
	struct transport_run *run;
};

struct collect_job {
	struct collect *collect;
	struct collect_job *next, *prev; /* running jobs */
	struct part parts[PLACE_COUNT];
	int left;    /* parts still running */
	bool silent; /* see SILENT_MS */
	struct loop_timer *timer;
	struct collect_result result;
};

struct collect {
	struct collect_spec spec; /* items is a copy, with copied lists of checks */
	struct collect_item *items;
	const struct check **checks;
	size_t next_item;
	int started; /* jobs, in this round of the loop */
	int active;  /* jobs that are not silent */
	struct collect_job *jobs;
	struct loop_timer *timer;
	bool in_callback, cancelled, paused;
};

/* ---- ending ---- */

static void call_finish(struct collect_call *call)
{
	strs_finish(&call->argv);
	free(call->script);
	free(call->input);
}

static void part_finish(struct part *p)
{
	if (p->run)
		p->transport->ops->cancel(p->run);
	frame_free(p->frame);
	for (size_t i = 0; i < p->count; i++) {
		call_finish(&p->calls[i]);
		free(p->items[i]);
	}
	free(p->commands);
	free(p->calls);
	free(p->items);
	free(p->at);
}

static void job_free(struct collect_job *j)
{
	if (j->prev)
		j->prev->next = j->next;
	else
		j->collect->jobs = j->next;
	if (j->next)
		j->next->prev = j->prev;
	for (int i = 0; i < PLACE_COUNT; i++)
		part_finish(&j->parts[i]);
	loop_timer_del(j->timer);
	samples_free(j->result.samples, j->result.sample_count);
	free(j);
}

static void collect_free(struct collect *c)
{
	while (c->jobs)
		job_free(c->jobs);
	loop_timer_del(c->timer);
	free(c->items);
	free(c->checks);
	free(c);
}

void collect_cancel(struct collect *c)
{
	if (!c)
		return;
	c->cancelled = true;
	if (!c->in_callback)
		collect_free(c);
}

static void fill(struct collect *c);
static bool start_part(struct part *p);

static void all_done(void *arg)
{
	struct collect *c = arg;

	c->in_callback = true;
	if (c->spec.on_done)
		c->spec.on_done(c->spec.arg);
	collect_free(c);
}

static void job_done(struct collect_job *j)
{
	struct collect *c = j->collect;

	j->result.at_ms = clock_wall(c->spec.clock);
	c->in_callback = true;
	c->spec.on_host(c->spec.arg, &j->result);
	c->in_callback = false;
	if (!j->result.samples)
		j->result.sample_count = 0;
	if (c->cancelled) {
		collect_free(c);
		return;
	}
	c->active -= !j->silent;
	job_free(j);
	fill(c);
	if (!c->jobs && c->next_item == c->spec.item_count)
		all_done(c);
}

static void on_nothing_to_run(void *arg)
{
	struct collect_job *j = arg;

	j->timer = NULL;
	job_done(j);
}

/* ---- results ---- */

/* A login without a usable shell usually prints why: quote its first line. */
static void explain_no_frame(struct err *e, struct frame *f, int exit_status)
{
	const char *noise = frame_noise(f);
	CLEANUP(buf_finish) struct buf line = {0};

	noise += strspn(noise, " \t\r\n");
	buf_init(&line, NOISE_SHOWN);
	safe_text(&line, noise, strcspn(noise, "\r\n"), SAFE_TEXT);
	err_set(e, ERR_UNREACHABLE,
		"logged in, but could not run a script (no shell, or a forced command); "
		"exit status %d%s%s",
		exit_status, line.len ? ": " : "", buf_str(&line));
}

static void judge_host(
	struct collect_result *out, struct frame *f, const struct transport_result *r)
{
	out->connect_ms = r->connect_ms;
	out->reachable = frame_began(f);
	if (!r->ended)
		out->error = r->error;
	else if (!frame_began(f))
		explain_no_frame(&out->error, f, r->exit_status);
	else if (!frame_complete(f) && r->out.overflow)
		err_set(&out->error, ERR_LIMIT, "stopped: too much output");
	else if (!frame_complete(f))
		err_set(&out->error, ERR_FAIL, "the script ended early with status %d",
			r->exit_status);
}

static int64_t deadline_of(const struct host *h)
{
	return h->deadline_ms > 0 ? h->deadline_ms : DEADLINE_DEFAULT_MS;
}

static struct sample *sample_at(const struct part *p, size_t command)
{
	return &p->job->result.samples[p->at[command]];
}

static void take_samples(struct part *p, const char *why)
{
	size_t n;
	CLEANUP_FREE struct sample *samples =
		frame_take(p->frame, clock_wall(p->job->collect->spec.clock), why, &n);

	for (size_t i = 0; i < n; i++) {
		sample_finish(sample_at(p, p->first + i));
		*sample_at(p, p->first + i) = samples[i];
	}
}

static size_t next_check(const struct part *p, size_t command)
{
	const char *check = p->commands[command].check;

	while (command < p->count && p->commands[command].check == check)
		command++;
	return command;
}

/* The first command that lost its result because another check used up the script's time or output;
 * p->count if there is none. Only the first check of a script has had all the time. */
static size_t first_victim(const struct part *p, bool flooded)
{
	for (size_t i = p->first; i < p->count; i++) {
		const struct sample *s = sample_at(p, i);

		if (flooded && s->truncated)
			return next_check(p, i);
		if (s->status == SAMPLE_CUT)
			return i < next_check(p, p->first) ? next_check(p, i) : i;
	}
	return p->count;
}

/* Return true if the rest of the commands is running in a new script. */
static bool resume(struct part *p, const struct transport_result *r)
{
	const struct collect_job *j = p->job;
	int64_t spent = clock_mono(j->collect->spec.clock) - j->result.started_ms;

	p->first = first_victim(p, r->out.overflow || r->err.overflow);
	return p->first < p->count &&
	       spent < (COLLECT_DEADLINES - 1) * deadline_of(j->result.host) && start_part(p);
}

static void on_run(void *arg, struct transport_result *r)
{
	struct part *p = arg;
	struct collect_job *j = p->job;
	struct collect_result other = {0};
	struct collect_result *result = p->place == PLACE_HOST && !p->first ? &j->result : &other;

	p->run = NULL;
	frame_feed(p->frame, FRAME_OUT, buf_str(&r->out), r->out.len);
	frame_feed(p->frame, FRAME_ERR, buf_str(&r->err), r->err.len);
	judge_host(result, p->frame, r);
	take_samples(p, result->error.code ? result->error.msg : "cut");
	if (result->error.code != ERR_UNREACHABLE && resume(p, r))
		return;
	if (!--j->left)
		job_done(j);
}

/* ---- commands to run ---- */

struct task {
	const struct check *check;
	const struct check_command *command;
	char *item; /* NULL without `each` */
	char *why;  /* why its items are unknown, or NULL */
};

struct tasks {
	struct task *v;
	size_t n, cap;
};

static struct task *add_task(
	struct tasks *t, const struct check *check, const struct check_command *cmd)
{
	struct task *task = ARR_ADD(t->v, t->n, t->cap);

	*task = (struct task){.check = check, .command = cmd};
	return task;
}

static void add_tasks(struct tasks *t, const struct check *check, const struct check_command *cmd,
	const struct host *h)
{
	CLEANUP(strs_finish) struct strs items = {0};
	struct err e = {0};

	if (check_command_items(&items, cmd, h, &e))
		add_task(t, check, cmd)->why = xstrdup(e.msg);
	else
		for (size_t i = 0; i < items.n; i++)
			add_task(t, check, cmd)->item = xstrdup(items.v[i]);
}

/* In the order of the checks and their commands. */
static void tasks_make(struct tasks *out, const struct collect_item *item)
{
	*out = (struct tasks){0};
	for (size_t i = 0; i < item->check_count; i++) {
		const struct check *check = item->checks[i];

		for (size_t k = 0; k < check->command_count; k++) {
			const struct check_command *cmd = &check->commands[k];

			if (cmd->each)
				add_tasks(out, check, cmd, item->host);
			else
				add_task(out, check, cmd);
		}
	}
}

static void tasks_finish(struct tasks *t)
{
	for (size_t i = 0; i < t->n; i++) {
		free(t->v[i].item);
		free(t->v[i].why);
	}
	free(t->v);
	*t = (struct tasks){0};
}

/* ---- starting ---- */

static struct frame *make_frame(const struct part *p)
{
	const struct host *h = p->job->result.host;
	bool here = p->place == PLACE_BASTION || h->transport == TRANSPORT_LOCAL;
	const struct frame_options options = {.sudo = p->place == PLACE_HOST ? h->sudo : SUDO_LINES,
		.sudo_flags = p->place == PLACE_HOST ? 0 : SUDO_FOREIGN,
		.host = p->place == PLACE_HOST ? h->name : NULL,
		.is_root = here ? geteuid() == 0 : str_eq(h->user[IDENTITY_READ], "root")};
	char boundary[FRAME_BOUNDARY];

	random_hex(boundary, 16);
	return frame_new(p->commands + p->first, p->count - p->first, &options, boundary);
}

/* Return true if the part is running now. */
static bool start_part(struct part *p)
{
	struct collect *c = p->job->collect;
	const struct host *h = p->job->result.host;
	struct frame *frame = make_frame(p);
	const struct transport_spec spec = {.host = h,
		.identity = IDENTITY_READ,
		.script = frame_script(frame),
		.out_max = frame_stream_max(frame, FRAME_OUT),
		.err_max = frame_stream_max(frame, FRAME_ERR),
		.deadline_ms = deadline_of(h)};
	enum transport_kind kind = p->place == PLACE_HOST ? h->transport : TRANSPORT_LOCAL;
	struct err why = {0};

	frame_free(p->frame);
	p->frame = frame;
	p->transport = kind < TRANSPORT_KIND_COUNT ? c->spec.transports[kind] : NULL;
	if (p->transport) {
		p->run = p->transport->ops->start(p->transport, &spec, on_run, p);
		return true;
	}
	err_set(&why, ERR_UNREACHABLE, "transport %s is not built in", transport_kind_name(kind));
	if (p->place == PLACE_HOST)
		p->job->result.error = why;
	take_samples(p, why.msg);
	return false;
}

static void not_made(struct sample *s, const struct task *t, int64_t now_ms, const char *note)
{
	*s = (struct sample){.check = xstrdup(t->check->name),
		.command = xstrdup(t->command->name),
		.item = xstrdup(t->item),
		.status = SAMPLE_NOT_MADE,
		.out = xstrdup(""),
		.err = xstrdup(""),
		.at_ms = now_ms,
		.note = xstrdup(note)};
}

static void part_add(struct part *p, const struct task *t, struct collect_call *call, size_t at)
{
	const struct check_command *cmd = t->command;

	p->calls[p->count] = *call;
	p->items[p->count] = xstrdup(t->item);
	p->commands[p->count] = (struct frame_command){.check = t->check->name,
		.command = cmd->name,
		.item = p->items[p->count],
		.argv = &p->calls[p->count].argv,
		.script = call->script ? call->script : cmd->script,
		.input = call->input,
		.present = cmd->present,
		.sudo = cmd->sudo || call->sudo,
		.timeout_ms = cmd->timeout_ms,
		.cap = cmd->cap};
	p->at[p->count++] = at;
	*call = (struct collect_call){0};
}

static void sort_commands(
	struct collect_job *j, const struct collect_item *item, const struct tasks *tasks)
{
	const struct collect_spec *spec = &j->collect->spec;
	int64_t now = clock_wall(spec->clock);

	for (size_t i = 0; i < item->check_count; i++)
		j->result.asked |= !item->checks[i]->on_bastion;
	for (size_t at = 0; at < tasks->n; at++) {
		const struct task *t = &tasks->v[at];
		enum place place = t->check->on_bastion ? PLACE_BASTION : PLACE_HOST;
		CLEANUP(call_finish) struct collect_call call = {0};
		struct err e = {0};

		if (t->why)
			not_made(&j->result.samples[at], t, now, t->why);
		else if (t->command->read == READ_WATCH
				 ? spec->watch(spec->arg, &call, item->host, t->check, &e)
				 : check_command_argv(
					   &call.argv, t->command, item->host, t->item, &e))
			not_made(&j->result.samples[at], t, now, e.msg);
		else
			part_add(&j->parts[place], t, &call, at);
	}
}

static void replay(
	struct collect_job *j, const struct collect_item *item, const struct tasks *tasks)
{
	struct collect_result *r = &j->result;
	int64_t now = clock_wall(j->collect->spec.clock);

	r->asked = true;
	r->reachable = !replay_reach(item->host->replay, &r->error);
	for (size_t at = 0; at < tasks->n; at++) {
		const struct task *t = &tasks->v[at];

		if (t->why)
			not_made(&r->samples[at], t, now, t->why);
		else if (r->reachable || t->check->on_bastion)
			replay_sample(&r->samples[at], item->host->replay, t->check->name,
				t->command->name, t->item, t->command->cap, now);
		else
			not_made(&r->samples[at], t, now, r->error.msg);
	}
}

static void start_commands(
	struct collect_job *j, const struct collect_item *item, const struct tasks *tasks)
{
	for (int i = 0; i < PLACE_COUNT; i++) {
		struct part *p = &j->parts[i];

		*p = (struct part){.job = j,
			.place = (enum place)i,
			.commands = xcalloc(tasks->n + 1, sizeof *p->commands),
			.calls = xcalloc(tasks->n + 1, sizeof *p->calls),
			.items = xcalloc(tasks->n + 1, sizeof *p->items),
			.at = xcalloc(tasks->n + 1, sizeof *p->at)};
	}
	sort_commands(j, item, tasks);
	if (j->result.asked)
		j->left += start_part(&j->parts[PLACE_HOST]);
	if (j->parts[PLACE_BASTION].count)
		j->left += start_part(&j->parts[PLACE_BASTION]);
}

/* Waiting for a host that is down costs nothing, so hundreds of them must not delay the others. */
static void on_slow(void *arg)
{
	struct collect_job *j = arg;
	struct collect *c = j->collect;
	const struct part *p = &j->parts[PLACE_HOST];

	j->timer = NULL;
	if (!p->run || !p->transport->ops->unanswered)
		return;
	j->silent = p->transport->ops->unanswered(p->run);
	if (j->silent) {
		c->active--;
		fill(c);
	} else {
		j->timer = loop_timer_add(c->spec.loop, SILENT_MS, on_slow, j);
	}
}

static void start_job(struct collect *c, const struct collect_item *item)
{
	struct collect_job *j = xcalloc(1, sizeof *j);
	struct tasks tasks;

	*j = (struct collect_job){.collect = c, .next = c->jobs, .result.host = item->host};
	j->result.started_ms = clock_mono(c->spec.clock);
	if (c->jobs)
		c->jobs->prev = j;
	c->jobs = j;
	c->active++;
	tasks_make(&tasks, item);
	j->result.sample_count = tasks.n;
	j->result.samples = xcalloc(j->result.sample_count + 1, sizeof *j->result.samples);
	if (item->host->transport == TRANSPORT_REPLAY)
		replay(j, item, &tasks);
	else
		start_commands(j, item, &tasks);
	tasks_finish(&tasks);
	if (!j->left)
		j->timer = loop_timer_add(c->spec.loop, 0, on_nothing_to_run, j);
	else
		j->timer = loop_timer_add(c->spec.loop, SILENT_MS, on_slow, j);
}

static void next_round(void *arg)
{
	struct collect *c = arg;

	c->timer = NULL;
	c->started = 0;
	fill(c);
}

static void fill(struct collect *c)
{
	int width = c->spec.width > 0 ? c->spec.width : 1;

	while (!c->paused && c->active < width && c->next_item < c->spec.item_count &&
		c->started < STARTS_A_ROUND) {
		start_job(c, &c->items[c->next_item++]);
		if (!c->started++)
			c->timer = loop_timer_add(c->spec.loop, 0, next_round, c);
	}
}

void collect_pause(struct collect *c, bool paused)
{
	c->paused = paused;
	if (!c->in_callback)
		fill(c);
}

static void copy_items(struct collect *c)
{
	size_t total = 0, at = 0;

	for (size_t i = 0; i < c->spec.item_count; i++)
		total += c->spec.items[i].check_count;
	c->items = xcalloc(c->spec.item_count + 1, sizeof *c->items);
	c->checks = xcalloc(total + 1, sizeof *c->checks);
	for (size_t i = 0; i < c->spec.item_count; i++) {
		c->items[i] = c->spec.items[i];
		c->items[i].checks = c->checks + at;
		for (size_t k = 0; k < c->items[i].check_count; k++)
			c->checks[at++] = c->spec.items[i].checks[k];
	}
	c->spec.items = c->items;
}

struct collect *collect_start(const struct collect_spec *spec)
{
	struct collect *c = xcalloc(1, sizeof *c);

	c->spec = *spec;
	copy_items(c);
	fill(c);
	if (!spec->item_count)
		c->timer = loop_timer_add(spec->loop, 0, all_done, c);
	return c;
}

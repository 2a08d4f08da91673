#include "config.h"

#include "server/sweep/collect.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/check/argv.h"
#include "base/codec/doc.h"
#include "config/runner/boundary.h"
#include "io/replay.h"
#include "server/sweep/frame.h"

#define DEADLINE_DEFAULT_MS 30000
#define SILENT_MS 1000	 /* time after which a silent host no longer makes other hosts wait */
#define STARTS_A_ROUND 4 /* maximum hosts started per loop iteration, to stay responsive */

/* Commands run on the host, on the bastion meanwhile, or on the bastion after those of the host. */
enum place { PLACE_HOST, PLACE_BASTION, PLACE_AFTER_HOST, PLACE_COUNT };

/* One run of a check's command. A command with `each` runs once for each item. */
struct task {
	const struct check *check;
	const struct check_command *command;
	char *item; /* for a command that runs once per list item, the item; else NULL */
	char *why;  /* why the command cannot run, or NULL */
	struct collect_call call;
};

struct part {
	struct collect_job *job;
	enum place place;
	enum frame_form form;
	bool switched;	     /* true if the host was already tried both with and without the gate */
	bool unlisted;	     /* true while retrying commands that the host's gate does not list */
	struct frame *frame; /* the request to the host; NULL if there are no commands to run */
	struct task **tasks;
	size_t count;
	size_t first; /* index of the first command in the current request */
	struct transport *transport;
	struct transport_run *run;
};

struct collect_job {
	struct collect *collect;
	struct collect_job *next, *prev; /* links in the list of running jobs */
	struct task *tasks;		 /* the commands to run, in the order of their outputs */
	size_t task_count, task_cap;
	struct part parts[PLACE_COUNT];
	int left;	 /* number of command groups still running, on the host or on the bastion */
	bool is_proxied; /* true if the bastion has no direct connection to the host */
	bool silent;	 /* true if the host has not answered within SILENT_MS */
	struct loop_timer *timer;
	struct collect_result result;
};

struct collect {
	struct collect_spec spec;
	size_t next_item;
	int started; /* number of hosts started in this iteration of the event loop */
	int active;  /* number of hosts being checked, not counting unresponsive hosts */
	struct collect_job *jobs;
	struct loop_timer *timer;
	bool in_callback, cancelled, paused;
};

/* ---- ending ---- */

static void part_finish(struct part *p)
{
	if (p->run)
		p->transport->ops->cancel(p->run);
	frame_free(p->frame);
	free(p->tasks);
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
	for (size_t i = 0; i < j->task_count; i++) {
		free(j->tasks[i].item);
		free(j->tasks[i].why);
		free(j->tasks[i].call.entry);
		free(j->tasks[i].call.input);
	}
	free(j->tasks);
	loop_timer_del(j->timer);
	samples_free(j->result.samples, j->result.sample_count);
	free(j);
}

static void collect_free(struct collect *c)
{
	while (c->jobs)
		job_free(c->jobs);
	loop_timer_del(c->timer);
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

static void start_more_jobs(struct collect *c);
static void start_part(struct part *p);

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
	start_more_jobs(c);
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

static void judge_host(
	struct collect_result *out, struct frame *f, const struct transport_result *r)
{
	out->reachable = frame_began(f);
	if (!r->ended)
		out->error = r->error;
	else if (!frame_began(f))
		frame_explain_no_start(&out->error, out->host->name, f, r->exit_status);
	else if (!frame_complete(f) && r->out.overflow)
		err_set(&out->error, ERR_LIMIT, "the command was stopped: too much output");
	else if (!frame_complete(f))
		err_set(&out->error, ERR_FAIL,
			"the script that runs the checks ended early with status %d",
			r->exit_status);
}

static int64_t deadline_of(const struct host *h)
{
	return h->deadline_ms > 0 ? h->deadline_ms : DEADLINE_DEFAULT_MS;
}

static struct sample *sample_at(const struct part *p, size_t command)
{
	return &p->job->result.samples[p->tasks[command] - p->job->tasks];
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
	const struct check *check = p->tasks[command]->check;

	while (command < p->count && p->tasks[command]->check == check)
		command++;
	return command;
}

/* Return the index of the first command to retry because another check used up the script's time or
 * output limit, or the number of commands. The script's first check had the full time, and is not
 * retried. */
static size_t first_starved_command(const struct part *p, bool flooded)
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

/* Return true if commands that were cut off should be sent to the host again. */
static bool prepare_retry(struct part *p, const struct transport_result *r)
{
	const struct collect_job *j = p->job;
	int64_t spent = clock_mono(j->collect->spec.clock) - j->result.started_ms;

	p->first = first_starved_command(p, r->out.overflow || r->err.overflow);
	return p->first < p->count && spent < (COLLECT_DEADLINES - 1) * deadline_of(j->result.host);
}

/* Fall back to a shell script if the login has no gate, or back to the gate if the script did not
 * start. Return true if the commands must be sent again. */
static bool switch_form(struct part *p, const struct transport_result *r)
{
	bool to_script = p->form == FRAME_NAMES;

	if (p->form == FRAME_SCRIPT || p->switched || !r->ended || frame_began(p->frame) ||
		(to_script && (r->exit_status != GATE_MISSING_STATUS ||
				      !strstr(buf_str(&r->out), GATE_HAS_SHELL))))
		return false;
	doc_set_bool(p->job->collect->spec.without_gate, p->job->result.host->name, to_script);
	p->form = to_script ? FRAME_SCRIPT_UNLESS_GATE : FRAME_NAMES;
	p->switched = true;
	return true;
}

/* Select the commands that the gate does not list, to send as a script. False if not possible. */
static bool select_unlisted(struct part *p)
{
	const struct host *h = p->job->result.host;
	size_t n = 0;

	for (size_t i = 0; i < p->count; i++) {
		struct sample *s = sample_at(p, i);

		if (!str_eq(s->note, GATE_UNLISTED))
			continue;
		free(s->note);
		s->note = xasprintf(GATE_UNLISTED ": run `opsdeck host enrol %s`", h->name);
		if (p->form == FRAME_NAMES && !(p->tasks[i]->command->sudo && h->sudo == SUDO_NONE))
			s->status = SAMPLE_UNLISTED;
		if (!p->tasks[i]->command->sudo)
			p->tasks[n++] = p->tasks[i];
	}
	if (!n || p->form != FRAME_NAMES)
		return false;
	/* On its own machine, the server can run scripts without the gate. */
	if (h->transport != TRANSPORT_LOCAL &&
		!(host_has_runner(h) && boundary_allows_questions(h)))
		return false;
	p->form = FRAME_SCRIPT;
	p->unlisted = true;
	p->first = 0;
	p->count = n;
	return true;
}

/* Record whether the login has a shell, and the gate's checksums. Only output from before the first
 * command is trusted, since any account on the host may influence the rest. */
static void note_access(struct collect_access *out, const struct part *p)
{
	const char *noise = frame_noise(p->frame), *greeting = strstr(noise, GATE_GREETING);

	out->has_shell = p->form != FRAME_NAMES || strstr(noise, GATE_HAS_SHELL);
	snprintf(out->sums, sizeof out->sums, "%s",
		greeting ? greeting + strlen(GATE_GREETING) : "");
}

static void on_run(void *arg, struct transport_result *r)
{
	struct part *p = arg;
	struct collect_job *j = p->job;
	struct collect_result other = {.host = j->result.host};
	struct collect_result *result =
		p->place == PLACE_HOST && !p->first && !p->unlisted ? &j->result : &other;

	p->run = NULL;
	frame_feed(p->frame, FRAME_OUT, buf_str(&r->out), r->out.len);
	frame_feed(p->frame, FRAME_ERR, buf_str(&r->err), r->err.len);
	result->connect_ms += r->connect_ms;
	j->is_proxied |= r->is_proxied;
	if (switch_form(p, r)) {
		start_part(p);
		return;
	}
	judge_host(result, p->frame, r);
	if (p->place == PLACE_HOST && !r->ended)
		j->result.is_gone |= r->error.code == ERR_UNREACHABLE || !frame_began(p->frame);
	note_access(&result->access, p);
	if (!p->unlisted || frame_began(p->frame))
		take_samples(p, result->error.code ? result->error.msg : "cut");
	if (result->error.code != ERR_UNREACHABLE && (prepare_retry(p, r) || select_unlisted(p)))
		start_part(p);
	else if (p->place == PLACE_HOST && j->parts[PLACE_AFTER_HOST].count)
		start_part(&j->parts[PLACE_AFTER_HOST]);
	else if (!--j->left)
		job_done(j);
}

/* ---- commands to run ---- */

static struct task *add_task(
	struct collect_job *j, const struct check *check, const struct check_command *cmd)
{
	struct task *task = ARR_ADD(j->tasks, j->task_count, j->task_cap);

	*task = (struct task){.check = check, .command = cmd};
	return task;
}

static void add_tasks(
	struct collect_job *j, const struct check *check, const struct check_command *cmd)
{
	CLEANUP(strs_finish) struct strs items = {0};
	struct err e = {0};

	if (cmd->in_window && !j->collect->spec.is_in_window)
		add_task(j, check, cmd)->why = xstrdup("it runs only in the maintenance window");
	else if (!cmd->each)
		add_task(j, check, cmd);
	else if (check_command_items(&items, cmd, j->result.host, &e))
		add_task(j, check, cmd)->why = xstrdup(e.msg);
	else
		for (size_t i = 0; i < items.n; i++)
			add_task(j, check, cmd)->item = xstrdup(items.v[i]);
}

static int make_call(const struct collect_job *j, struct task *t, struct err *e)
{
	const struct collect_spec *spec = &j->collect->spec;
	CLEANUP(strs_finish) struct strs argv = {0};

	if (t->command->read == READ_WATCH)
		return spec->watch(spec->arg, &t->call, j->result.host, t->check, t->command, e);
	if (check_command_argv(&argv, t->command, j->result.host, t->item, e))
		return -1;
	t->call.entry = gate_entry(t->command, &argv);
	return 0;
}

/* ---- starting ---- */

/* Return the standard input that a command asks for in check.yml. Caller frees. */
static char *make_input(const struct collect_job *j, const struct task *t)
{
	const struct collect_spec *spec = &j->collect->spec;
	struct buf text = {0};

	/* The peers come first, so that no line from the host can pass for them. */
	if (spec->peers && strs_has(&t->command->input, CHECK_INPUT_PEERS))
		spec->peers(spec->arg, &text, j->result.host, t->check, t->command);
	if (spec->reference && strs_has(&t->command->input, CHECK_INPUT_REFERENCE))
		spec->reference(spec->arg, &text, j->result.host, t->check, t->command);
	if (spec->majors && strs_has(&t->command->input, CHECK_INPUT_MAJORS))
		spec->majors(spec->arg, &text, j->result.host, t->check, t->command);
	/* Behind a proxy, the host's address may belong to another machine on our network. */
	for (const struct task *other = j->tasks; other < t && !j->is_proxied; other++)
		if (other->check == t->check && strs_has(&t->command->input, other->command->name))
			buf_addf(&text, "\n%s", j->result.samples[other - j->tasks].out);
	return buf_take(&text);
}

static struct frame *make_frame(const struct part *p)
{
	CLEANUP_FREE struct frame_command *commands = xcalloc(p->count + 1, sizeof *commands);
	char boundary[FRAME_BOUNDARY];

	for (size_t i = p->first; i < p->count; i++) {
		struct task *t = p->tasks[i];

		if (t->command->input.n && !t->call.input)
			t->call.input = make_input(p->job, t);
		commands[i] = (struct frame_command){.check = t->check->name,
			.command = t->command->name,
			.item = t->item,
			.entry = t->call.entry,
			.input = t->call.input,
			.timeout_ms = t->command->timeout_ms,
			.cap = t->command->cap};
	}
	random_hex(boundary, 16);
	/* Allow any sudo on the bastion, where the operator maintains the sudoers rules. */
	return frame_new(commands + p->first, p->count - p->first, p->form,
		p->place == PLACE_HOST ? p->job->result.host->sudo : SUDO_ALL, boundary);
}

static void start_part(struct part *p)
{
	const struct host *h = p->job->result.host;
	enum transport_type type = p->place == PLACE_HOST ? h->transport : TRANSPORT_LOCAL;
	bool by_apply = p->unlisted && type != TRANSPORT_LOCAL;
	struct transport_spec spec = {.host = h,
		.identity = by_apply ? IDENTITY_APPLY : IDENTITY_READ,
		.purpose = p->place == PLACE_HOST ? "checks" : "checks from the bastion",
		.aside = by_apply,
		.to_gate = by_apply || p->form == FRAME_NAMES,
		.waits_its_turn = true, /* a slow review must not make the host unreachable */
		.deadline_ms = deadline_of(h)};
	CLEANUP_FREE char *start_gate = gate_script(spec.identity);
	CLEANUP(buf_finish) struct buf request = {0};

	frame_free(p->frame);
	p->frame = make_frame(p);
	if (by_apply)
		buf_addf(&request, RUNNER_VERSION " exec %lld\n",
			(long long)(spec.deadline_ms + 999) / 1000);
	if (spec.to_gate)
		buf_adds(&request, frame_text(p->frame));
	spec.script = spec.to_gate ? start_gate : frame_text(p->frame);
	spec.input = request.data;
	spec.input_len = request.len;
	spec.out_max = frame_stream_max(p->frame, FRAME_OUT);
	spec.err_max = frame_stream_max(p->frame, FRAME_ERR);
	p->transport = p->job->collect->spec.transports[type];
	p->run = p->transport->ops->start(p->transport, &spec, on_run, p);
}

static void skip_task(struct collect_job *j, const struct task *t, const char *note)
{
	j->result.samples[t - j->tasks] = (struct sample){.check = xstrdup(t->check->name),
		.command = xstrdup(t->command->name),
		.item = xstrdup(t->item),
		.status = SAMPLE_NOT_MADE,
		.out = xstrdup(""),
		.err = xstrdup(""),
		.at_ms = clock_wall(j->collect->spec.clock),
		.note = xstrdup(note)};
}

static void replay_job(struct collect_job *j)
{
	struct collect_result *r = &j->result;

	r->asked = true;
	r->reachable = !replay_reach(r->host->replay, &r->error);
	for (size_t at = 0; at < j->task_count; at++) {
		const struct task *t = &j->tasks[at];

		if (!t->why && (r->reachable || t->check->on_bastion))
			replay_sample(&r->samples[at], r->host->replay, t->check->name,
				t->command->name, t->item, t->command->cap,
				clock_wall(j->collect->spec.clock));
		else
			skip_task(j, t, t->why ? t->why : r->error.msg);
	}
}

static enum frame_form first_form(const struct collect_spec *spec, const struct host *h)
{
	/* Checks that run under the server's own account use the gate only if they need root. */
	if (!spec->without_gate || (host_is_own_account(h) && !host_uses_sudo(h)))
		return FRAME_SCRIPT;
	return doc_get_bool(spec->without_gate, h->name, false) ? FRAME_SCRIPT_UNLESS_GATE
								: FRAME_NAMES;
}

static void start_commands(struct collect_job *j)
{
	for (int i = 0; i < PLACE_COUNT; i++)
		j->parts[i] = (struct part){.job = j,
			.place = (enum place)i,
			.form = i == PLACE_HOST ? first_form(&j->collect->spec, j->result.host)
						: FRAME_SCRIPT,
			.tasks = xcalloc(j->task_count + 1, sizeof(struct task *))};
	for (size_t at = 0; at < j->task_count; at++) {
		struct task *t = &j->tasks[at];
		enum place place = t->command->on_bastion ? PLACE_AFTER_HOST : PLACE_HOST;
		struct part *p = &j->parts[t->check->on_bastion ? PLACE_BASTION : place];
		struct err e = {0};

		if (t->why || make_call(j, t, &e))
			skip_task(j, t, t->why ? t->why : e.msg);
		else
			p->tasks[p->count++] = t;
	}
	j->left = j->result.asked + (j->parts[PLACE_BASTION].count > 0);
	if (j->result.asked)
		start_part(&j->parts[PLACE_HOST]);
	if (j->parts[PLACE_BASTION].count)
		start_part(&j->parts[PLACE_BASTION]);
}

/* Start another host in place of an unresponsive host, so that outages delay no other host. */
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
		start_more_jobs(c);
	} else {
		j->timer = loop_timer_add(c->spec.loop, SILENT_MS, on_slow, j);
	}
}

static void start_job(struct collect *c, const struct batch_item *item)
{
	struct collect_job *j = xcalloc(1, sizeof *j);

	*j = (struct collect_job){.collect = c, .next = c->jobs, .result.host = item->host};
	j->result.started_ms = clock_mono(c->spec.clock);
	if (c->jobs)
		c->jobs->prev = j;
	c->jobs = j;
	c->active++;
	for (size_t i = 0; i < item->check_count; i++) {
		const struct check *check = item->checks[i];

		j->result.asked |= !check->on_bastion;
		for (size_t k = 0; k < check->command_count; k++)
			add_tasks(j, check, &check->commands[k]);
	}
	j->result.sample_count = j->task_count;
	j->result.samples = xcalloc(j->result.sample_count + 1, sizeof *j->result.samples);
	if (item->host->transport == TRANSPORT_REPLAY)
		replay_job(j);
	else
		start_commands(j);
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
	start_more_jobs(c);
}

static void start_more_jobs(struct collect *c)
{
	int parallel = c->spec.parallel > 0 ? c->spec.parallel : 1;

	while (!c->paused && c->active < parallel && c->next_item < c->spec.item_count &&
		c->started < STARTS_A_ROUND) {
		start_job(c, &c->spec.items[c->next_item++]);
		if (!c->started++)
			c->timer = loop_timer_add(c->spec.loop, 0, next_round, c);
	}
}

void collect_pause(struct collect *c, bool paused)
{
	c->paused = paused;
	if (!c->in_callback)
		start_more_jobs(c);
}

struct collect *collect_start(const struct collect_spec *spec)
{
	struct collect *c = xcalloc(1, sizeof *c);

	c->spec = *spec;
	start_more_jobs(c);
	if (!spec->item_count)
		c->timer = loop_timer_add(spec->loop, 0, all_done, c);
	return c;
}

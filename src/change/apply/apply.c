#include "config.h"

#include "change/apply/apply.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/safe.h"
#include "change/apply/commands.h"
#include "port/transport.h"

#define OUT_MAX ((size_t)1 << 20)
#define SHOWN_OUTPUT_MAX 4000

struct apply {
	struct apply_spec spec;
	apply_end_fn *on_end;
	struct progress *steps; /* one for each step of the plan */
	struct acts acts;	/* the commands of this phase */
	size_t next;		/* index into acts */
	const char *phase;
	char *stopped;	    /* why no further step is applied; or NULL */
	bool rolling_back;  /* go on after a failure, to roll back as much as possible */
	bool last_ok;	    /* the command before this one ran, and succeeded */
	bool changed;	    /* some command that changes a host was sent */
	enum apply_end end; /* the worst result so far */
	char *why;
	int run_index; /* counts the step runs of all phases */
	struct step_run now;
};

static void run_next(void *arg);

struct apply *apply_new(const struct apply_spec *spec)
{
	struct apply *a = xcalloc(1, sizeof *a);

	a->spec = *spec;
	a->run_index = spec->first_index;
	a->steps = xcalloc(spec->env.plan->step_count + 1, sizeof *a->steps);
	return a;
}

void apply_assume_done(struct apply *a)
{
	for (size_t i = 0; i < a->spec.env.plan->step_count; i++)
		a->steps[i] = (struct progress){.begun = true,
			.moved = true,
			.kept = a->spec.env.targets[i].kind == TARGET_FILE};
}

void apply_free(struct apply *a)
{
	if (!a)
		return;
	acts_finish(&a->acts);
	for (size_t i = 0; i < a->spec.env.plan->step_count; i++)
		buf_finish(&a->steps[i].taken);
	step_run_finish(&a->now);
	free(a->steps);
	free(a->why);
	free(a->stopped);
	free(a);
}

/* Keep the worst result. Takes `why`. */
static void add_result(struct apply *a, enum apply_end end, char *why)
{
	if (end > a->end) {
		a->end = end;
		free(a->why);
		a->why = why;
	} else {
		free(why);
	}
}

static void start_phase(struct apply *a, const char *phase, bool rolling_back, apply_end_fn *fn)
{
	a->on_end = fn;
	a->next = 0;
	a->phase = phase;
	a->rolling_back = rolling_back;
	a->end = APPLY_DONE;
	free(a->why);
	a->why = NULL;
	loop_timer_add(a->spec.env.loop, 0, run_next, a);
}

static void finish(struct apply *a)
{
	enum apply_end end = a->end;
	char *why = a->why;

	a->why = NULL;
	a->on_end(a->spec.arg, end, why); /* may free a */
	free(why);
}

/* Take secrets out before the text is cut, since a half one is not recognized. */
static void add_output(const struct apply *a, struct buf *shown, const struct buf *out)
{
	CLEANUP(buf_finish) struct buf text = {0};

	redact_text(&text, &a->spec.env.redact, buf_str(out), out->len);
	if (shown->len)
		buf_addc(shown, '\n');
	safe_lines(shown, buf_str(&text), text.len < SHOWN_OUTPUT_MAX ? text.len : SHOWN_OUTPUT_MAX,
		SAFE_TEXT);
}

static int report_step(struct apply *a, const struct act *act, const char *state,
	const struct transport_result *r, const char *why)
{
	struct step_run *s = &a->now;
	struct buf shown = {0};

	free(s->state);
	s->state = xstrdup(state);
	if (r) {
		s->ended_ms = clock_wall(a->spec.env.clock);
		s->exit_status = r->exit_status;
		if (why)
			safe_lines(&shown, why, strlen(why), SAFE_TEXT);
		/* The other acts print archives and hashes. */
		if (act->kind == ACT_COMMAND || act->kind == ACT_SERVICE)
			add_output(a, &shown, &r->out);
		if (act->kind == ACT_UPGRADE && !str_eq(state, "no")) {
			CLEANUP(buf_finish) struct buf report = {0};

			upgrade_report(&report, &act->upgrade, buf_str(&r->out));
			add_output(a, &shown, &report);
		}
		free(s->output);
		s->output = buf_take(&shown);
	}
	return a->spec.on_step(a->spec.arg, s);
}

/* `r`: its output is taken over when it is a removed file. */
static void update_progress(
	struct apply *a, const struct act *act, bool ok, struct transport_result *r)
{
	struct progress *p;

	if (a->rolling_back || act->step >= a->spec.env.plan->step_count)
		return;
	p = &a->steps[act->step];
	p->begun = true;
	if (act->kind == ACT_KEEP && ok)
		p->kept = true;
	if ((act->kind == ACT_MOVE || act->kind == ACT_REMOVE) && ok)
		p->moved = true;
	if (act->kind == ACT_UPGRADE && act_changes(act) && r->started)
		p->moved = true;
	if (act->kind == ACT_TAKE) {
		buf_finish(&p->taken);
		p->taken = r->out;
		r->out = (struct buf){0};
	}
}

static void on_result(void *arg, struct transport_result *r)
{
	static const enum apply_end ends[] = {[ACT_OK] = APPLY_DONE,
		[ACT_FAILED] = APPLY_FAILED,
		[ACT_OUTDATED] = APPLY_OUTDATED,
		[ACT_UNKNOWN] = APPLY_INTERRUPTED};
	struct apply *a = arg;
	const struct act *act = &a->acts.v[a->next];
	bool probe = act_is_probe(act), may_have_run = r->started && act_changes(act);
	char *why = NULL, *said;
	enum act_verdict v;

	if (r->ended) {
		v = act_judge(act, &a->spec.env, r->exit_status, buf_str(&r->out), r->out.len,
			buf_str(&r->err), &why);
	} else {
		/* Once something was changed, only a person can tell whether to go on or to roll
		 * back.
		 */
		v = may_have_run || a->changed ? ACT_UNKNOWN : ACT_FAILED;
		why = xasprintf("%s: %s", act->title, r->error.msg);
	}
	said = why;
	why = redact_str(&a->spec.env.redact, said);
	free(said);
	a->changed = a->changed || may_have_run;
	a->last_ok = v == ACT_OK;
	update_progress(a, act, v == ACT_OK, r);
	if (report_step(a, act,
		    v == ACT_OK	       ? "ok"
		    : v == ACT_UNKNOWN ? "unknown"
		    : probe	       ? "no"
				       : "failed",
		    r, why) &&
		v == ACT_OK) {
		v = ACT_FAILED;
		why = xasprintf("%s: done, but it could not be stored", act->title);
	}
	if (v == ACT_OK || (v == ACT_FAILED && probe))
		free(why);
	else
		add_result(a, ends[v], why);
	a->next++;
	loop_timer_add(a->spec.env.loop, 0, run_next, a);
}

static void send_act(struct apply *a, const struct act *act)
{
	struct transport *t = a->spec.env.transports[act->host->transport];
	CLEANUP(buf_finish) struct buf script = {0};

	act_script(&script, act);
	t->ops->start(t,
		&(struct transport_spec){
			.host = act->host,
			.identity = act->identity,
			.script = buf_str(&script),
			.input = act->input,
			.input_len = act->input_len,
			.out_max = OUT_MAX,
			.err_max = OUT_MAX / 16,
			.deadline_ms = act->timeout_ms,
		},
		on_result, a);
}

static bool is_skipped(const struct apply *a, const struct act *act)
{
	return (act->when == ACT_AFTER_OK && !a->last_ok) ||
	       (act->when == ACT_AFTER_NO && a->last_ok);
}

static void run_next(void *arg)
{
	struct apply *a = arg;
	const struct act *act;

	while (a->next < a->acts.n && is_skipped(a, &a->acts.v[a->next])) {
		a->last_ok = false;
		a->next++;
	}
	if (a->next >= a->acts.n || a->end == APPLY_INTERRUPTED ||
		(a->end != APPLY_DONE && !a->rolling_back)) {
		finish(a);
		return;
	}
	act = &a->acts.v[a->next];
	step_run_finish(&a->now);
	a->now = (struct step_run){
		.index = a->run_index++,
		.phase = xstrdup(a->phase),
		.host = xstrdup(act->host->name),
		.title = xstrdup(act->title),
		.started_ms = clock_wall(a->spec.env.clock),
		.output = xstrdup(""),
	};
	if (a->stopped && !a->rolling_back)
		add_result(a, APPLY_FAILED, xstrdup(a->stopped));
	else if (!a->spec.env.transports[act->host->transport])
		add_result(a, APPLY_FAILED,
			xasprintf("%s: its transport is not built in", act->host->name));
	else if (report_step(a, act, "running", NULL, NULL))
		add_result(a, APPLY_FAILED,
			xasprintf("%s: not started, because it could not be stored", act->title));
	else {
		send_act(a, act);
		return;
	}
	a->next = a->acts.n;
	finish(a);
}

void apply_stop(struct apply *a, const char *why)
{
	free(a->stopped);
	a->stopped = xstrdup(why);
}

void apply_start(struct apply *a, apply_end_fn *fn)
{
	acts_finish(&a->acts);
	for (size_t i = 0; i < a->spec.env.plan->step_count; i++)
		acts_for_step(&a->acts, &a->spec.env, i);
	start_phase(a, "apply", false, fn);
}

void apply_roll_back(struct apply *a, apply_end_fn *fn)
{
	acts_finish(&a->acts);
	for (size_t i = a->spec.env.plan->step_count; i-- > 0;)
		if (a->steps[i].begun)
			acts_roll_back_step(&a->acts, &a->spec.env, i, &a->steps[i]);
	acts_rollback(&a->acts, &a->spec.env, a->steps);
	start_phase(a, "rollback", true, fn);
}

void apply_clean(struct apply *a, apply_end_fn *fn)
{
	acts_finish(&a->acts);
	for (size_t i = 0; i < a->spec.env.plan->step_count; i++)
		acts_clean_step(&a->acts, &a->spec.env, i);
	start_phase(a, "clean", true, fn);
}

void apply_resolve(struct apply *a, bool rollback, apply_end_fn *fn)
{
	acts_finish(&a->acts);
	start_phase(a, "resolve", true, fn);
	for (size_t i = a->spec.env.plan->step_count; i-- > 0;) {
		const char *host = a->spec.env.plan->steps[i].host;

		if (host && !fleet_host(a->spec.env.fleet, host))
			add_result(a, APPLY_FAILED,
				xasprintf("%s is no longer in fleet.yml: add it again, or "
					  "resolve without --roll-back",
					host));
		else
			acts_resolve_step(&a->acts, &a->spec.env, i, rollback);
	}
}

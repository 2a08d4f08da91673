#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/safe.h"
#include "server/change/apply/reboots.h"
#include "server/change/approval/review.h"
#include "server/change/run/run.h"
#include "base/codec/redact/redact.h"
#include "config/estate.h"
#include "config/fleet/fleet.h"
#include "config/proposal/proposal.h"
#include "io/transport.h"
#include "server/sweep/batch.h"

#define COMMAND_TIMEOUT_MS 30000
#define PAUSE_MS 2000 /* pause between two rounds of verification */
#define KILLED_STATUS 137
#define OUTPUT_MAX 65536
#define SHOWN_MAX 2000
#define FIRST_INDEX 1000 /* number of the first verify step; above those of the plan's steps */
#define AFTER_ROLLBACK_INDEX 3000

/* One verify entry of the plan. Times are monotonic. */
struct probe {
	bool has_output; /* true if the last verification result includes a command's output */
	const struct verify *entry;
	struct patience patience;
	struct step_run step;
	bool begun, ok, was_ok, done;
	int64_t began_ms, ok_since_ms;
};

/* Log in to each changed host, then run the verify entries in rounds until each has been ok for
 * long enough. If that took more than one round, run the checks and log in once more. */
struct verify_run {
	struct verify_spec spec;
	char *failed;
	bool lost_login;
	int next_index;

	struct strs hosts;
	size_t next_host;
	struct step_run login;

	struct fleet *new_fleet; /* the proposed fleet.yml; NULL if unchanged */
	struct host checked;	 /* a shallow copy of the host, with the proposed parameters */

	struct proposal references; /* the reference updates that the change would commit */
	bool followed;		    /* true once this round has computed the new references */

	struct probe *probes;
	size_t probe_count, next;
	bool blocked; /* true if a verify entry failed in this round, so later entries wait */
	bool waited;
	bool confirming; /* true in the last verification round, which repeats passed checks */
};

static void verify_next(void *arg);

static void schedule_next(void *arg)
{
	struct verify_run *v = arg;

	loop_timer_add(v->spec.core->loop, 0, verify_next, v);
}

/* ---- steps ---- */

/* Report that a verification step has begun. Takes ownership of `title`. */
static void begin_step(struct verify_run *v, struct step_run *step, const char *host, char *title)
{
	step_run_finish(step);
	*step = (struct step_run){
		.index = v->next_index++,
		.phase = xstrdup(v->spec.after_rollback ? "rollback" : "verify"),
		.host = xstrdup(host),
		.title = title,
		.state = xstrdup("running"),
		.started_ms = clock_wall(v->spec.core->clock),
		.output = xstrdup(""),
	};
	v->spec.on_step(v->spec.arg, step);
}

static void end_step(struct verify_run *v, struct step_run *step, const char *state,
	const char *text, bool is_held)
{
	struct buf shown = {0};
	/* Redact before truncating, since half a secret is not recognized. */
	char *plain = redact_str(&v->spec.env.redact, text);

	safe_lines(&shown, plain, strnlen(plain, SHOWN_MAX), SAFE_TEXT);
	free(plain);
	free(step->output);
	step->output = buf_take(&shown);
	if (is_held) {
		CLEANUP_FREE char *status =
			step->exit_status ? xasprintf("exit status %d", step->exit_status) : NULL;

		step_run_hold(step, status ? status : "");
	}
	str_set(&step->state, state);
	step->ended_ms = clock_wall(v->spec.core->clock);
	v->spec.on_step(v->spec.arg, step);
	if (str_eq(state, "failed") && str_blank(step->output))
		v->failed = xasprintf(
			"%s on %s: exit status %d", step->title, step->host, step->exit_status);
	else if (str_eq(state, "failed"))
		v->failed = xasprintf("%s on %s: %s", step->title, step->host, step->output);
}

/* ---- logins ---- */

static void on_login(void *arg, const char *failed)
{
	struct verify_run *v = arg;

	v->lost_login = failed;
	end_step(v, &v->login, failed ? "failed" : "ok", failed ? failed : "", false);
	schedule_next(v);
}

/* Test the login on the next SSH host, or wait for the reboot of the bastion. Return false if no
 * host is left. */
static bool start_next_login(struct verify_run *v)
{
	const struct verify_spec *spec = &v->spec;
	bool may_reboot = !v->waited && !spec->after_rollback;
	const struct host *h;

	do {
		if (v->next_host == v->hosts.n)
			return false;
		h = fleet_host(spec->env.fleet, v->hosts.v[v->next_host++]);
	} while (!h || (h->transport != TRANSPORT_SSH &&
			       !(h->transport == TRANSPORT_LOCAL &&
				       proposal_reboots(spec->env.plan, h->name))));
	begin_step(v, &v->login, h->name,
		xstrdup(may_reboot && proposal_must_reboot(spec->env.plan, h->name)
				? "wait for the reboot"
				: "new login"));
	v->login.routine = !spec->after_rollback && !proposal_reboots(spec->env.plan, h->name);
	login_start(&(struct login_spec){.core = spec->core,
		.env = spec->env,
		.host = h,
		.nonce = spec->after_rollback ? NULL : spec->change->row.decision.nonce,
		.may_reboot = may_reboot,
		.applied_ms = spec->applied_ms,
		.on_end = on_login,
		.arg = v});
	return true;
}

/* ---- running the verify entries ---- */

static void end_probe(struct verify_run *v, struct probe *p, const char *text)
{
	CLEANUP_FREE char *said =
		xasprintf("%s%s", !p->ok && p->was_ok ? "did not stay ok: " : "", text);
	struct outcome *o = v->spec.outcome;

	p->done = true;
	end_step(v, &p->step, p->ok ? "ok" : "failed", said, p->has_output);
	*ARR_ADD(o->checks, o->check_count, o->check_cap) =
		(struct verify_result){.what = xstrdup(p->step.title),
			.host = xstrdup(p->step.host),
			.ok = p->ok,
			.said = xstrdup(p->step.output)};
}

static void on_result(struct verify_run *v, bool ok, int exit_status, const char *text)
{
	struct probe *p = &v->probes[v->next++];
	int64_t now = clock_mono(v->spec.core->clock);

	if (ok && !p->ok)
		p->ok_since_ms = now;
	p->ok = ok;
	p->was_ok = p->was_ok || ok;
	p->step.exit_status = exit_status;
	v->blocked = v->blocked || !ok;
	if (ok && v->confirming)
		p->done = true;
	else if (ok && now - p->ok_since_ms >= p->patience.stays_ms)
		end_probe(v, p, text);
	else if (!ok && (v->confirming || now - p->began_ms >= p->patience.within_ms))
		end_probe(v, p, text);
}

static void on_checked(void *arg, struct host_result *g)
{
	struct verify_run *v = arg;
	const struct verify *entry = v->probes[v->next].entry;
	const struct finding *f = &g->checks[0].answer.finding;
	const char *missing = follow_missing(v->spec.core, v->spec.outcome, entry);
	CLEANUP_FREE char *text = NULL, *said = NULL;

	if (!g->checks[0].judged) {
		on_result(v, false, 0, g->error.msg);
		return;
	}
	said = entry->lines.n ? xstrdup(f->summary) : drift_explain(f, g->checks[0].check);
	text = missing ? xasprintf("no line with `%s` has changed; %s", missing, said) : TAKE(said);
	on_result(v, entry->lines.n ? !missing : regressions_is_working(g->checks[0].check, f), 0,
		text);
}

/* Return the host with the proposed params, but with the accepted address and logins. */
static const struct host *with_new_params(struct verify_run *v, const struct host *host)
{
	const struct host *proposed = v->new_fleet ? fleet_host(v->new_fleet, host->name) : NULL;

	if (!proposed)
		return host;
	v->checked = *host;
	v->checked.params = proposed->params;
	return &v->checked;
}

static void run_check(struct verify_run *v, const struct verify *c)
{
	const struct host *host;
	const struct check *check;
	struct err e = {0};
	CLEANUP_FREE char *cause = NULL;

	if (batch_find(&host, &check, v->spec.core, c->host, c->check, &e)) {
		on_result(v, false, 0, e.msg);
		schedule_next(v);
		return;
	}
	cause = xasprintf("%s applied", v->spec.change->row.p.id);
	batch_start(&(struct batch_spec){.core = v->spec.core,
		.items = batch_one(with_new_params(v, host), check),
		.item_count = 1,
		.proposed = &v->references,
		.fresh = true,
		.store = true,
		.cause = cause,
		.on_host = on_checked,
		.on_done = schedule_next, /* the checked host must outlive this callback */
		.arg = v});
}

/* The runner ends the command's output with the line "exit STATUS". */
static void on_command(void *arg, struct transport_result *r)
{
	struct verify_run *v = arg;
	struct probe *p = &v->probes[v->next];
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err e = {.msg = "the host runner's answer is incomplete"};
	CLEANUP_FREE char *out = NULL, *text = NULL;
	int status;

	p->has_output = false;
	if (runner_answer(&lines, fleet_host(v->spec.env.fleet, p->entry->host), r, &e) ||
		lines.n < 2 || sscanf(lines.v[lines.n - 2], "exit %3d", &status) != 1) {
		on_result(v, false, 0, e.msg);
	} else if (status == KILLED_STATUS) {
		on_result(v, false, 0, "the command was stopped: not done within its deadline");
	} else {
		out = strs_join(&(struct strs){.v = lines.v, .n = lines.n - 2}, "\n");
		text = xasprintf("%.*s", OUTPUT_MAX, r->err.len && status ? r->err.data : out);
		p->has_output = !str_blank(text);
		on_result(v, status == 0, status, text);
	}
	schedule_next(v);
}

static void run_command(struct verify_run *v, const struct verify *c)
{
	const struct host *h = fleet_host(v->spec.env.fleet, c->host);
	int64_t limit_ms = c->timeout_ms > 0 ? c->timeout_ms : COMMAND_TIMEOUT_MS;
	CLEANUP(buf_finish) struct buf text = {0};

	if (!h) {
		on_result(v, false, 0, "the host is not in fleet.yml");
		schedule_next(v);
		return;
	}
	buf_addf(&text, "exec %lld\nexec ", (long long)(limit_ms + 999) / 1000);
	shell_quote_argv(&text, &c->argv);
	runner_send(&v->spec.env,
		&(struct runner_request){.host = h,
			.identity = IDENTITY_APPLY,
			.aside = true, /* do not block renewals of the rollback timer */
			.text = buf_str(&text),
			.wait_ms = limit_ms},
		on_command, v);
}

static void begin_probe(struct verify_run *v, struct probe *p)
{
	const struct verify *c = p->entry;
	CLEANUP_FREE char *argv = strs_join(&c->argv, " ");

	p->begun = true;
	p->began_ms = clock_mono(v->spec.core->clock);
	begin_step(v, &p->step, c->host,
		c->type == VERIFY_CHECK ? xasprintf("check %s", c->check)
					: xasprintf("run %s", argv));
	p->step.routine = c->type == VERIFY_CHECK && !c->lines.n;
}

/* Run the next verify entry of this round. Return false if none is left. */
static bool start_next_probe(struct verify_run *v)
{
	for (; v->next < v->probe_count; v->next++) {
		struct probe *p = &v->probes[v->next];

		if (p->done || (v->blocked && !p->begun))
			continue;
		if (!p->begun)
			begin_probe(v, p);
		if (p->entry->type == VERIFY_CHECK)
			run_check(v, p->entry);
		else
			run_command(v, p->entry);
		return true;
	}
	return false;
}

/* Schedule another round of verification. Return false if all entries are done. */
static bool start_next_round(struct verify_run *v)
{
	for (v->next = 0; v->next < v->probe_count; v->next++)
		if (!v->probes[v->next].done) {
			v->blocked = false;
			v->waited = true;
			v->followed = false;
			v->next_host = 0;
			loop_timer_add(v->spec.core->loop, PAUSE_MS, verify_next, v);
			return true;
		}
	return false;
}

/* Start a final round of verification, because an entry that passed early may have failed since.
 * Commands that may run only once are skipped. Return false if no final round is needed. */
static bool start_last_round(struct verify_run *v)
{
	bool needed = false;

	for (size_t i = 1; i < v->probe_count; i++)
		needed = needed || v->waited || v->probes[i].entry->type == VERIFY_COMMAND;
	if (!needed || v->confirming)
		return false;
	v->confirming = true;
	v->next = 0;
	for (struct probe *p = v->probes; p && p < v->probes + v->probe_count; p++)
		p->done = !verify_may_repeat(p->entry);
	return start_next_probe(v);
}

/* ---- the whole verification ---- */

static void report_followed(struct verify_run *v)
{
	const struct strmap *followed = &v->spec.outcome->followed;

	for (size_t i = 0; i < followed->keys.n; i++) {
		const char *key = followed->keys.v[i], *check = strchr(key, '/') + 1;
		CLEANUP_FREE char *host = xstrndup(key, (size_t)(check - 1 - key));
		CLEANUP(step_run_finish) struct step_run step = {0};

		if (!*followed->values.v[i] || !strs_has(&v->spec.env.plan->hosts, host))
			continue;
		begin_step(v, &step, host, xasprintf("update the reference of %s", check));
		end_step(v, &step, "ok", followed->values.v[i], false);
	}
}

static void end_verify(struct verify_run *v)
{
	if (!v->failed && !v->spec.after_rollback)
		report_followed(v);
	for (struct probe *p = v->probes; p && p < v->probes + v->probe_count; p++) {
		if (p->begun && !p->done)
			end_step(v, &p->step, "unknown", "not completed", false);
		step_run_finish(&p->step);
	}
	v->spec.on_end(v->spec.arg, v->failed, v->lost_login);
	step_run_finish(&v->login);
	strs_finish(&v->hosts);
	fleet_free(v->new_fleet);
	proposal_finish(&v->references);
	free(v->probes);
	free(v->failed);
	free(v);
}

static void on_followed(void *arg)
{
	struct verify_run *v = arg;

	proposal_finish(&v->references);
	follow_references(&v->references, v->spec.core, v->spec.change, SIZE_MAX, true);
	schedule_next(v);
}

/* Start computing how the change affects the references. Return false if there is no need. */
static bool start_following(struct verify_run *v)
{
	if (v->followed || v->spec.after_rollback)
		return false;
	v->followed = true;
	follow_read(&(struct follow_spec){.core = v->spec.core,
		.plan = &v->spec.change->p,
		.wave = v->spec.env.plan,
		.outcome = v->spec.outcome,
		.fn = on_followed,
		.arg = v});
	return true;
}

/* Start the next part of the verification. Return false if nothing is left to do. */
static bool start_next(struct verify_run *v)
{
	struct err e = {0};

	if (!v->waited && start_next_login(v))
		return true;
	/* From here on, a restarted server must not run the verify commands again. */
	if (v->spec.outcome->awaits_reboot) {
		v->spec.outcome->awaits_reboot = false;
		if (store_put_proposal(v->spec.core->store, &v->spec.change->row, &e)) {
			v->failed = xstrdup(e.msg);
			return false;
		}
	}
	return start_following(v) || start_next_probe(v) || start_next_round(v) ||
	       start_last_round(v) || start_next_login(v);
}

static void verify_next(void *arg)
{
	struct verify_run *v = arg;

	if (!v->failed && !v->spec.after_rollback)
		v->failed = change_halted(v->spec.core, v->spec.change->row.p.id);
	if (v->failed || !start_next(v))
		end_verify(v);
}

static void read_new_fleet(struct verify_run *v)
{
	const struct proposal *p = &v->spec.change->p;
	struct err e = {0};

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_REFERENCE) && s->content && str_eq(s->object, "fleet.yml")) {
			if (fleet_read(&v->new_fleet, s->content, s->content_len, s->object, &e))
				v->failed = xstrdup(e.msg);
			return;
		}
}

void verify_start(const struct verify_spec *spec)
{
	const struct proposal *plan = spec->env.plan;
	struct verify_run *v = xcalloc(1, sizeof *v);

	v->spec = *spec;
	v->next_index = spec->after_rollback ? AFTER_ROLLBACK_INDEX : FIRST_INDEX;
	proposal_changed_hosts(&v->hosts, plan);
	v->probes = xcalloc(plan->verify_count + 1, sizeof *v->probes);
	for (size_t i = 0; !spec->after_rollback && i < plan->verify_count; i++) {
		const struct verify *c = &plan->verify[i];

		if (c->type == VERIFY_CHECK || !spec->resumed)
			v->probes[v->probe_count++] = (struct probe){.entry = c,
				.patience = verify_patience(
					c, spec->env.fleet, spec->core->estate->catalogue)};
	}
	if (v->probe_count)
		read_new_fleet(v);
	schedule_next(v);
}

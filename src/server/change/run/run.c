#include "config.h"

#include "server/change/run/run.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"
#include "io/ssh/ssh.h"
#include "server/change/apply/apply.h"
#include "server/change/apply/reboots.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/apply/waves.h"
#include "server/change/propose/propose.h"
#include "server/change/run/expected_changes.h"
#include "server/change/run/progress.h"
#include "server/change/run/repairs.h"
#include "server/change/state/program_hashes.h"
#include "server/state/snapshot.h"
#include "base/codec/doc.h"

/* The first number for step results after a server restart; high, to keep the earlier results. */
#define RESUMED_INDEX 2000

/* Carry out an approved change. Each function starts one asynchronous phase, and the callback
 * stores the new state before it starts the next:
 *
 *        +----------------------- next wave ----------------------+
 *        v                                                        |
 *   start_apply -> on_applied -> start_verify -> on_compared -> on_kept -> run_commit_and_end
 *                      |                             |
 *                      +------- start_rollback ------+-> on_rolled_back
 */

static struct apply_env wave_env(struct change_run *run)
{
	struct apply_env env = change_env(run->core, &run->c);

	env.plan = &run->wave.plan;
	return env;
}

static void select_wave(struct change_run *run, size_t i)
{
	plan_part_finish(&run->wave);
	plan_part_init(&run->wave, &run->c.p, run->c.row.binding.targets, run->waves, i, i + 1);
}

static void compare_services(
	struct change_run *run, void (*start)(const struct regression_spec *), regression_fn *fn)
{
	/* A sweep during a lock-out has paused the host's logins, but the lock-out may be over. */
	for (size_t i = 0; i < run->c.p.hosts.n; i++)
		ssh_unblock(run->core->transports[TRANSPORT_SSH], run->c.p.hosts.v[i]);
	plan_effects_set(&run->effects, &run->c.p, run->outcome);
	start(&(struct regression_spec){.core = run->core,
		.change = &run->c,
		.plan = &run->effects.plan,
		.wave = &run->wave.plan,
		.outcome = run->outcome,
		.untestable = &run->c.row.binding.untestable,
		.broken = &run->broken,
		.after_rollback = run->c.row.p.state != PROPOSAL_APPLIED,
		.is_attended = run->req && run->req->conn,
		.on_step = run_on_step,
		.on_end = fn,
		.arg = run});
}

/* ---- between waves ---- */

static void start_next_wave(struct change_run *run);

static void after_wave(struct change_run *run)
{
	struct err e = {0};

	if (run->done >= run->waves->n) {
		run_end_verified(run);
		return;
	}
	select_wave(run, run->done);
	if (run->resumed && run_check_resumed(run, &e))
		run_end_outdated(run, &e);
	else
		start_next_wave(run);
}

/* ---- rollback ---- */

static void end_rollback(struct change_run *run, bool done, const char *why)
{
	enum proposal_state to = done ? run->rollback_to : PROPOSAL_HELD;
	CLEANUP_FREE char *note = NULL;

	str_set(&run->outcome->rollback, done ? "done" : why);
	/* A proposal in state `applying` must pass through `failed` to reach state `held`. */
	if (to == PROPOSAL_HELD && run->c.row.p.state == PROPOSAL_APPLYING &&
		!run_set_state(run, PROPOSAL_FAILED, run->why))
		return;
	if (done)
		apply_note_remains(&run->why, run->apply, run->done, run->outcome);
	str_set(&run->outcome->failed, run->why);
	note = done ? xstrdup(run->why) : xasprintf("%s; rollback failed: %s", run->why, why);
	if (run_set_state(run, to, note)) {
		if (proposal_state_needs_record(to))
			run_commit_and_end(run);
		else /* a held change is committed only once an operator resolves it */
			run_end(run, NULL);
	}
}

static void on_rollback_compared(void *arg, const char *failed)
{
	CLEANUP_FREE char *why = failed ? xasprintf("STILL DOWN %s", failed) : NULL;

	end_rollback(arg, !failed, why);
}

/* Once the steps are undone and the logins work, the services must work again too. */
static void on_rollback_verified(void *arg, const char *why, bool has_failed)
{
	struct change_run *run = arg;

	if (has_failed || run->rollback_to == PROPOSAL_OUTDATED)
		end_rollback(run, !has_failed, why);
	else
		compare_services(run, regressions_find, on_rollback_compared);
}

static void start_verify(struct change_run *run, bool after_rollback);

static void start_own_login(struct change_run *run, own_login_fn *fn)
{
	own_login_start(&(struct own_login_spec){.core = run->core,
		.change = &run->c,
		.wave = &run->wave,
		.req = &run->req,
		.after_rollback = run->lost_own_login,
		.on_step = run_on_step,
		.on_end = fn,
		.arg = run});
}

/* After a lock-out, or rollback steps that may have caused one, the rollback counts as successful
 * only once a new login works. */
static void on_rolled_back(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	struct err e = {0};

	if (retired_record_rollback(run->core, &run->c, &run->wave.plan, &e))
		run_abort(run, &e);
	else if (end == APPLY_DONE && run->lost_own_login && !run->lost_login)
		start_own_login(run, on_rollback_verified);
	else if (end == APPLY_DONE &&
		 (run->lost_login ||
			 (run->c.p.rollback_count && run->rollback_to != PROPOSAL_OUTDATED)))
		start_verify(run, true);
	else
		on_rollback_verified(run, why, end != APPLY_DONE);
}

static void on_disarmed(void *arg, enum apply_end end, const char *why);

static void start_rollback(struct change_run *run, const char *why, enum proposal_state to)
{
	bool ends_lockout =
		(run->lost_login || run->lost_own_login) && apply_has_timer(run->apply, run->done);

	str_set(&run->why, why);
	/* Only an operator may take away the packages that a host has booted with. */
	if (run->c.row.p.state == PROPOSAL_APPLIED && !ends_lockout &&
		boots_new_packages(&run->wave.plan, run->lost_login ? NULL : run->wave.targets)) {
		apply_run(run->apply, APPLY_DISARM, run->done, on_disarmed);
		return;
	}
	run->rollback_to = run->done ? PROPOSAL_PARTIAL : to;
	str_set(&run->outcome->failed, why);
	if (run->rollback_to != PROPOSAL_OUTDATED && !run_set_state(run, PROPOSAL_FAILED, run->why))
		return;
	apply_run(run->apply, APPLY_UNDO, run->done, on_rolled_back);
}

/* ---- verify and keep ---- */

/* Return a verify command that was skipped after a restart so as not to run twice, or NULL. */
static const struct verify *skipped_verify_command(const struct change_run *run)
{
	for (size_t i = 0; run->may_have_verified && i < run->wave.plan.verify_count; i++)
		if (run->wave.plan.verify[i].type == VERIFY_COMMAND)
			return &run->wave.plan.verify[i];
	return NULL;
}

static void on_disarmed(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *reasons = run_reasons_to_hold(run);
	CLEANUP_FREE char *note = end == APPLY_DONE
					  ? xasprintf("%s; NOT ROLLED BACK%s", run->why, reasons)
					  : xasprintf("%s; a host may roll back by itself, since "
						      "its timer could not be stopped: %s",
						    run->why, why);

	if (run_set_state(run, PROPOSAL_HELD, note))
		run_end(run, NULL);
}

/* Roll a failed change back if it has a rollback timer, else wait for an operator. Frees `why`. */
static void hold_or_roll_back(struct change_run *run, char *why)
{
	CLEANUP_FREE char *note = xasprintf("%s: check the host, then review this change", why);

	if (apply_has_timer(run->apply, run->done))
		start_rollback(run, why, PROPOSAL_ROLLED_BACK);
	else if (run_set_state(run, PROPOSAL_FAILED, note) &&
		 run_set_state(run, PROPOSAL_HELD, note))
		run_end(run, NULL);
	free(why);
}

static char *explain_left_out(const struct verify *v)
{
	CLEANUP_FREE char *command = strs_join(&v->argv, " ");

	return xasprintf("the server stopped while verifying, and does not run `%s` on %s again",
		command, v->host);
}

static void on_kept(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	struct err e = {0};

	if (end != APPLY_DONE)
		hold_or_roll_back(run, xasprintf("not kept: %s", why));
	else if (retired_record(run->core, &run->c, &run->wave.plan, &e))
		run_abort(run, &e);
	else if (run_set_state(run, waves_state(run->waves, ++run->done), NULL))
		after_wave(run);
}

/* Keep the wave, unless a service has stopped working and the approver has not overruled that. */
static void on_decided(void *arg, const char *objection, bool lost_login)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *frozen = change_halted(run->core, run->c.row.p.id);

	(void)lost_login;
	str_set(&run->outcome->unverified, objection);
	if (!objection && !frozen) {
		if (run->why)
			str_set(&run->outcome->overruled, run->why);
		apply_run(run->apply, APPLY_KEEP, run->done, on_kept);
	} else if (objection && regression_needs_operator(&run->wave.plan, run->wave.targets,
					wave_env(run).catalogue)) {
		apply_run(run->apply, APPLY_DISARM, run->done, on_disarmed);
	} else {
		start_rollback(run, frozen ? frozen : objection, PROPOSAL_ROLLED_BACK);
	}
}

static void on_compared(void *arg, const char *failed)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *why = failed ? run_name_suspects(run, failed) : NULL;

	str_set(&run->why, why);
	if (why)
		ask_to_keep(&(struct own_login_spec){.core = run->core,
				    .change = &run->c,
				    .req = &run->req,
				    .on_end = on_decided,
				    .arg = run},
			why);
	else
		on_decided(run, NULL, false);
}

static void on_own_login(void *arg, const char *failed, bool lost_login)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *frozen = change_halted(run->core, run->c.row.p.id);

	run->lost_own_login = lost_login;
	if (failed || frozen)
		start_rollback(run, failed ? failed : frozen, PROPOSAL_ROLLED_BACK);
	else
		compare_services(run, regressions_find, on_compared);
}

static void on_verified(void *arg, const char *failed, bool lost_login)
{
	struct change_run *run = arg;

	run->outcome->checks_planned = (int64_t)waves_verify_count(&run->c.p, run->waves);
	str_set(&run->outcome->unverified, failed);
	run->lost_login = lost_login;
	if (failed)
		start_rollback(run, failed, PROPOSAL_ROLLED_BACK);
	else if (skipped_verify_command(run))
		hold_or_roll_back(run, explain_left_out(skipped_verify_command(run)));
	else
		start_own_login(run, on_own_login);
}

static void start_verify(struct change_run *run, bool after_rollback)
{
	verify_start(&(struct verify_spec){.core = run->core,
		.change = &run->c,
		.env = wave_env(run),
		.applied_ms = run->applied_ms,
		.resumed = run->may_have_verified,
		.after_rollback = after_rollback,
		.outcome = run->outcome,
		.on_step = run_on_step,
		.on_end = after_rollback ? on_rollback_verified : on_verified,
		.arg = run});
}

/* ---- apply ---- */

static void on_applied(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *reason = NULL;

	switch (end) {
	case APPLY_DONE:
		if (run_set_state(run, PROPOSAL_APPLIED, NULL))
			start_verify(run, false);
		break;
	case APPLY_FAILED:
		reason = run_name_suspects(run, why);
		start_rollback(run, reason, PROPOSAL_ROLLED_BACK);
		break;
	case APPLY_OUTDATED:
		start_rollback(run, why, PROPOSAL_OUTDATED);
		break;
	case APPLY_INTERRUPTED:
		str_set(&run->outcome->interrupted, why);
		if (run_set_state(run, PROPOSAL_INTERRUPTED, why))
			run_end(run, NULL);
		break;
	}
}

/* Once the state `applying` is stored, a restarted server never starts the wave's jobs again. */
static void start_apply(void *arg, const char *failed)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *obstacle = run_find_obstacle(run);
	CLEANUP_FREE char *frozen = change_frozen(run->core);
	struct err e = {0};

	if (obstacle || failed) {
		err_set(&e, ERR_REFUSED, "%s", obstacle ? obstacle : failed);
		if (frozen || !obstacle)
			run_end_unready(run, &e);
		else
			run_end_outdated(run, &e);
		return;
	}
	run->applied_ms = clock_mono(run->core->clock);
	run->may_have_verified = false;
	for (size_t i = 0; i < run->wave.plan.step_count; i++)
		run->outcome->awaits_reboot |= step_reboots(&run->wave.plan.steps[i]);
	if (run_set_state(run, PROPOSAL_APPLYING, NULL))
		apply_run(run->apply, APPLY_START, run->done, on_applied);
}

static void note_services(void *arg)
{
	compare_services(arg, regressions_record, start_apply);
}

static void note_drift(struct change_run *run)
{
	follow_read(&(struct follow_spec){.core = run->core,
		.plan = &run->c.p,
		.wave = &run->wave.plan,
		.outcome = run->outcome,
		.before = true,
		.fn = note_services,
		.arg = run});
}

/* ---- before the first command of each wave: is everything as it was approved? ---- */

static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct change_run *run = arg;
	size_t count = run->c.p.step_count; /* copy the count, since the plan may be freed below */
	struct err e = {0};

	if (error) {
		run_end_unready(run, error);
	} else if (binding_check(run->core, &run->c, targets, &e) ||
		   revert_keep(run->core, &run->c, targets, &e)) {
		run_end_outdated(run, &e);
	} else {
		change_note_effects(&run->c, core_snapshot(run->core, NULL));
		repairs_find(&run->repairs, run->core, &run->c);
		note_drift(run);
	}
	targets_free(targets, count);
}

static void on_wave_targets(void *arg, struct target *targets, const struct err *error)
{
	struct change_run *run = arg;
	size_t count = run->wave.plan.step_count;
	struct err e = {0};

	if (error || binding_compare_targets(run->wave.targets, targets, count, &e))
		run_end_outdated(run, error ? error : &e);
	else
		note_drift(run);
	targets_free(targets, count);
}

/* Check that the hosts still match the review: all hosts at first, then those of each new wave. */
static void on_programs(void *arg, struct doc *programs, const struct err *error)
{
	struct change_run *run = arg;
	struct apply_env env = run->done ? wave_env(run) : change_env(run->core, &run->c);
	struct err e = {0};

	env.for_operator = true;
	env.is_reviewed = true;
	if (error || binding_check_programs(&run->c, programs, &e))
		run_end_outdated(run, error ? error : &e);
	else
		targets_read_start(&env, run->done ? on_wave_targets : on_targets, run);
	doc_free(programs);
}

static void on_quorum(void *arg, const struct err *e)
{
	struct change_run *run = arg;
	struct apply_env env = run->done ? wave_env(run) : change_env(run->core, &run->c);

	if (e)
		run_end_unready(run, e);
	else
		programs_read_start(&env, on_programs, arg);
}

/* Start the next wave of hosts after checking quorum: a cluster may have lost a member by now. */
static void start_next_wave(struct change_run *run)
{
	change_check_quorum(run->core, &run->c, &run->wave.plan, on_quorum, run);
}

/* ---- entry points ---- */

/* Prepare to apply a change. A resumed change keeps the results that were stored earlier. */
static struct change_run *new_run(
	struct server_core *core, struct change *c, struct req *r, bool resumed)
{
	struct change_run *run = xcalloc(1, sizeof *run);
	struct apply_env env;

	*run = (struct change_run){.core = core, .c = *c, .req = r, .resumed = resumed};
	*c = (struct change){0};
	run->waves = &run->c.row.binding.waves;
	run->outcome = &run->c.row.outcome;
	if (!resumed)
		outcome_finish(run->outcome); /* discard the results of an earlier attempt */
	outcome_note_unprobed(run->outcome, &run->c.p, &run->c.row.binding);
	run->done = (size_t)run->outcome->waves_done;
	env = change_env(core, &run->c);
	job_list_make(&run->jobs, &env, &run->c.row.binding, run->c.row.decision.nonce);
	run->apply = apply_new(&(struct apply_spec){.env = env,
		.jobs = &run->jobs,
		.events = &run->outcome->events,
		.undone = &run->outcome->undone,
		.results = &run->outcome->results,
		.on_step = run_on_step,
		.arg = run,
		.is_resolving = resumed && r,
		.first_index = resumed ? RESUMED_INDEX : 0});
	if (resumed)
		apply_assume_started(
			run->apply, run->done - (run->done && waves_passed(run->c.row.p.state)));
	select_wave(run, run->done);
	run->next = changes_of(core)->runs;
	changes_of(core)->runs = run;
	core_hold(core);
	return run;
}

void change_run_start(struct server_core *core, struct change *c, struct req *r)
{
	start_next_wave(new_run(core, c, r, false));
}

void change_run_cancel(struct server_core *core, struct change *c, struct req *r, const char *why)
{
	struct change_run *run = new_run(core, c, r, false);

	if (run_set_state(run, PROPOSAL_OUTDATED, why))
		run_end(run, NULL);
}

void change_run_stop(struct server_core *core, const char *why)
{
	for (struct change_run *run = changes_of(core)->runs; run; run = run->next)
		apply_stop(run->apply, why);
}

void change_run_resume(struct server_core *core, struct change *c)
{
	struct change_run *run = new_run(core, c, NULL, true);
	const struct snap_proposal *p = &run->c.row.p;

	run->applied_ms = clock_mono(core->clock) - (clock_wall(core->clock) - p->moved_ms);
	run->may_have_verified = p->state == PROPOSAL_APPLIED && !run->outcome->awaits_reboot;
	run->may_go_on = run_follows_own_reboot(run);
	/* The next state gets a new time, which must not make an old change look recent. */
	run->outcome->awaits_reboot &= run->may_go_on || p->state == PROPOSAL_APPLIED;
	if (p->state == PROPOSAL_APPLYING) {
		apply_run(run->apply, APPLY_START, run->done, on_applied);
	} else if (p->state == PROPOSAL_APPLIED) {
		start_verify(run, false);
	} else if (p->state == PROPOSAL_FAILED) {
		run->why = xstrdup(p->note ? p->note : "it failed");
		run->rollback_to = run->done ? PROPOSAL_PARTIAL : PROPOSAL_ROLLED_BACK;
		apply_run(run->apply, APPLY_UNDO, run->done, on_rolled_back);
	} else if (p->state == PROPOSAL_VERIFIED) {
		run_end_verified(run);
	} else {
		after_wave(run);
	}
}

/* Close the change. If an operator's rollback has not brought a service back, the record says so.
 */
static void end_resolved(void *arg, const char *failed)
{
	struct change_run *run = arg;
	CLEANUP_FREE char *note =
		failed ? xasprintf("%s (STILL DOWN %s)", run->why, failed) : xstrdup(run->why);

	str_set(&run->outcome->resolved, note);
	run->is_still_down = failed;
	if (failed)
		err_set(&run->error, ERR_FAIL, "the change is rolled back, but %s", failed);
	if (run_set_state(run, PROPOSAL_RESOLVED, note))
		run_commit_and_end(run);
}

/* A change that an operator decides to keep is resolved even if the hosts cannot be reached. */
static void on_resolved(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	struct err e = {0};

	if (end == APPLY_FAILED && run->rollback_to == PROPOSAL_RESOLVED) {
		CLEANUP_FREE char *reason = run->why;

		if (str_ends(why, APPLY_UNDO_FAILED))
			run->why = xasprintf("%s (after a failed rollback; the record shows "
					     "whether that undid anything)",
				reason);
		else
			run->why = xasprintf("%s (the change itself is NOT KEPT: %s)", reason, why);
	} else if (end == APPLY_DONE && run->rollback_to == PROPOSAL_ROLLED_BACK) {
		apply_note_remains(&run->why, run->apply, run->done, run->outcome);
	}
	str_set(&run->outcome->resolved, run->why);
	if (run->c.row.p.state == PROPOSAL_INTERRUPTED &&
		!run_set_state(run, PROPOSAL_HELD, run->why))
		return;
	if (end != APPLY_DONE && run->rollback_to == PROPOSAL_ROLLED_BACK) {
		err_set(&e, ERR_FAIL, "%s; %s approve it with --keep", why,
			end == APPLY_FAILED && run->wave.plan.rollback_count
				? "no rollback step runs twice: finish by hand, then"
				: "fix that and try again, or repair the host yourself and");
		run_abort(run, &e);
	} else if (retired_record_rollback(run->core, &run->c, &run->wave.plan, &e)) {
		run_abort(run, &e);
	} else if (run->rollback_to == PROPOSAL_ROLLED_BACK) {
		compare_services(run, regressions_find, end_resolved);
	} else {
		end_resolved(run, NULL);
	}
}

void change_run_resolve(struct server_core *core, struct change *c, bool rollback,
	const char *reason, struct req *r)
{
	struct change_run *run = new_run(core, c, r, true);

	run->why = xasprintf("%s: %s", rollback ? "rolled back" : "left as it is", reason);
	run->rollback_to = rollback ? PROPOSAL_ROLLED_BACK : PROPOSAL_RESOLVED;
	apply_stop(run->apply, "a person is waiting");
	apply_run(run->apply, rollback ? APPLY_UNDO : APPLY_KEEP, run->done, on_resolved);
}

#include "config.h"

#include "server/change/run/progress.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/event/loop.h"
#include "base/fields.h"
#include "base/log.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "model/finding/message.h"
#include "model/pending_decisions.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/inspect/held_output.h"
#include "server/change/propose/propose.h"
#include "server/change/run/commit.h"
#include "server/change/run/expected_changes.h"
#include "server/change/run/late_failures.h"
#include "server/change/run/moved.h"
#include "server/change/run/repairs.h"
#include "server/change/state/old_values.h"
#include "server/change/run/update_references.h"
#include "server/notify/deliver/outbox.h"
#include "server/state/snapshot.h"
#include "server/sweep/sweep.h"

#define RETRY_MS 300000	   /* pause before a scheduled change tries a host again */
#define REPAIRS_INDEX 9000 /* step number under which the first alarm is reported */

struct change_run *changes_find_run(struct server_core *core, const char *id)
{
	struct change_run *run = changes_of(core)->runs;

	while (run && !str_eq(run->c.row.p.id, id))
		run = run->next;
	return run;
}

bool change_is_stalled(struct server_core *core, const struct snap_proposal *p)
{
	return (p->state == PROPOSAL_APPLYING || p->state == PROPOSAL_APPLIED ||
		       p->state == PROPOSAL_FAILED || waves_passed(p->state)) &&
	       !changes_find_run(core, p->id);
}

char *change_find_stalled(struct server_core *core)
{
	const struct snapshot *snap = core_snapshot(core, NULL);

	for (size_t i = 0; snap && i < snap->proposal_count; i++)
		if (change_is_stalled(core, &snap->proposals[i]))
			return xasprintf("waits until %s is resumed", snap->proposals[i].id);
	return NULL;
}

static void unlink_run(struct change_run *run)
{
	struct changes *changes = changes_of(run->core);
	struct change_run **link = &changes->runs;
	enum proposal_state state = run->c.row.p.state;

	while (*link != run)
		link = &(*link)->next;
	*link = run->next;
	if ((state == PROPOSAL_COMMITTED || state == PROPOSAL_UNCOMMITTED) &&
		!run->outcome->overruled)
		change_versions(&changes->proven, &run->c.row.binding);
	changes->on_end(run->core);
}

static void note_permit(struct change_run *run)
{
	CLEANUP_FREE char *note = run->c.row.p.note;
	struct err e;

	run->c.row.p.note =
		xasprintf("%s; its permit could not be revoked, and lasts until it expires", note);
	if (store_put_proposal(run->core->store, &run->c.row, &e))
		log_line(run->core->log, LOG_LEVEL_ERROR, "%s: %s", run->c.row.p.id, e.msg);
}

static void on_revoked(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	struct server_core *core = run->core;

	if (end != APPLY_DONE)
		log_line(core->log, LOG_LEVEL_WARN, "%s: cannot revoke a permit: %s",
			run->c.row.p.id, why);
	if (end != APPLY_DONE && run->c.row.p.state == PROPOSAL_OUTDATED)
		note_permit(run);
	unlink_run(run);
	if (run->req && run->error.code)
		req_fail(run->req, &run->error);
	else if (run->req)
		change_answer(run->req, &run->c.row);
	apply_free(run->apply);
	job_list_finish(&run->jobs);
	plan_part_finish(&run->wave);
	strmap_finish(&run->repairs);
	plan_effects_finish(&run->effects);
	change_finish(&run->c);
	free(run->why);
	strs_finish(&run->broken);
	free(run);
	core_release(core);
}

void run_end(struct change_run *run, const struct err *e)
{
	if (e)
		run->error = *e;
	apply_run(run->apply, APPLY_REVOKE, 0, on_revoked);
}

void run_end_outdated(struct change_run *run, const struct err *why)
{
	CLEANUP_FREE char *note = xasprintf("%s" NOTE_REVIEW_AGAIN, why->msg);

	if (run->done) {
		str_set(&run->outcome->failed, why->msg);
		if (run_set_state(run, PROPOSAL_PARTIAL, why->msg))
			run_commit_and_end(run);
	} else if (run_set_state(run, PROPOSAL_OUTDATED, note)) {
		run_end(run, why);
	}
}

static void on_postponed(void *arg)
{
	on_revoked(arg, APPLY_DONE, NULL);
}

void run_end_unready(struct change_run *run, const struct err *why)
{
	struct server_core *core = run->core;
	struct proposal_row *row = &run->c.row;
	struct err e;

	if (run->done || !row->decision.from_ms) {
		run_end_outdated(run, why);
		return;
	}
	row->decision.retry_ms = clock_wall(core->clock) + RETRY_MS;
	if (core->stay_until_ms < row->decision.retry_ms)
		core->stay_until_ms = row->decision.retry_ms;
	str_set(&row->p.note, why->msg);
	if (store_put_proposal(core->store, row, &e))
		run_abort(run, &e);
	else
		loop_timer_add(core->loop, 0, on_postponed, run);
}

void run_abort(struct change_run *run, const struct err *e)
{
	log_line(run->core->log, LOG_LEVEL_ERROR, "%s: %s", run->c.row.p.id, e->msg);
	run_end(run, e);
}

/* The rest may be approved days later, so it takes the snapshots again, except of finished hosts.
 */
static void repeat_precautions(struct proposal *rest, const struct change_run *run)
{
	if (step_is_precaution(rest->steps))
		return;
	for (size_t i = run->c.p.step_count; i--;) {
		const struct step *s = &run->c.p.steps[i];

		if (!step_is_precaution(s) ||
			(s->guest_of && waves_find(run->waves, s->guest_of) < run->done))
			continue;
		memmove(rest->steps + 1, rest->steps, rest->step_count++ * sizeof *s);
		rest->steps[0] = *s;
	}
	proposal_collect_hosts(rest);
}

/* Put the hosts that were not changed into a new proposal, since they need a new approval. */
static int propose_rest(struct change_run *run, struct err *e)
{
	CLEANUP(plan_part_finish) struct plan_part rest = {0};
	CLEANUP(change_finish) struct change hidden = {0};
	bool is_old = old_values_remain(run->core, run->c.row.p.id);

	if (is_old && old_values_load(run->core, run->c.row.p.id, &hidden, e))
		return -1;
	plan_part_init(&rest, is_old ? &hidden.p : &run->c.p, run->c.row.binding.targets,
		run->waves, run->done, run->waves->n);
	repeat_precautions(&rest.plan, run);
	if (change_propose_rest(&run->outcome->rest, run->core, &run->c, &rest.plan, e))
		return -1;
	free(run->c.row.p.note);
	run->c.row.p.note = outcome_note(run->outcome, PROPOSAL_PARTIAL);
	return 0;
}

/* Queue the alarm for a change that has failed and is left to an operator. */
static int raise_alarm(struct server_core *core, const struct snap_proposal *p, struct err *e)
{
	CLEANUP(message_finish)
	struct message m = {.type = MESSAGE_ALARM, .state = FINDING_CRIT, .at_ms = p->moved_ms};

	m.title = xasprintf("crit: %s has failed, and needs you", p->id);
	m.text = xasprintf(
		"%s\n%s\nFor the details: opsdeck proposal review %s\n", p->title, p->note, p->id);
	return outbox_add(core, &m, e);
}

static int store_run(struct change_run *run, struct err *e)
{
	struct proposal_row *row = &run->c.row;

	if (row->p.state == PROPOSAL_PARTIAL && propose_rest(run, e))
		return -1;
	if (row->p.state == PROPOSAL_VERIFIED) {
		moved_propose_start(run->core, &run->c);
		if (moved_record(run->core, &run->c, e))
			return -1;
	}
	if (waves_passed(row->p.state) || proposal_state_is_final(row->p.state))
		late_failures_trim(row);
	if (((row->p.state == PROPOSAL_HELD && !run->outcome->resolved) || run->is_still_down) &&
		raise_alarm(run->core, &row->p, e))
		return -1;
	if (run->c.p.hosts.n > 1) {
		run->outcome->waves_done = (int64_t)run->done;
		waves_report(run->outcome, &run->c.p, run->waves, row->p.state);
	}
	if (store_put_proposal(run->core->store, row, e) ||
		change_expect(run->core, &run->c, &run->wave, e))
		return -1;
	return core_audit(run->core, proposal_state_name(row->p.state), row->p.id, NULL, e);
}

bool run_set_state(struct change_run *run, enum proposal_state to, const char *note)
{
	struct store *store = run->core->store;
	struct proposal_row *row = &run->c.row;
	enum proposal_state from = row->p.state;
	struct err e = {0};

	row->p.state = to;
	run->outcome->awaits_reboot &= to == PROPOSAL_APPLYING || to == PROPOSAL_APPLIED;
	row->p.rolled_back = run->outcome->undone.n > 0;
	row->p.moved_ms = clock_wall(run->core->clock);
	str_set(&row->p.note, note);
	if (store_begin(store, &e) == 0 && store_end(store, store_run(run, &e), &e) == 0)
		return true;
	row->p.state = from;
	run_abort(run, &e);
	return false;
}

/* True if a result only repeats the review, or is in the final note. With several hosts, it shows
 * how far the change is. */
static bool is_routine(const struct change_run *run, const struct step_run *s)
{
	bool is_silent = str_eq(s->phase, "apply") && str_empty(s->output);

	if (run->outcome->still_open && str_eq(s->title, run->outcome->still_open))
		return true;
	return str_eq(s->state, "ok") && (s->routine || (is_silent && run->c.p.hosts.n == 1));
}

void run_on_step(void *arg, const struct step_run *s)
{
	struct change_run *run = arg;
	struct err e = {0};
	struct outcome *o = run->outcome;

	if (!str_eq(s->state, "running"))
		*ARR_ADD(o->steps, o->step_count, o->step_cap) =
			(struct command_result){.index = s->index,
				.phase = xstrdup(s->phase),
				.host = xstrdup(s->host),
				.title = xstrdup(s->title),
				.state = xstrdup(s->state),
				.exit_status = s->exit_status,
				.ms = s->ended_ms - s->started_ms,
				.output = str_empty(s->output) ? NULL : xstrdup(s->output)};
	if (run->req && !str_eq(s->state, "running")) {
		struct doc *progress = fields_to_doc(step_fields, &o->steps[o->step_count - 1]);

		if (s->held)
			doc_set_str(progress, "output", s->held);
		doc_set_bool(progress, "routine", is_routine(run, s));
		req_progress(run->req, progress);
	}
	if (held_put_step(run->core, &run->c.row.p, s, &e))
		log_line(run->core->log, LOG_LEVEL_ERROR, "%s: %s", run->c.row.p.id, e.msg);
}

/* End the run successfully. If the commit failed, the proposal's state is `uncommitted`. */
static void on_committed(void *arg)
{
	run_end(arg, NULL);
}

void run_commit_and_end(struct change_run *run)
{
	change_commit_start(run->core, &run->c, on_committed, run);
}

/* Tell the approver which alarms have ended. The first that has not becomes the change's note. */
static void report_repairs(struct change_run *run)
{
	for (size_t i = 0; i < run->repairs.keys.n; i++) {
		const char *key = run->repairs.keys.v[i];
		CLEANUP(step_run_finish)
		struct step_run line = {.index = REPAIRS_INDEX + (int)i,
			.phase = xstrdup("verify"),
			.host = xstrndup(key, strcspn(key, " "))};
		bool has_ended;

		line.title = repairs_judge(
			&has_ended, run->core, &run->c, key, run->repairs.values.v[i]);
		line.state = xstrdup(has_ended ? "ok" : "failed");
		if (!has_ended && !run->outcome->still_open)
			run->outcome->still_open = xstrdup(line.title);
		run_on_step(run, &line);
	}
}

static void on_rechecked(void *arg)
{
	struct change_run *run = arg;

	report_repairs(run);
	proposal_finish(&run->references);
	run_commit_and_end(run);
}

/* A change can repair its own hosts, and the services elsewhere that were tested with it. If only
 * files were changed, the commit itself marks their drift as being checked. */
static bool may_be_repaired(const struct regression_scope *scope, const struct finding *f)
{
	const struct host *host = fleet_host(scope->fleet, f->host);
	CLEANUP(strs_finish) struct strs tested = {0};

	if (f->state == FINDING_DRIFT)
		return plan_runs_programs_on(scope->plan, f->host);
	if (!host || (f->state != FINDING_CRIT && f->state != FINDING_WARN))
		return false;
	regression_checks(&tested, scope, host);
	return proposal_has_step_on(scope->plan, f->host) || strs_has(&tested, f->check);
}

/* Look again at the alarms that the change should end. If an approver is waiting, also look at the
 * hosts' other problems, so that a repair shows at once. */
static void recheck_and_commit(struct change_run *run)
{
	const struct snapshot *snap =
		run->req || run->repairs.keys.n ? core_snapshot(run->core, NULL) : NULL;
	const struct estate *in = run->core->estate;
	const struct regression_scope scope = {
		&run->c.p, in->fleet, in->catalogue, run->core->refs, snap};
	CLEANUP_FREE const struct finding **list = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = 0; snap && i < snap->finding_count; i++) {
		const struct finding *f = &snap->findings[i];

		if (repairs_include(&run->repairs, f) || (run->req && may_be_repaired(&scope, f)))
			*ARR_ADD(list, n, cap) = f;
	}
	if (n)
		follow_references(&run->references, run->core, &run->c, SIZE_MAX, true);
	sweep_recheck_with((struct batch_spec){.core = run->core,
				   .proposed = &run->references,
				   .is_applied = true,
				   .on_done = on_rechecked,
				   .arg = run},
		list, n);
}

/* A snapshot that does not expire is no reason to fail a change. */
static void on_released(void *arg, enum apply_end end, const char *why)
{
	(void)end;
	(void)why;
	recheck_and_commit(arg);
}

/* Snapshots may expire only now that the success is stored: until then, a restart verifies again.
 */
void run_end_verified(struct change_run *run)
{
	if (run->jobs.n && run->jobs.v[0].is_precaution && !run->outcome->overruled)
		apply_run(run->apply, APPLY_RELEASE, 0, on_released);
	else
		recheck_and_commit(run);
}

/* ---- the reason for a failure ---- */

#define SUSPECTS_NAMED 2

char *run_reasons_to_hold(const struct change_run *run)
{
	const struct target *targets = run->wave.targets;
	CLEANUP(strs_finish) struct strs reasons = {0};
	CLEANUP_FREE char *list = NULL;

	for (size_t i = 0; i < run->wave.plan.step_count; i++) {
		if (!targets[i].undoable && target_has(&targets[i], "migrates"))
			strs_add_once(&reasons, "the new version may have converted data");
		if ((targets[i].undoable || !target_has(&targets[i], "kernel unchanged")) &&
			step_stays_after_reboot(&run->wave.plan, targets, i))
			strs_add_once(&reasons, "the host may have booted with these packages");
		if (targets[i].lost)
			strs_add_once(&reasons, "the archive no longer has the old versions");
	}
	list = strs_join(&reasons, ", and ");
	return reasons.n ? xasprintf(", since %s", list) : xstrdup("");
}

char *run_name_suspects(struct change_run *run, const char *why)
{
	const struct proposal *plan = &run->wave.plan;
	struct strs *suspects = &run->outcome->suspects;
	CLEANUP(buf_finish) struct buf names = {0};

	strs_finish(suspects);
	for (size_t i = 0; proposer_is_updates(run->c.row.p.proposer) && i < plan->step_count;
		i++) {
		const char *result = outcome_result(run->outcome, &plan->steps[i]);

		if (!step_is(&plan->steps[i], TYPE_PACKAGE))
			continue;
		if (result && str_starts(result, "broken "))
			strs_split(&run->broken, result + strlen("broken "), ' ');
		change_find_suspects(suspects, &run->wave.targets[i], &run->broken);
	}
	if (!suspects->n)
		return xstrdup(why);
	for (size_t i = 0; i < suspects->n && i < SUSPECTS_NAMED; i++)
		buf_addf(&names, "%s%.60s", i ? ", " : "", suspects->v[i]);
	if (suspects->n > SUSPECTS_NAMED)
		buf_addf(&names, " and %zu more", suspects->n - SUSPECTS_NAMED);
	return xasprintf(NOTE_SUSPECT "%s; %s", names.data, why);
}

#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "change/apply.h"
#include "change/change_int.h"
#include "change/programs.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "core/remote.h"

/* After a restart step runs are numbered from here, to keep those of the server before. */
#define RESUMED_INDEX 2000

/* The way of an approved change. Each function starts one asynchronous phase, and the callback
 * stores the new state before it starts the next:
 *
 *   start_apply -> on_applied -> start_verify -> on_verified -> on_cleaned -> commit_and_end
 *                      |                             |
 *                      +-------- start_undo ---------+-> on_undone
 */
struct change_run {
	struct server_core *core;
	struct change c;
	struct req *req; /* answered at the end; NULL after a restart */
	struct apply *apply;
	struct target *bound; /* the targets as approved, without content */
	struct doc *outcome;
	struct doc *steps;	     /* inside outcome */
	bool resumed;		     /* the server died while verifying */
	enum proposal_state undo_to; /* the state after a successful undo */
	char *why;		     /* of the undo, or of the person who reconciles */
};

/* ---- files taken out of managed folders ----
 *
 * Nothing is left of them on the host, so they are on disk here until the change is over. */

#define ARCHIVE_MAX ((size_t)4 << 20)

static char *archive_path(const struct change_run *run, size_t step)
{
	return xasprintf("%s/removed/%s-%zu", run->core->paths.state, run->c.row.p.id, step + 1);
}

/* Take the archives over from what was read just now. */
static int keep_archives(struct change_run *run, struct target *targets, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < run->c.p.step_count; i++) {
		struct target *t = &run->bound[i];
		char *path, *dir;

		if (!t->archive || !targets[i].archive)
			continue;
		free(t->archive);
		t->archive = targets[i].archive;
		t->archive_len = targets[i].archive_len;
		targets[i].archive = NULL;
		path = archive_path(run, i);
		dir = path_dir(path);
		rc = dir_make(dir, 0700, e);
		if (rc == 0)
			rc = file_write(path, t->archive, t->archive_len, 0600, e);
		free(dir);
		free(path);
	}
	return rc;
}

/* After a restart. Without the archive, an undo fails and says so. */
static void load_archives(struct change_run *run)
{
	for (size_t i = 0; i < run->c.p.step_count; i++) {
		struct target *t = &run->bound[i];
		char *path = archive_path(run, i);
		struct buf b = {0};
		struct err e;

		if (t->archive && file_read(&b, path, ARCHIVE_MAX, &e) == 0) {
			free(t->archive);
			t->archive_len = b.len;
			t->archive = buf_take(&b);
		}
		buf_finish(&b);
		free(path);
	}
}

static void forget_archives(const struct change_run *run)
{
	for (size_t i = 0; run->bound && i < run->c.p.step_count; i++)
		if (run->bound[i].archive) {
			char *path = archive_path(run, i);

			unlink(path);
			free(path);
		}
}

/* True once nothing can be undone any more. */
static bool is_over(enum proposal_state s)
{
	return proposal_state_is_final(s) || s == PROPOSAL_UNCOMMITTED || s == PROPOSAL_OUTDATED;
}

static void end_run(struct change_run *run, const struct err *e)
{
	struct server_core *core = run->core;

	if (is_over(run->c.row.p.state))
		forget_archives(run);

	changes_of(core)->run = NULL;
	if (run->req && e)
		req_fail(run->req, e);
	else if (run->req)
		change_answer(run->req, &run->c.row);
	apply_free(run->apply);
	targets_free(run->bound, run->c.p.step_count);
	doc_free(run->outcome);
	change_finish(&run->c);
	free(run->why);
	free(run);
	strs_finish(&core->kept);
	core_release(core);
}

/* When a state cannot be stored, stop here: upkeep() finds the proposal and goes on from the last
 * stored state. */
static void abort_run(struct change_run *run, const struct err *e)
{
	log_line(run->core->log, LOG_LEVEL_ERROR, "%s: %s", run->c.row.p.id, e->msg);
	end_run(run, e);
}

/* Write state, note and outcome to disk. On failure end the run and return false. */
static bool set_state(struct change_run *run, enum proposal_state to, const char *note)
{
	struct store *store = run->core->store;
	struct proposal_row *row = &run->c.row;
	enum proposal_state from = row->p.state;
	struct buf json = {0};
	struct err e = {0};

	row->p.state = to;
	row->p.moved_ms = clock_wall(run->core->clock);
	free(row->p.note);
	row->p.note = xstrdup(note);
	json_write(&json, run->outcome);
	free(row->outcome);
	row->outcome = buf_take(&json);
	if (store_begin(store, &e) == 0) {
		if (store_put_proposal(store, row, &e) == 0 &&
			core_audit(run->core, proposal_state_name(to), row->p.id, NULL, &e) == 0 &&
			store_commit(store, &e) == 0)
			return true;
		store_rollback(store);
	}
	row->p.state = from;
	abort_run(run, &e);
	return false;
}

static int on_step(void *arg, const struct step_run *s)
{
	struct change_run *run = arg;
	struct err e = {0};
	struct doc *d = doc_new_map();

	doc_set_int(d, "index", s->index);
	doc_set_str(d, "phase", s->phase);
	doc_set_str(d, "host", s->host);
	doc_set_str(d, "title", s->title);
	doc_set_str(d, "state", s->state);
	if (!str_eq(s->state, "running")) {
		doc_set_int(d, "exit", s->exit_status);
		doc_set_int(d, "ms", s->ended_ms - s->started_ms);
		if (!str_empty(s->output))
			doc_set_str(d, "output", s->output);
		doc_push(run->steps, doc_copy(d));
	}
	if (run->req)
		req_progress(run->req, d);
	else
		doc_free(d);
	if (store_put_step_run(run->core->store, run->c.row.p.id, s, &e)) {
		log_line(run->core->log, LOG_LEVEL_ERROR, "%s: %s", run->c.row.p.id, e.msg);
		return -1;
	}
	return 0;
}

/* ---- commit ---- */

/* The request succeeds even if the commit fails: the state uncommitted says so. */
static void on_remote(void *arg)
{
	struct change_run *run = arg;
	struct err e = {0};

	if (change_record(run->core, &run->c, NULL, NULL, &e) && !change_is_unsigned(&run->c.row))
		log_line(run->core->log, LOG_LEVEL_WARN, "%s: %s", run->c.row.p.id, e.msg);
	end_run(run, NULL);
}

/* First see whether others have pushed. */
static void commit_and_end(struct change_run *run)
{
	remote_fetch(run->core, 0, on_remote, run);
}

static void on_cleaned(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;

	if (end != APPLY_DONE)
		log_line(run->core->log, LOG_LEVEL_WARN, "%s: cannot remove the kept copy: %s",
			run->c.row.p.id, why);
	commit_and_end(run);
}

/* ---- undo ---- */

static void on_undone(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	bool done = end == APPLY_DONE;
	enum proposal_state to = done ? run->undo_to : PROPOSAL_HELD;
	char *note;

	doc_set_str(run->outcome, "undo", done ? "done" : why);
	/* An outdated change is still `applying`, and reaches `held` by way of `failed` only. */
	if (to == PROPOSAL_HELD && run->c.row.p.state == PROPOSAL_APPLYING &&
		!set_state(run, PROPOSAL_FAILED, run->why))
		return;
	note = done ? xstrdup(run->why) : xasprintf("%s; undo failed: %s", run->why, why);
	if (set_state(run, to, note)) {
		if (to == PROPOSAL_ROLLED_BACK)
			commit_and_end(run);
		else /* a held change is recorded after a person has reconciled it */
			end_run(run, NULL);
	}
	free(note);
}

static void start_undo(struct change_run *run, const char *why, enum proposal_state to)
{
	free(run->why);
	run->why = xstrdup(why);
	run->undo_to = to;
	doc_set_str(run->outcome, "failed", why);
	if (to != PROPOSAL_OUTDATED && !set_state(run, PROPOSAL_FAILED, run->why))
		return;
	apply_undo(run->apply, on_undone);
}

/* ---- verify ---- */

/* Commands can act, and one of them may have run before the restart. */
static const struct verify *left_out(const struct change_run *run)
{
	for (size_t i = 0; run->resumed && i < run->c.p.verify_count; i++)
		if (run->c.p.verify[i].kind == VERIFY_COMMAND)
			return &run->c.p.verify[i];
	return NULL;
}

static void hold_unverified(struct change_run *run, const struct verify *v)
{
	char *command = strs_join(&v->argv, " ");
	char *why = xasprintf("the server stopped while verifying, and does not run `%s` on %s "
			      "again: check the host, then reconcile",
		command, v->host);

	if (set_state(run, PROPOSAL_FAILED, why) && set_state(run, PROPOSAL_HELD, why))
		end_run(run, NULL);
	free(why);
	free(command);
}

static void on_verified(void *arg, const char *failed, const struct doc *checks)
{
	struct change_run *run = arg;
	char *result = failed ? xasprintf("no: %s", failed)
			      : xasprintf("%zu of %zu", doc_len(checks), doc_len(checks));

	doc_set(run->outcome, "verify", doc_copy(checks));
	doc_set_str(run->outcome, "verified", result);
	free(result);
	if (failed) {
		start_undo(run, failed, PROPOSAL_ROLLED_BACK);
	} else if (left_out(run)) {
		hold_unverified(run, left_out(run));
	} else if (set_state(run, PROPOSAL_VERIFIED, NULL)) {
		apply_clean(run->apply, on_cleaned);
	}
}

static void start_verify(struct change_run *run)
{
	verify_start(&(struct verify_spec){.core = run->core,
		.plan = &run->c.p,
		.id = run->c.row.p.id,
		.checks_only = run->resumed,
		.on_step = on_step,
		.on_end = on_verified,
		.arg = run});
}

/* ---- apply ---- */

static void on_applied(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;

	switch (end) {
	case APPLY_DONE:
		if (set_state(run, PROPOSAL_APPLIED, NULL))
			start_verify(run);
		break;
	case APPLY_FAILED:
		start_undo(run, why, PROPOSAL_ROLLED_BACK);
		break;
	case APPLY_OUTDATED:
		start_undo(run, why, PROPOSAL_OUTDATED);
		break;
	case APPLY_INTERRUPTED:
		doc_set_str(run->outcome, "interrupted", why);
		if (set_state(run, PROPOSAL_INTERRUPTED, why))
			end_run(run, NULL);
		break;
	}
}

static void end_outdated(struct change_run *run, const struct err *why);

/* Once `applying` is on disk, no restart applies the change again. */
static void start_apply(struct change_run *run)
{
	char *frozen = change_frozen(run->core);
	struct err e = {0};

	if (frozen) {
		err_set(&e, ERR_REFUSED, "%s", frozen);
		free(frozen);
		end_outdated(run, &e);
		return;
	}
	if (set_state(run, PROPOSAL_APPLYING, NULL))
		apply_start(run->apply, on_applied);
}

/* ---- before the first command: is everything as it was approved? ---- */

static void end_outdated(struct change_run *run, const struct err *why)
{
	char *note = xasprintf("%s: review it again", why->msg);

	if (set_state(run, PROPOSAL_OUTDATED, note))
		end_run(run, why);
	free(note);
}

/* The warnings were part of the view. */
static void on_sudoers(void *arg, const struct strs *warnings, const struct err *e)
{
	(void)warnings;
	if (e)
		end_outdated(arg, e);
	else
		start_apply(arg);
}

static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct change_run *run = arg;
	size_t count = run->c.p.step_count; /* the run may be freed below */
	struct apply_env env = change_env(run->core, &run->c, run->bound);
	struct err e = {0};

	if (error)
		end_outdated(run, error);
	else if (binding_check(run->core, &run->c, targets, &e) || keep_archives(run, targets, &e))
		end_outdated(run, &e);
	/* Drop-ins that the plan does not touch may have changed since the review. */
	else if (!sudoers_try_start(&env, on_sudoers, run))
		start_apply(run);
	targets_free(targets, count);
}

/* ---- entry points ---- */

/* Name the copies that lie beside each target until the change is verified, so that no check
 * reports them as drift. */
static void list_kept_files(const struct change_run *run)
{
	for (size_t i = 0; i < run->c.p.step_count; i++)
		if (run->c.p.steps[i].kind == STEP_FILE) {
			const char *name = path_base(run->c.p.steps[i].path);

			strs_addf(&run->core->kept, ".%s.was", name);
			strs_addf(&run->core->kept, ".%s.opsdeck", name);
		}
}

static struct change_run *new_run(struct server_core *core, struct change *c, struct req *r)
{
	struct change_run *run = xcalloc(1, sizeof *run);

	*run = (struct change_run){.core = core, .c = *c, .req = r, .outcome = doc_new_map()};
	*c = (struct change){0};
	run->steps = doc_new_list();
	doc_set(run->outcome, "steps", run->steps);
	changes_of(core)->run = run;
	list_kept_files(run);
	core_hold(core);
	return run;
}

static int prepare_apply(struct change_run *run, int first_index, struct err *e)
{
	if (binding_targets(&run->bound, &run->c, e))
		return -1;
	load_archives(run);
	run->apply =
		apply_new(&(struct apply_spec){.env = change_env(run->core, &run->c, run->bound),
			.on_step = on_step,
			.arg = run,
			.first_index = first_index});
	return 0;
}

static void on_programs(void *arg, struct doc *programs, const struct err *error)
{
	struct change_run *run = arg;
	struct apply_env env = change_env(run->core, &run->c, NULL);

	run->c.programs = programs;
	if (error)
		end_outdated(run, error);
	else
		targets_read_start(&env, on_targets, run);
}

void change_run_start(struct server_core *core, struct change *c, struct req *r)
{
	struct change_run *run = new_run(core, c, r);
	struct apply_env env = change_env(core, &run->c, NULL);
	struct err e = {0};

	if (prepare_apply(run, 0, &e))
		end_outdated(run, &e);
	else
		programs_read_start(&env, on_programs, run);
}

void change_run_stop(struct server_core *core, const char *why)
{
	struct change_run *run = changes_of(core)->run;

	if (run && run->apply)
		apply_stop(run->apply, why);
}

void change_run_resume(struct server_core *core, struct change *c)
{
	struct change_run *run = new_run(core, c, NULL);
	struct err e = {0};

	run->resumed = true;
	doc_free(run->outcome);
	run->outcome = change_json(run->c.row.outcome);
	run->steps = doc_new_list();
	doc_set(run->outcome, "steps_resumed", run->steps);
	if (prepare_apply(run, RESUMED_INDEX, &e)) {
		abort_run(run, &e);
	} else if (run->c.row.p.state == PROPOSAL_VERIFIED) {
		apply_clean(run->apply, on_cleaned);
	} else {
		apply_assume_done(run->apply);
		start_verify(run);
	}
}

static void on_reconciled(void *arg, enum apply_end end, const char *why)
{
	struct change_run *run = arg;
	struct err e = {0};

	doc_set_str(run->outcome, "reconciled", run->why);
	if (run->c.row.p.state == PROPOSAL_INTERRUPTED && !set_state(run, PROPOSAL_HELD, run->why))
		return;
	if (end != APPLY_DONE && run->undo_to == PROPOSAL_ROLLED_BACK) {
		err_set(&e, ERR_FAIL, "%s", why);
		abort_run(run, &e);
	} else if (set_state(run, PROPOSAL_REJECTED, run->why)) {
		commit_and_end(run);
	}
}

void change_run_reconcile(
	struct server_core *core, struct change *c, bool undo, const char *reason, struct req *r)
{
	struct change_run *run = new_run(core, c, r);
	struct err e = {0};

	run->why = xstrdup(reason);
	run->undo_to = undo ? PROPOSAL_ROLLED_BACK : PROPOSAL_REJECTED;
	if (prepare_apply(run, RESUMED_INDEX, &e))
		abort_run(run, &e);
	else
		apply_reconcile(run->apply, undo, on_reconciled);
}

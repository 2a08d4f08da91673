#include "config.h"

#include "server/change/approval/review.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "server/state/audit.h"
#include "config/roles.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/event/aside.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/change/approval/rehearsals.h"
#include "server/change/approval/rejections.h"
#include "server/change/approval/unprobed.h"
#include "server/change/approval/untestable.h"
#include "server/change/inspect/question.h"
#include "server/change/state/offer_record.h"
#include "server/change/state/old_values.h"
#include "server/change/state/program_hashes.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/snapshot.h"
#include "server/repo/exposed.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "config/proposal/review.h"
#include "config/references.h"
#include "io/git/repo.h"
#include "store/read.h"

/* ---- the review ---- */

/* Judge a change for now or, if the policy allows it only then, for the next maintenance window. */
static int judge_for_review(struct verdict *out, struct review *risks, struct server_core *core,
	const struct change *c, struct err *e)
{
	CLEANUP(verdict_finish) struct verdict later = {0};

	if (change_verdict(out, core, c, e))
		return -1;
	if (out->action != ACTION_FORBID)
		return 0;
	if (change_verdict_at(&later, core, c, change_next_window(core).start_ms, e))
		return -1;
	if (later.action == ACTION_FORBID)
		return 0;
	review_add_risk(risks, FINDING_WARN,
		"it can be approved only for the maintenance window (%s)", out->rule);
	verdict_finish(out);
	*out = later;
	later = (struct verdict){0};
	return 0;
}

/* For each step, append the current text of the ops repo file that the step writes, or "". */
static int read_references(
	struct strs *out, struct server_core *core, const struct proposal *p, struct err *e)
{
	for (size_t i = 0; i < p->step_count; i++) {
		struct buf text = {0};

		if (step_is(&p->steps[i], TYPE_REFERENCE) &&
			repo_read(core->repo, core->accepted, p->steps[i].object,
				PROPOSAL_CONTENT_MAX, &text, e) &&
			e->code != ERR_MISSING) {
			buf_finish(&text);
			return -1;
		}
		strs_take(out, buf_take(&text));
	}
	return 0;
}

/* Refuse a restore whose reference changed after it was proposed: the newer text would be lost. */
static int check_restores(struct server_core *core, const struct proposal *p, struct err *e)
{
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++) {
		const struct reference_file *f =
			s->from_reference
				? refs_find(core->refs, s->from_reference + strlen("refs/"))
				: NULL;
		CLEANUP(buf_finish) struct buf now = {0}, then = {0};

		if (f) {
			exposed_hide(&now, core, s->from_reference, f->data, f->len);
			exposed_hide(&then, core, s->from_reference, s->content, s->content_len);
		}
		if (s->from_reference && !(f && now.len == then.len &&
						 !memcmp(buf_str(&now), buf_str(&then), now.len)))
			return err_set(e, ERR_CONFLICT,
				"%.300s has changed since this was proposed: propose it again",
				s->from_reference);
	}
	return 0;
}

static int check_lines(const struct proposal *p, const struct target *targets,
	const struct strs *references, struct err *e)
{
	size_t old = 0;

	for (size_t i = 0; i < p->step_count; i++)
		old += proposal_count_lines(targets[i].content, targets[i].content_len) +
		       proposal_count_lines(references->v[i], strlen(references->v[i]));
	return proposal_check_lines(p, old, e);
}

/* Replace *column with the JSON text of `d`, and free `d`. */
static void set_json(char **column, struct doc *d)
{
	free(*column);
	*column = json_text(d);
	doc_free(d);
}

struct doc *change_verdict_doc(const struct verdict *v)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "action", action_name(v->action));
	doc_set_str(d, "rule", v->rule);
	doc_set_str(d, "reason", v->reason);
	doc_set_str(d, "confirm", v->confirm);
	doc_set_bool(d, "outside", v->outside);
	if (v->is_final)
		doc_set_bool(d, "final", true);
	return d;
}

/* The policy's verdict, and the other findings that a review adds to the plan and its targets. */
struct review_parts {
	struct verdict verdict;
	struct strs references, notes, rejections;
	struct review risks, details;
	struct topic topic;
	const struct snapshot *snap;
};

static void parts_finish(struct review_parts *in)
{
	verdict_finish(&in->verdict);
	strs_finish(&in->references);
	strs_finish(&in->notes);
	strs_finish(&in->rejections);
	review_finish(&in->risks);
	review_finish(&in->details);
	topic_finish(&in->topic);
	*in = (struct review_parts){};
}

/* Read from the store and git what a review shows, and the state that an approval depends on. */
static int gather_parts(struct review_parts *in, struct server_core *core, struct change *c,
	const struct target *targets, struct err *e)
{
	CLEANUP_FREE char *failure = NULL;

	binding_finish(&c->row.binding);
	if (check_restores(core, &c->p, e) || targets_check_needs(&c->p, targets, e) ||
		read_references(&in->references, core, &c->p, e) ||
		check_lines(&c->p, targets, &in->references, e) ||
		rejections_topic(&in->topic, core, &c->p, e) ||
		rejections_for_review(&in->notes, &in->rejections, core, &c->p, &in->topic, e) ||
		binding_make(&c->row.binding, core, c, targets, e) ||
		judge_for_review(&in->verdict, &in->risks, core, c, e))
		return -1;
	/* This replaces the server's snapshot, so it must come before that is borrowed. */
	failure = change_find_failed_version(core, &c->row.binding, false);
	if (!(in->snap = core_snapshot(core, e)))
		return -1;
	change_risks(&in->risks, core, in->snap, &c->p, targets);
	unprobed_find(&in->risks, core, c, targets);
	untestable_find(&in->risks, c, core, in->snap);
	rehearsals_describe(&in->risks, core, c);
	if (failure)
		review_add_risk(&in->risks, FINDING_CRIT, "%s", failure);
	offer_record_describe(&in->details, core, &c->row.p);
	return 0;
}

/* Append the review's hash with its NUL, and the review as JSON. */
static void write_review(struct buf *out, const struct review_parts *in,
	const struct server_core *core, const struct change *c, const struct target *targets)
{
	CLEANUP(strs_finish) struct strs warnings = {0};
	CLEANUP(review_finish) struct review review = {0};
	CLEANUP(doc_freep) struct doc *lines = NULL;
	const struct redact redact = core_redact(core);
	char hash[SHA256_HEX];

	drift_warn(&warnings, core, &c->p, targets);
	decide_review(&review, &(struct decide_review){.p = &c->p,
				       .redact = &redact,
				       .plan = c->row.p.plan,
				       .proposer = c->row.p.proposer,
				       .created_ms = c->row.p.created_ms,
				       .expires_ms = c->row.p.expires_ms,
				       .verdict = &in->verdict,
				       .targets = targets,
				       .programs = c->programs,
				       .references = &in->references,
				       .fleet = core->estate->fleet,
				       .catalogue = core->estate->catalogue,
				       .waves = &c->row.binding.waves,
				       .risks = &in->risks,
				       .details = &in->details,
				       .snap = in->snap,
				       .fixes = &in->topic.findings,
				       .notes = &in->notes,
				       .refs = core->refs,
				       .rejections = &in->rejections,
				       .warnings = &warnings});
	review_hash(hash, &review);
	lines = review_to_doc(&review);
	buf_add(out, hash, sizeof hash);
	json_write(out, lines);
}

/* Return the size of the old and new texts. */
static size_t text_bytes(
	struct server_core *core, const struct proposal *p, const struct target *targets)
{
	CLEANUP(strs_finish) struct strs references = {0};
	size_t bytes = proposal_text_bytes(p);
	struct err later;

	if (read_references(&references, core, p, &later))
		return 0;
	for (size_t i = 0; i < p->step_count; i++)
		bytes += targets[i].content_len + strlen(references.v[i]);
	return bytes;
}

/* ---- a review: read the hosts, then make the review ---- */

/* A review in progress. Reviews never mark the server as busy, which a proposer could abuse. */
struct review_run {
	struct server_core *core;
	const struct estate *estate; /* the configuration when the review started */
	struct change c;
	struct target *targets;
	struct review_parts parts;
	reviewed_fn *fn;
	void *arg;
	int64_t began_ms, read_ms; /* monotonic times before and after the hosts were read, or 0 */
	bool by_operator;
	bool is_overtaken; /* true if reload_row has found another review */
	bool trial;	   /* true if the change is not in the store */
	struct err early;  /* an error while starting, which the event loop reports later */
};

/*
 * Reload the proposal, which other requests may have changed while the hosts were read. Return
 * false if this is an automatic review and another review has finished first.
 */
static bool reload_row(struct review_run *v)
{
	struct proposal_row *row = &v->c.row, now = {0};
	struct err e = {0};

	if (store_get_proposal(v->core->store, row->p.id, &now, &e))
		return true; /* the later write to the store will report the error */
	if (!v->fn && (now.review || !str_eq(now.p.note, row->p.note))) {
		proposal_row_finish(&now);
		return false;
	}
	proposal_row_finish(row);
	*row = now;
	return true;
}

/* Store the error as the proposal's note, and drop the earlier review, which must not be approved
 * any more. */
static void store_error(struct review_run *v, const struct err *e)
{
	struct proposal_row *row = &v->c.row;
	struct err failed = {0};

	if ((row->p.state != PROPOSAL_PROPOSED && row->p.state != PROPOSAL_OUTDATED) ||
		(!row->shown && str_eq(row->p.note, e->msg)))
		return;
	str_set(&row->p.note, e->msg);
	str_set(&row->shown, NULL);
	if (store_put_proposal(v->core->store, row, &failed))
		log_line(v->core->log, LOG_LEVEL_WARN, "%s: %s", row->p.id, failed.msg);
}

/* Audit a refusal during an automatic review, where there is no client request to be audited. */
static void audit_refusal(const struct review_run *v, const struct err *why)
{
	const struct proposal_row *row = &v->c.row;
	struct req proposer = {.uid = row->proposer_uid, .role = ROLE_AGENT};
	struct err e = {0};
	CLEANUP_FREE char *login = NULL;

	if (v->by_operator || (why->code != ERR_REFUSED && why->code != ERR_CONFLICT))
		return;
	proposer.user = login = user_name((uid_t)proposer.uid);
	if (audit_append(v->core, &proposer, "propose", row->p.id, false, audit_why(why->msg), &e))
		log_line(v->core->log, LOG_LEVEL_WARN, "%s: %s", row->p.id, e.msg);
}

/* Charge the proposer for a review. In a trial, the open request pays for the time of the hosts. */
static void charge_review(const struct review_run *v)
{
	const struct req proposer = {
		.core = v->core, .uid = v->c.row.proposer_uid, .role = ROLE_AGENT};
	int64_t now = clock_mono(v->core->clock);

	if (!v->by_operator)
		req_charge(v->trial ? v->arg : &proposer, v->read_ms ? now - v->read_ms : 0,
			v->trial ? 0 : now - v->began_ms);
}

static void end_review(struct review_run *v, const struct err *e)
{
	if (e && v->c.row.p.id && !v->trial) {
		audit_refusal(v, e);
		if (reload_row(v))
			store_error(v, e);
	}
	charge_review(v);
	if (v->fn)
		v->fn(v->arg, e ? NULL : &v->c, e);
	core_return(v->core);
	targets_free(v->targets, v->c.p.step_count);
	change_finish(&v->c);
	free(v);
}

/* A small plan can have a large review, so automatic reviews count against the agent's quota. */
static int check_review_size(const struct review_run *v, struct err *e)
{
	if (v->by_operator || v->fn)
		return 0;
	return change_check_room(v->core, v->c.row.proposer_uid, true, strlen(v->c.row.review), e);
}

static void read_hosts(struct review_run *v);

/* If another commit was accepted while the hosts were read, restart the review and return true. */
static bool restart_if_reloaded(struct review_run *v)
{
	if (v->estate == v->core->estate)
		return false;
	targets_free(v->targets, v->c.p.step_count);
	v->targets = NULL;
	read_hosts(v);
	return true;
}

/* Reload the proposal, but keep the state that this review has found. */
static int refresh_row(struct review_run *v, struct err *e)
{
	struct binding binding = v->c.row.binding;

	if (v->estate != v->core->estate)
		return err_set(e, ERR_CONFLICT, "another commit was accepted");
	v->c.row.binding = (struct binding){};
	v->is_overtaken = !v->trial && !reload_row(v);
	binding_finish(&v->c.row.binding);
	v->c.row.binding = binding;
	return v->is_overtaken ? err_set(e, ERR_CONFLICT, "another review was made") : 0;
}

static int prepare_text(void *arg, struct err *e)
{
	struct review_run *v = arg;

	return refresh_row(v, e) ? -1 : gather_parts(&v->parts, v->core, &v->c, v->targets, e);
}

static int make_text(void *arg, struct buf *out, struct err *)
{
	const struct review_run *v = arg;

	write_review(out, &v->parts, v->core, &v->c, v->targets);
	return 0;
}

static int store_review(struct review_run *v, struct buf *text, struct err *e)
{
	struct proposal_row *row = &v->c.row;

	if (refresh_row(v, e))
		return -1;
	str_set(&row->shown, text->data);
	buf_consume(text, SHA256_HEX);
	free(row->review);
	row->review = buf_take(text);
	set_json(&row->verdict, change_verdict_doc(&v->parts.verdict));
	if (check_review_size(v, e))
		return -1;
	row->p.state = PROPOSAL_PROPOSED;
	row->p.blocked = false;
	change_note_approvals(&v->c);
	return v->trial ? 0 : store_put_proposal(v->core->store, row, e);
}

static void on_text(void *arg, struct buf *text, const struct err *error)
{
	struct review_run *v = arg;
	struct err e = {0};

	if (!error && store_review(v, text, &e))
		error = &e;
	parts_finish(&v->parts);
	if (!restart_if_reloaded(v))
		end_review(v, v->is_overtaken ? NULL : error);
}

static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct review_run *v = arg;

	v->targets = targets;
	if (restart_if_reloaded(v))
		return;
	v->read_ms = clock_mono(v->core->clock);
	if (error)
		end_review(v, error);
	else
		aside_run(v->core->aside,
			&(struct aside_task){.bytes = text_bytes(v->core, &v->c.p, targets),
				.prepare = prepare_text,
				.work = make_text,
				.done = on_text,
				.arg = v});
}

static void on_programs(void *arg, struct doc *programs, const struct err *e)
{
	struct review_run *v = arg;
	struct apply_env env = change_env(v->core, &v->c);

	env.for_operator = v->by_operator;
	doc_free(v->c.programs);
	v->c.programs = programs;
	if (restart_if_reloaded(v))
		return;
	if (e)
		end_review(v, e);
	else
		targets_read_start(&env, on_targets, v);
}

static int check_waiting(struct server_core *core, const struct snap_proposal *p, struct err *e)
{
	if (p->state != PROPOSAL_PROPOSED && p->state != PROPOSAL_OUTDATED)
		return err_set(e, ERR_CONFLICT, "%s is %s", p->id, proposal_status(p));
	return change_not_expired(core, p, e);
}

static void fail_early(void *arg)
{
	struct review_run *v = arg;

	end_review(v, &v->early);
}

static void read_hosts(struct review_run *v)
{
	struct server_core *core = v->core;
	struct apply_env env;

	v->estate = core->estate;
	if (proposal_check(&v->c.p, core->estate->fleet, core->estate->catalogue, &v->early)) {
		loop_timer_add(core->loop, 0, fail_early, v);
		return;
	}
	env = change_env(core, &v->c);
	programs_read_start(&env, on_programs, v);
}

void change_review_start(
	struct server_core *core, const char *id, bool by_operator, reviewed_fn *fn, void *arg)
{
	struct review_run *v = xcalloc(1, sizeof *v);
	struct err *e = &v->early;

	*v = (struct review_run){.core = core, .by_operator = by_operator, .fn = fn, .arg = arg};
	v->began_ms = clock_mono(core->clock);
	core_borrow(core);
	if (core_check_fleet(core, e) == 0 && old_values_replace_plan(core, id, e) == 0 &&
		change_load(core, id, &v->c, e) == 0 && check_waiting(core, &v->c.row.p, e) == 0) {
		read_hosts(v);
		return;
	}
	loop_timer_add(core->loop, 0, fail_early, v);
}

static void on_reviewed(void *arg, struct change *c, const struct err *e)
{
	CLEANUP(strs_finish) struct strs projects = {};
	struct req *r = arg;
	struct doc *result;

	if (e) {
		req_fail(r, e);
		return;
	}
	result = doc_new_map();
	doc_set_str(result, "id", c->row.p.id);
	doc_set_str(result, "title", c->row.p.title);
	doc_set_str(result, "state", proposal_state_name(c->row.p.state));
	doc_set_str(result, "status", proposal_status(&c->row.p));
	doc_set_str(result, "plan", c->row.p.plan);
	doc_set_str(result, "review_hash", c->row.shown);
	if (!doc_get_bool(r->args, "brief", false))
		doc_set(result, "review", doc_new_json(c->row.review));
	doc_set(result, "verdict", change_json(c->row.verdict));
	doc_set_str(result, "reason", c->row.reason);
	doc_set_str(result, "runbook", c->row.p.runbook);
	doc_set_strs(result, "hosts", &c->row.p.hosts);
	doc_set_int(result, "expires_ms", c->row.p.expires_ms);
	proposal_list_projects(&projects, &c->p);
	if (projects.n)
		doc_set_strs(result, "projects", &projects);
	if (binding_offers_rollback(r->core, c))
		doc_set_bool(result, "may_convert", true);
	change_offer_window(result, r->core, c);
	req_answer(r, result);
}

void change_try(struct change *c, struct req *r)
{
	struct review_run *v = xcalloc(1, sizeof *v);

	*v = (struct review_run){.core = r->core,
		.c = *c,
		.by_operator = r->role == ROLE_OPERATOR,
		.trial = true,
		.fn = on_reviewed,
		.arg = r};
	*c = (struct change){0};
	core_borrow(r->core);
	read_hosts(v);
}

/* Review a proposal, reading the hosts again. Request: {id}. Response: the review and its hash. */
int handle_review(struct req *r, struct err *e)
{
	const char *id = req_str(r, "id", e);

	if (!id || store_set_announced(r->core->store, id, e))
		return -1;
	if (question_is_named(r))
		return question_review(r, e);
	change_review_start(r->core, id, r->role == ROLE_OPERATOR, on_reviewed, r);
	return 0;
}

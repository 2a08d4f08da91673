#include "config.h"

#include "server/change/auto/rest_of_update.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/fields.h"
#include "base/log.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "server/change/approval/review.h"
#include "server/change/queue/queue.h"
#include "server/change/run/commit.h"
#include "server/repo/accepted.h"
#include "server/state/snapshot.h"

struct attempt {
	struct server_core *core;
	char *id;
	struct proposal_row whole; /* kept here, since the store drops old withdrawn reviews */
};

CORE_PART(last_pass_ms, int64_t, NULL)

static int refuse(struct err *e, const char *why)
{
	return err_set(e, ERR_REFUSED, "%s", why);
}

/* Read the host's latest update of packages on which a person has decided. The caller finishes
 * *out, which stays empty if there is none. */
static int read_last_decided(struct proposal_row *out, struct server_core *core,
	const struct snap_proposal *rest, struct err *e)
{
	const struct snapshot *snap = core_snapshot(core, e);

	for (size_t i = 0; snap && i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};

		if (!str_eq(p->proposer, PROPOSER_UPDATES) || !strs_equal(&p->hosts, &rest->hosts))
			continue;
		if (store_get_proposal(core->store, p->id, &row, e))
			return -1;
		if (!row.decision.by || (out->p.id && p->created_ms < out->p.created_ms) ||
			(row.binding.target_count &&
				!target_has(row.binding.targets, "simulation")))
			continue;
		proposal_row_finish(out);
		*out = row;
		row = (struct proposal_row){0};
	}
	return snap ? 0 : -1;
}

/* Read the update whose approval may cover `rest`, or fail. The caller always finishes *whole. */
static int read_whole(struct proposal_row *whole, struct server_core *core,
	const struct snap_proposal *rest, struct err *e)
{
	const struct decision *d = &whole->decision;
	int64_t now = clock_wall(core->clock);
	CLEANUP_FREE char *failure = NULL;

	if (read_last_decided(whole, core, rest, e))
		return -1;
	if (whole->p.state != PROPOSAL_ROLLED_BACK && whole->p.state != PROPOSAL_WITHDRAWN)
		return refuse(e, "no update of the host has been stopped");
	if (d->rejected || d->cancelled || d->waits || d->first)
		return refuse(e, "the approval was taken back, or needs two persons");
	if (!d->from_ms || now < d->from_ms || now >= d->until_ms)
		return refuse(e, "the approval is not for the present maintenance window");
	/* A later review replaces the stored versions with some that nobody has approved. */
	if (!str_eq(d->shown, whole->shown))
		return refuse(e, "the update was reviewed again after its approval");
	failure = change_find_failed_version(core, &whole->binding, true);
	return failure ? 0 : refuse(e, "none of the approved versions has failed");
}

/* An operator who cancels anything in the window is present, and may have wanted to stop this. */
static int check_not_cancelled(struct server_core *core, const struct decision *d, struct err *e)
{
	CLEANUP_FREE char *text = store_get(core->store, CANCELLED_KEY);
	long long at_ms = text ? strtoll(text, NULL, 10) : 0;

	if (at_ms >= d->from_ms && at_ms >= d->at_ms)
		return refuse(e, "an operator has cancelled a change in this window");
	return 0;
}

static int check_policy(
	struct server_core *core, const struct change *c, const struct decision *d, struct err *e)
{
	CLEANUP(verdict_finish) struct verdict v = {0};

	if (accepted_is_tip(core, e) || change_verdict(&v, core, c, e) ||
		decide_confirm(&v, v.confirm, e))
		return -1;
	if (v.action > d->action)
		return refuse(e, "the policy asks for a stricter approval");
	return v.outside ? refuse(e, "it needs a permit") : 0;
}

static void copy_approval(struct change *c, const struct proposal_row *whole)
{
	CLEANUP(doc_freep) struct doc *approval = fields_to_doc(decision_fields, &whole->decision);
	struct decision *d = &c->row.decision;

	decision_finish(d);
	*d = (struct decision){0};
	fields_from_doc(decision_fields, d, approval);
	if (!d->part_of)
		d->part_of = xstrdup(whole->p.id);
	free(d->nonce);
	d->nonce = change_new_nonce();
	str_set(&d->permits, NULL);
	str_set(&d->plan, c->row.p.plan);
	str_set(&d->shown, c->row.shown);
	/* The operator has not seen the failures since their review, so these still count. */
	strs_finish(&c->row.binding.failed);
	strs_copy(&c->row.binding.failed, &whole->binding.failed);
}

/* The briefing must no longer say that the host's update did not run. */
static int note_replacement(
	struct server_core *core, const char *old, const char *id, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};

	if (store_get_proposal(core->store, old, &row, e))
		return -1;
	if (row.p.state != PROPOSAL_WITHDRAWN)
		return 0;
	free(row.p.note);
	row.p.note = xasprintf("%s replaces it, without the versions that have failed", id);
	return store_put_proposal(core->store, &row, e);
}

static int approve_rest(
	struct server_core *core, struct change *c, const struct proposal_row *whole, struct err *e)
{
	if (c->p.step_count != 1 || !step_is(c->p.steps, TYPE_PACKAGE))
		return refuse(e, "it does more than update packages");
	if (whole->decision.rolls_back)
		binding_allow_rollback(&c->row.binding);
	if (binding_check_part(&whole->binding, &c->row.binding, e) ||
		check_not_cancelled(core, &whole->decision, e) ||
		check_policy(core, c, &whole->decision, e))
		return -1;
	copy_approval(c, whole);
	return change_preflight(core, c, e) ? -1 : change_store_approval(core, c, NULL, e);
}

static void on_reviewed(void *arg, struct change *reviewed, const struct err *error)
{
	CLEANUP_FREE struct attempt *t = arg;
	struct server_core *core = t->core;
	CLEANUP(change_finish) struct change c = {0};
	struct err e = error ? *error : (struct err){0};

	changes_of(core)->attempting--;
	if (!reviewed || change_load(core, t->id, &c, &e) ||
		approve_rest(core, &c, &t->whole, &e)) {
		log_line(core->log, LOG_LEVEL_INFO, "%s needs an approval of its own: %s", t->id,
			e.msg);
	} else {
		queue_add(core, &c, NULL);
		if (note_replacement(core, t->whole.p.id, t->id, &e))
			log_line(core->log, LOG_LEVEL_WARN, "%s: %s", t->whole.p.id, e.msg);
	}
	proposal_row_finish(&t->whole);
	free(t->id);
	core_release(core);
}

static void try_proposal(struct server_core *core, const char *id)
{
	CLEANUP(proposal_row_finish) struct proposal_row rest = {0}, whole = {0};
	struct attempt *t;
	struct err why;

	if (store_get_proposal(core->store, id, &rest, &why) ||
		read_whole(&whole, core, &rest.p, &why))
		return;
	t = xcalloc(1, sizeof *t);
	*t = (struct attempt){core, xstrdup(id), whole};
	whole = (struct proposal_row){0};
	changes_of(core)->attempting++;
	core_hold(core);
	change_review_start(core, id, true, on_reviewed, t);
}

void rest_of_update_after_sweep(struct server_core *core)
{
	const struct snapshot *snap = core_snapshot(core, NULL);
	CLEANUP(strs_finish) struct strs ids = {0};

	for (size_t i = 0; snap && i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];

		if (str_eq(p->proposer, PROPOSER_UPDATES) && p->state == PROPOSAL_PROPOSED &&
			p->created_ms > *last_pass_ms(core))
			strs_add(&ids, p->id);
	}
	*last_pass_ms(core) = clock_wall(core->clock);
	for (size_t i = 0; i < ids.n; i++)
		try_proposal(core, ids.v[i]);
}

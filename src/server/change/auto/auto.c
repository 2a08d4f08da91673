/* After a sweep, propose and approve the repairs and updates that auto rules cover. */
#include "config.h"

#include "server/change/auto/auto.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "config/gate/gate.h"
#include "server/change/approval/review.h"
#include "server/change/auto_rule/auto_rule.h"
#include "server/change/propose/offers.h"
#include "server/change/propose/propose.h"
#include "server/change/queue/queue.h"
#include "server/change/run/run.h"
#include "base/codec/doc.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "server/repo/accepted.h"
#include "server/repo/remote.h"

#define PLANS_MAX 50 /* maximum plans per auto rule and sweep; planning blocks the server */
#define RETRY_MS (AUTO_DAY_MS / 2) /* a rule tries to update a host once in a night */

static const char holds_secret[] = "the file now holds a secret, which only a person may take out";

/* One auto rule on one host. */
struct auto_job {
	struct autonomy *a;
	struct auto_rule *k;
	const struct host *h;
};

static int refuse(struct err *e, const char *why)
{
	return err_set(e, ERR_REFUSED, "%s", why);
}

/* ---- preconditions: each of these fails with the reason for not acting ---- */

static const struct auto_case *last_case(const struct auto_job *j)
{
	for (size_t i = j->a->history.case_count; i--;) {
		const struct auto_case *c = &j->a->history.cases[i];

		if (str_eq(c->host, j->h->name) && str_eq(c->object, j->k->object))
			return c;
	}
	return NULL;
}

static bool has_silence(struct server_core *core, const struct finding *f)
{
	struct silence *list;
	struct err e;
	size_t n;

	if (finding_is_silenced(f) ||
		reader_silences(core->reader, f->host, f->check, &list, &n, &e))
		return true;
	silences_free(list, n);
	return n > 0;
}

static int check_finding(const struct auto_job *j, struct err *e)
{
	const struct finding *f = auto_finding(j->a, j->h, j->k->object);
	const char *unfit;

	if (!f)
		return refuse(e, "no check could verify an automatic fix");
	if (f->state == FINDING_OK)
		return refuse(e, "no finding is open");
	if (has_silence(j->a->core, f))
		return refuse(e, "the finding has a silence or an exception");
	switch (auto_fault(j->a->core, j->h, j->k->object)) {
	case FAULT_NONE:
		return refuse(e, "the finding is about another file or unit");
	case FAULT_AMONG_OTHERS:
		return refuse(
			e, "the check reports other problems too, so it could not verify the fix");
	case FAULT_WITH_SECRET:
		return refuse(e, holds_secret);
	case FAULT_ALONE:
		break;
	}
	unfit = auto_unfit(j->a->core, j->h, j->k->object);
	return unfit ? refuse(e, unfit) : 0;
}

/* Propose a fix for each fault only once, unless that proposal expires. */
static int check_history(const struct auto_job *j, struct err *e)
{
	const struct finding *f = auto_finding(j->a, j->h, j->k->object);
	const struct auto_case *c = last_case(j);

	if (!c || c->state == PROPOSAL_EXPIRED)
		return 0;
	if (!proposal_state_is_final(c->state))
		return err_set(
			e, ERR_REFUSED, "%s is %s", c->proposal, proposal_state_text(c->state));
	if (c->moved_ms > j->a->snap->sweep.started_ms ||
		((c->type == CASE_REJECTED || c->type == CASE_CORRECTED) &&
			c->at_ms >= f->since_ms))
		return err_set(e, ERR_REFUSED, "proposal %s has already dealt with this finding",
			c->proposal);
	return 0;
}

/* A repair starts at once, and runs alone. */
static int check_idle(const struct autonomy *a, struct err *e)
{
	if (changes_of(a->core)->runs || a->core->stopping)
		return refuse(e, "another change is being applied, or the server is stopping");
	for (size_t i = 0; i < a->snap->proposal_count; i++) {
		const struct snap_proposal *p = &a->snap->proposals[i];

		if (p->unrecorded || p->state == PROPOSAL_HELD || p->state == PROPOSAL_INTERRUPTED)
			return err_set(e, ERR_REFUSED, "an operator must finish %s first", p->id);
	}
	return 0;
}

static bool is_window_open(const struct server_core *core)
{
	int64_t start_ms = change_next_window(core).start_ms;

	return start_ms <= clock_wall(core->clock);
}

static int check_server(const struct auto_job *j, struct err *e)
{
	CLEANUP_FREE char *outage = auto_outage(j->a);

	if (outage && !auto_stopped(j->k)) /* a stopped rule only proposes its repair */
		return refuse(e, outage);
	if (!auto_is_update(j->k->object) && check_idle(j->a, e))
		return -1;
	return accepted_is_tip(j->a->core, e);
}

static const char *proposer_of(const struct auto_rule *k)
{
	return auto_is_update(k->object) ? PROPOSER_AUTO_UPDATES : PROPOSER_POLICY;
}

/* An auto rule replaces one person's approval. All other rules and limits still apply. */
static int check_policy(const struct auto_job *j, const struct proposal *p, struct err *e)
{
	struct server_core *core = j->a->core;
	CLEANUP(verdict_finish) struct verdict v = {0};
	CLEANUP_FREE char *proposer = xstrdup(proposer_of(j->k));
	int64_t at_ms = auto_is_update(j->k->object) ? change_next_window(core).start_ms : 0;

	if (change_verdict_at(
		    &v, core, &(struct change){.p = *p, .row.p.proposer = proposer}, at_ms, e))
		return -1;
	if (v.action > ACTION_TYPED)
		return err_set(e, ERR_REFUSED, "%s, by %s%s%s", action_name(v.action), v.rule,
			v.reason ? ": " : "", v.reason ? v.reason : "");
	if (v.auto_rule != (size_t)(j->k->in_policy - core->estate->policy->rules) + 1)
		return refuse(e, "an earlier rule of policy.yml takes precedence, or the time is "
				 "outside the auto rule's hours");
	if (v.outside && at_ms)
		return refuse(e, "the update is outside the boundary: add the rule again, which "
				 "also proposes the line");
	if (v.outside)
		return err_set(
			e, ERR_REFUSED, "the automatic fix is outside the boundary: %s", v.outside);
	return 0;
}

/* ---- making the proposal ---- */

/* Set d[list_key] to [{KEY: VALUE, host: HOST}], and return the inner map. */
static struct doc *set_entry(
	struct doc *d, const char *list_key, const char *key, const char *value, const char *host)
{
	struct doc *list = doc_new_list(), *entry = doc_new_map();

	doc_set_str(entry, key, value);
	doc_set_str(entry, "host", host);
	doc_push(list, entry);
	doc_set(d, list_key, list);
	return entry;
}

/* Build an auto rule's proposal to restore or restart. The caller always finishes *p. */
static int make_proposal(struct proposal *p, const struct auto_job *j, struct err *e)
{
	const char *object = j->k->object, *host = j->h->name;
	const struct check *c = auto_check(j->a->core, j->h, object);
	bool file = *object == '/';
	CLEANUP_FREE char *title =
		xasprintf("%s %.100s on %s", file ? "Restore" : "Restart", path_base(object), host);
	CLEANUP_FREE char *why = xasprintf("The check %s found that %s %s.", c->name, object,
		file ? "differs from its reference" : "does not run");
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	CLEANUP(strmap_finish) struct strmap left_out = {};
	int rc;

	doc_set_str(d, "title", title);
	doc_set_str(d, "reason", why);
	doc_set_str(d, "runbook", c->runbook);
	doc_set_str(d, "expires", "24h");
	if (file) {
		doc_set_str(d, "restore", c->name);
		doc_set_str(d, "host", host);
		rc = change_restore(p, &left_out, j->a->core, d, "the proposal", e);
	} else {
		doc_set_str(set_entry(d, "steps", "unit", object, host), "do", "restart");
		set_entry(d, "verify", "check", c->name, host);
		rc = proposal_from_doc(p, d, "the proposal", j->a->core->estate->catalogue, e);
	}
	if (rc == 0 && (p->step_count != 1 || left_out.keys.n || step_is(p->steps, TYPE_PATH) ||
			       step_removes(p->steps)))
		rc = refuse(e, "the fix needs more than restoring one file from its reference");
	return rc || check_policy(j, p, e) || change_check_own(j->a->core, p, PROPOSER_SERVER, e)
		       ? -1
		       : 0;
}

static int check_last_attempt(const struct auto_job *j, struct err *e)
{
	const struct auto_case *c = last_case(j);
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};

	if (!c || (proposal_state_is_final(c->state) && j->a->now_ms - c->at_ms >= RETRY_MS))
		return 0;
	if (store_get_proposal(j->a->core->store, c->proposal, &row, e))
		return -1;
	return err_set(e, ERR_REFUSED,
		"a host is tried once in 12 hours, and the last attempt, %s, is %s%s%s",
		c->proposal, proposal_status(&row.p), row.p.note ? ": " : "",
		row.p.note ? row.p.note : "");
}

/* Build the proposal for the waiting updates that the rule covers. The caller finishes *p. */
static int make_update(struct proposal *p, const struct auto_job *j, struct err *e)
{
	struct server_core *core = j->a->core;
	const struct finding *f = auto_finding(j->a, j->h, j->k->object);
	const char *unfit = auto_unfit(core, j->h, j->k->object);
	CLEANUP(doc_freep) struct doc *part = auto_read_offer(core, j->h, j->k->object);
	CLEANUP_FREE char *object = NULL;

	if (unfit || !f || has_silence(core, f))
		return refuse(e, unfit ? unfit : "the finding has a silence or an exception");
	if (offers_read_part(p, core, f, part, e))
		return -1;
	object = p->step_count == 1 ? auto_object_of(p->steps) : NULL;
	if (!str_eq(object, j->k->object))
		return refuse(e, "the host offers more than the rule covers");
	return check_policy(j, p, e) || change_check_own(core, p, proposer_of(j->k), e) ? -1 : 0;
}

int auto_check_start(struct server_core *core, const struct change *c, struct err *e)
{
	CLEANUP(autonomy_finish) struct autonomy a = {0};
	CLEANUP(proposal_finish) struct proposal again = {0};
	struct auto_job j = {.a = &a, .h = fleet_host(core->estate->fleet, c->p.steps[0].host)};

	if (autonomy_update(&a, core, e))
		return -1;
	if (!j.h || !(j.k = auto_rule_behind(&a, &c->row.decision)))
		return refuse(e, "the auto rule was stopped");
	/* The offer shows a new skip only after its check has run again. */
	if (!str_eq(j.h->params, c->row.decision.params))
		return refuse(e, "the skipped versions have changed");
	if (c->row.outcome.untested.n || !auto_can_verify(c))
		return refuse(e, "no health check or probed service could verify the update");
	return make_update(&again, &j, e);
}

/* Build what the rule would do on the host, or say why it does nothing. The caller finishes *p. */
static int plan_job(struct proposal *p, const struct auto_job *j, struct err *e)
{
	if (auto_is_update(j->k->object))
		return check_last_attempt(j, e) || check_server(j, e) || make_update(p, j, e) ? -1
											      : 0;
	return check_finding(j, e) || check_history(j, e) || check_server(j, e) ||
			       make_proposal(p, j, e)
		       ? -1
		       : 0;
}

/* ---- approving the proposal ---- */

/* An automatic change that is proposed but not yet approved. The server does not exit meanwhile. */
struct attempt {
	struct server_core *core;
	char *id, *rule_name;
};

static int check_review(const struct change *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *review = change_json(c->row.review);
	int rc = 0;

	for (size_t i = 0; i < doc_len(review); i++)
		if (str_eq(doc_get_str(doc_at(review, i), "kind", ""),
			    review_type_name(REVIEW_WARN)))
			rc = refuse(e, "the fix's review has a warning that a person must read");
	if (secret_has_placeholder(c->row.review, strlen(c->row.review)))
		rc = refuse(e, holds_secret);
	return rc;
}

/* Most reviews of an update have warnings, so test for what calls for a person. */
static int schedule_update(const struct auto_job *j, struct change *c, struct err *e)
{
	struct period window = change_next_window(j->a->core);
	struct decision *d = &c->row.decision;
	CLEANUP_FREE char *why = change_explain_attended(j->a->core, c);
	CLEANUP(proposal_finish) struct proposal again = {0};
	char *over = auto_over_budget(j->a, j->k, j->h->name);

	if (over)
		return auto_stop(j->a, j->k->grant, over, e) ? -1 : refuse(e, over);
	if (why || (why = auto_explain_review(j->a->core, c)))
		return refuse(e, why);
	d->action = ACTION_TYPED;
	d->unattended = true;
	d->params = xstrdup(j->h->params);
	d->from_ms = window.start_ms;
	d->until_ms = window.end_ms;
	return make_update(&again, j, e); /* a person may have decided during the review */
}

/* Store an approval like an operator's, but in the name of the auto rule. */
static int approve_by_rule(const struct auto_job *j, struct change *c, struct err *e)
{
	decision_finish(&c->row.decision);
	c->row.decision = (struct decision){.by = xstrdup("policy"),
		.uid = -1,
		.nonce = change_new_nonce(),
		.program = gate_program_version(),
		.at_ms = j->a->now_ms,
		.plan = xstrdup(c->row.p.plan),
		.shown = xstrdup(c->row.shown),
		.reason = xstrdup(c->p.reason),
		.rule = xstrdup(j->k->in_policy->name),
		.rule_commit = xstrdup(j->k->grant->commit)};
	if ((auto_is_update(j->k->object) ? schedule_update(j, c, e) : check_review(c, e)) ||
		change_preflight(j->a->core, c, e))
		return -1;
	return change_store_approval(j->a->core, c, NULL, e);
}

/* Approve an automatic change if its conditions still hold after the review, which took time. `c`
 * is NULL if the review failed; *e then has the error. */
static int recheck_and_approve(
	struct autonomy *a, const struct attempt *t, struct change *c, struct err *e)
{
	struct auto_job j = {.a = a, .k = auto_rule_find(a, t->rule_name)};
	struct err failed;

	if (!j.k || auto_stopped(j.k))
		return refuse(e, "the auto rule was stopped");
	if (c) {
		j.h = fleet_host(a->core->estate->fleet, c->p.steps[0].host);
		if ((!auto_is_update(j.k->object) && check_finding(&j, e)) || check_server(&j, e) ||
			check_policy(&j, &c->p, e))
			return -1;
		if (approve_by_rule(&j, c, e) == 0)
			return 0;
	}
	if (auto_is_update(j.k->object)) /* nothing has run, so the other hosts can go on */
		return -1;
	if (auto_stop(
		    a, j.k->grant, xasprintf("failed: %s could not be applied", t->id), &failed) ||
		auto_publish(a, &failed))
		*e = failed;
	return -1;
}

/* Withdraw an automatic proposal that cannot be applied, so that it does not wait for a person. */
static void withdraw_proposal(
	struct server_core *core, const char *id, enum proposal_state from, const char *why)
{
	struct err e;

	if (store_set_proposal_state(core->store, id, from, PROPOSAL_WITHDRAWN, why, &e) ||
		core_audit(core, "withdrawn", id, NULL, &e))
		log_line(core->log, LOG_LEVEL_WARN, "%s: %s", id, e.msg);
}

static void on_reviewed(void *arg, struct change *reviewed, const struct err *error)
{
	CLEANUP_FREE struct attempt *t = arg;
	struct server_core *core = t->core;
	struct err e = error ? *error : (struct err){0};
	CLEANUP(change_finish) struct change c = {0};
	CLEANUP(autonomy_finish) struct autonomy a = {0};

	changes_of(core)->attempting--;
	if (autonomy_update(&a, core, &e) || (reviewed && change_load(core, t->id, &c, &e)) ||
		recheck_and_approve(&a, t, reviewed ? &c : NULL, &e)) {
		withdraw_proposal(core, t->id, PROPOSAL_PROPOSED, e.msg);
	} else if (c.row.decision.unattended) {
		queue_add(core, &c, NULL);
	} else {
		change_run_start(core, &c, NULL);
	}
	free(t->id);
	free(t->rule_name);
	core_release(core);
}

static void on_fetched(void *arg)
{
	struct attempt *t = arg;

	change_review_start(t->core, t->id, true, on_reviewed, t);
}

/* ---- after a sweep ---- */

static int start_auto_change(const struct auto_job *j, struct proposal *p, struct err *e)
{
	struct server_core *core = j->a->core;
	char *over = auto_stopped(j->k) ? NULL : auto_over_budget(j->a, j->k, j->h->name);
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct attempt *t;
	bool ask, is_update = auto_is_update(j->k->object);

	if (over && auto_stop(j->a, j->k->grant, over, e))
		return -1;
	ask = auto_stopped(j->k);
	if (ask && is_update) /* the whole update already waits for a person */
		return 0;
	if (change_propose_own(&row, core, p, ask ? PROPOSER_SERVER : proposer_of(j->k), -1, e) ||
		((ask || is_update) && auto_note(core, row.p.id, &p->steps[0], CASE_ASKED, e)))
		return -1;
	if (ask) {
		change_review_start(core, row.p.id, true, NULL, NULL);
		return 0;
	}
	t = xcalloc(1, sizeof *t);
	*t = (struct attempt){core, xstrdup(row.p.id), xstrdup(j->k->name)};
	changes_of(core)->attempting++;
	core_hold(core);
	remote_fetch(core, 0, on_fetched, t);
	return 0;
}

static bool is_due(const struct auto_job *j)
{
	struct err why;

	if (auto_is_update(j->k->object))
		return !auto_stopped(j->k) && is_window_open(j->a->core);
	return !changes_of(j->a->core)->attempting && !check_finding(j, &why) &&
	       !check_history(j, &why) &&
	       auto_finding(j->a, j->h, j->k->object)->at_ms >= j->a->snap->sweep.started_ms;
}

static int run_rule(struct autonomy *a, struct auto_rule *k, struct err *e)
{
	const struct fleet *fleet = a->core->estate->fleet;
	int rc = 0, plans = 0;

	for (size_t i = 0; rc == 0 && i < fleet->host_count && plans < PLANS_MAX; i++) {
		const struct auto_job j = {a, k, &fleet->hosts[i]};
		CLEANUP(proposal_finish) struct proposal p = {0};
		struct err why; /* an ignored error; `opsdeck policy explain` shows the same */

		if (!auto_rule_has(k, j.h) || !is_due(&j))
			continue;
		if (plan_job(&p, &j, &why) == 0)
			rc = start_auto_change(&j, &p, e);
		plans += p.step_count > 0;
	}
	return rc;
}

/* Withdraw automatic proposals left by a crash, or taken back before they started. */
static void withdraw_leftovers(const struct autonomy *a)
{
	for (size_t i = 0; a->snap && i < a->snap->proposal_count; i++) {
		const struct snap_proposal *p = &a->snap->proposals[i];

		if ((str_eq(p->proposer, PROPOSER_POLICY) ||
			    str_eq(p->proposer, PROPOSER_AUTO_UPDATES)) &&
			proposal_may_move(p->state, PROPOSAL_WITHDRAWN))
			withdraw_proposal(a->core, p->id, p->state, p->note);
	}
}

void auto_after_sweep(struct server_core *core)
{
	CLEANUP(autonomy_finish) struct autonomy a = {0};
	struct err e = {0};
	int rc = autonomy_update(&a, core, &e);

	if (rc == 0 && !changes_of(core)->attempting)
		withdraw_leftovers(&a);
	for (size_t i = 0; rc == 0 && i < a.rule_count; i++)
		rc = run_rule(&a, &a.rules[i], &e);
	if (rc || auto_publish(&a, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "auto: %s", e.msg);
}

/* ---- explaining why a rule does not act ---- */

static char *explain_job(const struct auto_job *j)
{
	CLEANUP(proposal_finish) struct proposal p = {0};
	struct err e;
	char *why;

	if (!auto_rule_has(j->k, j->h))
		return xstrdup("the rule does not cover this host");
	if (auto_unfit(j->a->core, j->h, j->k->object))
		return xstrdup(auto_unfit(j->a->core, j->h, j->k->object));
	if (auto_stopped(j->k))
		return xasprintf("stopped: %s", auto_stopped(j->k));
	if (plan_job(&p, j, &e))
		why = xstrdup(e.msg);
	else
		why = auto_over_budget(j->a, j->k, j->h->name);
	if (!why && auto_is_update(j->k->object))
		why = xasprintf("the rule tries this in the maintenance window: %s", p.title);
	return why ? why : xstrdup("the rule acts when the check has run again");
}

int auto_explain(struct strs *out, struct server_core *core, const char *host, struct err *e)
{
	CLEANUP(autonomy_finish) struct autonomy a = {0};

	if (autonomy_load(&a, core, e))
		return -1;
	for (size_t i = 0; i < a.rule_count; i++) {
		const struct auto_job j = {&a, &a.rules[i], fleet_host(core->estate->fleet, host)};
		CLEANUP_FREE char *why = explain_job(&j);

		strs_addf(out, "auto on %s: %s: %s", host, j.k->in_policy->name, why);
	}
	return 0;
}

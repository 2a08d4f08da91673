#include "config.h"

#include <string.h>
#include <unistd.h>

#include "config/proposal/loose_form.h"
#include "config/roles.h"
#include "base/buf.h"
#include "base/fields.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "config/gate/gate.h"
#include "server/change/approval/review.h"
#include "server/change/auto_rule/auto_rule.h"
#include "base/codec/doc.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "model/pending_decisions.h"
#include "server/repo/accepted.h"
#include "server/repo/commit.h"

#define NONCE_DIGITS 16

/* Read the approval from the request. The flag `taken` makes the proposer's reason the default. */
static int read_approval(
	struct decision *d, const struct change *c, const struct req *r, struct err *e)
{
	if (decision_from_request(d, r, e) || !(d->shown = xstrdup(req_str(r, "review_hash", e))))
		return -1;
	/* The plan's hash is optional, because the hashed review already contains it. */
	d->plan = xstrdup(doc_get_str(r->args, "plan", c->row.p.plan));
	d->typed = xstrdup(doc_get_str(r->args, "typed", NULL));
	if (!d->reason && doc_get_bool(r->args, "taken", false) &&
		!str_eq(c->p.reason, PROPOSAL_NO_REASON))
		d->reason = xstrdup(c->p.reason);
	if (str_blank(d->reason))
		return err_set(
			e, ERR_INPUT, "give a reason for the approval: it goes into the commit");
	return 0;
}

char *change_new_nonce(void)
{
	char nonce[NONCE_DIGITS + 1];

	random_hex(nonce, NONCE_DIGITS / 2);
	return xstrdup(nonce);
}

/* Use the nonce for which the client has installed permits, or else make a new nonce. */
static int read_nonce(struct decision *d, const struct req *r, struct err *e)
{
	const char *given = doc_get_str(r->args, "nonce", NULL);

	if (given && (strlen(given) != NONCE_DIGITS || given[strspn(given, "0123456789abcdef")]))
		return err_set(e, ERR_INPUT,
			"invalid request from the client: the approval's nonce is malformed");
	d->nonce = given ? xstrdup(given) : change_new_nonce();
	d->program = gate_program_version();
	return 0;
}

static char *permits_text(const struct verdict *v, const char *approver)
{
	CLEANUP(strs_finish) struct strs all = {0};

	for (size_t i = 0; i < v->permit_by_approver.n; i++)
		strs_addf(&all, "%s (%s)", v->permit_by_approver.v[i], approver);
	for (size_t i = 0; i < v->permit_by_server.n; i++)
		strs_addf(&all, "%s (the server)", v->permit_by_server.v[i]);
	return all.n ? strs_join(&all, ", ") : NULL;
}

/* Validate an approval without contacting the hosts; change_run_start checks the hosts later. */
static int check_approval(struct server_core *core, struct decision *a, const struct change *c,
	const struct req *r, struct verdict *v, struct err *e)
{
	const struct snap_proposal *p = &c->row.p;

	if (p->state != PROPOSAL_PROPOSED)
		return err_set(e, ERR_CONFLICT, "%s is %s", p->id, proposal_status(p));
	if (change_not_expired(core, p, e))
		return -1;
	if (!str_eq(a->plan, p->plan))
		return err_set(e, ERR_CONFLICT,
			"the steps of %s differ from the plan that you approved: review it again",
			p->id);
	if (!c->row.shown || !str_eq(a->shown, c->row.shown))
		return err_set(e, ERR_CONFLICT,
			"that is not the hash of the latest review of %s: review it again", p->id);
	/* Validate the proposal again: a host may have left fleet.yml since the review. */
	if (accepted_is_tip(core, e) ||
		proposal_check(&c->p, core->estate->fleet, core->estate->catalogue, e) ||
		binding_check_size(c, e) || change_read_schedule(a, c, r, e) ||
		change_verdict_at(v, core, c, a->from_ms, e) || decide_confirm(v, a->typed, e))
		return -1;
	if (v->action == ACTION_TWO_PERSON && r->uid == c->row.proposer_uid)
		return err_set(e, ERR_REFUSED,
			"the policy requires two persons: the proposer cannot approve it");
	return 0;
}

/* Return the text without blanks and invisible characters, which could defeat a comparison. */
static char *visible_characters(const char *text)
{
	struct buf b = {0};
	size_t n = strlen(text);

	while (n) {
		int32_t cp;
		size_t used = safe_decode(text, n, &cp);

		if (cp > ' ' && safe_width(cp))
			buf_add(&b, text, used);
		text += used;
		n -= used;
	}
	return buf_take(&b);
}

/*
 * Return the authors of the approval's reason: "PROPOSER", "PROPOSER, APPROVER" if the approver
 * edited the proposer's text, or NULL if the approver is the only author. The caller frees the
 * result.
 */
static char *written_by(const struct decision *a, const struct change *c, const struct req *r)
{
	const char *proposer = c->row.p.proposer;
	CLEANUP_FREE char *theirs = visible_characters(c->p.reason ? c->p.reason : ""),
			  *given = visible_characters(a->reason);
	/* The client sets `taken` if the operator's reason began as a copy of the proposer's. */
	bool holds_theirs =
		doc_get_bool(r->args, "taken", false) || (*theirs && strstr(given, theirs));

	if (!holds_theirs || str_eq(proposer, r->user))
		return NULL;
	return str_eq(given, theirs) ? xstrdup(proposer) : xasprintf("%s, %s", proposer, r->user);
}

/*
 * An operator who proposes a change counts towards the two-person rule. An agent never does, not
 * even one that runs with an operator's uid.
 */
static bool proposed_by_operator(const struct server_core *core, const struct change *c)
{
	uid_t uid = (uid_t)c->row.proposer_uid;
	CLEANUP_FREE char *user = user_name(uid);
	bool is_person = str_eq(user, c->row.p.proposer);

	return is_person &&
	       role_of_uid(core->config.roles, core->on_demand, getuid(), uid) == ROLE_OPERATOR;
}

/*
 * Move the decision `d` into the change. If two persons must approve, the first approval is marked
 * as waiting, and is later kept as part of the second.
 */
static void set_decision(const struct server_core *core, struct change *c, const struct verdict *v,
	struct decision *d)
{
	struct decision *old = &c->row.decision;

	if (v->action == ACTION_TWO_PERSON && !proposed_by_operator(core, c)) {
		d->waits = !change_has_first_approval(c) || old->uid == d->uid;
		if (!d->waits) {
			d->first = xmemdup(old, sizeof *old);
			*old = (struct decision){0};
		}
	}
	decision_finish(old);
	*old = *d;
	*d = (struct decision){0};
}

/* If two persons approve, both must allow a rollback that can damage data. */
static void apply_rollback_choice(struct change *c)
{
	struct decision *d = &c->row.decision;

	if (d->first && !d->first->rolls_back)
		d->rolls_back = false;
	if (d->rolls_back && !d->waits)
		binding_allow_rollback(&c->row.binding);
}

int change_take_approval(struct change *c, const struct req *r, struct err *e)
{
	CLEANUP(verdict_finish) struct verdict v = {0};
	CLEANUP(decision_finish) struct decision d = {0};
	const struct decision *first = &c->row.decision;

	if (read_approval(&d, c, r, e) || read_nonce(&d, r, e) ||
		check_approval(r->core, &d, c, r, &v, e))
		return -1;
	if (change_has_first_approval(c) && first->uid != d.uid && first->from_ms &&
		first->from_ms != d.from_ms)
		return err_set(e, ERR_CONFLICT,
			"%s has approved it only for one maintenance window: choose that too, or "
			"ask them to approve it again",
			first->by);
	d.action = v.action;
	d.reason_by = written_by(&d, c, r);
	d.permits = permits_text(&v, r->user);
	d.rolls_back =
		doc_get_bool(r->args, "rolls_back", false) && binding_offers_rollback(r->core, c);
	set_decision(r->core, c, &v, &d);
	apply_rollback_choice(c);
	return 0;
}

static int write_approval(
	struct server_core *core, struct change *c, const struct req *r, struct err *e)
{
	const struct decision *d = &c->row.decision;
	const char *id = c->row.p.id;

	if (store_put_proposal(core->store, &c->row, e))
		return -1;
	if (d->rule && auto_note(core, id, &c->p.steps[0], CASE_AUTOMATIC, e))
		return -1;
	if (!r)
		return core_audit(core, "approved", id, fields_to_doc(decision_fields, d), e);
	if (!d->waits && auto_note_approval(core, c, e))
		return -1;
	return req_audit(r, d->waits ? "approved-first" : "approved", id,
		fields_to_doc(decision_fields, d), e);
}

int change_store_approval(
	struct server_core *core, struct change *c, const struct req *r, struct err *e)
{
	const struct decision *d = &c->row.decision;
	struct snap_proposal *p = &c->row.p;
	CLEANUP_FREE char *window = period_text((struct period){d->from_ms, d->until_ms});
	/* A change that does not start must wait for a new decision, and not expire. */
	int64_t expires_ms =
		d->unattended ? d->until_ms + core->estate->policy->expires_default_ms : 0;

	if (!d->waits) {
		p->state = PROPOSAL_APPROVED;
		p->expires_ms = p->expires_ms > expires_ms ? p->expires_ms : expires_ms;
	}
	change_note_approvals(c);
	if (!d->waits && d->from_ms)
		p->note = xasprintf(PENDING_SCHEDULED "%s", window);
	/* All or nothing: the audit log must name the approver of every approved change. */
	if (store_begin(core->store, e))
		return -1;
	return store_end(core->store, write_approval(core, c, r, e), e);
}

#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/safe.h"
#include "change/accepted.h"
#include "change/auto_int.h"
#include "change/change.h"
#include "change/change_int.h"
#include "change/personal.h"
#include "change/ticked.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "core/roles.h"
#include "estate/intent.h"
#include "estate/proposal.h"

/* What the operator sent. `plan` and `shown` are the hashes of what they read. */
struct approval {
	const char *id, *plan, *shown, *typed;
	const char *rationale; /* NULL: the proposer's words, as they are */
	bool taken; /* the operator took over the proposer's words, and may have edited them */
};

static int read_approval(struct approval *a, const struct req *r, struct err *e)
{
	*a = (struct approval){.typed = doc_get_str(r->args, "typed", NULL),
		.taken = doc_get_bool(r->args, "taken", false)};
	if (!(a->id = req_str(r, "id", e)) || !(a->plan = req_str(r, "plan", e)) ||
		!(a->shown = req_str(r, "shown", e)))
		return -1;
	if (a->taken && !doc_get(r->args, "rationale"))
		return 0;
	if (!(a->rationale = req_str(r, "rationale", e)))
		return -1;
	if (strspn(a->rationale, " \t\n") == strlen(a->rationale))
		return err_set(
			e, ERR_INPUT, "give a reason for the approval: it goes into the commit");
	return 0;
}

/* Every check that needs no host. change_run_start compares the hosts. */
static int check_approval(struct server_core *core, const struct approval *a,
	const struct change *c, const struct req *r, struct verdict *v, struct err *e)
{
	const struct snap_proposal *p = &c->row.p;

	if (p->state != PROPOSAL_PROPOSED)
		return err_set(e, ERR_CONFLICT, "%s is %s", p->id, proposal_state_name(p->state));
	if (change_not_expired(core, p, e))
		return -1;
	if (!str_eq(a->plan, p->plan))
		return err_set(e, ERR_CONFLICT,
			"%s has another plan than the approved one: review it again", p->id);
	if (!c->row.shown || !str_eq(a->shown, c->row.shown))
		return err_set(e, ERR_CONFLICT,
			"%s was reviewed again since this was shown: review it again", p->id);
	if (ticked_check(core, c->p.runbook, doc_get(r->args, "ticked"), e))
		return -1;
	/* An accepted fleet.yml may have taken the path or service away since the review. */
	if (accepted_is_tip(core, e) ||
		proposal_check(&c->p, core->intent->fleet, core->intent->catalogue, e) ||
		change_verdict(v, core, c, e) || decide_confirm(v, a->typed, e))
		return -1;
	if (v->action == ACTION_TWO_PERSON && r->uid == c->row.proposer_uid)
		return err_set(e, ERR_REFUSED,
			"the policy requires two persons: the proposer cannot approve it");
	return 0;
}

/* ---- whose words are the reason? ---- */

/* Only the characters that can be seen, without blanks: a proposer could hide others in the text.
 */
static char *visible(const char *text)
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

/* Who wrote the reason, unless that is the approver alone: "luna", or "luna, max" if max added to
 * it. Heap. */
static char *written_by(const struct approval *a, const struct change *c, const struct req *r)
{
	const char *proposer = c->row.p.proposer;
	CLEANUP_FREE char *theirs = visible(c->p.rationale ? c->p.rationale : ""),
			  *given = visible(a->rationale);
	bool holds_theirs = a->taken || (*theirs && strstr(given, theirs));
	char *who = NULL;

	if (holds_theirs && !str_eq(proposer, r->user))
		who = str_eq(given, theirs) ? xstrdup(proposer)
					    : xasprintf("%s, %s", proposer, r->user);
	return who;
}

static struct doc *decision_doc(
	const struct approval *a, const struct change *c, const struct req *r)
{
	struct doc *d = doc_new_map();
	char *who = written_by(a, c, r);

	doc_set_str(d, "verdict", "approved");
	doc_set_str(d, "by", r->user);
	doc_set_int(d, "uid", r->uid);
	doc_set_int(d, "at_ms", clock_wall(r->core->clock));
	doc_set_str(d, "plan", a->plan);
	doc_set_str(d, "shown", a->shown);
	doc_set_str(d, "rationale", a->rationale);
	if (who)
		doc_set_str(d, "rationale_by", who);
	free(who);
	if (doc_get(r->args, "git"))
		doc_set(d, "git", doc_copy(doc_get(r->args, "git")));
	if (doc_get(r->args, "ticked"))
		doc_set(d, "ticked", doc_copy(doc_get(r->args, "ticked")));
	doc_set_str(d, "typed", a->typed);
	if (c->personal)
		personal_record(c->personal, d);
	return d;
}

/* ---- two persons ---- */

/* An operator who proposes a change is one of the two persons. An agent never is, not even one that
 * runs with an operator's uid. */
static bool proposed_by_operator(const struct server_core *core, const struct change *c)
{
	uid_t uid = (uid_t)c->row.proposer_uid;
	CLEANUP_FREE char *user = user_name(uid);
	bool is_person = str_eq(user, c->row.p.proposer);

	return is_person &&
	       role_of_uid(&core->config, core->on_demand, getuid(), uid) == ROLE_OPERATOR;
}

/* True if the policy requires one more person after this one. The decision of the second approver
 * holds that of the first. */
static bool needs_another_person(const struct server_core *core, const struct change *c,
	const struct verdict *v, struct doc *decision)
{
	struct doc *first;

	if (v->action != ACTION_TWO_PERSON || proposed_by_operator(core, c))
		return false;
	first = change_first_approval(c);
	if (first && doc_get_int(first, "uid", -1) != doc_get_int(decision, "uid", -1)) {
		doc_set(decision, "first", first);
		return false;
	}
	doc_free(first);
	doc_set_bool(decision, "waits", true);
	return true;
}

static int store_decision(struct server_core *core, struct change *c, struct req *r,
	struct doc *decision, bool wait, struct err *e)
{
	struct buf json = {0};

	json_write(&json, decision);
	free(c->row.decision);
	c->row.decision = buf_take(&json);
	free(c->row.p.note);
	c->row.p.note = wait ? change_first_note(decision) : NULL;
	if (!wait)
		c->row.p.state = PROPOSAL_APPROVED;
	/* Both or neither: the audit log must name the approver of every approved change. */
	if (store_begin(core->store, e))
		return -1;
	if (store_put_proposal(core->store, &c->row, e) || (!wait && auto_note_approval(r, c, e)) ||
		req_audit(r, wait ? "approved-first" : "approved", c->row.p.id, doc_copy(decision),
			e)) {
		store_rollback(core->store);
		return -1;
	}
	return store_commit(core->store, e);
}

static void on_logged_in(struct req *r, struct personal *logins);

/*
 * A personal plan comes here twice. The first time nothing is stored: logging in as the approver
 * takes time, so everything is checked again afterwards. Takes `logins`.
 */
static int approve(struct req *r, struct personal *logins, struct err *e)
{
	struct server_core *core = r->core;
	CLEANUP(change_finish) struct change c = {0};
	CLEANUP(verdict_finish) struct verdict v = {0};
	CLEANUP(doc_freep) struct doc *decision = NULL;
	struct approval a;
	bool wait;

	if (read_approval(&a, r, e) || change_load(core, a.id, &c, e)) {
		personal_free(logins);
		return -1;
	}
	c.personal = logins;
	if (logins && changes_of(core)->run)
		return err_set(e, ERR_BUSY, "another change has begun; try again when it is done");
	if (!a.rationale)
		a.rationale = c.p.rationale;
	if (check_approval(core, &a, &c, r, &v, e))
		return -1;
	decision = decision_doc(&a, &c, r);
	if (change_preflight(core, &c, decision, e))
		return -1;
	wait = needs_another_person(core, &c, &v, decision);
	if (c.p.personal && !wait && !logins)
		personal_log_in(r, &c.p, on_logged_in);
	else if (store_decision(core, &c, r, decision, wait, e))
		return -1;
	else if (wait)
		change_answer(r, &c.row);
	else
		change_run_start(core, &c, r);
	return 0;
}

static void on_logged_in(struct req *r, struct personal *logins)
{
	struct err e = {0};

	if (approve(r, logins, &e))
		req_fail(r, &e);
}

/* {id, plan, shown, rationale or taken, typed?, ticked?} -> as change_answer, when it has ended */
int handle_approve(struct req *r, struct err *e)
{
	return approve(r, NULL, e);
}

#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "change/accepted.h"
#include "change/change_int.h"
#include "change/intake.h"
#include "change/record.h"
#include "change/record_sign.h"
#include "codec/doc.h"
#include "core/incoming.h"
#include "core/roles.h"
#include "core/sign.h"
#include "estate/proposal.h"

/* A record_spec and what it borrows. */
struct commit_input {
	struct record_spec spec;
	struct repo_change *paths;
	struct repo_person author;
	struct doc *proposal, *outcome;
	char *audit, *verified;
};

static void commit_input_finish(struct commit_input *m)
{
	free(m->paths);
	repo_person_finish(&m->author);
	doc_free(m->proposal);
	doc_free(m->outcome);
	free(m->audit);
	free(m->verified);
}

/* The references that the plan changes. */
static void set_paths(struct commit_input *m, const struct proposal *p)
{
	m->paths = xcalloc(p->step_count + 1, sizeof *m->paths);
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (s->kind == STEP_REFERENCE)
			m->paths[m->spec.path_count++] = (struct repo_change){.path = s->path,
				.bytes = s->content ? s->content : "",
				.len = s->content_len,
				.remove = s->remove};
	}
	m->spec.paths = m->paths;
}

/* `decision` is the approval, and borrowed. */
static void commit_input_make(struct commit_input *m, struct server_core *core,
	const struct change *c, const struct doc *decision, bool with_references)
{
	const char *user = doc_get_str(decision, "by", "");

	*m = (struct commit_input){
		.proposal = proposal_to_doc(&c->p, true), .audit = store_audit_head(core->store)};
	m->spec = (struct record_spec){
		.proposal = c->row.p.id,
		.title = c->p.title,
		.rationale = doc_get_str(decision, "rationale", ""),
		.rationale_by = doc_get_str(decision, "rationale_by", NULL),
		.first = doc_get(decision, "first"),
		.runbook = c->p.runbook,
		.ticked = doc_get(decision, "ticked"),
		.plan = c->row.p.plan,
		.proposed_by = c->row.p.proposer,
		.approved_by = user,
		.identity = doc_get_str(decision, "identity", NULL),
		.rule = doc_get_str(decision, "rule", NULL),
		.rule_commit = doc_get_str(decision, "rule_commit", NULL),
		.hosts = &c->p.hosts,
		.audit = m->audit,
		.state = "verified",
		.proposal_doc = m->proposal,
		.proposed_ms = c->row.p.created_ms,
		.decided_ms = doc_get_int(decision, "at_ms", 0),
		.at_ms = clock_wall(core->clock),
		.parent = core->accepted,
	};
	if (sign_person(&m->author, doc_get(decision, "git")) ||
		user_person(&m->author, user, (uid_t)doc_get_int(decision, "uid", -1)))
		m->spec.author = &m->author;
	if (with_references)
		set_paths(m, &c->p);
}

int change_preflight(
	struct server_core *core, const struct change *c, const struct doc *decision, struct err *e)
{
	struct commit_input m;
	int rc;

	commit_input_make(&m, core, c, decision, true);
	rc = record_preflight(core->repo, &m.spec, e);
	if (rc == 0)
		rc = intake_try(core->repo, core->accepted, m.paths, m.spec.path_count,
			core->paths.data, e);
	commit_input_finish(&m);
	return rc;
}

/* Other files are tried only at approval: a proposed check could be used to guess the values of the
 * accepted params. */
int change_try_fleet(struct server_core *core, const struct proposal *p, struct err *e)
{
	struct commit_input m = {0};
	size_t n;
	int rc = 0;

	set_paths(&m, p);
	n = m.spec.path_count;
	for (size_t i = 0; !rc && i < n; i++)
		if (str_eq(m.paths[i].path, "fleet.yml"))
			rc = intake_try(
				core->repo, core->accepted, m.paths, n, core->paths.data, e);
	free(m.paths);
	return rc;
}

/* ---- the signature ---- */

/* True if this request comes from the approver, who can sign now. */
static bool can_sign(const struct req *r, const struct doc *decision)
{
	return r && r->uid == doc_get_int(decision, "uid", -1) && sign_wanted(r);
}

/* ---- the commit ---- */

/* A commit beside what the remote has would make a fork. */
static int check_remote(struct server_core *core, struct err *e)
{
	struct incoming_tip t;
	int rc = 0;

	if (incoming_find_tip(&t, core, e))
		return -1;
	if (*t.theirs)
		rc = err_set(e, ERR_CONFLICT,
			"the remote has new commits: review `opsdeck incoming`, then accept them");
	repo_head_finish(&t.head);
	return rc;
}

/* A change that succeeded is not called verified if the commands on some host were not. */
static void note_unchecked(struct commit_input *m, const struct proposal *p)
{
	size_t n = 0;

	for (size_t i = 0; i < p->hosts.n; i++)
		n += proposal_is_unchecked(p, p->hosts.v[i]);
	if (!n)
		return;
	m->spec.state = proposal_state_name(PROPOSAL_APPLIED);
	m->spec.verified = m->verified = p->verify_count
						 ? xasprintf("%s; nothing on %zu of %zu hosts",
							   m->spec.verified, n, p->hosts.n)
						 : xstrdup("no: only the exit status was checked");
}

static int make_commit(struct server_core *core, struct change *c, struct req *r,
	struct record_result *result, struct doc **offer, struct err *e)
{
	CLEANUP(doc_freep) struct doc *decision = change_json(c->row.decision);
	enum proposal_state state = c->row.p.state;
	bool succeeded = state == PROPOSAL_VERIFIED || state == PROPOSAL_UNCOMMITTED;
	struct commit_input m;
	int rc;

	if (check_remote(core, e))
		return -1;
	commit_input_make(&m, core, c, decision, succeeded);
	m.outcome = change_json(c->row.outcome);
	m.spec.outcome = m.outcome;
	m.spec.state = succeeded ? "verified" : proposal_state_name(state);
	m.spec.verified = doc_get_str(m.outcome, "verified", NULL);
	/* The count of an earlier wave must not make a change that stopped look successful. */
	if (!succeeded && !str_starts(m.spec.verified, "no: "))
		m.spec.verified = m.verified = xasprintf("no: %s", m.spec.state);
	if (succeeded)
		note_unchecked(&m, &c->p);
	/* An approver who has stopped signing may commit without. */
	m.spec.must_sign =
		change_signs(decision) &&
		!(offer && !sign_wanted(r) && r->uid == doc_get_int(decision, "uid", -1));
	if (m.spec.must_sign && offer && can_sign(r, decision)) {
		rc = record_signed(core, r, &m.spec, result, offer, e);
	} else {
		rc = record_commit(core->repo, &m.spec, result, e);
		if (rc == 0 && result->needs_signature)
			rc = err_set(e, ERR_REFUSED, "%s must sign the commit: `opsdeck commit %s`",
				m.spec.approved_by, m.spec.proposal);
	}
	commit_input_finish(&m);
	return rc;
}

/* Files that the operator must update by hand. */
static char *left_note(const struct strs *left)
{
	CLEANUP_FREE char *all = NULL;

	if (!left->n)
		return NULL;
	all = strs_join(left, "; ");
	return xasprintf("committed, but the work tree was not updated: %s", all);
}

#define NOT_YET "not in git yet: "

/* The note of a rolled back or reconciled change says why, and what is left to do is appended. Any
 * other change has only the latter. */
static void set_note(struct proposal_row *row, char *note)
{
	CLEANUP_FREE char *why = row->p.note;
	char *end = why ? strstr(why, "; " NOT_YET) : NULL;

	if (row->p.state == PROPOSAL_COMMITTED || row->p.state == PROPOSAL_UNCOMMITTED || !why ||
		str_starts(why, NOT_YET)) {
		row->p.note = note;
		return;
	}
	if (end)
		*end = '\0';
	row->p.note = note ? xasprintf("%s; %s", why, note) : xstrdup(why);
	free(note);
}

static int on_committed(struct server_core *core, struct change *c, struct req *r,
	const struct record_result *result, struct err *e)
{
	struct proposal_row *row = &c->row;
	/* Accept it first: after a crash, only a change that is not stored as committed comes back
	 * here. A commit that brings more than this change is accepted already, or needs a review.
	 */
	int rc = result->alone ? accepted_advance(core, r, result->commit, e) : 0;

	free(row->p.commit);
	row->p.commit = xstrdup(result->commit);
	if (row->p.state == PROPOSAL_VERIFIED || row->p.state == PROPOSAL_UNCOMMITTED)
		row->p.state = PROPOSAL_COMMITTED;
	if (rc == 0 && result->alone && row->p.state == PROPOSAL_COMMITTED)
		change_expect_mended(core, &c->p);
	set_note(row, left_note(&result->left));
	return store_put_proposal(core->store, row, e) ? -1 : rc;
}

static void on_commit_failed(struct server_core *core, struct change *c, const struct err *why)
{
	struct proposal_row *row = &c->row;
	enum proposal_state was = row->p.state;
	CLEANUP_FREE char *note = xstrdup(row->p.note);
	struct err e = {0};
	bool same;

	if (row->p.state == PROPOSAL_VERIFIED)
		row->p.state = PROPOSAL_UNCOMMITTED;
	set_note(row, xasprintf(NOT_YET "%s", why->msg));
	same = row->p.state == was && str_eq(note, row->p.note);
	if (same) /* tried again in vain: that is no news */
		return;
	if (store_put_proposal(core->store, row, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "%s: %s", row->p.id, e.msg);
}

int change_record(struct server_core *core, struct change *c, struct req *r, struct doc **offer,
	struct err *e)
{
	CLEANUP(record_result_finish) struct record_result result = {0};
	int rc = make_commit(core, c, r, &result, offer, e);

	if (rc)
		on_commit_failed(core, c, e);
	else if (!offer || !*offer)
		rc = on_committed(core, c, r, &result, e);
	return rc;
}

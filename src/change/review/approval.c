#include "config.h"

#include "change/eligibility/eligibility.h"
#include "change/review/review.h"
#include "codec/fields.h"

static int write_approval(
	struct server_core *core, struct change *c, const struct req *r, struct err *e)
{
	const struct decision *d = &c->row.decision;
	const char *id = c->row.p.id;

	if (store_put_proposal(core->store, &c->row, e))
		return -1;
	if (!r && auto_note(core, id, &c->p.steps[0], CASE_AUTOMATIC, e))
		return -1;
	if (!r)
		return core_audit(core, "approved", id, fields_to_doc(decision_fields, d), e);
	if (!d->waits && auto_note_approval(r, c, e))
		return -1;
	return req_audit(r, d->waits ? "approved-first" : "approved", id,
		fields_to_doc(decision_fields, d), e);
}

int change_store_approval(
	struct server_core *core, struct change *c, const struct req *r, struct err *e)
{
	if (!c->row.decision.waits)
		c->row.p.state = PROPOSAL_APPROVED;
	change_note_approvals(c);
	/* All or nothing: the audit log must name the approver of every approved change. */
	if (store_begin(core->store, e))
		return -1;
	if (write_approval(core, c, r, e)) {
		store_rollback(core->store);
		return -1;
	}
	return store_commit(core->store, e);
}

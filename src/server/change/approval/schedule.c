/* The part of a review and of an approval that says when the change may start. */
#include "config.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/estate.h"
#include "model/fleet/hours.h"
#include "server/change/apply/jobs.h"
#include "server/change/apply/reboots.h"
#include "server/change/approval/review.h"
#include "server/state/snapshot.h"

#define WINDOW_REST_MS 600000 /* a window with less time left is not offered */

struct period change_next_window(const struct server_core *core)
{
	const struct strs *hours = &core->estate->policy->maintenance;
	int64_t now = clock_wall(core->clock);
	struct period next = hours_next(hours, now);

	if (next.start_ms <= now && next.end_ms - now < WINDOW_REST_MS)
		return hours_next(hours, next.end_ms);
	return next;
}

const char *change_needs_approver(
	const struct server_core *core, const struct proposal *p, const struct target *targets)
{
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++) {
		if (step_fetches(s))
			return "it needs a secret from the approver, which the server does not "
			       "store";
		if (s->host && proposal_needs_own_login(
				       p, fleet_host(core->estate->fleet, s->host), targets))
			return "it could lock the approver out, so it needs their login afterwards";
	}
	return NULL;
}

/* Name a host that goes down with the plan, such as a guest of a node, and cannot boot by itself.
 */
static char *explain_passphrase(struct server_core *core, const struct proposal *p)
{
	const struct decide_input in = {
		.p = p, .fleet = core->estate->fleet, .snap = core_snapshot(core, NULL)};
	CLEANUP(strs_finish) struct strs down = {0};

	if (in.snap)
		decide_losses(&down, &in);
	for (size_t i = 0; i < down.n; i++) {
		CLEANUP(finding_finish) struct finding f = {0};
		CLEANUP(doc_freep) struct doc *facts = NULL;

		if (reader_finding(core->reader, down.v[i], "updates", &f, NULL) == 0)
			facts = change_json(f.facts);
		if (doc_get_bool(facts, "needs_passphrase", false))
			return xasprintf("%s needs a passphrase at boot", down.v[i]);
	}
	return NULL;
}

/* Return why the host wants a person for this step, or NULL. The caller frees it. */
static char *explain_target(struct server_core *core, const struct step *s, const struct target *t)
{
	const struct step_type *type = catalogue_type(core->estate->catalogue, s->type);
	CLEANUP_FREE char *why = target_value(t, "attended");

	return why && type ? step_facts_word(&type->facts, why) : xstrdup(why);
}

char *change_explain_attended(struct server_core *core, const struct change *c)
{
	const struct binding *b = &c->row.binding;
	char *why = xstrdup(change_needs_approver(core, &c->p, b->targets));

	if (!why && proposal_lacks_backup(&c->p))
		why = xstrdup("its data gets no complete copy, so a failure is not rolled back");
	for (size_t i = 0; !why && i < b->target_count && i < c->p.step_count; i++)
		why = explain_target(core, &c->p.steps[i], &b->targets[i]);
	for (size_t i = 0; !why && i < c->p.step_count; i++)
		if (step_reboots(&c->p.steps[i]) || step_does_to_guest(&c->p.steps[i], "reboot"))
			return explain_passphrase(core, &c->p);
	return why;
}

void change_offer_window(struct doc *answer, struct server_core *core, const struct change *c)
{
	struct period next = change_next_window(core);
	CLEANUP_FREE char *why = change_explain_attended(core, c);
	CLEANUP(verdict_finish) struct verdict v = {0};
	struct doc *window;
	struct err e;

	if (why || change_verdict_at(&v, core, c, next.start_ms, &e) ||
		decide_confirm(&v, v.confirm, &e)) {
		doc_set_str(answer, "unschedulable", why ? why : e.msg);
		return;
	}
	doc_set(answer, "window", window = doc_new_map());
	doc_set_int(window, "start_ms", next.start_ms);
	doc_set_int(window, "end_ms", next.end_ms);
}

int change_read_schedule(
	struct decision *d, const struct change *c, const struct req *r, struct err *e)
{
	const struct doc *window = doc_get(r->args, "window");
	CLEANUP_FREE char *why = NULL;
	struct period open = {0};

	d->until_ms = d->at_ms + QUEUE_WAIT_MS;
	d->unattended = window || doc_get_bool(r->args, "detach", false);
	if (d->unattended && (why = change_explain_attended(r->core, c)))
		return err_set(e, ERR_REFUSED,
			"%s cannot run unattended, because %s: approve it by itself, for now",
			c->row.p.id, why);
	if (!window)
		return 0;
	d->from_ms = doc_get_int(window, "start_ms", 0);
	d->until_ms = doc_get_int(window, "end_ms", 0);
	if (d->from_ms > 0 && d->from_ms <= change_next_window(r->core).start_ms)
		open = hours_next(&r->core->estate->policy->maintenance, d->from_ms);
	if (open.start_ms != d->from_ms || open.end_ms != d->until_ms || d->until_ms <= d->at_ms)
		return err_set(e, ERR_CONFLICT,
			"that is no longer the next maintenance window: review %s again",
			c->row.p.id);
	return 0;
}

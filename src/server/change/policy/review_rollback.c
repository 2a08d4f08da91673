/* The lines of a review's summary that say what happens if the change fails, or is reverted. */
#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/groups.h"
#include "base/mem.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/proposal.h"
#include "config/proposal/review.h"
#include "config/proposal/step_subject.h"
#include "server/change/apply/regression_scope.h"
#include "server/change/policy/internal.h"

static void find_ways_back(struct step_facts *ways, const struct decide_review *in, size_t i)
{
	const struct step_type *type = catalogue_type(in->catalogue, in->p->steps[i].type);
	const struct step_facts *facts = &in->targets[i].facts;
	bool has_rollback = proposal_has_rollback_for(in->p, &in->p->steps[i]);

	if (has_rollback)
		step_facts_add_text(ways, STEP_FACT_ROLLBACK, "rollback-steps",
			"if it has begun, its rollback steps run");
	if (!type || !type->has_undo) {
		if (!has_rollback)
			step_facts_add_text(
				ways, STEP_FACT_NO_ROLLBACK, "no-undo", "it is not undone");
		return;
	}
	for (size_t k = 0; k < facts->n; k++)
		if (facts->v[k].level >= STEP_FACT_ROLLBACK)
			step_facts_add(ways, &facts->v[k]);
	if (in->targets[i].undoable && step_stays_after_reboot(in->p, in->targets, i))
		step_facts_add_text(ways, STEP_FACT_MANUAL_ROLLBACK, "stays-after-reboot",
			"a failure is rolled back only by your decision after the reboot step");
}

/* List each way back once in `ways`, and its steps at the same index of `g`. */
static void group_ways_back(
	struct step_facts *ways, struct groups *g, const struct decide_review *in, size_t i)
{
	CLEANUP(step_facts_finish) struct step_facts own = {0};
	CLEANUP_FREE char *index = xasprintf("%zu", i);

	find_ways_back(&own, in, i);
	for (size_t k = 0; k < own.n; k++) {
		CLEANUP_FREE char *key = xasprintf("%d %s", own.v[k].level, own.v[k].text);

		groups_add(g, key, index);
		if (g->n > ways->n)
			step_facts_add(ways, &own.v[k]);
	}
}

/*
 * Append a label for some of a plan's steps: the file or unit that only these steps act on, or else
 * the step numbers. Append nothing if the steps make up the whole plan.
 */
static void name_steps(struct buf *out, const struct proposal *p, const struct strs *indices)
{
	CLEANUP_FREE size_t *numbers = xcalloc(indices->n, sizeof *numbers);
	const char *subject = step_subject(&p->steps[strtoul(indices->v[0], NULL, 10)]);
	size_t inside = 0, all = 0;

	for (size_t i = 0; i < indices->n; i++) {
		numbers[i] = strtoul(indices->v[i], NULL, 10) + 1;
		inside += str_eq(step_subject(&p->steps[numbers[i] - 1]), subject);
	}
	for (size_t i = 0; i < p->step_count; i++)
		all += str_eq(step_subject(&p->steps[i]), subject);
	if (indices->n == p->step_count)
		return;
	if (inside == indices->n && all == inside) {
		buf_adds(out, subject);
	} else {
		buf_adds(out, indices->n > 1 ? "steps " : "step ");
		fold_numbers(out, numbers, indices->n);
	}
	buf_adds(out, ": ");
}

static void add_rollback(struct review *v, const struct decide_review *in)
{
	CLEANUP(step_facts_finish) struct step_facts ways = {0};
	CLEANUP(groups_finish) struct groups g = {0};

	for (size_t i = 0; i < in->p->step_count; i++)
		if (in->p->steps[i].host)
			group_ways_back(&ways, &g, in, i);
	for (size_t i = 0; i < ways.n; i++) {
		const struct step_fact *way = &ways.v[i];
		CLEANUP(buf_finish) struct buf steps = {0};

		name_steps(&steps, in->p, &g.names[i]);
		review_add_key(v, "Rollback", SAFE_ASCII, "%s%s%s", buf_str(&steps),
			way->level == STEP_FACT_NO_ROLLBACK ? "NO WAY BACK: " : "", way->text);
		review_set_code(v, way->code, &way->fields);
		if (way->level != STEP_FACT_ROLLBACK)
			review_last(v)->state = FINDING_WARN;
	}
	if (str_eq(in->proposer, PROPOSER_UPDATES) && target_has(in->targets, "simulation")) {
		review_add_key(v, "Rollback", SAFE_ASCII, REVIEW_REST_GOES_ON);
		review_set_code(v, REVIEW_CODE_REST_GOES_ON, NULL);
	}
	if (in->waves && in->waves->n > 1)
		review_add_key(v, "Waves", SAFE_ASCII,
			"%zu, %s first; a failure rolls back its wave, and stops the rest",
			in->waves->n, in->waves->v[0].v[0]);
	else if (in->waves && in->waves->n && in->waves->v[0].n > 1)
		review_add_key(v, "Waves", SAFE_ASCII,
			"none: the steps go back and forth between hosts, so all run in this "
			"order before any host is verified");
}

static void add_revert(struct review *v, const struct decide_review *in)
{
	CLEANUP(strs_finish) struct strs final = {0};
	CLEANUP(buf_finish) struct buf steps = {0};

	for (size_t i = 0; i < in->p->step_count; i++) {
		const struct step *s = &in->p->steps[i];
		/* For such a step, the review has just said that there is no way back. */
		bool is_said = step_is(s, TYPE_COMMAND) && !proposal_has_rollback_for(in->p, s);

		if (s->host && !in->targets[i].revertible && !is_said)
			strs_addf(&final, "%zu", i);
	}
	if (!final.n)
		return;
	name_steps(&steps, in->p, &final);
	review_add_key(v, "Revert", SAFE_ASCII, "%sit cannot be reverted later", buf_str(&steps));
}

void review_rollback(struct review *v, const struct decide_review *in)
{
	add_rollback(v, in);
	add_revert(v, in);
}

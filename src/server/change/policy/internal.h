/*
 * Private to this directory: the parts of a verdict. Each makes it stricter, never milder.
 */
#ifndef OPSDECK_SERVER_CHANGE_POLICY_INTERNAL_H
#define OPSDECK_SERVER_CHANGE_POLICY_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>

#include "server/change/policy/policy.h"

/* ---- step.c ---- */

/* Make the verdict at least as strict as `to`. Return true if `rule` now decides it. */
bool raise_action(struct verdict *v, enum action to, const char *rule, const char *reason);
/* What a proposal does, one after the other: its steps, the rollback steps, and the verify
 * commands, which act like steps. Set *out, borrowed; false for the i-th if it only looks. */
size_t act_count(const struct proposal *p);
bool act_at(const struct proposal *p, size_t i, struct step *out);
/* Why the step is outside of the scope, in a few words; NULL if it is inside. Heap. */
char *scope_mismatch(
	const struct policy_scope *scope, const struct decide_input *in, const struct step *s);
/* Judge every step, rollback step and verify command by the rules of policy.yml and our own. */
void judge_steps(struct verdict *v, const struct decide_input *in);

/* ---- limits.c ---- */

/* Hold the limits of policy.yml against what the server knows. They can only refuse. */
void judge_limits(struct verdict *v, const struct decide_input *in);

/* ---- boundary.c ---- */

/* Find the steps that leave their host's boundary, and who must permit them. */
void judge_boundary(struct verdict *v, const struct decide_input *in);

/* ---- review_lead.c ---- */

/* Say what the change does, what for, its risks, how it is checked, and what happens if that fails.
 * `steps` has the lines of the steps. */
void review_lead(struct review *v, const struct decide_review *in, const struct review *steps);
/* What follows the tag in a line that a type has shown; NULL if it has another tag. */
const char *shown_with_tag(const char *line, const char *tag);

#endif

/* Internals of the policy code. The judge_* functions can only make a verdict stricter. */
#ifndef OPSDECK_SERVER_CHANGE_POLICY_INTERNAL_H
#define OPSDECK_SERVER_CHANGE_POLICY_INTERNAL_H

#include <stddef.h>

#include "server/change/policy/policy.h"

/* ---- step.c ---- */

/* Make the verdict at least as strict as `to`. Return true if `rule` now decides the verdict. */
bool raise_action(struct verdict *v, enum action to, const char *rule, const char *reason);
/* Raise the verdict because of a built-in rule. `s` is the step that triggers the rule, or NULL. */
void apply_builtin_rule(
	struct verdict *v, enum action to, const struct step *s, const char *reason);
/*
 * Iterate over all that a proposal runs: steps, rollback steps, then verify entries. act_at sets
 * *out to a shallow copy of entry i, and returns false for a verify entry that is only a check.
 */
size_t act_count(const struct proposal *p);
bool act_at(const struct proposal *p, size_t i, struct step *out);
/* Return why the scope of a rule or limit does not match the step, or NULL. Caller frees. */
char *scope_mismatch(
	const struct policy_scope *scope, const struct decide_input *in, const struct step *s);
/* Judge every step, rollback step and verify command by policy.yml and the built-in rules. */
void judge_steps(struct verdict *v, const struct decide_input *in);

/* ---- limits.c ---- */

/* Forbid the change if it violates a limit in policy.yml. */
void judge_limits(struct verdict *v, const struct decide_input *in);

/* ---- backups.c ---- */

/* If the change touches data with no backup within the limit, return a reason to free; or NULL. */
char *refuse_unsaved_data(
	const struct decide_input *in, const struct decide_host *h, int64_t limit_ms);
/* Say for all data that the change touches which backup holds it. An approval binds none of this.
 */
void add_backup_risks(struct review *out, const struct decide_input *in);

/* ---- left_behind.c ---- */

void add_left_behind(struct review *out, const struct decide_input *in);

/* ---- downtime.c ---- */

/* Forbid a change that would stop the guest in which the server runs. */
void judge_bastion(struct verdict *v, const struct decide_input *in);
/* Say what goes down with the guests and hosts that the change stops or restarts. */
void add_downtime_risks(struct review *out, const struct decide_input *in);

/* ---- boundary.c ---- */

/* Find the steps that a host's boundary does not allow, and who must permit those steps. */
void judge_boundary(struct verdict *v, const struct decide_input *in);
/* Warn of risky lines that a step adds to a boundary. Existing lines are not reported. */
void warn_of_boundary_lines(struct review *v, const struct decide_review *in, const struct step *s);

/* ---- rollback_lockout.c ---- */

/* Add a risk for each rollback step that concerns logins, the firewall or the network. */
void add_rollback_lockouts(struct review *v, const struct decide_review *in);

/* ---- review_summary.c ---- */

/* Summarize for the review what the change does and why, the risks, the verification, and what
 * happens if verification fails. `steps` is the part of the review that details the steps. */
void review_summary(struct review *v, const struct decide_review *in, const struct review *steps);
/* Join the first few names, and count the others. The caller frees the result. */
char *some_names(const struct strs *names);

/* ---- review_rollback.c ---- */

/* Add what happens if the change fails, and whether it can be reverted later. */
void review_rollback(struct review *v, const struct decide_review *in);

/* True unless the proposal names a runbook that is shipped or accepted. */
bool lacks_runbook(const struct decide_input *in);
#define NEEDS_RUNBOOK                                                                              \
	"needs a runbook that exists: add `runbook: NAME`, such as updates, units or "             \
	"files; `opsdeck get runbooks` lists them"

#endif

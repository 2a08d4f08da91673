#include "config.h"

#include "server/change/policy/policy.h"

#include "base/mem.h"
#include "server/change/policy/internal.h"

static void judge_freeze(struct verdict *v, const struct decide_input *in)
{
	const struct policy *p = in->policy;
	const char *why = in->frozen;
	CLEANUP_FREE char *reason = NULL;

	if (!why && p && p->freeze)
		why = p->freeze_reason ? p->freeze_reason : "changes are frozen";
	if (!why)
		return;
	strs_addf(&v->explain, "freeze: nothing is applied, %s", why);
	reason = xasprintf("%s; an operator can end the freeze %s", why,
		in->frozen ? "with `opsdeck freeze --off`" : "in policy.yml");
	raise_action(v, ACTION_FORBID, "freeze", reason);
}

static char *text_to_type(const struct verdict *v, const struct proposal *p)
{
	const char *how = v->permit_by_approver.n ? CONFIRM_PERSONAL : "";

	if (p->hosts.n > 1)
		return xasprintf("%zu hosts%s", p->hosts.n, how);
	return xasprintf("%s%s", p->hosts.n ? p->hosts.v[0] : "repo", how);
}

void decide_verdict(struct verdict *v, const struct decide_input *in)
{
	*v = (struct verdict){.action = ACTION_APPROVE};
	judge_bastion(v, in);
	judge_steps(v, in);
	judge_boundary(v, in);
	judge_limits(v, in);
	judge_freeze(v, in);
	if (v->action == ACTION_TYPED || v->action == ACTION_TWO_PERSON)
		v->confirm = text_to_type(v, in->p);
}

int decide_confirm(const struct verdict *v, const char *typed, struct err *e)
{
	if (v->action == ACTION_FORBID)
		return err_set(e, ERR_REFUSED, "the policy forbids the change (%s%s): %s",
			v->from_policy_file ? "policy.yml, " : "", v->rule,
			v->reason ? v->reason : "see policy.yml");
	if (v->confirm && !str_eq(v->confirm, typed))
		return err_set(e, ERR_REFUSED,
			"the policy requires that you type `%s` to approve the change (%s); in a "
			"script, give that with --confirm",
			v->confirm, v->rule);
	return 0;
}

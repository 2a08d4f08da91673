#include "config.h"

#include "model/proposal/change.h"

#include "base/mem.h"

static const struct field_info target_fields[] = {
	{FIELD(target, host, STR)},
	{FIELD(target, object, STR)},
	{FIELD(target, state, STR)},
	{FIELD(target, revertible, BOOL)},
	{FIELD(target, revert, STR)},
	{FIELD(target, undoable, BOOL)},
	{FIELD(target, lost, BOOL)},
	{FIELD(target, access, BOOL)},
	{FIELD(target, fill, STR)},
	{FIELD(target, changed, STR)},
	{FIELD(target, removed, STR)},
	{FIELD(target, text, STR)},
	{FIELD(target, old_hashes, STRMAP)},
	{FIELD(target, new_texts, STRMAP)},
	{0},
};

static const struct field_info wave_fields[] = {
	{.key = "hosts", .type = FIELD_STRS, .size = sizeof(struct strs)},
	{0},
};

const struct field_info binding_fields[] = {
	{FIELD(binding, targets, ARRAY), FIELD_OF(target, target_fields)},
	{FIELD(binding, programs, STRMAP)},
	{FIELD(binding, blobs, STRMAP)},
	{FIELD(binding, hostkeys, STRMAP)},
	{FIELD(binding, failed, STRS)},
	{FIELD(binding, unprobed, STRMAP)},
	{FIELD(binding, untestable, STRS)},
	{FIELD_AS("waves", binding, waves.v, ARRAY), FIELD_OF(strs, wave_fields)},
	{0},
};

const struct field_info decision_fields[] = {
	{FIELD(decision, by, STR)},
	{FIELD(decision, uid, INT)},
	{FIELD(decision, at_ms, INT)},
	{FIELD(decision, rejected, BOOL)},
	{FIELD(decision, waits, BOOL)},
	{FIELD(decision, reason, STR)},
	{FIELD(decision, reason_by, STR)},
	{FIELD(decision, ticked, STRS)},
	{FIELD(decision, plan, STR)},
	{FIELD(decision, shown, STR)},
	{FIELD(decision, typed, STR)},
	{FIELD(decision, git_name, STR)},
	{FIELD(decision, git_email, STR)},
	{FIELD(decision, signs, BOOL)},
	{FIELD(decision, nonce, STR)},
	{FIELD(decision, permits, STR)},
	{FIELD(decision, rule, STR)},
	{FIELD(decision, rule_commit, STR)},
	{FIELD(decision, params, STR)},
	{FIELD(decision, part_of, STR)},
	{FIELD(decision, program, STR)},
	{FIELD(decision, action, INT)},
	{FIELD(decision, from_ms, INT)},
	{FIELD(decision, until_ms, INT)},
	{FIELD(decision, retry_ms, INT)},
	{FIELD(decision, unattended, BOOL)},
	{FIELD(decision, rolls_back, BOOL)},
	{FIELD(decision, cancelled, BOOL)},
	{FIELD(decision, first, POINTER), FIELD_OF(decision, decision_fields)},
	{0},
};

const struct field_info step_fields[] = {
	{FIELD(command_result, index, INT), .always = true},
	{FIELD(command_result, phase, STR)},
	{FIELD(command_result, host, STR)},
	{FIELD(command_result, title, STR)},
	{FIELD(command_result, state, STR)},
	{FIELD_AS("exit", command_result, exit_status, INT)},
	{FIELD(command_result, ms, INT), .always = true},
	{FIELD(command_result, output, STR)},
	{0},
};

static const struct field_info verify_fields[] = {
	{FIELD(verify_result, what, STR)},
	{FIELD(verify_result, host, STR)},
	{FIELD(verify_result, ok, BOOL), .always = true},
	{FIELD(verify_result, said, STR)},
	{0},
};

const struct field_info outcome_fields[] = {
	{FIELD(outcome, steps, ARRAY), FIELD_OF(command_result, step_fields)},
	{FIELD_AS("verify", outcome, checks, ARRAY), FIELD_OF(verify_result, verify_fields)},
	{FIELD(outcome, events, STRMAP)},
	{FIELD(outcome, results, STRMAP)},
	{FIELD(outcome, drifted, STRMAP)},
	{FIELD(outcome, followed, STRMAP)},
	{FIELD(outcome, items_before, STRMAP)},
	{FIELD(outcome, lines_before, STRMAP)},
	{FIELD(outcome, probed, STRS)},
	{FIELD(outcome, untested, STRS)},
	{FIELD(outcome, why_untested, STR)},
	{FIELD(outcome, unprobed, STRMAP)},
	{FIELD(outcome, answering, STR)},
	{FIELD(outcome, suspects, STRS)},
	{FIELD(outcome, overruled, STR)},
	{FIELD(outcome, checks_planned, INT)},
	{FIELD(outcome, still_open, STR)},
	{FIELD(outcome, unverified, STR)},
	{FIELD(outcome, failed, STR)},
	{FIELD(outcome, rollback, STR)},
	{FIELD(outcome, interrupted, STR)},
	{FIELD(outcome, resolved, STR)},
	{FIELD(outcome, rest, STR)},
	{FIELD(outcome, awaits_reboot, BOOL)},
	{FIELD(outcome, revertible, BOOL)},
	{FIELD(outcome, unaffected, STRS)},
	{FIELD(outcome, only_containers, STRS)},
	{FIELD(outcome, bystanders, STRS)},
	{FIELD(outcome, waves_done, INT)},
	{FIELD(outcome, hosts, STRMAP)},
	{FIELD(outcome, undone, STRS)},
	{0},
};

void binding_finish(struct binding *b)
{
	fields_finish(binding_fields, b);
}

void decision_finish(struct decision *d)
{
	fields_finish(decision_fields, d);
}

void outcome_finish(struct outcome *o)
{
	fields_finish(outcome_fields, o);
}

const char *outcome_result(const struct outcome *o, const struct step *s)
{
	CLEANUP_FREE char *object = step_object_word(s);
	CLEANUP_FREE char *key = s->host ? xasprintf("%s %s:%s", s->type, s->host, object) : NULL;

	return key ? strmap_get(&o->results, key) : NULL;
}

static bool has_verify_command(const struct proposal *p, const char *host)
{
	for (const struct verify *v = p->verify; v && v < p->verify + p->verify_count; v++)
		if (v->type != VERIFY_CHECK &&
			(str_eq(v->host, host) || !proposal_has_step_on(p, v->host)))
			return true;
	return false;
}

void outcome_note_unprobed(struct outcome *o, const struct proposal *p, const struct binding *b)
{
	for (size_t i = 0; i < b->unprobed.keys.n; i++)
		if (!has_verify_command(p, b->unprobed.keys.v[i]))
			strmap_set(&o->unprobed, b->unprobed.keys.v[i], b->unprobed.values.v[i]);
}

bool outcome_is_verified(const struct outcome *o, const struct proposal *p, const char *host)
{
	return proposal_verifies(p, host) || strs_has(&o->probed, host);
}

char *outcome_note(const struct outcome *o, enum proposal_state state)
{
	if (state == PROPOSAL_PARTIAL && o->failed && o->rest)
		return xasprintf("%s; %s proposes the rest", o->failed, o->rest);
	if (state == PROPOSAL_COMMITTED && o->rest)
		return xasprintf("nothing is started yet: %s proposes that", o->rest);
	if (state == PROPOSAL_PARTIAL || state == PROPOSAL_ROLLED_BACK)
		return xstrdup(o->failed);
	return state == PROPOSAL_RESOLVED ? xstrdup(o->resolved) : NULL;
}

#include "config.h"

#include "model/proposal/proposal.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/names.h"

static const char *const states[PROPOSAL_STATE_COUNT] = {
#define X(id, name, ...) [PROPOSAL_##id] = name,
	PROPOSAL_STATES(X)
#undef X
};
NAMES_DEFINE(proposal_state, states)

const char *proposal_state_text(enum proposal_state s)
{
	static const char *const texts[PROPOSAL_STATE_COUNT] = {
#define X(id, name, visible, reason) [PROPOSAL_##id] = #visible " (" reason ")",
		PROPOSAL_STATES(X)
#undef X
	};

	return texts[s];
}

static const char *const actions[ACTION_COUNT] = {
	[ACTION_APPROVE] = "approve",
	[ACTION_TYPED] = "typed",
	[ACTION_TWO_PERSON] = "two-person",
	[ACTION_FORBID] = "forbid",
};
NAMES_DEFINE(action, actions)

#define TO(id) (1u << PROPOSAL_##id)

/*
 * The allowed state transitions of a proposal. While being applied, a proposal becomes "outdated"
 * if a host has changed since the review, or "interrupted" if the result on a host is unknown. It
 * is "wave-done" between two groups of hosts, and "partial" if it stops after some groups.
 * "answered" is only for an agent's request for information.
 */
static const unsigned moves[PROPOSAL_STATE_COUNT] = {
	[PROPOSAL_PROPOSED] = TO(APPROVED) | TO(REJECTED) | TO(WITHDRAWN) | TO(OUTDATED) |
			      TO(EXPIRED) | TO(ANSWERED),
	[PROPOSAL_OUTDATED] = TO(PROPOSED) | TO(REJECTED) | TO(WITHDRAWN) | TO(EXPIRED),
	[PROPOSAL_APPROVED] = TO(APPLYING) | TO(REJECTED) | TO(OUTDATED) | TO(EXPIRED),
	[PROPOSAL_APPLYING] = TO(APPLIED) | TO(FAILED) | TO(OUTDATED) | TO(INTERRUPTED),
	[PROPOSAL_APPLIED] = TO(WAVE_DONE) | TO(VERIFIED) | TO(FAILED) | TO(HELD),
	[PROPOSAL_WAVE_DONE] = TO(APPLYING) | TO(PARTIAL),
	[PROPOSAL_VERIFIED] = TO(COMMITTED) | TO(UNCOMMITTED),
	[PROPOSAL_UNCOMMITTED] = TO(COMMITTED),
	[PROPOSAL_FAILED] = TO(ROLLED_BACK) | TO(PARTIAL) | TO(HELD),
	[PROPOSAL_INTERRUPTED] = TO(HELD),
	[PROPOSAL_HELD] = TO(RESOLVED),
};

static const unsigned waiting =
	TO(PROPOSED) | TO(OUTDATED) | TO(HELD) | TO(INTERRUPTED) | TO(UNCOMMITTED);

void step_finish(struct step *s)
{
	free(s->type);
	free(s->verb);
	free(s->object);
	strmap_finish(&s->params);
	free(s->host);
	free(s->content);
	free(s->from_reference);
	free(s->edited);
	free(s->copy_text);
	free(s->guest_of);
	free(s->undoes);
	strs_finish(&s->argv);
	*s = (struct step){0};
}

bool step_is(const struct step *s, const char *type)
{
	return str_eq(s->type, type);
}

const char *step_guest(const struct step *s)
{
	static const char *const tools[] = {"pct", "qm", NULL};

	if (s->argv.n > 2 && str_in(path_base(s->argv.v[0]), tools))
		return s->argv.v[2];
	return step_is(s, "guest") ? s->object : NULL;
}

bool step_is_precaution(const struct step *s)
{
	return step_is(s, "guest") && str_eq(s->verb, "snapshot") &&
	       !strmap_get(&s->params, "name");
}

bool step_does_to_guest(const struct step *s, const char *verb)
{
	return step_guest(s) && str_starts(verb, s->argv.n ? s->argv.v[1] : s->verb);
}

bool step_removes(const struct step *s)
{
	return (step_is(s, TYPE_FILE) || step_is(s, TYPE_REFERENCE)) && str_eq(s->verb, "remove");
}

bool step_changes_path(const struct step *s)
{
	return step_is(s, TYPE_FILE) || step_is(s, TYPE_PATH);
}

bool step_fetches(const struct step *s)
{
	return step_is(s, TYPE_SECRET) && str_eq(s->verb, "fetch");
}

bool step_shows_file(const struct step *s)
{
	return s->content && str_eq(s->verb, "write") && !strmap_get(&s->params, "secrets");
}

const char *step_script(const struct step *s)
{
	bool is_shell = s->argv.n == 3 &&
			(str_eq(s->argv.v[0], "/bin/sh") || str_eq(s->argv.v[0], "/bin/bash"));

	return is_shell && str_eq(s->argv.v[1], "-ec") ? s->argv.v[2] : NULL;
}

const char *step_copy(const struct step *s)
{
	return step_is(s, TYPE_FILE) ? strmap_get(&s->params, "copy") : NULL;
}

bool step_relocates(const struct step *s)
{
	static const char *const verbs[] = {"send", "receive", "leave", "start", NULL};

	return step_is(s, TYPE_COMPOSE) && s->verb && str_in(s->verb, verbs);
}

char *step_object_word(const struct step *s)
{
	struct buf b = {0};

	for (const char *at = s->object; at && *at; at++)
		buf_adds(&b, *at == ' ' && step_relocates(s) ? "%20" : (char[]){*at, '\0'});
	return b.len ? buf_take(&b) : xstrdup("");
}

char *step_words(const struct step *s)
{
	CLEANUP_FREE char *object = step_object_word(s);
	struct buf b = {0};

	buf_addf(&b, "%s %s %s", s->type, s->verb, object);
	for (size_t i = 0; i < s->params.keys.n; i++)
		buf_addf(&b, " %s=%s", s->params.keys.v[i], s->params.values.v[i]);
	return buf_take(&b);
}

bool step_data(struct buf *out, const struct step *s)
{
	if (s->argv.n) {
		shell_quote_argv(out, &s->argv);
		buf_addc(out, '\n');
	} else if (s->content) {
		buf_add(out, s->content, s->content_len);
	} else if (s->copy_text) {
		buf_adds(out, s->copy_text);
	}
	return s->argv.n || s->content || s->copy_text;
}

struct patience verify_patience(
	const struct verify *v, const struct fleet *f, const struct catalogue *c)
{
	const struct check *check = c && v->check ? catalogue_check(c, v->check) : NULL;
	const struct host *h = check ? fleet_host(f, v->host) : NULL;
	struct patience p = {0};

	if (h && h->transport != TRANSPORT_REPLAY) /* waiting is useless with recorded output */
		p = check->verify;
	if (v->given.within_ms >= 0)
		p.within_ms = v->given.within_ms;
	if (v->given.stays_ms >= 0)
		p.stays_ms = v->given.stays_ms;
	return p;
}

bool verify_may_repeat(const struct verify *v)
{
	return v->type == VERIFY_CHECK || v->given.within_ms > 0 || v->given.stays_ms > 0;
}

static void verify_finish(struct verify *v)
{
	free(v->host);
	free(v->check);
	free(v->place);
	strs_finish(&v->argv);
	strs_finish(&v->lines);
	*v = (struct verify){0};
}

void proposal_finish(struct proposal *p)
{
	free(p->id);
	free(p->title);
	free(p->reason);
	free(p->what_changed);
	free(p->runbook);
	strs_finish(&p->hosts);
	for (size_t i = 0; i < p->step_count; i++)
		step_finish(&p->steps[i]);
	free(p->steps);
	for (size_t i = 0; i < p->verify_count; i++)
		verify_finish(&p->verify[i]);
	free(p->verify);
	for (size_t i = 0; i < p->rollback_count; i++)
		step_finish(&p->rollback[i]);
	free(p->rollback);
	*p = (struct proposal){0};
}

static void scope_finish(struct policy_scope *s)
{
	strs_finish(&s->types);
	strs_finish(&s->hosts);
	strs_finish(&s->groups);
	strs_finish(&s->tags);
	strs_finish(&s->paths);
	strs_finish(&s->units);
	strs_finish(&s->proposers);
	strs_finish(&s->hours);
}

void policy_free(struct policy *p)
{
	if (!p)
		return;
	for (size_t i = 0; i < p->rule_count; i++) {
		free(p->rules[i].name);
		scope_finish(&p->rules[i].scope);
	}
	for (size_t i = 0; i < p->limit_count; i++) {
		free(p->limits[i].name);
		scope_finish(&p->limits[i].scope);
		strs_finish(&p->limits[i].window);
	}
	free(p->rules);
	free(p->limits);
	free(p->freeze_reason);
	strs_finish(&p->maintenance);
	free(p);
}

void verdict_finish(struct verdict *v)
{
	free(v->rule);
	free(v->reason);
	free(v->confirm);
	free(v->outside);
	strs_finish(&v->permit_by_approver);
	strs_finish(&v->permit_by_server);
	strs_finish(&v->risks);
	strs_finish(&v->explain);
	*v = (struct verdict){0};
}

bool proposer_is_updates(const char *proposer)
{
	return str_eq(proposer, PROPOSER_UPDATES) || str_eq(proposer, PROPOSER_MAJOR) ||
	       str_eq(proposer, PROPOSER_AUTO_UPDATES);
}

bool proposer_has_login(const char *proposer, const char *login)
{
	CLEANUP_FREE char *by = xasprintf(" (by %s)", login);

	return proposer && (str_eq(proposer, login) || str_ends(proposer, by));
}

const char *proposer_by(const char *proposer)
{
	return strstr(proposer, " (by ");
}

bool proposal_verifies_with(const struct proposal *p, const char *host, const char *check)
{
	for (size_t i = 0; i < p->verify_count; i++)
		if (str_eq(p->verify[i].host, host) && str_eq(p->verify[i].check, check))
			return true;
	return false;
}

bool proposal_has_step_on(const struct proposal *p, const char *host)
{
	for (size_t i = 0; i < p->step_count; i++)
		if (str_eq(p->steps[i].host, host))
			return true;
	return false;
}

void proposal_list_projects(struct strs *out, const struct proposal *p)
{
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];
		const char *name = strmap_get(&s->params, "project");

		if (!step_is(s, TYPE_COMPOSE) || str_eq(s->verb, "discard"))
			continue;
		if (name && !str_eq(s->verb, "up"))
			strs_addf(out, "%s:%s (%s)", s->host, s->object, name);
		else
			strs_addf(out, "%s:%s", s->host, s->object);
	}
}

bool proposal_verifies(const struct proposal *p, const char *host)
{
	for (size_t i = 0; i < p->verify_count; i++)
		if (str_eq(p->verify[i].host, host) || !proposal_has_step_on(p, p->verify[i].host))
			return true;
	return false;
}

bool proposal_is_unchecked(const struct proposal *p, const char *host)
{
	if (proposal_verifies(p, host))
		return false;
	for (size_t i = 0; i < p->step_count; i++)
		if (step_is(&p->steps[i], TYPE_COMMAND) && str_eq(p->steps[i].host, host))
			return true;
	return false;
}

bool proposal_may_move(enum proposal_state from, enum proposal_state to)
{
	if (from >= PROPOSAL_STATE_COUNT || to >= PROPOSAL_STATE_COUNT)
		return false;
	return moves[from] & 1u << to;
}

bool proposal_state_waits(enum proposal_state s)
{
	return waiting & 1u << s;
}

bool proposal_state_needs_record(enum proposal_state s)
{
	return (TO(UNCOMMITTED) | TO(ROLLED_BACK) | TO(PARTIAL) | TO(RESOLVED)) & 1u << s;
}

bool proposal_state_is_final(enum proposal_state s)
{
	return !moves[s];
}

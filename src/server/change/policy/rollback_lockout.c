/*
 * Which rollback steps of a proposal can lock people out. The hosts cannot preview them, since the
 * state that they act on does not exist yet. So they are judged by their words, with the table that
 * the hosts use for other steps.
 */
#include "config.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "config/proposal/proposal.h"
#include "config/proposal/review.h"
#include "model/fleet/as_root.h"
#include "server/change/policy/internal.h"

static bool has_lockout_row(const char *type, const char *subject)
{
	return !str_eq(risk_find(type, subject).lockout, "-");
}

/* True if the text has a path or a name that decides who can log in. */
static bool names_access(const char *text)
{
	CLEANUP_FREE char *copy = xstrdup(text);
	const char *separators = " \t\n\"'`;&|<>(),";
	char *rest;

	for (char *word = strtok_r(copy, separators, &rest); word;
		word = strtok_r(NULL, separators, &rest))
		if (has_lockout_row("name", path_base(word)) || has_lockout_row("path", word))
			return true;
	return false;
}

static bool can_lock_out(const struct step *s)
{
	static const char *const managers[] = {"systemctl", "service", NULL};
	static const char *const harmless_to_users[] = {"add", "unlock", NULL};
	const char *program = path_base(s->object);

	if (step_is(s, "user"))
		return !str_in(s->verb, harmless_to_users);
	if (names_access(s->object))
		return true;
	if (str_in(program, managers) || runs_its_arguments(program))
		for (size_t i = 1; i < s->argv.n; i++)
			if (names_access(s->argv.v[i]))
				return true;
	return false;
}

void add_rollback_lockouts(struct review *v, const struct decide_review *in)
{
	for (size_t i = 0; i < in->p->rollback_count; i++) {
		const struct step *s = &in->p->rollback[i];
		const struct step *undone = proposal_undone_step(in->p, s);
		/* If its step concerns logins too, it is probably what brings them back. */
		bool restores = undone && in->targets[undone - in->p->steps].access;

		if (s->host && can_lock_out(s))
			review_add_risk(v, restores ? FINDING_WARN : FINDING_CRIT,
				"lock-out on %s: NOTHING ROLLS BACK the rollback step %s", s->host,
				s->object);
	}
}

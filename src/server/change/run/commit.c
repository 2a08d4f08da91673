#include "config.h"

#include "server/change/run/commit.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/change/propose/propose.h"
#include "server/change/run/update_references.h"
#include "base/codec/doc.h"
#include "base/codec/redact/hide_values.h"
#include "config/proposal/proposal.h"
#include "server/repo/commit.h"
#include "server/repo/remote.h"
#include "server/sweep/sweep.h"

#define HOSTS_NAMED 3 /* maximum number of hosts whose unprobed services a result names */

/* The description of a commit to make, with the memory that the description points to. */
struct commit_input {
	struct commit_spec spec;
	struct proposal references;
	struct repo_change *paths;
	struct doc *proposal;
	char *verified;
};

static void commit_input_finish(struct commit_input *m)
{
	free(m->paths);
	proposal_finish(&m->references);
	doc_free(m->proposal);
	free(m->verified);
}

/* The review has shown the values that the proposer wrote into a file. Git must not keep them. */
static void hide_written_values(const struct doc *steps)
{
	for (size_t i = 0; i < doc_len(steps); i++) {
		struct doc *step = (struct doc *)(uintptr_t)doc_at(steps, i);
		const char *path = doc_get_str(step, TYPE_FILE, NULL);
		const char *content = doc_get_str(step, "content", NULL);
		CLEANUP(buf_finish) struct buf text = {0};

		if (!path || !content)
			continue;
		hide_file_values(&text, &redact_keyless, path, content, strlen(content));
		doc_set_str(step, "content", buf_str(&text));
	}
}

static void commit_input_make(
	struct commit_input *m, struct server_core *core, const struct change *c, bool succeeded)
{
	m->proposal = proposal_to_doc(&c->p, true);
	hide_written_values(doc_get(m->proposal, "steps"));
	hide_written_values(doc_get(m->proposal, "rollback"));
	m->spec = (struct commit_spec){.title = c->p.title,
		.decision = &c->row.decision,
		.runbook = c->p.runbook,
		.hosts = &c->p.hosts,
		.parent = core->accepted,
		.proposal = c->row.p.id,
		.plan = c->row.p.plan,
		.proposed_by = c->row.p.proposer,
		.proposed_ms = c->row.p.created_ms,
		.proposal_doc = m->proposal,
		.state = PROPOSAL_VERIFIED};
	follow_references(&m->references, core, c,
		succeeded ? SIZE_MAX : (size_t)c->row.outcome.waves_done, succeeded);
	m->spec.paths = m->paths = change_references(&m->references, &m->spec.path_count);
}

int change_preflight(struct server_core *core, const struct change *c, struct err *e)
{
	CLEANUP(commit_input_finish) struct commit_input m = {0};

	commit_input_make(&m, core, c, true);
	return commit_check(core, m.spec, e);
}

static bool has_succeeded(enum proposal_state state)
{
	return state == PROPOSAL_VERIFIED || state == PROPOSAL_UNCOMMITTED;
}

static size_t count_unverified_hosts(const struct change *c)
{
	size_t n = 0;

	for (size_t i = 0; i < c->p.hosts.n; i++)
		n += proposal_has_step_on(&c->p, c->p.hosts.v[i]) &&
		     !outcome_is_verified(&c->row.outcome, &c->p, c->p.hosts.v[i]);
	return n;
}

/* Name the services that the change has touched, and that no probe has tested. Caller frees. */
static char *list_unprobed(const struct outcome *o)
{
	CLEANUP(strs_finish) struct strs parts = {0};

	for (size_t i = 0; i < o->unprobed.keys.n; i++)
		strs_addf(&parts, "%s on %s", o->unprobed.values.v[i], o->unprobed.keys.v[i]);
	return strs_join_first(&parts, HOSTS_NAMED);
}

/* Say why a change that has succeeded does not count as verified, or return NULL. Caller frees. */
static char *explain_unverified(const struct change *c)
{
	size_t unverified = count_unverified_hosts(c);
	CLEANUP_FREE char *untested = strs_join(&c->row.outcome.untested, ", ");
	CLEANUP_FREE char *unprobed = list_unprobed(&c->row.outcome);

	if (c->row.outcome.overruled)
		return xasprintf("kept by the approver, although %s", c->row.outcome.overruled);
	if (*untested)
		return xasprintf("applied, not verified: the services of %s could not be tested "
				 "(%s); check them by hand",
			untested,
			c->row.outcome.why_untested ? c->row.outcome.why_untested : "no result");
	if (unverified && unverified < c->p.hosts.n)
		return xasprintf("applied, not verified on %zu of %zu hosts%s%s", unverified,
			c->p.hosts.n, *unprobed ? "; no probe has tested " : "", unprobed);
	if (!unverified && *unprobed)
		return xasprintf("applied, not verified: no probe has tested %s", unprobed);
	return unverified ? xstrdup("applied, not verified by any probe") : NULL;
}

/* Describe the change's outcome for the commit. The text must not claim a full verification if
 * nothing tested some host, or if the change stopped after an earlier wave. */
static void set_outcome(struct commit_input *m, const struct change *c)
{
	const struct outcome *o = &c->row.outcome;
	enum proposal_state state = c->row.p.state;
	CLEANUP_FREE char *unverified = explain_unverified(c);
	struct buf verified = {0};

	if (!has_succeeded(state))
		buf_addf(&verified, "no: %s",
			o->unverified ? o->unverified : proposal_status(&c->row.p));
	else if (unverified)
		buf_addf(&verified, "no: %s", unverified);
	else if (c->p.verify_count)
		buf_addf(&verified, "%zu of %lld", o->check_count, (long long)o->checks_planned);
	else
		buf_adds(&verified,
			o->probed.n ? "the services still answer" : "no host was changed");
	if (has_succeeded(state))
		state = unverified ? PROPOSAL_APPLIED : PROPOSAL_VERIFIED;
	m->spec.state = state;
	m->spec.verified = m->verified = buf_take(&verified);
	m->spec.outcome = o;
}

/* Return why the change failed, followed by `label` and `left` if `left` is set. Caller frees. */
static char *make_note(const struct proposal_row *row, const char *label, const char *left)
{
	CLEANUP_FREE char *why = outcome_note(&row->outcome, row->p.state);

	if (!left)
		return TAKE(why);
	return xasprintf("%s%s%s: %s", why ? why : "", why ? "; " : "", label, left);
}

/* A `keep` phase that fails leaves the change in place, so its note must say what is missing. */
static void note_failed_keep(struct proposal_row *row)
{
	const struct outcome *o = &row->outcome;

	for (const struct command_result *r = o->steps; r && r < o->steps + o->step_count; r++) {
		CLEANUP_FREE char *output = NULL, *rest = NULL;
		const char *last;

		if (!str_eq(r->phase, "keep") || !str_eq(r->state, "failed") ||
			str_empty(r->output))
			continue;
		output = xstrndup(r->output, strlen(r->output) - str_ends(r->output, "\n"));
		last = strrchr(output, '\n') ? strrchr(output, '\n') + 1 : output;
		rest = row->p.note;
		row->p.note = xasprintf("%s%s%s", last, rest ? "; " : "", rest ? rest : "");
	}
}

static int store_committed(struct server_core *core, struct change *c,
	const struct commit_written *made, struct err *e)
{
	struct proposal_row *row = &c->row;
	CLEANUP_FREE char *left = made->left.n ? strs_join(&made->left, "; ") : NULL;

	str_set(&row->p.commit, made->commit);
	if (has_succeeded(row->p.state))
		row->p.state = PROPOSAL_COMMITTED;
	free(row->p.note);
	row->p.note = make_note(row, "committed, but the work tree was not updated", left);
	if (!row->p.note && row->p.state == PROPOSAL_COMMITTED)
		row->p.note = explain_unverified(c);
	note_failed_keep(row);
	if (row->outcome.still_open) {
		CLEANUP_FREE char *rest = row->p.note;

		row->p.note = xasprintf(
			"%s%s%s", row->outcome.still_open, rest ? "; " : "", rest ? rest : "");
	}
	return store_put_proposal(core->store, row, e);
}

static void store_uncommitted(struct server_core *core, struct proposal_row *row, const char *why)
{
	CLEANUP_FREE char *note = make_note(row, "not in git yet", why);
	struct err e = {0};

	if (row->p.state == PROPOSAL_VERIFIED)
		row->p.state = PROPOSAL_UNCOMMITTED;
	else if (str_eq(note, row->p.note)) /* the same failure is already stored */
		return;
	str_set(&row->p.note, note);
	if (store_put_proposal(core->store, row, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "%s: %s", row->p.id, e.msg);
}

/* State for committing the record of a change to git. */
struct committing {
	struct server_core *core;
	struct change *c;
	struct req *r;
	struct commit_input input;
	struct commit_result result;
	int rc;
	struct err e;
	committed_fn *fn;
	void *arg;
};

static void committing_finish(struct committing *x)
{
	commit_result_finish(&x->result);
	commit_input_finish(&x->input);
}

static void write_record(struct committing *x)
{
	commit_input_make(&x->input, x->core, x->c, has_succeeded(x->c->row.p.state));
	set_outcome(&x->input, x->c);
	x->rc = commit_begin(&x->result, x->core, x->r, x->input.spec, &x->e);
}

/* Accept the commit before marking the change as committed, so that a crash causes a retry. */
static int accept_record(struct committing *x)
{
	const struct commit_written *made = &x->result.made;
	struct server_core *core = x->core;
	struct change *c = x->c;
	int rc = x->rc ? -1 : commit_end(&x->result, core, x->r, &x->e);

	for (size_t i = 0; i < c->p.hosts.n; i++)
		sweep_host_changed(core->sweep, c->p.hosts.v[i]);
	if (!*made->commit) {
		store_uncommitted(core, &c->row, x->e.msg);
		return -1;
	}
	if (!rc && made->alone && has_succeeded(c->row.p.state))
		change_expect_fixed(core, &c->p);
	if (!rc && made->alone)
		change_expect_fixed(core, &x->input.references);
	return store_committed(core, c, made, &x->e) ? -1 : rc;
}

int change_commit(struct server_core *core, struct change *c, struct req *r, struct doc **offer,
	struct err *e)
{
	CLEANUP(committing_finish) struct committing x = {.core = core, .c = c, .r = r};

	write_record(&x);
	if (x.result.offer) {
		*offer = TAKE(x.result.offer);
		return 0;
	}
	if (!accept_record(&x))
		return 0;
	*e = x.e;
	return -1;
}

/* Write and accept the commit in one event, so that no other change commits in between. */
static void on_started(void *arg)
{
	struct committing *x = arg;

	write_record(x);
	if (accept_record(x) && !change_is_unsigned(&x->c->row))
		log_line(x->core->log, LOG_LEVEL_WARN, "%s: %s", x->c->row.p.id, x->e.msg);
	x->fn(x->arg);
	committing_finish(x);
	free(x);
}

static void on_fetched(void *arg)
{
	struct committing *x = arg;

	loop_timer_add(x->core->loop, 0, on_started, x);
}

void change_commit_start(struct server_core *core, struct change *c, committed_fn *fn, void *arg)
{
	struct committing *x = xcalloc(1, sizeof *x);

	*x = (struct committing){.core = core, .c = c, .fn = fn, .arg = arg};
	remote_fetch(core, 0, on_fetched, x);
}

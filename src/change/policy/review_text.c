#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/safe.h"
#include "change/apply/jobs.h"
#include "change/apply/waves.h"
#include "change/policy/policy.h"
#include "codec/doc.h"
#include "codec/redact/private.h"
#include "codec/redact/redact.h"
#include "codec/redact/secret.h"
#include "estate/proposal/job.h"
#include "estate/proposal/proposal.h"
#include "estate/proposal/review.h"
#include "estate/runner/boundary.h"
#include "model/fleet/agent_files.h"

static void add_prose(struct review *v, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text ? text : "", '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (i + 1 < lines.n || *lines.v[i])
			review_addf(v, REVIEW_TEXT, SAFE_TEXT, "%s", lines.v[i]);
}

/* What follows the tag in a line that a kind has shown; NULL if it has another tag. */
static const char *tagged(const char *line, const char *tag)
{
	return str_starts(line, tag) && line[strlen(tag)] == ' ' ? line + strlen(tag) + 1 : NULL;
}

/* A host must not add lines that pass for the data of a step. */
static void add_shown(struct review *v, const struct target *t, bool has_data)
{
	static const struct {
		const char *tag;
		enum review_kind kind;
	} tags[] = {{"note", REVIEW_NOTE}, {"warn", REVIEW_WARN}, {"add", REVIEW_ADDED},
		{"remove", REVIEW_REMOVED}};
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, t->show ? t->show : "", '\n');
	for (size_t i = 0; i < lines.n; i++)
		for (size_t k = 0; k < (has_data ? 2 : sizeof tags / sizeof *tags); k++)
			if (tagged(lines.v[i], tags[k].tag))
				review_addf(v, tags[k].kind, SAFE_ASCII, "%s",
					tagged(lines.v[i], tags[k].tag));
}

static char *argv_text(const struct strs *argv)
{
	struct buf b = {0};

	shell_quote_argv(&b, argv);
	return buf_take(&b);
}

static void add_reference(struct review *v, const struct decide_review *in, size_t i)
{
	const struct step *s = &in->p->steps[i];
	const char *old = in->references->v[i];
	CLEANUP(buf_finish) struct buf plain = {.max = (size_t)-1};

	review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. ops repo: %s%s", i + 1, s->object,
		step_removes(s) ? "  is removed" : "");
	if (s->content && agent_file_warning(s->object))
		review_add(v, REVIEW_WARN, agent_file_warning(s->object));
	/* Secrets are taken out of the old text only: all that will be written must be seen. */
	if (fleet_reference_is_secret(in->fleet, s->object) && !redact_is_whole(old, strlen(old)))
		redact_whole(&plain, in->redact, old, strlen(old));
	else
		secret_hide(&plain, in->redact, old, strlen(old));
	job_review_data(v, *old ? buf_str(&plain) : NULL, plain.len, s->content, s->content_len);
}

/* True if the new text has a line with a token that the old one lacks. */
static bool moves_secret(const char *old, const char *new)
{
	CLEANUP(strs_finish) struct strs was = {0}, is = {0};

	strs_split(&was, old, '\n');
	strs_split(&is, new, '\n');
	for (size_t i = 0; i < is.n; i++)
		if (secret_has_placeholder(is.v[i], strlen(is.v[i])) && !strs_has(&was, is.v[i]))
			return true;
	return false;
}

static void add_secret_warnings(struct review *v, const struct step *s, const struct target *was)
{
	if (!was->content && target_has(was, "content") && !step_copy(s) && !str_eq(s->verb, "set"))
		review_addf(v, REVIEW_WARN, SAFE_ASCII,
			"the present text is private and not shown: ALL OF IT is %s",
			step_removes(s) ? "removed" : "replaced");
	if (was->content && !step_copy(s) && file_loses_secret(was->content, s->content))
		review_add(
			v, REVIEW_WARN, "a secret is taken out; the host keeps a copy of the file");
	if (was->fill && moves_secret(was->content, s->content))
		review_add(
			v, REVIEW_WARN, "a line with a secret changes: see who gets that secret");
	if (was->content && (step_copy(s) ? !s->copy_text : s->content && !step_shows_file(s)))
		review_add(v, REVIEW_WARN, "the file is private from then on");
	if (s->harmless)
		review_add(v, REVIEW_WARN,
			"the proposer says that this text has no secret; everybody can read it");
}

/* `number` is 0 for a rollback step. */
static void add_step(
	struct review *v, size_t number, const struct step *s, const struct target *was)
{
	CLEANUP_FREE char *words = step_words(s);
	CLEANUP(buf_finish) struct buf data = {0};
	bool has_data = step_data(&data, s);

	job_review_head(v, number, s->host, words);
	add_shown(v, was, has_data || step_is(s, KIND_FILE));
	if (step_is(s, KIND_FILE))
		add_secret_warnings(v, s, was);
	if (has_data || (was->content && !step_copy(s)))
		job_review_data(v, was->content ? was->content : "", was->content_len,
			has_data ? buf_str(&data) : NULL, data.len);
}

static void add_steps(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;

	for (size_t i = 0; i < p->step_count; i++)
		if (p->steps[i].host)
			add_step(v, i + 1, &p->steps[i], &in->targets[i]);
		else
			add_reference(v, in, i);
	for (const struct step *s = p->rollback; s && s < p->rollback + p->rollback_count; s++) {
		const struct step_kind *kind = catalogue_kind(in->catalogue, s->kind);

		add_step(v, 0, s, &(struct target){0});
		if (kind && strs_has(&kind->as_root, s->verb))
			review_add(v, REVIEW_WARN,
				"NOT BOUND, and as good as root: the proposer can make the change "
				"fail");
	}
}

static void add_verify_entry(
	struct review *v, const struct decide_review *in, const struct verify *c)
{
	struct patience patience = verify_patience(c, in->fleet, in->catalogue);
	CLEANUP_FREE char *command = argv_text(&c->argv), *lines = strs_join(&c->lines, "`, `");
	bool each_wave = in->waves && in->waves->n > 1 && !proposal_has_step_on(in->p, c->host);
	const char *when = each_wave ? "after each wave, " : "";
	CLEANUP(buf_finish) struct buf times = {0};

	if (patience.within_ms)
		buf_addf(&times, " within %lld s", (long long)patience.within_ms / 1000);
	if (patience.stays_ms)
		buf_addf(&times, " and stays so for %lld s", (long long)patience.stays_ms / 1000);
	if (c->lines.n)
		review_add_key(v, "verify", SAFE_ASCII,
			"%s%s on %s has changed lines with `%s`%s; they become its reference", when,
			c->check, c->host, lines, buf_str(&times));
	else if (c->kind == VERIFY_CHECK)
		review_add_key(v, "verify", SAFE_ASCII, "%scheck %s on %s is ok%s", when, c->check,
			c->host, buf_str(&times));
	else
		review_add_key(v, "verify", SAFE_ASCII, "%son %s%s%s: %s", when, c->host,
			times.len ? ", repeated until it is ok" : "", buf_str(&times), command);
}

static void add_verify(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;
	bool tests_itself = false;
	CLEANUP(buf_finish) struct buf unchecked = {0};

	for (size_t i = 0; i < p->step_count; i++)
		tests_itself = tests_itself || (p->steps[i].host && !p->steps[i].argv.n);
	for (size_t i = 0; i < p->verify_count; i++)
		add_verify_entry(v, in, &p->verify[i]);
	if (!p->verify_count && tests_itself)
		review_add_key(v, "verify", SAFE_ASCII, "only what each step tests itself");
	for (size_t i = 0; i < p->hosts.n; i++)
		if (proposal_is_unchecked(p, p->hosts.v[i]))
			buf_addf(&unchecked, " %s", p->hosts.v[i]);
	if (unchecked.len)
		review_add_key(v, "verify", SAFE_ASCII,
			"nothing but the exit status of the commands on%s", unchecked.data);
}

static void add_step_rollback(struct review *v, const struct decide_review *in, size_t i)
{
	const struct step *s = &in->p->steps[i];
	const struct step_kind *kind = catalogue_kind(in->catalogue, s->kind);
	CLEANUP(strs_finish) struct strs lines = {0};

	if (!kind || !kind->has_undo) {
		review_add_key(v, "rollback", SAFE_ASCII, "%s:%s: NONE, this step cannot be undone",
			s->host, s->object);
		return;
	}
	strs_split(&lines, in->targets[i].show ? in->targets[i].show : "", '\n');
	for (size_t k = 0; k < lines.n; k++)
		if (tagged(lines.v[k], "rollback"))
			review_add_key(v, "rollback", SAFE_ASCII, "%s:%s: %s", s->host, s->object,
				tagged(lines.v[k], "rollback"));
}

/* What happens if the change fails, and what cannot be had back once it is committed. */
static void add_rollback(struct review *v, const struct decide_review *in)
{
	CLEANUP(buf_finish) struct buf final = {0};
	size_t count = 0;

	for (size_t i = 0; i < in->p->step_count; i++) {
		if (!in->p->steps[i].host)
			continue;
		add_step_rollback(v, in, i);
		if (!in->targets[i].revertible)
			buf_addf(&final, "%s%zu", count++ ? ", " : "", i + 1);
	}
	if (count)
		review_add_key(v, "revert", SAFE_ASCII,
			"after the commit, step%s %s cannot be reverted", count > 1 ? "s" : "",
			final.data);
}

/* What protects against a lock-out on this host; NULL if no step there can cause one. Heap. */
static char *lockout_text(const struct decide_review *in, const struct host *h)
{
	bool access = false, own = proposal_needs_own_login(in->p, h, in->targets);
	const char *logins = h->transport != TRANSPORT_SSH ? NULL
			     : own			   ? "opsdeck and you can log in again"
				   : "opsdeck can log in again (your own login is not tried)";

	for (size_t i = 0; i < in->p->step_count; i++) {
		if (!in->targets[i].access || !str_eq(in->p->steps[i].host, h->name))
			continue;
		if (!step_has_timer(in->p, &in->p->steps[i], in->catalogue))
			return xasprintf("NOTHING ROLLS BACK %s: add a rollback step",
				in->p->steps[i].object);
		access = true;
	}
	if (!access)
		return NULL;
	if (!logins)
		return xstrdup(
			"NO LOGIN IS TRIED on the server's own machine: keep a session open");
	return xasprintf("rolls back by itself after %lld s, unless %s",
		(long long)confirm_seconds(h), logins);
}

/* One line for all hosts of which the same is said. */
static void add_lockout(struct review *v, const struct decide_review *in)
{
	CLEANUP(strmap_finish) struct strmap hosts = {0}; /* by text */

	for (size_t i = 0; i < in->p->hosts.n; i++) {
		const struct host *h = fleet_host(in->fleet, in->p->hosts.v[i]);
		CLEANUP_FREE char *text = h ? lockout_text(in, h) : NULL, *names = NULL;
		const char *others = text ? strmap_get(&hosts, text) : NULL;

		if (!text)
			continue;
		names = xasprintf("%s%s%s", others ? others : "", others ? " " : "", h->name);
		strmap_set(&hosts, text, names);
	}
	for (size_t i = 0; i < hosts.keys.n; i++)
		review_add_key(
			v, "lock-out", SAFE_ASCII, "%s: %s", hosts.values.v[i], hosts.keys.v[i]);
}

/* Warn of the lines that a step adds to a boundary. The others are left empty, to keep the numbers.
 */
static void add_wide_lines(struct review *v, const struct decide_review *in, const struct step *s)
{
	const struct host *h = fleet_host(in->fleet, s->object + strlen(BOUNDARY_FOLDER));
	CLEANUP(strs_finish) struct strs old = {0}, lines = {0}, warnings = {0};
	CLEANUP(buf_finish) struct buf added = {0};

	strs_split(&old, h && h->boundary ? h->boundary : "", '\n');
	strs_split(&lines, s->content, '\n');
	for (size_t i = 0; i < lines.n; i++)
		buf_addf(&added, "%s\n", strs_has(&old, lines.v[i]) ? "" : lines.v[i]);
	boundary_warnings(&warnings, buf_str(&added), s->object, in->catalogue);
	for (size_t i = 0; i < warnings.n; i++)
		review_add_key(v, "boundary", SAFE_ASCII, "WARNING: %s", warnings.v[i]);
}

static void add_boundary(struct review *v, const struct decide_review *in)
{
	const struct verdict *verdict = in->verdict;
	CLEANUP_FREE char *approver = strs_join(&verdict->permit_by_approver, " "),
			  *server = strs_join(&verdict->permit_by_server, " ");

	if (verdict->outside)
		review_add_key(v, "boundary", SAFE_ASCII, "OUTSIDE: %s", verdict->outside);
	else if (in->p->hosts.n)
		review_add_key(v, "boundary", SAFE_ASCII, "inside");
	for (const struct step *s = in->p->steps; s && s < in->p->steps + in->p->step_count; s++)
		if (step_is(s, KIND_REFERENCE) && s->content &&
			str_starts(s->object, BOUNDARY_FOLDER))
			add_wide_lines(v, in, s);
	if (*approver)
		review_add_key(v, "permit", SAFE_ASCII,
			"YOUR OWN LOGIN and sudo allow this change, once, on %s", approver);
	if (*server)
		review_add_key(v, "permit", SAFE_ASCII,
			"the server leaves it on %s, where no boundary holds its login back",
			server);
}

static void add_waves(struct review *v, const struct waves *waves)
{
	CLEANUP_FREE char *order = waves_text(waves);

	if (waves->n > 1)
		review_add_key(v, "waves", SAFE_ASCII,
			"%s; a failure stops the change and rolls back that wave only", order);
	else if (waves->n && waves->v[0].n > 1)
		review_add_key(v, "waves", SAFE_ASCII,
			"none: the steps go back and forth between hosts, so all run in this order "
			"before any host is verified");
}

static void add_policy(struct review *v, const struct verdict *verdict)
{
	CLEANUP_FREE char *action = verdict->action == ACTION_TYPED && verdict->confirm
					    ? xasprintf("confirm by typing `%s`", verdict->confirm)
					    : xstrdup(action_name(verdict->action));

	review_add_key(v, "policy", SAFE_TEXT, "%s  %s%s%s", action, verdict->rule,
		verdict->reason ? ": " : "", verdict->reason ? verdict->reason : "");
}

static void add_facts(struct review *v, const struct decide_review *in)
{
	const struct verdict *verdict = in->verdict;
	char *hosts = strs_join(&in->p->hosts, " ");

	review_add_key(v, "hosts", SAFE_ASCII, "%s  (%zu of %zu)", in->p->hosts.n ? hosts : "none",
		in->p->hosts.n, in->fleet_size);
	free(hosts);
	if (in->waves)
		add_waves(v, in->waves);
	add_policy(v, verdict);
	add_boundary(v, in);
	add_lockout(v, in);
	for (size_t i = 0; in->risks && i < in->risks->n; i++)
		review_add_key(v, REVIEW_RISKS, SAFE_TEXT, "%s", in->risks->v[i]);
	if (in->p->runbook)
		review_add_key(v, "runbook", SAFE_ASCII, "%s", in->p->runbook);
}

/* One line for each of the texts, which may be NULL. */
static void add_quotes(struct review *v, const char *name, const struct strs *texts)
{
	for (size_t i = 0; texts && i < texts->n; i++) {
		CLEANUP_FREE char *line = xstrdup(texts->v[i]);

		for (char *at = line; (at = strpbrk(at, "\r\n"));)
			*at = ' ';
		review_add_key(v, name, SAFE_TEXT, "%s", line);
	}
}

void decide_review(struct review *v, const struct decide_review *in)
{
	char created[TIME_RFC3339], expires[TIME_RFC3339];

	time_format(created, in->created_ms);
	time_format(expires, in->expires_ms);
	review_addf(v, REVIEW_TITLE, SAFE_TEXT, "%s  %s", in->p->id ? in->p->id : "", in->p->title);
	review_add_key(v, "plan", SAFE_ASCII, "%s", in->plan);
	review_add_key(
		v, "proposer", SAFE_TEXT, "%s at %s, expires %s", in->proposer, created, expires);
	add_facts(v, in);
	for (size_t i = 0; in->warnings && i < in->warnings->n; i++)
		review_addf(v, REVIEW_WARN, SAFE_TEXT, "%s", in->warnings->v[i]);
	add_quotes(v, "note", in->notes);
	add_quotes(v, "earlier", in->rejections);
	if (in->p->what_changed) {
		review_add_key(
			v, "changed", SAFE_ASCII, "(since the rejection, in the proposer's words)");
		add_prose(v, in->p->what_changed);
	}
	review_add_key(v, "reason", SAFE_ASCII, "(in the proposer's words)");
	add_prose(v, in->p->reason);
	add_steps(v, in);
	add_verify(v, in);
	add_rollback(v, in);
	for (size_t i = 0; i < doc_len(in->programs); i++)
		review_add_key(v, "program", SAFE_ASCII, "%s  %s", doc_key(in->programs, i),
			doc_str(doc_value(in->programs, i)));
	review_add(v, REVIEW_END, "(end of change)");
}

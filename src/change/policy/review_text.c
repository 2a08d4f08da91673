#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/safe.h"
#include "change/apply/upgrade.h"
#include "change/policy/policy.h"
#include "change/policy/waves.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "codec/redact/redact.h"
#include "codec/redact/secret.h"
#include "estate/proposal/proposal.h"
#include "estate/proposal/review.h"
#include "model/fleet/agent_files.h"

static void add_prose(struct review *v, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text ? text : "", '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (i + 1 < lines.n || *lines.v[i])
			review_addf(v, REVIEW_TEXT, SAFE_TEXT, "%s", lines.v[i]);
}

/* diff_lines takes text with NUL bytes for binary, but an approval must show everything. Heap; NULL
 * for NULL. */
static char *escape_nul(const char *s, size_t n, size_t *len)
{
	struct buf b = {.max = (size_t)-1};

	if (!s)
		return NULL;
	safe_raw(&b, s, n);
	*len = b.len;
	return buf_take(&b);
}

/* Secrets are taken out of the old text only: all that will be written must be seen. It holds none,
 * since they are refused in proposals. */
static void add_diff(struct review *v, const struct redact *redact, const char *old, size_t old_len,
	const char *new, size_t new_len)
{
	CLEANUP(diff_freep) struct diff *d = diff_new();
	struct buf plain = {.max = (size_t)-1};
	CLEANUP_FREE char *before = NULL, *after = escape_nul(new, new_len, &new_len);

	secret_hide(&plain, redact, old ? old : "", old ? old_len : 0);
	before = escape_nul(old ? buf_str(&plain) : NULL, plain.len, &old_len);
	buf_finish(&plain);

	diff_lines(d, before, old_len, after, new_len, NULL);
	review_add_diff(v, d);
}

static size_t count_lines(const char *s, size_t n)
{
	size_t lines = 0;

	for (size_t i = 0; i < n; i++)
		lines += s[i] == '\n';
	return lines + (n && s[n - 1] != '\n');
}

static void add_attributes(struct review *v, const struct target *was, const char *verb)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, was->attrs, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (*lines.v[i])
			review_addf(v, REVIEW_NOTE, SAFE_ASCII, "%s %s", verb, lines.v[i]);
	if (was->by_owner)
		review_addf(v, REVIEW_WARN, SAFE_ASCII,
			"its owner could lead the change to another file, and so become root");
}

static void add_file_step(struct review *v, const struct redact *redact, size_t i,
	const struct step *s, const struct target *was)
{
	bool exists = was->kind == TARGET_FILE;
	const char *owner = s->owner ? s->owner : "-", *group = s->group ? s->group : "-";
	const char *content = s->content ? s->content : "";
	size_t lines = count_lines(s->content, s->content_len);
	struct redact of_file;

	if (s->remove) {
		review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. %s:%s  is removed", i + 1, s->host,
			s->path);
	} else if (s->secret) {
		review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. %s:%s  %04o %s:%s", i + 1, s->host,
			s->path, s->mode, owner, group);
		/* Show no hash: a proposer could use it to test guesses about the file. */
		review_addf(v, REVIEW_NOTE, SAFE_ASCII, "secret, %zu bytes", s->content_len);
	} else {
		review_addf(v, REVIEW_HEAD, SAFE_ASCII,
			"%zu. %s:%s  %04o %s:%s  %zu line%s, all shown", i + 1, s->host, s->path,
			s->mode, owner, group, lines, lines == 1 ? "" : "s");
	}
	if (was->kind == TARGET_ABSENT)
		review_add(v, REVIEW_NOTE, "a new file");
	if (exists && !s->remove && was->mode != s->mode)
		review_addf(
			v, REVIEW_NOTE, SAFE_ASCII, "mode %04o becomes %04o", was->mode, s->mode);
	if (exists)
		review_addf(v, REVIEW_NOTE, SAFE_ASCII, "present file: %ld:%ld, keyed hash %.16s",
			was->uid, was->gid, was->hash);
	if (exists)
		add_attributes(v, was, s->remove ? "has" : "keeps");
	if (!s->secret)
		add_diff(v, redact_in_file(&of_file, redact, s->path), exists ? was->content : NULL,
			exists ? was->content_len : 0, s->remove ? NULL : content, s->content_len);
}

static char *argv_text(const struct strs *argv)
{
	struct buf b = {0};

	shell_quote_argv(&b, argv);
	return buf_take(&b);
}

/* The login that applies the plan's steps on a host. */
static const char *login_on(const struct decide_review *in, const char *host)
{
	const struct host *h = in->fleet ? fleet_host(in->fleet, host) : NULL;

	if (in->p->personal)
		return "your own login";
	if (h && h->transport == TRANSPORT_LOCAL)
		return in->on_demand ? "the server's own user" : "opsdeck-apply";
	return h ? h->user[IDENTITY_APPLY] : "the apply login";
}

static void add_step(struct review *v, const struct decide_review *in, size_t i)
{
	const struct step *s = &in->p->steps[i];
	const char *old = in->references->v[i], *new = s->content ? s->content : "";
	char *command;

	switch (s->kind) {
	case STEP_FILE:
		add_file_step(v, in->redact, i, s, &in->targets[i]);
		break;
	case STEP_REFERENCE:
		review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. ops repo: %s%s", i + 1, s->path,
			s->remove ? "  is removed" : "");
		if (!s->remove && agent_file_warning(s->path))
			review_add(v, REVIEW_WARN, agent_file_warning(s->path));
		add_diff(v, in->redact, *old ? old : NULL, strlen(old), s->remove ? NULL : new,
			s->remove ? 0 : s->content_len);
		break;
	case STEP_COMMAND:
		review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. %s: run as %s, exit status %d", i + 1,
			s->host, login_on(in, s->host), s->expect_exit);
		command = argv_text(&s->argv);
		review_addf(v, REVIEW_ADDED, SAFE_ASCII, "%s", command);
		free(command);
		break;
	case STEP_SERVICE:
		review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%zu. %s: %s %s", i + 1, s->host,
			s->argv.v[1], s->argv.v[0]);
		break;
	case STEP_PACKAGE:
		upgrade_review(
			v, &(struct upgrade){.plan = in->p, .targets = in->targets, .step = i});
		break;
	case STEP_KIND_COUNT:
		break;
	}
}

static void add_verify_entry(
	struct review *v, const struct decide_review *in, const struct verify *c)
{
	struct patience patience = verify_patience(c, in->fleet, in->catalogue);
	CLEANUP_FREE char *command = argv_text(&c->argv);
	bool each_wave = in->waves && in->waves->n > 1 && !proposal_has_step_on(in->p, c->host);
	const char *when = each_wave ? "after each wave, " : "";
	CLEANUP(buf_finish) struct buf times = {0};

	if (patience.within_ms)
		buf_addf(&times, " within %lld s", (long long)patience.within_ms / 1000);
	if (patience.stays_ms)
		buf_addf(&times, " and stays so for %lld s", (long long)patience.stays_ms / 1000);
	if (c->kind == VERIFY_CHECK)
		review_add_key(v, "verify", SAFE_ASCII, "%scheck %s on %s is ok%s", when, c->check,
			c->host, buf_str(&times));
	else
		review_add_key(v, "verify", SAFE_ASCII, "%son %s%s%s: %s", when, c->host,
			times.len ? ", repeated until it is ok" : "", buf_str(&times), command);
}

static void add_verify(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;
	const char *read_back = NULL;
	CLEANUP(buf_finish) struct buf unchecked = {0};

	for (size_t i = 0; i < p->step_count; i++)
		if (p->steps[i].kind == STEP_PACKAGE)
			read_back = "versions and files";
		else if (p->steps[i].kind == STEP_FILE && !read_back)
			read_back = "files";
	for (size_t i = 0; i < p->verify_count; i++)
		add_verify_entry(v, in, &p->verify[i]);
	if (!p->verify_count && read_back)
		review_add_key(v, "verify", SAFE_ASCII, "only by reading the %s back", read_back);
	for (size_t i = 0; i < p->hosts.n; i++)
		if (proposal_is_unchecked(p, p->hosts.v[i]))
			buf_addf(&unchecked, " %s", p->hosts.v[i]);
	if (unchecked.len)
		review_add_key(v, "verify", SAFE_ASCII,
			"nothing but the exit status of the commands on%s", unchecked.data);
}

static void add_rollback(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;

	for (size_t i = 0; i < p->step_count; i++) {
		const struct target *t = &in->targets[i];

		if (p->steps[i].kind != STEP_FILE)
			continue;
		if (t->kind == TARGET_FILE)
			review_add_key(v, "rollback", SAFE_ASCII,
				"%s:%s: the present content, %04o %ld:%ld", t->host, t->path,
				t->mode, t->uid, t->gid);
		else
			review_add_key(
				v, "rollback", SAFE_ASCII, "%s:%s is removed", t->host, t->path);
	}
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (proposal_rollback_repeats(p, s))
			review_add_key(v, "rollback", SAFE_ASCII, "on %s: %s %s again", s->host,
				s->argv.v[1], s->argv.v[0]);
	for (size_t i = 0; i < p->rollback_count; i++) {
		CLEANUP_FREE char *command = argv_text(&p->rollback[i].argv);

		review_add_key(
			v, "rollback", SAFE_ASCII, "on %s: %s", p->rollback[i].host, command);
	}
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

/* Name each login that applies a step. A change of the ops repo alone needs none. */
static void add_logins(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;
	CLEANUP(strs_finish) struct strs logins = {0};
	CLEANUP_FREE char *names = NULL;

	for (size_t i = 0; i < p->hosts.n; i++) {
		const char *login = login_on(in, p->hosts.v[i]);

		if (!strs_has(&logins, login))
			strs_add(&logins, login);
	}
	if (!logins.n)
		return;
	names = strs_join(&logins, ", ");
	review_add_key(v, "runs as", SAFE_ASCII, "%s%s", names,
		p->personal ? ": your SSH agent is used for this plan only" : "");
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
	add_logins(v, in);
	add_policy(v, verdict);
	if (!verdict->boundary_ok)
		review_add_key(v, "sudoers", SAFE_ASCII, "%s", verdict->boundary);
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
	for (size_t i = 0; i < in->p->step_count; i++)
		add_step(v, in, i);
	add_verify(v, in);
	add_rollback(v, in);
	for (size_t i = 0; i < doc_len(in->programs); i++)
		review_add_key(v, "program", SAFE_ASCII, "%s  %s", doc_key(in->programs, i),
			doc_str(doc_value(in->programs, i)));
	review_add(v, REVIEW_END, "(end of change)");
}

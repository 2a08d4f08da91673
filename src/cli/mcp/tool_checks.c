/* The MCP tools `checks` and `commits`. */
#include "config.h"

#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/redact.h"
#include "config/known_names.h"
#include "cli/mcp/call.h"
#include "client/report.h"
#include "store/past.h"
#include "store/write.h"

#define COMMITS_SHOWN 20

static void add_catalogue(struct call *c, const char *host)
{
	const struct snapshot *s = c->snapshot;
	CLEANUP(buf_finish) struct buf off = {0};

	for (const struct snap_check *k = s->checks; k && k < s->checks + s->check_count; k++) {
		if (!host || snapshot_finding(s, host, k->name))
			provenance_operator(&c->out, k->title, "%s", k->name);
		else
			buf_addf(&off, "%s%s", off.len ? " " : "", k->name);
	}
	if (off.len)
		provenance_operator(&c->out, buf_str(&off), "off on %s", host);
}

/* Add the line "NAME: JSON". Redact the whole line, since NAME can identify a secret. */
static void add_value(struct buf *out, const char *label, const char *name, const struct doc *value)
{
	CLEANUP(buf_finish) struct buf line = {0};
	CLEANUP_FREE char *shown = NULL;

	buf_addf(&line, "%s: ", name);
	json_write(&line, value);
	shown = redact_str(&redact_keyless, buf_str(&line));
	provenance_data(out, shown, "%s", label);
}

static void add_hosts(struct call *c, const struct fleet *f, const struct snap_check *k,
	const struct doc *declared)
{
	const char *only = call_text(c, "host");
	CLEANUP(buf_finish) struct buf on = {0};

	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++) {
		CLEANUP(doc_freep) struct doc *given = json_parse(h->params);

		if (only && !str_eq(only, h->name))
			continue;
		if (snapshot_finding(c->snapshot, h->name, k->name))
			buf_addf(&on, " %s", h->name);
		for (size_t i = 0; i < doc_len(given); i++)
			if (doc_get(declared, doc_key(given, i)))
				add_value(&c->out, h->name, doc_key(given, i), doc_value(given, i));
	}
	if (on.len)
		provenance_data(&c->out, buf_str(&on) + 1, "runs on");
	else
		provenance_data(&c->out, only ? "not on this host" : "no host", "runs on");
}

static int run_checks(struct call *c, struct err *e)
{
	const char *name = call_text(c, "check");
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;
	CLEANUP(doc_freep) struct doc *declared = NULL;
	const struct snap_check *k;

	if (call_open_store(c, e) || reader_snapshot(c->reader, &c->snapshot, e) ||
		known_names(c->snapshot, call_text(c, "host"), NULL, e))
		return -1;
	if (!name) {
		add_catalogue(c, call_text(c, "host"));
		return 0;
	}
	k = snapshot_check(c->snapshot, name);
	if (!k)
		return err_set(e, ERR_MISSING,
			"there is no check %.64s: omit `check` to list all checks", name);
	if (report_fleet(&fleet, c->reader, e))
		return -1;
	provenance_operator(&c->out, k->title, "%s", k->name);
	if (k->runbook)
		provenance_own(&c->out, "runbook: read runbooks/%s.md", k->runbook);
	declared = json_parse(k->params);
	for (size_t i = 0; i < doc_len(declared); i++)
		add_value(&c->out, "param", doc_key(declared, i), doc_value(declared, i));
	add_hosts(c, fleet, k, declared);
	return 0;
}

const struct agent_tool tool_checks = {
	.name = "checks",
	.help = "List the checks, those of a host, or the params of one and their values.",
	.args = {{.name = "host"}, {.name = "check"}, TOOL_ARG_FROM},
	.run = run_checks,
};

static bool has_word(const struct commit_row *r, const char *word)
{
	return strcasestr(r->subject, word) || (r->body && strcasestr(r->body, word)) ||
	       (r->paths && strcasestr(r->paths, word));
}

/* Add the proposer's reason from the store; the commit message has only the approver's. */
static void add_proposers_reason(struct call *c, const char *commit)
{
	for (size_t i = 0; i < c->snapshot->proposal_count; i++) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};
		const struct snap_proposal *p = &c->snapshot->proposals[i];
		struct err e;

		if (str_eq(p->commit, commit) && !reader_proposal(c->reader, p->id, &row, &e))
			provenance_data(&c->out, row.reason, "  %s was proposed because", p->id);
	}
}

/* Describe a commit as untrusted text: anyone who can push chooses its author and message. */
static void add_commit(struct call *c, const struct commit_row *r, bool whole)
{
	struct buf *out = &c->out;
	CLEANUP_FREE char *head = xasprintf("%s: %s", r->author, r->subject);
	const char *body = r->body ? r->body : "", *end = strstr(body, "\n\n");
	CLEANUP_FREE char *reason =
		xstrndup(body, whole || !end ? strlen(body) : (size_t)(end - body));

	provenance_data(out, head, "%.12s %s", r->id, report_time(r->at_ms).text);
	if (*reason)
		provenance_data(out, reason, " ");
	if (whole)
		add_proposers_reason(c, r->id);
	if (whole && !str_empty(r->paths))
		provenance_data(out, r->paths, "changes");
}

struct commit_search {
	struct call *call;
	struct strs words;
	size_t found;
	int64_t oldest_ms; /* of the commits that are shown */
	size_t omitted;
};

static void on_commit(void *arg, struct past_entry *x)
{
	struct commit_search *s = arg;
	size_t i = 0;

	while (i < s->words.n && has_word(&x->commit, s->words.v[i]))
		i++;
	/* `before` cannot part the commits of one second. */
	if (i == s->words.n && (s->found++ < COMMITS_SHOWN || x->at_ms >= s->oldest_ms)) {
		add_commit(s->call, &x->commit, false);
		if (x->at_ms < s->oldest_ms)
			s->oldest_ms = x->at_ms;
	} else if (i == s->words.n) {
		s->omitted++;
	}
	past_entry_finish(x);
}

static int search_commits(struct call *c, struct err *e)
{
	struct commit_search s = {.call = c, .oldest_ms = INT64_MAX};
	struct past_scope scope = {0};
	struct past_extent extent;
	CLEANUP_FREE char *words =
		period_take(&scope.period, call_text(c, "match"), clock_wall(c->env->clock));
	char before[TIME_RFC3339];
	int rc = reader_past_extent(c->reader, &extent, e);

	strs_split(&s.words, words, ' ');
	for (int64_t cursor = PAST_FIRST; !rc && cursor != PAST_END;)
		rc = reader_past(c->reader, PAST_COMMIT, &scope, &cursor, on_commit, &s, e);
	if (!s.found)
		provenance_own(&c->out, "no commit matches");
	if (s.omitted) {
		time_format(before, s.oldest_ms);
		provenance_own(&c->out, "%zu older commits are omitted: add to `match`: before %s",
			s.omitted, before);
	}
	if (extent.lacks_paths && s.words.n)
		provenance_own(
			&c->out, "the files of old commits are still being listed: try again");
	strs_finish(&s.words);
	return rc;
}

static int run_commits(struct call *c, struct err *e)
{
	const char *id = call_text(c, "id");
	struct commit_row *rows;
	size_t n;

	if (call_open_store(c, e))
		return -1;
	if (!id)
		return search_commits(c, e);
	if (reader_update(c->reader, &c->snapshot, 0, e) ||
		reader_all_proposals(c->reader, c->snapshot, e) ||
		reader_log(c->reader, id, &rows, &n, e))
		return -1;
	for (size_t i = 0; i < n && i < COMMITS_SHOWN; i++)
		add_commit(c, &rows[i], true);
	commit_rows_free(rows, n);
	if (!n)
		provenance_own(&c->out, "no commit matches");
	if (n > COMMITS_SHOWN)
		provenance_own(&c->out, "%zu older commits are omitted: give more of the id",
			n - COMMITS_SHOWN);
	return 0;
}

const struct agent_tool tool_commits = {
	.name = "commits",
	.help = "List commits with their reasons, or show one.",
	.args = {{.name = "match", .help = "words or a day"}, {.name = "id"}, TOOL_ARG_FROM},
	.run = run_commits,
};

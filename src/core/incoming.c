#include "config.h"

#include "core/incoming.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/safe.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "codec/pages.h"
#include "codec/redact.h"
#include "core/core.h"
#include "estate/intent.h"
#include "model/agent_files.h"
#include "store/write.h"

#define CONTEXT 3
#define PATCH_CONTEXT 100 /* the reader chooses how much of it to show */

/* An operator who accepts a change must see all that takes effect. A patch is for viewers too. */
enum purpose { FOR_APPROVAL, FOR_PATCH, NAME_ONLY };

static char *text_for(enum purpose purpose, const struct server_core *core, const char *path,
	const char *text, size_t n, size_t *len)
{
	struct redact redact = core_redact(core);
	CLEANUP(buf_finish) struct buf spelt = {0};
	struct buf out = {0};

	if (!text)
		return NULL;
	redact.approval = purpose == FOR_APPROVAL;
	safe_raw(&spelt, text, n);
	redact_text(&out, redact.approval && str_starts(path, "checks/") ? NULL : &redact,
		buf_str(&spelt), spelt.len);
	*len = out.len;
	return buf_take(&out);
}

char *shown_text(
	const struct server_core *core, const char *path, const char *text, size_t n, size_t *len)
{
	return text_for(FOR_APPROVAL, core, path, text, n, len);
}

static void note(struct diff *d, const char *text)
{
	diff_add(d, DIFF_NOTE, 0, 0, text, strlen(text));
}

static struct diff *diff_of(
	const struct server_core *core, const struct repo_delta *d, enum purpose purpose)
{
	struct diff *diff = diff_new();
	size_t old_len = 0, new_len = 0;
	CLEANUP_FREE char *old = text_for(purpose, core, d->path, d->old, d->old_len, &old_len);
	CLEANUP_FREE char *new = text_for(purpose, core, d->path, d->new, d->new_len, &new_len);

	if (d->old_left_out)
		note(diff, "the old text is too large to compare: all of the new one follows");
	if (purpose == NAME_ONLY)
		note(diff, "not shown: this file may hold secrets; use `git show`");
	else if (d->new_left_out)
		note(diff, "not shown: opsdeck does not read files of this size");
	else
		diff_lines(diff, old, old_len, new, new_len, NULL);
	return diff;
}

static void add_path(struct pages *pages, const struct server_core *core,
	const struct repo_delta *d, enum purpose purpose)
{
	struct doc *about = doc_new_map();
	char status[2] = {d->status, '\0'};
	CLEANUP(diff_freep) struct diff *diff = diff_of(core, d, purpose);

	doc_set_str(about, "path", d->path);
	doc_set_str(about, "status", status);
	if (d->status != 'D' && agent_file_warning(d->path))
		doc_set_str(about, "warning", agent_file_warning(d->path));
	if (d->old_mode != d->new_mode && d->old_mode && d->new_mode) {
		doc_set_int(about, "old_mode", (int64_t)d->old_mode);
		doc_set_int(about, "new_mode", (int64_t)d->new_mode);
	}
	diff_trim(diff, purpose == FOR_PATCH ? PATCH_CONTEXT : CONTEXT);
	pages_add(pages, about, diff);
}

/* The commit that was accepted last, for an operator who must confirm it. */
static int add_last(struct doc *head, struct server_core *core, struct err *e)
{
	struct repo_commit *log;
	struct doc *last;
	size_t n;

	if (repo_log(core->repo, core->accepted, 1, &log, &n, e))
		return -1;
	last = doc_new_map();
	if (n) {
		doc_set_str(last, "subject", log[0].subject);
		doc_set_str(last, "author", log[0].author);
		doc_set_int(last, "at_ms", log[0].at_ms);
	}
	doc_set(head, "last", last);
	repo_commits_free(log, n);
	return 0;
}

static int make_pages(struct incoming *in, struct server_core *core, struct err *e)
{
	struct doc *head = doc_new_map();
	struct repo_delta *deltas = NULL;
	size_t n = 0;
	bool descends = true;
	int rc = 0;

	doc_set_str(head, "tip", in->tip);
	doc_set_str(head, "accepted", core->accepted);
	doc_set_str(head, "branch", in->branch);
	doc_set_bool(head, "fork", in->fork);
	doc_set_bool(head, "unconfirmed", core->unconfirmed);
	if (core->unconfirmed)
		rc = add_last(head, core, e);
	if (!rc && !str_eq(in->tip, core->accepted))
		rc = repo_descends(core->repo, in->tip, core->accepted, &descends, e) ||
				     repo_diff(core->repo, core->accepted, in->tip, &deltas, &n, e)
			     ? -1
			     : 0;
	doc_set_bool(head, "rewritten", !descends);
	in->pages = pages_new(head);
	for (size_t i = 0; i < n; i++)
		add_path(in->pages, core, &deltas[i], FOR_APPROVAL);
	pages_end(in->pages);
	repo_deltas_free(deltas, n);
	return rc;
}

static int merge_tips(struct incoming_tip *t, struct server_core *core, struct err *e)
{
	bool behind, ahead;

	if (repo_descends(core->repo, t->head.tip, t->theirs, &ahead, e) ||
		repo_descends(core->repo, t->theirs, t->head.tip, &behind, e))
		return -1;
	if (ahead) {
		t->theirs[0] = '\0';
		return 0;
	}
	t->fork = !behind;
	if (t->fork)
		return repo_merge(core->repo, t->head.tip, t->theirs, t->tip, e);
	memcpy(t->tip, t->theirs, sizeof t->tip);
	return 0;
}

int incoming_find_tip(struct incoming_tip *out, struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *remote = NULL;

	*out = (struct incoming_tip){0};
	if (repo_head(core->repo, &out->head, e))
		return -1;
	memcpy(out->tip, out->head.tip, sizeof out->tip);
	remote = repo_remote(core->repo, out->head.branch);
	if (remote)
		repo_remote_tip(core->repo, remote, out->head.branch, out->theirs);
	return *out->theirs && *out->tip ? merge_tips(out, core, e) : 0;
}

void incoming_tip_finish(struct incoming_tip *t)
{
	repo_head_finish(&t->head);
}

int incoming_read(const struct incoming **out, struct server_core *core, struct err *e)
{
	struct incoming *in = core->incoming;
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};

	if (incoming_find_tip(&t, core, e))
		return -1;
	if (!in || !str_eq(in->tip, t.tip) || !str_eq(in->accepted, core->accepted) ||
		in->unconfirmed != core->unconfirmed) {
		incoming_free(in);
		in = core->incoming = xcalloc(1, sizeof *in);
		in->branch = xstrdup(t.head.branch);
		in->fork = t.fork;
		in->unconfirmed = core->unconfirmed;
		memcpy(in->tip, t.tip, sizeof in->tip);
		snprintf(in->accepted, sizeof in->accepted, "%s", core->accepted);
		if (make_pages(in, core, e)) {
			core->incoming = NULL;
			incoming_free(in);
			in = NULL;
		}
	}
	*out = in;
	return in ? 0 : -1;
}

void incoming_free(struct incoming *in)
{
	if (!in)
		return;
	pages_free(in->pages);
	free(in->branch);
	free(in);
}

int incoming_patch(struct doc **out, struct server_core *core, const char *commit,
	bool (*may_show)(const char *path), struct err *e)
{
	struct repo_commit *log;
	struct repo_delta *deltas;
	struct pages *pages;
	size_t commits, n;
	bool is_accepted;
	int rc;

	if (repo_descends(core->repo, core->accepted, commit, &is_accepted, e))
		return -1;
	if (!is_accepted)
		return err_set(e, ERR_MISSING, "%.12s is not among the accepted commits", commit);
	if (repo_log(core->repo, commit, 1, &log, &commits, e))
		return -1;
	rc = repo_diff(core->repo, commits ? log->parent : "", commit, &deltas, &n, e);
	repo_commits_free(log, commits);
	if (rc)
		return -1;
	pages = pages_new(doc_new_map());
	for (int records = 0; records < 2; records++) /* last, since they repeat the message */
		for (size_t i = 0; i < n; i++)
			if (str_starts(deltas[i].path, "changes/") == records)
				add_path(pages, core, &deltas[i],
					may_show(deltas[i].path) ? FOR_PATCH : NAME_ONLY);
	pages_end(pages);
	rc = pages_after(out, pages, "", e);
	pages_free(pages);
	repo_deltas_free(deltas, n);
	return rc;
}

/* ---- mistakes and counts for the header ---- */

int incoming_show_problem(struct server_core *core, const struct intent *in, struct err *e)
{
	CLEANUP(strs_finish) struct strs problems = {0};

	free(core->refused);
	core->refused = NULL;
	if (in->problem.code)
		strs_add(&problems, in->problem.msg);
	if (in->misfit.code)
		strs_add(&problems, in->misfit.msg);
	if (in->note_problem.code)
		strs_add(&problems, in->note_problem.msg);
	planned_too_long(&problems, &in->planned, clock_wall(core->clock));
	return store_set(core->store, "server_error", problems.n ? problems.v[0] : NULL, e);
}

void incoming_show_refusal(struct server_core *core, const char *tip, const struct err *why)
{
	CLEANUP_FREE char *text = xasprintf(
		"%.12s was not accepted, the previous commit stays in force: %s", tip, why->msg);
	struct err e;

	free(core->refused);
	core->refused = xstrdup(tip);
	if (store_set(core->store, "server_error", text, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "%s", e.msg);
}

static int count_incoming(
	struct server_core *core, const char *tip, size_t *n, bool *rewritten, struct err *e)
{
	bool descends;

	*n = 0;
	*rewritten = false;
	if (str_eq(tip, core->accepted))
		return 0;
	if (repo_count_changes(core->repo, core->accepted, tip, n, e) ||
		repo_descends(core->repo, tip, core->accepted, &descends, e))
		return -1;
	*rewritten = !descends;
	return 0;
}

static int set_count(struct server_core *core, const char *key, size_t n, struct err *e)
{
	CLEANUP_FREE char *text = xasprintf("%zu", n);

	return store_set(core->store, key, text, e);
}

static int refresh(struct server_core *core, struct err *e)
{
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};
	CLEANUP(strs_finish) struct strs edits = {0};
	size_t incoming;
	bool rewritten;

	if (incoming_find_tip(&t, core, e) || store_set(core->store, "branch", t.head.branch, e))
		return -1;
	if (core->refused && core->intent && !str_eq(t.tip, core->refused) &&
		incoming_show_problem(core, core->intent, e))
		return -1;
	if (count_incoming(core, t.tip, &incoming, &rewritten, e))
		return -1;
	/* A new commit that changes no file must be accepted as well. */
	if (!incoming && (core->unconfirmed || !str_eq(t.tip, core->accepted)))
		incoming = 1;
	if (set_count(core, "incoming", incoming, e) ||
		set_count(core, "incoming_rewritten", rewritten, e) ||
		repo_edits(core->repo, &edits, e))
		return -1;
	return set_count(core, "edits", edits.n, e);
}

void incoming_refresh(struct server_core *core)
{
	struct err e;

	if (core->accepted && refresh(core, &e))
		log_line(core->log, LOG_LEVEL_WARN,
			"cannot compare the ops repo with the accepted commit: %s", e.msg);
}

#include "config.h"

#include "server/repo/incoming.h"

#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/redact.h"
#include "server/state/core.h"
#include "server/repo/exposed.h"
#include "config/estate.h"
#include "config/proposal/review.h"
#include "model/fleet/agent_files.h"
#include "model/fleet/as_root.h"
#include "store/write.h"

#define CONTEXT 3
#define COMMITS_MAX 5
#define EDITS_HOSTS 50 /* maximum hosts covered by one search for uncommitted references */
#define PATCH_MAX ((size_t)900 << 10) /* maximum bytes of JSON; must fit a viewer's response */
#define PATCH_CONTEXT 100	      /* lines of context in a diff; the client may show fewer */

/* Selects how a changed file is redacted. An approver must see all that takes effect, so
 * FOR_APPROVAL hides nothing that could be a command or a rule, and nothing in checks/. FOR_PATCH
 * redacts fully, because viewers can read patches. */
enum purpose { FOR_APPROVAL, FOR_PATCH, NAME_ONLY };

static char *text_for(enum purpose purpose, const struct server_core *core, const char *path,
	const char *text, size_t n, size_t *len)
{
	struct redact redact = core_redact(core);
	CLEANUP(buf_finish) struct buf values = {0}, spelt = {0};
	struct buf out = {0};

	if (!text)
		return NULL;
	redact.approval = purpose == FOR_APPROVAL;
	exposed_hide(&values, core, redact.approval ? "" : path, text, n);
	safe_raw(&spelt, buf_str(&values), values.len);
	redact_text(&out, redact.approval && str_starts(path, "checks/") ? NULL : &redact,
		buf_str(&spelt), spelt.len);
	*len = out.len;
	return buf_take(&out);
}

static void add_note(struct diff *d, const char *text)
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
		add_note(diff, "the old text is too large to compare: all of the new one follows");
	if (purpose == NAME_ONLY)
		add_note(diff, "not shown: this file may hold secrets; use `git show`");
	else if (d->new_left_out)
		add_note(diff, "not shown: opsdeck does not read files of this size");
	else
		diff_lines(diff, old, old_len, new, new_len, NULL);
	return diff;
}

static const char *status_word(char status)
{
	if (status == 'A')
		return "new";
	return status == 'D' ? "removed" : "changed";
}

void incoming_add_file(struct review *v, const struct server_core *core, const struct repo_delta *d,
	const char *also)
{
	CLEANUP(diff_freep) struct diff *diff = diff_of(core, d, FOR_APPROVAL);

	review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%s  %s", d->path, status_word(d->status));
	if (also)
		review_addf(v, REVIEW_NOTE, SAFE_ASCII, "the same on %s", also);
	if (d->status != 'D' && agent_file_warning(d->path))
		review_add(v, REVIEW_WARN, agent_file_warning(d->path));
	if (d->old_mode != d->new_mode && d->old_mode && d->new_mode)
		review_addf(v, REVIEW_WARN, SAFE_ASCII, "mode %06o becomes %06o", d->old_mode,
			d->new_mode);
	diff_trim(diff, CONTEXT);
	review_add_diff(v, diff);
}

void incoming_add_risk(struct review *v, const char *path)
{
	const char *why = as_root_reference(path);

	for (size_t i = 0; why && i < v->line_count; i++)
		if (v->lines[i].state == FINDING_WARN && str_ends(v->lines[i].text, why))
			return;
	if (why)
		review_add_risk(v, FINDING_WARN, "%s: %s", path, why);
}

/* Show the last accepted commit, which an operator must confirm after the store was lost. */
static int add_last(struct review *v, struct server_core *core, struct err *e)
{
	struct repo_commit *log;
	char when[TIME_RFC3339];
	size_t n;

	if (repo_log(core->repo, core->accepted, 1, &log, &n, e))
		return -1;
	review_add(v, REVIEW_WARN, "the store is new. Is this the commit that you accepted last?");
	if (n) {
		time_format(when, log->at_ms);
		review_addf(v, REVIEW_TEXT, SAFE_TEXT, "%s (%s, %.10s)", log->subject, log->author,
			when);
	}
	repo_commits_free(log, n);
	return 0;
}

/* List the newest incoming commits in the review, in the words of the commits' authors. */
static int add_commits(struct review *v, struct server_core *core, const char *tip, struct err *e)
{
	struct repo_commit *log;
	size_t n, i;

	if (repo_log(core->repo, tip, COMMITS_MAX + 1, &log, &n, e))
		return -1;
	for (i = 0; i < n && !str_eq(log[i].id, core->accepted); i++)
		if (i < COMMITS_MAX)
			review_add_key(v, "Commits", SAFE_TEXT, "%.8s %.40s: %.100s", log[i].id,
				log[i].author, log[i].subject);
	if (i > COMMITS_MAX)
		review_add_key(v, "Commits", SAFE_ASCII, "and older ones: see `git log`");
	repo_commits_free(log, n);
	return 0;
}

int incoming_review(struct review *out, size_t *files, struct server_core *core,
	const struct incoming_tip *t, struct err *e)
{
	struct repo_delta *deltas = NULL;
	bool descends = true;

	*files = 0;
	if (!str_eq(t->tip, core->accepted) &&
		(repo_descends(core->repo, t->tip, core->accepted, &descends, e) ||
			repo_diff(core->repo, core->accepted, t->tip, &deltas, files, e)))
		return -1;
	if (str_eq(t->tip, core->accepted))
		review_add_key(out, "Does", SAFE_ASCII, "keep working from %.8s of %s", t->tip,
			t->head.branch);
	else
		review_add_key(out, "Does", SAFE_ASCII,
			"work from %.8s of %s instead of %.8s; %zu file%s", t->tip, t->head.branch,
			core->accepted, *files, *files == 1 ? " differs" : "s differ");
	for (size_t i = 0; i < *files; i++)
		incoming_add_risk(out, deltas[i].path);
	if (add_commits(out, core, t->tip, e) || (core->unconfirmed && add_last(out, core, e))) {
		repo_deltas_free(deltas, *files);
		return -1;
	}
	if (t->fork)
		review_add(out, REVIEW_WARN,
			"the remote and this repo both have new commits: accepting merges them");
	if (!descends)
		review_add(out, REVIEW_WARN,
			"HISTORY WAS REWRITTEN: the newest commit does not build on the accepted "
			"one");
	for (size_t i = 0; i < *files; i++)
		incoming_add_file(out, core, &deltas[i], NULL);
	review_add_detail(out, "Accepted", SAFE_ASCII, "%s", core->accepted);
	review_add_detail(out, "Newest", SAFE_ASCII, "%s", t->tip);
	review_addf(out, REVIEW_END, SAFE_ASCII, "(end of change: %zu file%s)", *files,
		*files == 1 ? "" : "s");
	repo_deltas_free(deltas, *files);
	return 0;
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

/* Describe one changed file. Include the diff only if it fits into the remaining `room` bytes. */
static struct doc *patch_of(const struct server_core *core, const struct repo_delta *d,
	enum purpose purpose, size_t *room)
{
	CLEANUP(diff_freep) struct diff *diff = diff_of(core, d, purpose);
	CLEANUP(buf_finish) struct buf json = {0};
	struct doc *file = doc_new_map();

	diff_trim(diff, PATCH_CONTEXT);
	doc_set_str(file, "path", d->path);
	doc_set_str(file, "status", status_word(d->status));
	doc_set(file, "diff", diff_to_doc(diff));
	json_write(&json, file);
	if (json.len > *room) {
		doc_free(file);
		return NULL;
	}
	*room -= json.len + 1;
	return file;
}

int incoming_patch(struct doc **out, struct server_core *core, const char *commit,
	bool (*may_show)(const struct server_core *core, const char *path), struct err *e)
{
	struct repo_commit *log;
	struct repo_delta *deltas;
	struct doc *paths;
	size_t commits, n, room = PATCH_MAX;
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
	doc_set(*out = doc_new_map(), "paths", paths = doc_new_list());
	/* List the files in changes/ last, because they only repeat the commit message. */
	for (size_t i = 0; i < 2 * n; i++) {
		const struct repo_delta *d = &deltas[i % n];
		struct doc *file;

		if (str_starts(d->path, "changes/") != (i >= n))
			continue;
		file = patch_of(core, d, may_show(core, d->path) ? FOR_PATCH : NAME_ONLY, &room);
		if (file)
			doc_push(paths, file);
		else
			doc_set_bool(*out, "more", true);
	}
	repo_deltas_free(deltas, n);
	return 0;
}

/* ---- errors and counts for the cockpit's header ---- */

/* The id of the last commit that could not be accepted, while the error is shown; or NULL. */
CORE_PART(refused_of, char *, freep)

int incoming_show_problem(struct server_core *core, const struct estate *in, struct err *e)
{
	CLEANUP(strs_finish) struct strs problems = {0};

	str_set(refused_of(core), NULL);
	if (in->problem.code)
		strs_add(&problems, in->problem.msg);
	if (in->misfit.code)
		strs_add(&problems, in->misfit.msg);
	if (in->note_problem.code)
		strs_add(&problems, in->note_problem.msg);
	exceptions_too_long(&problems, &in->exceptions, clock_wall(core->clock));
	return store_set(core->store, "server_error", problems.n ? problems.v[0] : NULL, e);
}

void incoming_show_refusal(struct server_core *core, const char *tip, const struct err *why)
{
	CLEANUP_FREE char *text = xasprintf(
		"%.12s was not accepted, the previous commit stays in force: %s", tip, why->msg);
	struct err e;

	str_set(refused_of(core), tip);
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
	/* Count a malformed commit as incoming too; the review will explain the error. */
	if ((repo_count_changes(core->repo, core->accepted, tip, n, e) && e->code != ERR_INPUT) ||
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

/* ---- edits of the work tree ---- */

struct edits {
	struct strs known;
	size_t next; /* index of the next directory in refs/ to search */
};

static void edits_finish(void *state)
{
	strs_finish(&((struct edits *)state)->known);
}

CORE_PART(edits_of, struct edits, edits_finish)

/* List a directory in both the work tree and the accepted commit, sorted and with duplicates. */
static void list_both(struct strs *out, struct server_core *core, const char *directory)
{
	CLEANUP_FREE char *path = path_join(repo_worktree(core->repo), directory);

	(void)!dir_list(out, path, NULL);
	(void)!repo_names(core->repo, core->accepted, directory, SIZE_MAX, out, NULL);
	strs_sort(out);
}

static void add_next_paths(struct strs *paths, struct server_core *core)
{
	CLEANUP(strs_finish) struct strs top = {0}, hosts = {0};
	bool few;

	list_both(&top, core, "");
	list_both(&hosts, core, "refs");
	few = hosts.n <= 2 * EDITS_HOSTS;
	for (size_t i = 0; i < top.n; i++)
		if (few || !str_eq(top.v[i], "refs"))
			strs_add(paths, top.v[i]);
	for (size_t i = 0; !few && i < 2 * EDITS_HOSTS; i++)
		strs_addf(paths, "refs/%s", hosts.v[edits_of(core)->next++ % hosts.n]);
}

const struct strs *incoming_edits(struct server_core *core, bool search, struct err *e)
{
	struct strs *known = &edits_of(core)->known;
	CLEANUP(strs_finish) struct strs paths = *known;

	*known = (struct strs){0};
	if (search && repo_worktree(core->repo))
		add_next_paths(&paths, core);
	return paths.n && repo_edits(core->repo, &paths, known, e) ? NULL : known;
}

static int refresh_counts(struct server_core *core, bool search, struct err *e)
{
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};
	const struct strs *edits;
	size_t incoming;
	bool rewritten;

	if (incoming_find_tip(&t, core, e) || store_set(core->store, "branch", t.head.branch, e))
		return -1;
	if (*refused_of(core) && core->estate && !str_eq(t.tip, *refused_of(core)) &&
		incoming_show_problem(core, core->estate, e))
		return -1;
	if (count_incoming(core, t.tip, &incoming, &rewritten, e))
		return -1;
	/* A new commit that changes no file must be accepted as well. */
	if (!incoming && (core->unconfirmed || !str_eq(t.tip, core->accepted)))
		incoming = 1;
	if (set_count(core, "incoming", incoming, e) ||
		set_count(core, "incoming_rewritten", rewritten, e) ||
		!(edits = incoming_edits(core, search, e)))
		return -1;
	return set_count(core, "edits", edits->n, e);
}

void incoming_refresh(struct server_core *core, bool search)
{
	struct err e;

	if (core->accepted && refresh_counts(core, search, &e))
		log_line(core->log, LOG_LEVEL_WARN,
			"cannot compare the ops repo with the accepted commit: %s", e.msg);
}

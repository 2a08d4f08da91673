#include "config.h"

#include "server/repo/commit.h"

#include <string.h>

#include "config/roles.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "config/runbook.h"
#include "server/repo/accepted.h"
#include "server/repo/incoming.h"
#include "server/repo/load.h"
#include "server/repo/signature.h"
#include "store/read.h"
#include "store/write.h"

#define MOVE_FILES_MAX 1000000 /* maximum number of files listed when a path is renamed */

#define NAME_MAX_BYTES 200

/* ---- who commits ---- */

static bool fits_commit(const char *s)
{
	return !str_empty(s) && strlen(s) <= NAME_MAX_BYTES && !strpbrk(s, "<>\n\r");
}

static bool can_sign(const struct req *r)
{
	return doc_get_bool(doc_get(r->args, "git"), "sign", false);
}

int decision_from_request(struct decision *out, const struct req *r, struct err *e)
{
	const struct doc *git = doc_get(r->args, "git"), *ticked = doc_get(r->args, "ticked");
	const char *name = doc_get_str(git, "name", NULL), *email = doc_get_str(git, "email", NULL);
	bool named = fits_commit(name) && fits_commit(email);

	*out = (struct decision){.by = xstrdup(r->user),
		.uid = r->uid,
		.at_ms = clock_wall(r->core->clock),
		.git_name = named ? xstrdup(name) : NULL,
		.git_email = named ? xstrdup(email) : NULL,
		.signs = can_sign(r)};
	if (ticked && !doc_strs(&out->ticked, ticked))
		return err_set(e, ERR_INPUT,
			"invalid request from the client: `ticked` must list steps of the change's "
			"runbook that were marked as done");
	if (!doc_get(r->args, "reason"))
		return 0;
	out->reason = xstrdup(req_str(r, "reason", e));
	return out->reason ? 0 : -1;
}

/* The author and the audit log's latest hash, to be recorded in a commit. */
struct stamp {
	struct repo_person author;
	char *audit;
};

static void stamp_finish(struct stamp *s)
{
	repo_person_finish(&s->author);
	free(s->audit);
}

static void stamp_commit(struct commit_spec *spec, struct stamp *s, struct server_core *core)
{
	const struct decision *d = spec->decision;

	if (d->git_name && d->git_email)
		s->author = (struct repo_person){xstrdup(d->git_name), xstrdup(d->git_email)};
	if (s->author.name || user_person(&s->author, d->by, (uid_t)d->uid))
		spec->author = &s->author;
	spec->audit = s->audit = store_audit_head(core->store);
	spec->at_ms = clock_wall(core->clock);
}

/* ---- checks before a commit ---- */

int commit_check_ticked(
	struct server_core *core, const char *runbook, const struct strs *ticked, struct err *e)
{
	CLEANUP(runbook_finish) struct runbook book = {0};
	CLEANUP_FREE char *text = NULL;
	size_t found = 0;

	if (!ticked->n)
		return 0;
	if (!runbook)
		return err_set(e, ERR_INPUT,
			"invalid request from the client: runbook steps are marked as done, but "
			"the change has no runbook");
	if (reader_doc(core->reader, "runbook", runbook, &text, e) ||
		runbook_read(&book, runbook, text, e))
		return -1;
	for (size_t i = 0; i < book.entry_count && found < ticked->n; i++)
		found += str_eq(book.entries[i].step, ticked->v[found]);
	if (found < ticked->n)
		return err_set(e, ERR_CONFLICT,
			"a step that you marked as done is not in the runbook %s: read it again",
			runbook);
	return 0;
}

int commit_check(struct server_core *core, struct commit_spec spec, struct err *e)
{
	CLEANUP(stamp_finish) struct stamp s = {0};

	stamp_commit(&spec, &s, core);
	if (spec.take) /* incoming commits were already validated */
		return commit_preflight(core->repo, &spec, e);
	if (commit_check_ticked(core, spec.runbook, &spec.decision->ticked, e) ||
		accepted_is_tip(core, e) || commit_preflight(core->repo, &spec, e))
		return -1;
	return opsrepo_try(core, spec.parent, spec.paths, spec.path_count, e);
}

/* Refuse to commit while the remote has new commits, since the histories would diverge. */
static int check_remote(struct server_core *core, struct err *e)
{
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};

	if (incoming_find_tip(&t, core, e))
		return -1;
	if (*t.theirs)
		return err_set(e, ERR_CONFLICT,
			"the remote has new commits: run `opsdeck proposal review commits`");
	return 0;
}

/* Check that a commit can be made now. For a proposal's record, check only the remote: the rest was
 * checked at the approval, and after a crash the commit may already exist. */
static int check_now(struct server_core *core, const struct commit_spec *spec, struct err *e)
{
	if (spec->proposal)
		return check_remote(core, e);
	return core_check_idle(core, e) ? -1 : commit_check(core, *spec, e);
}

/* ---- committing ---- */

/*
 * Use the signed commit that came with the request. If that commit is missing or out of date, ask
 * the client to sign a new commit.
 */
static int write_signed(
	struct commit_result *out, struct req *r, const struct commit_spec *spec, struct err *e)
{
	CLEANUP(signature_finish) struct signature back = {0};
	CLEANUP(repo_unsigned_finish) struct repo_unsigned plain = {0};
	struct commit_spec offered = *spec;

	if (signature_take(&back, r)) {
		offered.signed_commit = back.commit.data;
		offered.signed_len = back.commit.len;
		offered.at_ms = back.at_ms;
		offered.audit = back.audit;
	}
	if (commit_write(r->core->repo, &offered, &out->made, e)) {
		if (!back.commit.len || e->code != ERR_CONFLICT)
			return -1;
	} else if (!out->made.needs_signature) {
		return 0;
	}
	if (commit_unsigned(r->core->repo, spec, &plain, e))
		return -1;
	out->offer = signature_offer(r->core, &plain, spec->at_ms, spec->audit);
	return 0;
}

static int write_commit(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec *spec, struct err *e)
{
	bool present = r && r->uid == spec->decision->uid;
	bool is_new = !spec->take || spec->merge;

	/* An approver who has since turned off signing may commit without a signature. */
	spec->must_sign = is_new && spec->decision->signs && (!present || can_sign(r));
	if (spec->must_sign && present)
		return write_signed(out, r, spec, e);
	if (commit_write(core->repo, spec, &out->made, e))
		return -1;
	if (out->made.needs_signature)
		return err_set(e, ERR_REFUSED,
			"%s must sign the commit: `opsdeck proposal retry %s`", spec->decision->by,
			spec->proposal);
	return 0;
}

int commit_begin(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec spec, struct err *e)
{
	CLEANUP(stamp_finish) struct stamp s = {0};

	*out = (struct commit_result){0};
	if (check_now(core, &spec, e))
		return -1;
	if (r && !r->fetched) {
		r->must_fetch = true;
		return err_set(e, ERR_BUSY, "the ops repo's git remote has not been fetched yet");
	}
	stamp_commit(&spec, &s, core);
	/* The record of a change needs no announcement: its proposal makes the next server retry.
	 */
	spec.announce = spec.proposal ? NULL : accepted_announce;
	spec.announce_arg = core;
	return write_commit(out, core, r, &spec, e);
}

int commit_end(
	const struct commit_result *result, struct server_core *core, struct req *r, struct err *e)
{
	/* Accept the new commit only if nothing else differs from the accepted commit. */
	if (result->made.alone && accepted_advance(core, r, result->made.commit, e))
		return err_prefix(e, "commit %.12s was made, but", result->made.commit);
	return 0;
}

int commit_make(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec spec, struct err *e)
{
	return commit_begin(out, core, r, spec, e) ? -1 : commit_end(out, core, r, e);
}

void commit_result_finish(struct commit_result *r)
{
	commit_written_finish(&r->made);
	doc_free(TAKE(r->offer));
}

static int commit_files(struct commit_result *out, struct req *r, const struct repo_change *files,
	size_t n, const char *title, const char *reason, struct err *e)
{
	CLEANUP(decision_finish) struct decision decision = {0};

	*out = (struct commit_result){0};
	if (decision_from_request(&decision, r, e))
		return -1;
	str_set(&decision.reason, reason);
	return commit_make(out, r->core, r,
		(struct commit_spec){.title = title,
			.decision = &decision,
			.parent = r->core->accepted,
			.paths = files,
			.path_count = n},
		e);
}

int commit_file(struct commit_result *out, struct req *r, const char *path, const char *content,
	const char *title, const char *reason, struct err *e)
{
	const struct repo_change file = {.path = path, .bytes = content, .len = strlen(content)};

	return commit_files(out, r, &file, 1, title, reason, e);
}

void commit_answer(struct req *r, struct commit_result *result)
{
	struct doc *answer = TAKE(result->offer);

	if (!answer) {
		answer = doc_new_map();
		doc_set_str(answer, "commit", result->made.commit);
		doc_set_strs(answer, "left", &result->made.left);
	}
	req_answer(r, answer);
}

struct file_changes {
	struct repo_change *v; /* the changed files; each owns its path and content */
	size_t n, cap;
};

static void file_changes_finish(struct file_changes *c)
{
	for (size_t i = 0; i < c->n; i++) {
		free((char *)(uintptr_t)c->v[i].path);
		free((void *)(uintptr_t)c->v[i].bytes);
	}
	free(c->v);
}

/* Add a file change; NULL `bytes` removes the file. Only the server may write to changes/. */
static int add_change(
	struct file_changes *c, const char *path, const char *bytes, size_t len, struct err *e)
{
	if (!path_is_clean_relative(path) || path_is_within(path, "changes"))
		return err_set(e, ERR_INPUT, "%.100s cannot be edited", path);
	*ARR_ADD(c->v, c->n, c->cap) = (struct repo_change){.path = xstrdup(path),
		.bytes = bytes ? xmemdup(bytes, len) : NULL,
		.len = len,
		.remove = !bytes};
	return 0;
}

static bool has_change(const struct file_changes *c, const char *path)
{
	for (size_t i = 0; i < c->n; i++)
		if (str_eq(c->v[i].path, path))
			return true;
	return false;
}

/* Move the files at or below `from` to `to`, and remove any other files at the destination. */
static int add_move(struct file_changes *c, struct server_core *core, const char *from,
	const char *to, struct err *e)
{
	CLEANUP_FREE char *directory = strchr(from, '/') ? path_dir(from) : xstrdup("");
	struct repo_entry *v;
	size_t n;
	int rc = 0;

	if (repo_list(core->repo, core->accepted, directory, MOVE_FILES_MAX, &v, &n, e))
		return -1;
	for (size_t i = 0; !rc && i < n; i++) {
		CLEANUP(buf_finish) struct buf text = {0};
		CLEANUP_FREE char *new = NULL;

		if (!path_is_within(v[i].path, from))
			continue;
		new = xasprintf("%s%s", to, v[i].path + strlen(from));
		rc = add_change(c, v[i].path, NULL, 0, e) ||
		     (*to && !has_change(c, new) &&
			     (repo_read(core->repo, core->accepted, v[i].path, REPO_TEXT_MAX, &text,
				      e) ||
				     add_change(c, new, buf_str(&text), text.len, e)));
	}
	for (size_t i = 0; !rc && *to && i < n; i++)
		if (path_is_within(v[i].path, to) && !has_change(c, v[i].path))
			rc = add_change(c, v[i].path, NULL, 0, e);
	repo_entries_free(v, n);
	return rc ? -1 : 0;
}

static int read_changes(struct file_changes *out, const struct req *r, struct err *e)
{
	const struct doc *files = doc_get(r->args, "files"), *moves = doc_get(r->args, "moves");

	if (doc_type(files) != DOC_MAP || !doc_len(files) || (moves && doc_type(moves) != DOC_MAP))
		return err_set(e, ERR_INPUT,
			"invalid request from the client: `files` and `moves` must be maps of "
			"paths");
	for (size_t i = 0; i < doc_len(files); i++) {
		const struct doc *text = doc_value(files, i);

		if (!doc_str(text))
			return err_set(e, ERR_INPUT,
				"invalid request from the client: the edited file %.100s has no "
				"text",
				doc_key(files, i));
		if (add_change(out, doc_key(files, i), doc_str(text), doc_str_len(text), e))
			return -1;
	}
	for (size_t i = 0; i < doc_len(moves); i++)
		if (add_move(out, r->core, doc_key(moves, i),
			    doc_get_str(moves, doc_key(moves, i), ""), e))
			return -1;
	return 0;
}

/*
 * Commit an operator's edits on top of commit `parent`. Request: {parent, files: {PATH: TEXT},
 * moves?: {PATH: NEW}, title, reason}. Response: see commit_answer. A move renames a file or
 * directory in place; the name "" removes the path.
 */
int handle_edit(struct req *r, struct err *e)
{
	CLEANUP(commit_result_finish) struct commit_result result = {0};
	CLEANUP(file_changes_finish) struct file_changes changes = {0};
	const char *parent = req_str(r, "parent", e), *title = req_str(r, "title", e),
		   *reason = req_str(r, "reason", e);

	if (!parent || !title || !reason)
		return -1;
	if (!str_eq(parent, r->core->accepted))
		return err_set(e, ERR_CONFLICT, "another commit was accepted meanwhile: try again");
	if (read_changes(&changes, r, e) ||
		commit_files(&result, r, changes.v, changes.n, title, reason, e))
		return -1;
	commit_answer(r, &result);
	return 0;
}

#include "config.h"

#include "server/repo/record.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/redact/refuse_secrets.h"

#define HISTORY 1000 /* number of commits to search for an existing record of the proposal */
#define CHANGES_MAX 1000000

/* A commit that is prepared but not made. */
struct commit_draft {
	const struct commit_spec *spec;
	struct repo_change *changes; /* the changed files, then the record in changes/ */
	size_t change_count;
	struct buf message, yaml;
	char *path; /* path of the change's record in changes/; NULL without a proposal */
	struct repo_head head;
	struct repo_person author; /* the default author, from the git config */
	struct repo_commit_spec commit;
};

static void draft_finish(struct commit_draft *m)
{
	free(m->changes);
	buf_finish(&m->message);
	buf_finish(&m->yaml);
	free(m->path);
	repo_head_finish(&m->head);
	repo_person_finish(&m->author);
}

/* True for an id like "P-12". The test is strict, because the id becomes a file name. */
static bool is_proposal_id(const char *id)
{
	size_t n;

	if (!str_starts(id, "P-") || id[2] == '0')
		return false;
	n = strspn(id + 2, "0123456789");
	return n > 0 && n < 19 && id[2 + n] == '\0';
}

static int check_spec(const struct commit_spec *spec, struct err *e)
{
	if (str_blank(spec->title))
		return err_set(e, ERR_INPUT, "a change needs a title");
	if (!spec->take && str_blank(spec->decision->reason))
		return err_set(e, ERR_INPUT, "the reason is missing: give it in your own words");
	if (spec->proposal && !is_proposal_id(spec->proposal))
		return err_set(e, ERR_INPUT, "not a proposal id: %s", spec->proposal);
	if (spec->proposal && !spec->plan)
		return err_set(e, ERR_INPUT,
			"internal error: proposal %s has no plan (its list of steps) to commit",
			spec->proposal);
	return 0;
}

static void fill_changes(struct commit_draft *m)
{
	const struct commit_spec *spec = m->spec;

	m->changes = xcalloc(spec->path_count + 1, sizeof *m->changes);
	for (size_t i = 0; i < spec->path_count; i++)
		m->changes[m->change_count++] = spec->paths[i];
	if (m->path)
		m->changes[m->change_count++] = (struct repo_change){
			.path = m->path, .bytes = m->yaml.data, .len = m->yaml.len};
}

static int make_draft(
	struct commit_draft *m, struct repo *r, const struct commit_spec *spec, struct err *e)
{
	*m = (struct commit_draft){.spec = spec};
	if (check_spec(spec, e) || repo_head(r, &m->head, e) ||
		(!spec->author && repo_author(r, &m->author, e)))
		return -1;
	commit_message(&m->message, spec);
	if (spec->proposal) {
		record_yaml(&m->yaml, spec);
		m->path = record_path(spec);
	}
	fill_changes(m);
	m->commit = (struct repo_commit_spec){.ref = m->head.ref,
		.parent = spec->parent,
		.take = spec->take,
		.merge = spec->merge,
		.changes = m->changes,
		.change_count = m->change_count,
		.author = spec->author ? spec->author : &m->author,
		/* Author and committer must match, or GitHub shows "unverified". */
		.committer = spec->author ? spec->author : &m->author,
		.signed_commit = spec->signed_commit,
		.signed_len = spec->signed_len,
		.announce = spec->announce,
		.announce_arg = spec->announce_arg,
		.at_ms = spec->at_ms,
		.message = m->message.data};
	return 0;
}

/* Scan each command for secrets as one line, because `--password hunter2` would be missed if the
 * words were scanned separately. */
int record_scan_commands(const struct doc *d, struct err *e)
{
	CLEANUP(buf_finish) struct buf line = {0};

	for (size_t i = 0; i < doc_len(d); i++) {
		const struct doc *part = doc_type(d) == DOC_MAP ? doc_value(d, i) : doc_at(d, i);

		if (doc_type(d) == DOC_LIST && doc_str(part))
			buf_addf(&line, "%s ", doc_str(part));
		else if (record_scan_commands(part, e))
			return -1;
	}
	return secret_scan("a command", buf_str(&line), line.len, e);
}

/*
 * Scan the content of each step under `key`, and remove it from the proposal. YAML may encode a
 * file as one quoted line, in which a harmless value and the next line would look like one word.
 */
static int scan_contents(struct doc *proposal, const char *key, struct err *e)
{
	const struct doc *steps = doc_get(proposal, key);
	struct doc *rest = doc_new_list();
	int rc = 0;

	for (size_t i = 0; !rc && i < doc_len(steps); i++) {
		const struct doc *content = doc_get(doc_at(steps, i), "content");
		struct doc *step = doc_copy(doc_at(steps, i));

		if (doc_str(content)) {
			rc = secret_scan(
				"a step's content", doc_str(content), doc_str_len(content), e);
			doc_set_str(step, "content", "");
		}
		doc_push(rest, step);
	}
	doc_set(proposal, key, rest);
	return rc;
}

/*
 * Scan the record for secrets, except for the hosts' output. The output is already redacted, and a
 * false positive there would keep an applied change from ever being committed.
 */
static int scan_record(const struct commit_draft *m, struct err *e)
{
	struct commit_spec approved = *m->spec;
	CLEANUP(buf_finish) struct buf yaml = {0}, message = {0};
	CLEANUP(doc_freep) struct doc *change = NULL;

	approved.outcome = NULL;
	approved.verified = NULL;
	commit_message(&message, &approved);
	if (m->path && approved.proposal_doc) {
		approved.proposal_doc = change = doc_copy(approved.proposal_doc);
		if (scan_contents(change, "steps", e) || scan_contents(change, "rollback", e))
			return -1;
	}
	if (m->path)
		record_yaml(&yaml, &approved);
	if (m->path && secret_scan(m->path, yaml.data, yaml.len, e))
		return -1;
	return secret_scan("the commit message", message.data, message.len, e);
}

static int scan_secrets(const struct commit_draft *m, struct err *e)
{
	const char *reason = m->spec->decision->reason;

	if (m->spec->take) /* do not scan incoming commits: they are already in git */
		return 0;
	for (size_t i = 0; i < m->spec->path_count; i++) {
		const struct repo_change *c = &m->spec->paths[i];

		if (secret_scan("a file name", c->path, strlen(c->path), e) ||
			(!c->remove && secret_scan(c->path, c->bytes, c->len, e)))
			return -1;
	}
	if (secret_scan("the title", m->spec->title, strlen(m->spec->title), e) ||
		secret_scan("the reason", reason, strlen(reason), e) || scan_record(m, e))
		return -1;
	return record_scan_commands(m->spec->proposal_doc, e);
}

/* Refuse to overwrite the record of another change. */
static int check_new(struct repo *r, const struct commit_draft *m, struct err *e)
{
	char id[REPO_ID_HEX];

	if (!m->path)
		return 0;
	if (repo_blob(r, m->spec->parent, m->path, id, e))
		return -1;
	return id[0] == '\0' ? 0
			     : err_set(e, ERR_CONFLICT,
				       "%s already exists: another change has this id", m->path);
}

static int check_content(struct repo *r, const struct commit_draft *m, struct err *e)
{
	return check_new(r, m, e) || scan_secrets(m, e) ? -1 : 0;
}

/* ---- committing each change at most once ---- */

static int has_change(
	struct repo *r, const char *commit, const struct repo_change *c, bool *same, struct err *e)
{
	struct err why = {0};
	CLEANUP(buf_finish) struct buf b = {0};
	int rc = repo_read(r, commit, c->path, c->len + 1, &b, &why);

	if (rc == 0)
		*same = !c->remove && b.len == c->len &&
			(c->len == 0 || memcmp(b.data, c->bytes, c->len) == 0);
	else
		*same = c->remove && why.code == ERR_MISSING;
	/* Only ERR_FAIL is a real error; the others mean that the file's size or type differs. */
	return why.code == ERR_FAIL ? err_set(e, why.code, "%s", why.msg) : 0;
}

/* Decide whether opsdeck made this commit. Trailers can be forged, so the commit must be accepted
 * and contain the change's record, or have exactly the content that we would commit. */
static int is_ours(
	struct repo *r, const struct commit_draft *m, const char *commit, bool *ours, struct err *e)
{
	char record[REPO_ID_HEX];

	if (repo_descends(r, m->spec->parent, commit, ours, e) ||
		repo_blob(r, commit, m->path, record, e))
		return -1;
	if (*ours && record[0] != '\0')
		return 0;
	*ours = true;
	for (size_t i = 0; *ours && i < m->change_count; i++)
		if (has_change(r, commit, &m->changes[i], ours, e))
			return -1;
	return 0;
}

/* Set `id` to the commit whose Proposal trailer names this proposal, or to "". Before the change is
 * applied (`preflight`), such a commit cannot be opsdeck's, and is an error. */
static int find_commit(struct repo *r, const struct commit_draft *m, bool preflight,
	char id[REPO_ID_HEX], struct err *e)
{
	struct repo_commit *log;
	size_t n;
	int rc = 0;

	id[0] = '\0';
	if (!m->spec->proposal || !m->head.tip[0])
		return 0;
	if (repo_log(r, m->head.tip, HISTORY, &log, &n, e))
		return -1;
	for (size_t i = 0; rc == 0 && !id[0] && i < n; i++) {
		CLEANUP_FREE char *proposal = commit_trailer(log[i].body, "Proposal");
		CLEANUP_FREE char *plan = commit_trailer(log[i].body, "Plan");
		bool ours = false;

		if (str_eq(proposal, m->spec->proposal)) {
			if (preflight)
				rc = err_set(e, ERR_CONFLICT,
					"the message of commit %.12s already claims to be the "
					"record of %s: propose the change again",
					log[i].id, m->spec->proposal);
			else if (str_eq(plan, m->spec->plan))
				rc = is_ours(r, m, log[i].id, &ours, e);
			if (ours)
				memcpy(id, log[i].id, REPO_ID_HEX);
			else if (rc == 0)
				rc = err_set(e, ERR_CONFLICT,
					"the message of commit %.12s claims to be the record of "
					"%s, but the commit contains another change",
					log[i].id, m->spec->proposal);
		}
	}
	repo_commits_free(log, n);
	return rc;
}

int commit_preflight(struct repo *r, const struct commit_spec *spec, struct err *e)
{
	CLEANUP(draft_finish) struct commit_draft m = {0};
	char id[REPO_ID_HEX], tree[REPO_ID_HEX];

	if (make_draft(&m, r, spec, e) || find_commit(r, &m, true, id, e) ||
		check_content(r, &m, e))
		return -1;
	return repo_check_commit(r, &m.commit, tree, e);
}

/* True if an existing commit has the expected parent, and changes only the expected files. */
static bool is_alone(struct repo *r, const struct commit_draft *m, const char *commit)
{
	struct repo_commit *log;
	struct repo_delta *deltas;
	struct err e;
	size_t n, ours = 0;
	bool follows;

	if (repo_log(r, commit, 2, &log, &n, &e))
		return false;
	follows = n == 2 && str_eq(log[1].id, m->spec->parent);
	repo_commits_free(log, n);
	if (!follows || repo_diff(r, m->spec->parent, commit, &deltas, &n, &e))
		return false;
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < m->change_count; k++)
			ours += str_eq(deltas[i].path, m->changes[k].path);
	repo_deltas_free(deltas, n);
	return ours == n;
}

static int commit_once(
	struct repo *r, struct commit_draft *m, struct commit_written *out, struct err *e)
{
	struct err why = {0};

	if (find_commit(r, m, false, out->commit, e))
		return -1;
	if (out->commit[0] != '\0') {
		out->already = true;
		out->alone = is_alone(r, m, out->commit);
		if (repo_update_worktree(r, out->commit, &out->left, &why))
			strs_add(&out->left, why.msg);
		return 0;
	}
	if (m->spec->must_sign && !m->spec->signed_commit) {
		out->needs_signature = true;
		return 0;
	}
	out->alone = true;
	if (check_content(r, m, e))
		return -1;
	return repo_commit(r, &m->commit, out->commit, &out->left, e);
}

int commit_write(
	struct repo *r, const struct commit_spec *spec, struct commit_written *out, struct err *e)
{
	CLEANUP(draft_finish) struct commit_draft m = {0};

	*out = (struct commit_written){0};
	if (!make_draft(&m, r, spec, e) && !commit_once(r, &m, out, e))
		return 0;
	commit_written_finish(out);
	return -1;
}

int commit_unsigned(
	struct repo *r, const struct commit_spec *spec, struct repo_unsigned *out, struct err *e)
{
	CLEANUP(draft_finish) struct commit_draft m = {0};
	char id[REPO_ID_HEX];

	if (make_draft(&m, r, spec, e) || find_commit(r, &m, false, id, e))
		return -1;
	if (id[0] != '\0')
		return err_set(e, ERR_CONFLICT, "commit %.12s already records this change", id);
	return check_content(r, &m, e) ? -1 : repo_unsigned(r, &m.commit, out, e);
}

void commit_written_finish(struct commit_written *r)
{
	strs_finish(&r->left);
	*r = (struct commit_written){0};
}

/* ---- ids ---- */

/* Return a record's proposal number: 12 for "changes/2026/P-12.yml", and 0 for other paths. */
static int64_t id_of(const char *path)
{
	const char *name = strrchr(path, '/');
	char *end;
	long long n;

	name = name ? name + 1 : path;
	if (!str_starts(name, "P-") || !isdigit((unsigned char)name[2]) || strlen(name) > 24)
		return 0;
	n = strtoll(name + 2, &end, 10);
	return str_eq(end, ".yml") ? n : 0;
}

int record_highest_id(struct repo *r, const char *commit, int64_t *out, struct err *e)
{
	struct repo_entry *v;
	size_t n;

	*out = 0;
	if (repo_list(r, commit, "changes", CHANGES_MAX, &v, &n, e))
		return -1;
	for (size_t i = 0; i < n; i++) {
		int64_t id = id_of(v[i].path);

		if (id > *out)
			*out = id;
	}
	repo_entries_free(v, n);
	return 0;
}

/*
 * A revert is an ordinary proposal. The server keeps the old text of open files beside the plan.
 * Private files are restored from a copy that the host has saved.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "judge/compare/compare.h"
#include "config/references.h"
#include "server/change/apply/waves.h"
#include "server/change/propose/kept_text.h"
#include "server/change/propose/later_changes.h"
#include "server/change/propose/propose.h"
#include "server/change/propose/revert_choice.h"
#include "server/change/propose/skip_versions.h"
#include "base/codec/doc.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/proposal/proposal.h"
#include "config/runbook.h"
#include "config/runner/runner.h"
#include "server/repo/record.h"
#include "server/repo/exposed.h"
#include "store/read.h"

#define HISTORY 1000 /* number of commits to search for the change to revert */
#define NOTES_MAX 30 /* maximum number of remarks in a revert's reason */
#define REASON_START "Restore what commit " /* in the reason of each revert */

/* ---- the steps of the revert ---- */

struct revert {
	struct server_core *core;
	const char *name;	 /* the proposal id or commit id that the user gave */
	struct repo_commit *log; /* history up to the accepted commit, newest first */
	size_t log_count, at;	 /* `at` is the index in `log` of the commit to revert */
	struct change c;	 /* the change to revert; empty if the commit is an adoption */
	struct revert_choice choice;
	struct doc *steps;
	struct doc *skipped;	  /* for each host, the versions that are taken back */
	struct strmap copy_texts; /* texts of the hosts' saved copies, by copy id */
	bool for_agent;
	bool destroys;	   /* true if a step is destructive, so the revert needs a runbook */
	struct strs notes; /* warnings for the approver */
	size_t job_start;  /* index in `steps` where the revert of the current job begins */
};

/* The host may have been renamed since, and another machine may have its old name. */
static void set_host(struct doc *step, const struct revert *u, const char *host)
{
	CLEANUP_FREE char *name = renamed_host(host, u->log, u->at);

	doc_set_str(step, "host", name);
}

/* Restore owner, group and mode only where the step changed them; the boundary may forbid more. */
static void set_owner(struct doc *step, const struct step *s, const struct target *old)
{
	static const char *const names[] = {"owner", "group", "mode"};
	CLEANUP_FREE char *owner = target_value(old, "owner"), *mode = target_value(old, "mode");
	char *colon = owner ? strchr(owner, ':') : NULL;

	if (!colon || str_starts(s->object, CLUSTER_DIR))
		return;
	*colon = '\0';
	for (size_t i = 0; i < 3; i++) {
		const char *value = (const char *[]){owner, colon + 1, mode}[i];

		if (step_removes(s) || strmap_get(&s->params, names[i]))
			doc_set_str(step, names[i], str_eq(value, "0") ? "root" : value);
	}
}

/* Proxmox ignores a corosync.conf with an older version, so give it the one after that of `newer`.
 */
static void raise_config_version(struct buf *text, const char *newer)
{
	static const char key[] = "config_version:";
	CLEANUP_FREE char *old = xstrdup(buf_str(text));
	const char *line = strstr(old, key), *version = strstr(newer, key);

	if (!line || !version)
		return;
	buf_reset(text);
	buf_addf(text, "%.*s%s %lu%s", (int)(line - old), old, key,
		strtoul(version + strlen(key), NULL, 10) + 1, line + strcspn(line, "\n"));
}

static int add_file(struct revert *u, size_t i, const struct target *old, struct err *e)
{
	const struct step *s = &u->c.p.steps[i];
	struct doc *step = doc_new_map();
	CLEANUP_FREE char *path = revert_kept_path(u->core, &u->c, i),
			  *id = target_value(old, "content");
	CLEANUP_FREE char *copy = NULL;
	CLEANUP(buf_finish) struct buf bytes = {0};
	int rc = 0;

	doc_push(u->steps, step);
	doc_set_str(step, "file", s->object);
	set_host(step, u, s->host);
	if (target_has(old, "absent")) {
		doc_set_str(step, "do", "remove");
		return 0;
	}
	if (!id)
		return err_set(e, ERR_INPUT,
			"the old content of %s:%.200s was not read; for 30 days, the host keeps it "
			"as /var/lib/opsdeck-host/jobs/%s-*/*/old",
			s->host, s->object, u->c.row.p.id);
	if (file_exists(path))
		rc = revert_read_kept(&bytes, u->core, &u->c, i, u->for_agent, e);
	if (file_exists(path) && !revert_needs_copy(u->core, s, buf_str(&bytes)) &&
		(step_shows_file(s) || step_removes(s))) {
		if (s->content && str_eq(s->object, COROSYNC_CONF))
			raise_config_version(&bytes, s->content);
		doc_set(step, "content_base64", doc_new_base64(buf_str(&bytes), bytes.len));
	} else {
		copy = xstrndup(id, MANIFEST_COPY_LEN);
		doc_set_str(step, "copy", copy);
		if (file_exists(path))
			strmap_set(&u->copy_texts, copy, buf_str(&bytes));
	}
	set_owner(step, s, old);
	return rc;
}

/*
 * True if the step created a file that is now a conffile of a package in the same change. If the
 * file were removed, dpkg would not recreate it, and the package could fail to install.
 */
static bool became_conffile(const struct revert *u, const struct step *s, const struct target *old)
{
	const struct proposal *p = &u->c.p;
	CLEANUP(strs_finish) struct strs conffiles = {0};

	for (const struct step *t = p->steps; t < p->steps + p->step_count; t++) {
		const char *result = outcome_result(&u->c.row.outcome, t);

		if (result && step_is(t, TYPE_PACKAGE) && str_eq(t->host, s->host))
			strs_split(&conffiles, result, ' ');
	}
	return step_is(s, TYPE_FILE) && target_has(old, "absent") &&
	       strs_has(&conffiles, s->object);
}

static bool has_step(const struct doc *steps, size_t from, const struct doc *step)
{
	for (size_t i = from; i < doc_len(steps); i++)
		if (doc_equal(doc_at(steps, i), step))
			return true;
	return false;
}

static void note_versions(struct revert *u, const char *host, const struct step *s)
{
	CLEANUP(strs_finish) struct strs versions = {0};
	const struct doc *before = doc_get(u->skipped, host);
	struct doc *by_type = before ? doc_copy(before) : doc_new_map();

	doc_strs(&versions, doc_get(by_type, s->type));
	revert_choice_versions(&versions, &u->choice, &u->c, s);
	doc_set_strs(by_type, s->type, &versions);
	doc_set(u->skipped, host, by_type);
}

/* Add the inverse step that the step type has printed as "VERB OBJECT [NAME=VALUE...]". */
static void add_inverse(struct revert *u, const struct step *s, const char *inverse)
{
	const struct step_type *type = catalogue_type(u->core->estate->catalogue, s->type);
	CLEANUP(strs_finish) struct strs words = {0};
	struct doc *step = doc_new_map();

	strs_split(&words, inverse, ' ');
	/* Some params are known only after the step has run, such as the ID of the data's copy. */
	if (step_is(s, TYPE_BACKUP) || (step_is(s, TYPE_COMPOSE) && !str_starts(inverse, "down ")))
		strs_split(&words, outcome_result(&u->c.row.outcome, s), ' ');
	revert_choice_apply(&words, &u->notes, &u->choice, &u->c, s);
	for (size_t i = 2; type && i < words.n; i++)
		for (const struct step_param *p = type->params;
			p && p < type->params + type->param_count; p++)
			if (str_starts(words.v[i], p->name) && words.v[i][strlen(p->name)] == '=')
				doc_set_str(step, p->name, words.v[i] + strlen(p->name) + 1);
	doc_set_str(step, s->type, words.n > 1 ? words.v[1] : "");
	doc_set_str(step, "do", words.v[0]);
	set_host(step, u, s->host);
	note_versions(u, doc_get_str(step, "host", ""), s);
	if (type && strs_has(&type->destructive, doc_get_str(step, "do", "")))
		u->destroys = true;
	if (has_step(u->steps, u->job_start, step))
		doc_free(step);
	else
		doc_push(u->steps, step);
}

/* True for a step like a restart, which a revert repeats after undoing the other steps. */
static bool is_repeated(const struct step *s, const struct target *old)
{
	CLEANUP_FREE char *text = step_words(s);
	CLEANUP(strs_finish) struct strs own = {0}, inverse = {0};

	strs_split(&own, text, ' ');
	strs_split(&inverse, old->revert, ' ');
	for (size_t i = 2; i < inverse.n; i++)
		if (!strs_has(&own, inverse.v[i]))
			return false;
	return inverse.n > 1 && str_eq(inverse.v[0], s->verb) && str_eq(inverse.v[1], s->object);
}

bool revert_is_possible(const struct change *c)
{
	/* A revert would leave the project, and take away its route or backup program. */
	for (const struct step *s = c->p.steps; s < c->p.steps + c->p.step_count; s++)
		if (step_relocates(s) || (step_is(s, TYPE_BACKUP) && str_eq(s->verb, "recover")))
			return false;
	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];
		const struct target *old = &c->row.binding.targets[i];

		if (step_is(s, TYPE_FILE) ? old->revertible : old->revert && !is_repeated(s, old))
			return true;
	}
	return c->p.rollback_count > 0;
}

/* Return the index of the first step in the same job as `s`; 0 if there are no rollback steps. */
static size_t job_of(const struct proposal *p, const struct step *s, bool keep_order)
{
	size_t first = s && p->rollback_count ? (size_t)(s - p->steps) : 0;

	for (size_t i = first; i-- > 0;)
		if (str_eq(p->steps[i].host, s->host))
			first = i;
		else if (keep_order && p->steps[i].host)
			break;
	return first;
}

static struct doc *without_link(const struct revert *u, const struct doc *step)
{
	struct doc *copy = doc_new_map();

	for (size_t i = 0; i < doc_len(step); i++)
		if (!str_eq(doc_key(step, i), "undoes"))
			doc_set(copy, doc_key(step, i), doc_copy(doc_value(step, i)));
	set_host(copy, u, doc_get_str(step, "host", ""));
	return copy;
}

/* True if the step is in this job, and in the part of the change that is reverted. */
static bool is_due(const struct revert *u, const struct step *s, size_t job)
{
	return job_of(&u->c.p, s, waves_keep_order(&u->c.p)) == job &&
	       revert_choice_has(&u->choice, &u->c, s);
}

/* Revert a job in the runner's order: undo the steps, repeat restarts, run rollback steps. */
static int add_job(struct revert *u, size_t job, const struct doc *rollback, struct err *e)
{
	const struct proposal *p = &u->c.p;
	const struct target *old = u->c.row.binding.targets;

	u->job_start = doc_len(u->steps);
	for (size_t i = p->step_count; i-- > 0;) {
		const struct step *s = &p->steps[i];

		/* The host's copy of its boundary will follow the reverted file in git. */
		if (!is_due(u, s, job) || str_eq(s->object, RUNNER_BOUNDARY))
			continue;
		if (became_conffile(u, s, &old[i]))
			strs_addf(&u->notes,
				"The file %.200s on %s stays, as the configuration of its package.",
				s->object, s->host);
		else if (step_is(s, TYPE_FILE) && add_file(u, i, &old[i], e))
			return -1;
		if (old[i].revert && !is_repeated(s, &old[i]))
			add_inverse(u, s, old[i].revert);
		if (s->host && !old[i].revertible)
			strs_addf(&u->notes, "The %s %.200s on %s is not reverted%s.", s->type,
				s->object, s->host,
				doc_len(rollback) ? ", except by the rollback steps" : "");
	}
	for (size_t i = 0; (doc_len(u->steps) || p->rollback_count) && i < p->step_count; i++)
		if (is_due(u, &p->steps[i], job) && is_repeated(&p->steps[i], &old[i]))
			add_inverse(u, &p->steps[i], old[i].revert);
	/* The change ran completely, so the revert must run every rollback step. */
	for (size_t i = 0; i < p->rollback_count; i++)
		if (is_due(u, proposal_undone_step(p, &p->rollback[i]), job))
			doc_push(u->steps, without_link(u, doc_at(rollback, i)));
	return 0;
}

static int add_host_steps(struct revert *u, struct err *e)
{
	CLEANUP(doc_freep) struct doc *source = proposal_to_doc(&u->c.p, false);

	for (size_t job = u->c.p.step_count; job-- > 0;)
		if (add_job(u, job, doc_get(source, "rollback"), e))
			return -1;
	return 0;
}

/* If the file has changed since the reverted commit, note the first such later commit. */
static int note_later_commit(struct revert *u, const char *path, struct err *e)
{
	CLEANUP_FREE char *moved = renamed_path(path, u->log, u->at);
	char then[REPO_ID_HEX], now[REPO_ID_HEX];
	size_t i = u->at;

	if (repo_blob(u->core->repo, u->log[i].id, path, then, e) ||
		repo_blob(u->core->repo, u->log[0].id, moved, now, e))
		return -1;
	if (str_eq(then, now))
		return 0;
	do {
		i--;
		free(moved);
		moved = renamed_path(path, u->log + i, u->at - i);
		if (repo_blob(u->core->repo, u->log[i].id, moved, now, e))
			return -1;
	} while (str_eq(then, now));
	strs_addf(&u->notes, "Commit %.7s changed %.200s later; that is lost too.", u->log[i].id,
		moved);
	return 0;
}

/* True if the change updated this reference as a side effect, as the revert will do too. */
static bool is_updated_automatically(const struct revert *u, const char *path)
{
	const struct proposal *p = &u->c.p;

	for (size_t i = 0; i < p->step_count; i++)
		if (step_is(&p->steps[i], TYPE_REFERENCE) && str_eq(p->steps[i].object, path))
			return false;
	for (const struct verify *v = p->verify; v && v < p->verify + p->verify_count; v++) {
		CLEANUP_FREE char *announced =
			v->lines.n ? xasprintf("refs/%s/%s", v->host, v->check) : NULL;

		if (str_eq(announced, path))
			return false;
	}
	return p->id;
}

/* If the change altered this list of services, add a step that takes just those lines back. Without
 * that step, the revert of a new site would fail, because the site stops working. */
static bool revert_services(struct revert *u, const char *path)
{
	const char *key = str_starts(path, "refs/") ? path + strlen("refs/") : "";
	CLEANUP_FREE char *moved = renamed_path(path, u->log, u->at);
	const struct reference_file *now =
		refs_find(u->core->refs, *key ? moved + (key - path) : "");
	CLEANUP(strs_finish) struct strs changes = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *step;

	strs_split(&changes, strmap_get(&u->c.row.outcome.followed, key), '\n');
	if (!now || !changes.n || !str_ends(key, "/" SERVICES_CHECK))
		return false;
	for (size_t i = 0; i < changes.n; i++)
		if (*changes.v[i])
			*changes.v[i] = *changes.v[i] == '+' ? '-' : '+';
	compare_lines_patch(&text, now->data, now->len, &changes);
	doc_push(u->steps, step = doc_new_map());
	doc_set_str(step, "reference", moved);
	doc_set_str(step, "content", buf_str(&text));
	return true;
}

static int add_old_reference(struct revert *u, const struct repo_delta *d, struct err *e)
{
	CLEANUP_FREE char *path = renamed_path(d->path, u->log, u->at);
	CLEANUP(buf_finish) struct buf old = {0};
	struct doc *step = doc_new_map();

	doc_push(u->steps, step);
	doc_set_str(step, "reference", path);
	if (!d->old) {
		doc_set_str(step, "do", "remove");
		return 0;
	}
	if (u->for_agent && fleet_reference_is_secret(u->core->estate->fleet, path) &&
		!redact_is_whole(d->old, d->old_len))
		return err_set(
			e, ERR_REFUSED, "%.200s is secret: ask an operator for the revert", path);
	exposed_hide(&old, u->core, path, d->old, d->old_len);
	doc_set(step, "content_base64", doc_new_base64(buf_str(&old), old.len));
	return 0;
}

static bool is_revert(const struct proposal *p)
{
	return p->reason && strstr(p->reason, REASON_START);
}

static int add_references(struct revert *u, struct err *e)
{
	struct repo_commit *two;
	struct repo_delta *v = NULL;
	size_t count, n = 0;
	int rc;

	/* Look up the parent, since the next commit in the log may be from another branch. */
	if (repo_log(u->core->repo, u->log[u->at].id, 2, &two, &count, e))
		return -1;
	rc = repo_diff(u->core->repo, count > 1 ? two[1].id : NULL, two[0].id, &v, &n, e);
	for (size_t i = 0; rc == 0 && i < n; i++) {
		if (str_starts(v[i].path, "changes/") || revert_services(u, v[i].path) ||
			is_updated_automatically(u, v[i].path))
			continue;
		/* If a revert is undone, its skips can stay, and later ones must. */
		if (is_revert(&u->c.p) && doc_len(u->skipped) && skip_versions_is_all_of(&v[i])) {
			doc_free(u->skipped);
			u->skipped = doc_new_map();
			continue;
		}
		if ((rc = add_old_reference(u, &v[i], e)))
			break;
		rc = v[i].old_left_out || doc_len(u->steps) > PROPOSAL_STEPS_MAX
			     ? err_set(e, ERR_INPUT,
				       "the commit is too large for a proposal: use `git revert`")
			     : note_later_commit(u, v[i].path, e);
	}
	repo_deltas_free(v, n);
	repo_commits_free(two, count);
	return rc;
}

/* ---- building the proposal ---- */

static int load_committed(struct revert *u, const char *id, struct err *e)
{
	if (change_load(u->core, id, &u->c, e))
		return e->code != ERR_MISSING
			       ? -1
			       : err_set(e, ERR_MISSING,
					 "there is no proposal %.20s; if it is over a year old, "
					 "read its record in "
					 "the ops repo, and propose the steps that revert it",
					 id);
	if (u->c.row.p.state != PROPOSAL_COMMITTED || !u->c.row.p.commit)
		return err_set(e, ERR_INPUT,
			"the proposal is %s; only a change that is done can be reverted",
			proposal_status(&u->c.row.p));
	return 0;
}

static int find_commit(struct revert *u, const char *id, struct err *e)
{
	if (repo_log(u->core->repo, u->core->accepted, HISTORY, &u->log, &u->log_count, e))
		return -1;
	for (u->at = 0; u->at < u->log_count; u->at++)
		if (strlen(id) >= 7 && str_starts(u->log[u->at].id, id))
			return 0;
	return err_set(
		e, ERR_INPUT, "the commit is not among the last %d accepted commits", HISTORY);
}

static int find_change(struct revert *u, struct err *e)
{
	CLEANUP_FREE char *id = NULL, *host = NULL;

	if (str_starts(u->name, "P-"))
		return load_committed(u, u->name, e) ? -1 : find_commit(u, u->c.row.p.commit, e);
	if (find_commit(u, u->name, e))
		return -1;
	id = commit_trailer(u->log[u->at].body, "Proposal");
	host = commit_trailer(u->log[u->at].body, "Host");
	if (id && load_committed(u, id, e))
		return -1;
	/* A commit's Proposal trailer can be forged, so compare with the commit in the store. */
	if (id ? !str_eq(u->c.row.p.commit, u->log[u->at].id) : !host)
		return err_set(e, ERR_INPUT,
			"the commit is neither a proposal nor an adoption: use `git revert`");
	return 0;
}

static void add_prose(struct doc *full, const struct revert *u)
{
	const struct repo_commit *commit = &u->log[u->at];
	CLEANUP_FREE char *name = u->c.p.id ? xstrdup(u->c.p.id) : xstrndup(commit->id, 7);
	CLEANUP_FREE char *only = strs_join_first(&u->choice.only, 3);
	CLEANUP_FREE char *title = xasprintf("Revert %.80s%s%s: %s", only, *only ? " of " : "",
				  name, commit->subject),
			  *text = NULL;
	CLEANUP(buf_finish) struct buf why = {0};

	buf_addf(&why, REASON_START "%.7s changed.", commit->id);
	for (size_t i = 0; i < u->notes.n && i < NOTES_MAX; i++)
		buf_addf(&why, "\n%s", u->notes.v[i]);
	if (u->notes.n > NOTES_MAX)
		buf_addf(&why, "\n%zu more such notes are left out.", u->notes.n - NOTES_MAX);
	doc_set_str(full, "title", title);
	doc_set_str(full, "reason", buf_str(&why));
	if (u->c.p.runbook && !reader_doc(u->core->reader, "runbook", u->c.p.runbook, &text, NULL))
		doc_set_str(full, "runbook", u->c.p.runbook);
	else if (u->c.p.runbook || u->destroys)
		doc_set_str(full, "runbook", RUNBOOK_REVERT);
}

static int make_proposal(struct doc *full, struct revert *u, const struct doc *given, struct err *e)
{
	doc_set(full, "steps", u->steps = doc_new_list());
	if (find_change(u, e) || revert_choice_read(&u->choice, given, &u->c, e))
		return -1;
	later_changes_note(&u->notes, u->core, &u->c, u->log, u->at);
	if ((u->c.p.id && add_host_steps(u, e)) || (!u->choice.only.n && add_references(u, e)) ||
		skip_versions(u->steps, &u->notes, u->core, u->skipped, e))
		return -1;
	if (!doc_len(u->steps) && u->c.p.step_count && step_is(u->c.p.steps, TYPE_PACKAGE) &&
		str_ends(u->c.p.steps->verb, "upgrade"))
		return err_set(e, ERR_INPUT,
			"the host has not kept the old packages; to go back anyway, run `sudo "
			"apt-get "
			"install NAME=VERSION` on the host, with an old version from `opsdeck "
			"proposal show %s`. Then run `opsdeck sweep`, and skip the bad version "
			"with p in :updates",
			u->c.p.id);
	if (!doc_len(u->steps))
		return err_set(e, ERR_INPUT,
			"none of the change's steps can be reverted automatically: propose the "
			"steps that revert it%s",
			u->c.p.step_count && step_is_precaution(u->c.p.steps)
				? ", or press p on the host to go back to its snapshot"
				: "");
	add_prose(full, u);
	return 0;
}

/* Let the proposer's words replace ours. Our reason stays below theirs, since it has warnings. */
static int take_given_prose(
	struct doc *full, const struct doc *given, const char *name, struct err *e)
{
	CLEANUP_FREE char *ours = xstrdup(doc_get_str(full, "reason", "")), *reason = NULL;

	for (size_t i = 0; i < doc_len(given); i++)
		if (!str_in(doc_key(given, i), (const char *[]){"revert", "only", "data", NULL}))
			doc_set(full, doc_key(given, i), doc_copy(doc_value(given, i)));
	if (!doc_get(given, "reason"))
		return 0;
	if (!doc_str(doc_get(given, "reason")))
		return doc_err(e, name, doc_get(given, "reason"), "reason must be a text");
	reason = xasprintf("%s\n\n%s", doc_get_str(given, "reason", ""), ours);
	doc_set_str(full, "reason", reason);
	return 0;
}

int change_revert(struct proposal *out, const struct req *r, const struct doc *given,
	const char *name, struct err *e)
{
	static const char *const keys[] = {"revert", "only", "data", "title", "reason", "runbook",
		"expires", "what_changed", NULL};
	struct revert u = {.core = r->core, .name = doc_get_str(given, "revert", NULL)};
	CLEANUP(doc_freep) struct doc *full = NULL;
	int rc = 0;

	*out = (struct proposal){0};
	if (doc_only_keys(given, name, "the proposal", keys, e))
		return -1;
	if (!u.name)
		return doc_err(e, name, given,
			"revert must be a proposal such as P-12, or a commit id in quotes");
	u.for_agent = r->role != ROLE_OPERATOR;
	/* The review of a proposal has shown the old texts to everybody. That of an adoption has
	 * not. */
	if (u.for_agent && !str_starts(u.name, "P-"))
		return err_set(e, ERR_REFUSED,
			"only an operator may revert a commit, because that reveals the old "
			"contents of "
			"files: name a proposal, such as P-12");
	full = doc_new_map();
	u.skipped = doc_new_map();
	if (make_proposal(full, &u, given, e) || take_given_prose(full, given, name, e) ||
		proposal_from_doc(out, full, name, r->core->estate->catalogue, e))
		rc = err_prefix(e, "cannot revert %.12s", u.name);
	for (size_t i = 0; i < out->step_count; i++)
		if (step_copy(&out->steps[i]))
			out->steps[i].copy_text =
				xstrdup(strmap_get(&u.copy_texts, step_copy(&out->steps[i])));
	strmap_finish(&u.copy_texts);
	repo_commits_free(u.log, u.log_count);
	change_finish(&u.c);
	strs_finish(&u.notes);
	revert_choice_finish(&u.choice);
	doc_free(u.skipped);
	return rc;
}

#include "config.h"

#include "server/repo/adopt.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/redact/redact.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/proposal/review.h"
#include "config/references.h"
#include "config/fleet/validate.h"
#include "server/repo/commit.h"
#include "server/repo/incoming.h"
#include "server/repo/own_changes.h"
#include "server/state/snapshot.h"
#include "io/git/repo.h"
#include "store/write.h"
#include "server/sweep/batch.h"
#include "server/sweep/sweep.h"
#include "server/repo/exposed.h"
#include "server/repo/adopt_scope.h"

struct adopted {
	char *host;
	char *change; /* key that groups identical changes of a file across hosts */
	char *path;   /* path of the reference in the ops repo */
	char *data;   /* the new content; NULL removes the file */
	size_t len;
};

struct adopt {
	struct server_core *core;
	struct req *r; /* the request to answer when all hosts have been read */
	adopt_fn *fn;  /* callback for the adoption's steps if no client is waiting */
	void *arg;
	struct adopted *files;
	size_t file_count, file_cap;
	struct strs hosts;
	char *only;	 /* the only path to adopt, without leading slash; NULL for all */
	char *only_path; /* the only path to adopt, with its leading slash */
	bool only_seen;
	bool is_of_enrolment; /* true if only new references and own_changes.h are adopted */
	bool releases;	      /* true if the text of that path is wanted, even if it is private */
	struct strs refused;  /* paths that were left out because of secrets */
	struct strmap unsettled; /* hosts that must not be adopted now, and why */
	struct strs problems;	 /* warnings, each "HOST CHECK: TEXT" */
	char shown[SHA256_HEX];	 /* hash of the adoption's review */
	char *parent;		 /* the commit that was in force when the hosts were read */
	int64_t holds_taken;	 /* count of core_hold calls, to detect a concurrent change */
	int64_t serial;		 /* higher for an adoption that was started later */
};

static void adopt_free(struct adopt *a)
{
	if (!a)
		return;
	for (size_t i = 0; i < a->file_count; i++) {
		free(a->files[i].host);
		free(a->files[i].change);
		free(a->files[i].path);
		free(a->files[i].data);
	}
	free(a->files);
	strs_finish(&a->hosts);
	strs_finish(&a->refused);
	strs_finish(&a->problems);
	strmap_finish(&a->unsettled);
	free(a->parent);
	free(a->only);
	free(a->only_path);
	free(a);
}

static void forget_shown(void *state)
{
	adopt_free(*(struct adopt **)state);
}

/* The adoption last shown to an operator, or NULL. No other adoption can be committed. */
CORE_PART(last_shown, struct adopt *, forget_shown)
CORE_PART(last_serial, int64_t, NULL)

/*
 * Make `a` the adoption that can be committed, and take ownership of it. Reviews finish in any
 * order, and one that the operator has left must not displace the one that is now on the screen.
 */
static void remember_shown(struct adopt *a)
{
	struct adopt **last = last_shown(a->core);

	if (*last && (*last)->serial > a->serial) {
		adopt_free(a);
		return;
	}
	adopt_free(*last);
	*last = a;
}

/* ---- the reference files that an adoption would change ---- */

static const struct reference_file *current_reference(
	const struct adopt *a, const char *host, const char *below)
{
	CLEANUP_FREE char *path = path_join(host, below);

	return refs_find(a->core->refs, path);
}

static void add_problem(struct adopt *a, const char *host, const char *check, const char *what)
{
	strs_addf(&a->problems, "%s%s%s: %s", host, check ? " " : "", check ? check : "", what);
}

/* Add to the review one redacted diff for a file that changed identically on `n` hosts. */
static void add_path(struct review *v, const struct adopt *a, const struct adopted *f, size_t n)
{
	const struct reference_file *old = refs_find(a->core->refs, f->path + strlen("refs/"));
	CLEANUP(buf_finish) struct buf also = {0};

	for (size_t i = 1; i < n; i++)
		buf_addf(&also, "%s%s", i > 1 ? ", " : "", f[i].host);
	incoming_add_file(v, a->core,
		&(struct repo_delta){.path = f->path,
			.status = !old	    ? 'A'
				  : f->data ? 'M'
					    : 'D',
			.old = old ? (char *)old->data : NULL,
			.old_len = old ? old->len : 0,
			.new = f->data,
			.new_len = f->len},
		also.data);
}

static int by_change(const void *a, const void *b)
{
	const struct adopted *x = a, *y = b;
	int order = strcmp(x->change, y->change);

	return order ? order : strcmp(x->host, y->host);
}

static void add_paths(struct review *v, const struct adopt *a)
{
	for (size_t i = 0, n; i < a->file_count; i += n) {
		const struct adopted *f = &a->files[i];

		for (n = 1; i + n < a->file_count; n++)
			if (!str_eq(f->change, f[n].change))
				break;
		add_path(v, a, f, n);
	}
}

/* Add a reference file to the adoption, unless unchanged. NULL `data` removes the file. */
static void add_file(
	struct adopt *a, const char *host, const char *below, const char *data, size_t len)
{
	const struct reference_file *old = current_reference(a, host, below);
	char before[SHA256_HEX] = "", after[SHA256_HEX] = "";
	struct err e;

	if (old)
		sha256_hex(before, old->data, old->len);
	if (data)
		sha256_hex(after, data, len);
	if (str_eq(before, after))
		return;
	if (secret_scan("its name", below, strlen(below), &e) ||
		secret_scan("left out", data, len, &e)) {
		add_problem(a, host, below, e.msg);
		strs_take(&a->refused, xasprintf("refs/%s/%s", host, below));
		return;
	}
	*ARR_ADD(a->files, a->file_count, a->file_cap) = (struct adopted){.host = xstrdup(host),
		.change = xasprintf("%s %s %s", below, before, after),
		.path = xasprintf("refs/%s/%s", host, below),
		.data = data ? xmemdup(data, len) : NULL,
		.len = len};
	strs_add_once(&a->hosts, host);
}

/* Add a check's new reference files to the adoption. If `only` is set, add just that path. */
static void add_answer(
	struct adopt *a, const char *host, const struct judge_answer *answer, const char *only)
{
	for (size_t i = 0; i < answer->adopted_count; i++) {
		const struct reference_file *f = &answer->adopted[i];

		if (!only || str_eq(only, f->path))
			add_file(a, host, f->path, f->data, f->len);
	}
	for (size_t i = 0; i < answer->drop.n; i++)
		if (!only || str_eq(only, answer->drop.v[i]))
			add_file(a, host, answer->drop.v[i], NULL, 0);
}

static void add_watch(struct adopt *a, const char *host)
{
	const struct reference_file *old = current_reference(a, host, WATCH_LIST);
	CLEANUP(buf_finish) struct buf text = {0};

	watch_list_change(&text, old ? old->data : NULL, a->only_path, true);
	add_file(a, host, WATCH_LIST, text.data, text.len);
}

static void add_only(struct adopt *a, const struct host *h, const struct check_result *c)
{
	const char *host = h->name;
	CLEANUP_FREE char *name = path_join(c->check->name, "MANIFEST");
	CLEANUP_FREE char *file = path_join(c->check->name, a->only);
	const struct reference_file *was = current_reference(a, host, name), *is = NULL;
	CLEANUP(manifest_finish) struct manifest old = {0}, live = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	struct err e;

	is = reference_files_find(c->answer.adopted, c->answer.adopted_count, name);
	if (is && (was || c->check->watches) &&
		((was && manifest_read(&old, was->data, was->len, name, &e)) ||
			manifest_read(&live, is->data, is->len, name, &e) ||
			manifest_merge(&text, &old, &live, a->only, &e))) {
		add_problem(a, host, c->check->name, e.msg);
	} else if (manifest_get(&old, a->only) || manifest_get(&live, a->only)) {
		a->only_seen = true;
		add_file(a, host, name, buf_str(&text), text.len);
		add_answer(a, host, &c->answer, file);
		is = reference_files_find(c->answer.adopted, c->answer.adopted_count, file);
		if (a->releases && is && redact_is_whole(is->data, is->len))
			add_problem(a, host, a->only_path,
				"it stays private: it is secret, not text, or a list of keys with "
				"other lines; or the boundary has no `read` line for it");
		if (c->check->watches && !watch_covers(&h->watch, a->only_path))
			add_watch(a, host);
	}
}

/* During enrolment, update an existing reference only with what opsdeck itself has changed. */
static void add_own_changes(struct adopt *a, const char *host, const struct check_result *c)
{
	CLEANUP(strmap_finish) struct strmap files = {0};
	CLEANUP(strs_finish) struct strs keys = {0}, new_watch = {0};

	doc_strs(&keys, doc_get(a->r->args, "keys"));
	doc_strs(&new_watch, doc_get(doc_get(a->r->args, "new_watch"), host));
	own_changes_find(&files, a->core, host, c->check->name, &c->answer, &keys, &new_watch);
	for (size_t i = 0; i < files.keys.n; i++)
		add_file(a, host, files.keys.v[i], files.values.v[i],
			files.values.v[i] ? strlen(files.values.v[i]) : 0);
}

static void add_check(struct adopt *a, const struct host *h, const struct check_result *c)
{
	const struct judge_answer *answer = &c->answer;
	const char *host = h->name;
	CLEANUP_FREE char *logins = own_changes_add_login(a->core, host, answer,
		a->is_of_enrolment ? doc_get_str(doc_get(a->r->args, "logins"), host, NULL) : NULL);
	CLEANUP_FREE char *jobs = exposed_hide_jobs(a->core, host, answer);
	const char *own = logins ? logins : jobs;

	if (own && a->is_of_enrolment)
		add_file(a, host, c->check->name, own, strlen(own));
	else if (a->is_of_enrolment && answer->finding.condition != CONDITION_NO_REFERENCE &&
		 refs_has(a->core->refs, host, c->check))
		add_own_changes(a, host, c);
	else if (!answer->adopted_count && !answer->drop.n)
		add_problem(a, host, c->check->name, answer->finding.summary);
	else if (a->only)
		add_only(a, h, c);
	else
		add_answer(a, host, answer, NULL);
}

static void on_host(void *arg, struct host_result *g)
{
	struct adopt *a = arg;
	const char *unsettled = strmap_get(&a->unsettled, g->host->name);

	if (unsettled || !g->reachable) {
		add_problem(a, g->host->name, NULL, unsettled ? unsettled : g->error.msg);
		return;
	}
	for (size_t i = 0; i < g->check_count; i++)
		if (!g->checks[i].answer.unchanged)
			add_check(a, g->host, &g->checks[i]);
}

/*
 * Add a hash of the contents, because different bytes can look the same on the screen. The hash is
 * keyed, since the files may be secret.
 */
static void add_contents(struct review *v, const struct adopt *a)
{
	CLEANUP(buf_finish) struct buf all = {.max = (size_t)-1};
	char hash[SHA256_HEX];

	for (size_t i = 0; i < a->file_count; i++)
		buf_addf(&all, "%s %s%c", a->files[i].host, a->files[i].change, 0);
	hmac_sha256_hex(
		hash, a->core->estate_key, sizeof a->core->estate_key, buf_str(&all), all.len);
	review_add_detail(v, "Contents", SAFE_ASCII, "%.32s", hash);
}

static void answer_review(struct adopt *a)
{
	CLEANUP(review_finish) struct review v = {0};
	struct req *r = TAKE(a->r);
	struct doc *answer;

	/* Sort by file and change, so that equal changes on several hosts are adjacent. */
	arr_sort(a->files, a->file_count, sizeof *a->files, by_change);
	if (a->file_count)
		review_add_key(&v, "Does", SAFE_ASCII,
			"commit what the hosts have now as their reference (%zu file%s), so "
			"that it is not drift. It does not touch the hosts",
			a->file_count, a->file_count == 1 ? "" : "s");
	for (size_t i = 0; i < a->file_count; i++)
		incoming_add_risk(&v, a->files[i].path);
	for (size_t i = 0; i < a->problems.n; i++)
		review_addf(&v, REVIEW_WARN, SAFE_TEXT, "%s", a->problems.v[i]);
	if (!a->is_of_enrolment)
		exposed_add_to_review(&v, a->core);
	if (!a->file_count && !a->is_of_enrolment)
		exposed_dismiss(a->core);
	add_paths(&v, a);
	review_add_detail(&v, "Accepted", SAFE_ASCII, "%s", a->parent);
	if (a->file_count)
		add_contents(&v, a);
	review_addf(&v, REVIEW_END, SAFE_ASCII, "(end of change: %zu reference file%s)",
		a->file_count, a->file_count == 1 ? "" : "s");
	answer = review_answer(&v, a->shown);
	doc_set_int(answer, "files", (int64_t)a->file_count);
	remember_shown(a);
	req_answer(r, answer);
}

static void give_steps(struct adopt *a)
{
	CLEANUP(doc_freep) struct doc *result = doc_new_map();
	struct doc *steps = doc_new_list();
	struct err e = {0};

	if (a->problems.n > (a->file_count ? a->refused.n : 0))
		err_set(&e, ERR_CONFLICT, "cannot adopt the live state as the reference on %s",
			a->problems.v[0]);
	for (size_t i = 0; i < a->file_count; i++) {
		const struct adopted *f = &a->files[i];
		struct doc *step = doc_new_map();

		doc_set_str(step, "reference", f->path);
		if (f->data)
			doc_set(step, "content", doc_new_strn(f->data, f->len));
		else
			doc_set_str(step, "do", "remove");
		doc_push(steps, step);
	}
	doc_set(result, "steps", steps);
	doc_set_strs(result, "left_out", &a->refused);
	a->fn(a->arg, result, e.code ? &e : NULL);
	adopt_free(a);
}

static int check_reading(const struct adopt *a, struct err *e)
{
	if (a->holds_taken != a->core->holds_taken)
		return err_set(e, ERR_BUSY,
			"a change began while the hosts were read; try again when it is done");
	if (a->only && !a->only_seen && !a->problems.n)
		return err_set(e, ERR_MISSING,
			"there is no /%.200s on the host, or the boundary does not allow reading "
			"it; in that case, add the line `read /%.200s` to the boundary first",
			a->only, a->only);
	return 0;
}

static void on_done(void *arg)
{
	struct adopt *a = arg;
	struct req *r = a->r;
	struct err e;

	if (check_reading(a, &e)) {
		if (r)
			req_fail(r, &e);
		else
			a->fn(a->arg, NULL, &e);
		adopt_free(a);
		return;
	}
	if (r)
		answer_review(a);
	else
		give_steps(a);
}

/* ---- reading the hosts ---- */

/* Start reading the hosts for an adoption. The result goes to the request or callback in `to`. */
static int start_reading(
	struct server_core *core, const struct doc *args, const struct adopt *to, struct err *e)
{
	const char *host = doc_get_str(args, "host", NULL);
	const char *check = doc_get_str(args, "check", NULL);
	const struct estate *in = core->estate;
	const char *named;
	struct batch_item *items;
	CLEANUP(strmap_finish) struct strmap unsettled = {0};
	struct adopt *a;
	size_t n = 0;

	/* A change that is being applied may still fail, and be rolled back. */
	if (core_check_idle(core, e) || core_unsettled_hosts(&unsettled, core, e))
		return -1;
	if (host && !fleet_host(in->fleet, host))
		return err_set(e, ERR_MISSING, "there is no host %s in fleet.yml", host);
	if (check && !catalogue_check(in->catalogue, check))
		return fleet_no_check(in->catalogue, check, ERR_MISSING, e);
	items = xcalloc(in->fleet->host_count + 1, sizeof *items);
	for (size_t i = 0; i < in->fleet->host_count; i++)
		if (adopt_plan_host(&items[n], core, args, &in->fleet->hosts[i]))
			n++;
	if (!n && !doc_get_bool(args, "missing", false)) {
		free(items);
		return err_set(e, ERR_INPUT, "no check with a reference applies to these hosts");
	}
	a = xcalloc(1, sizeof *a);
	*a = (struct adopt){.core = core,
		.r = to->r,
		.fn = to->fn,
		.arg = to->arg,
		.parent = xstrdup(core->accepted),
		.is_of_enrolment = to->r && doc_get_bool(args, "missing", false),
		.unsettled = unsettled,
		.holds_taken = core->holds_taken,
		.serial = ++*last_serial(core)};
	unsettled = (struct strmap){0};
	a->only_path = adopt_named_path(args);
	a->only = a->only_path ? xstrdup(a->only_path + 1) : NULL;
	a->releases = a->r && a->only && !doc_get_bool(args, "keep_private", false);
	named = a->releases ? a->only : "";
	batch_start(&(struct batch_spec){.core = core,
		.items = items,
		.item_count = n,
		.adopt = true,
		.only_changes = !a->only && !a->is_of_enrolment,
		.release = a->r ? named : NULL, /* proposals must not show private files */
		.also_watch = a->only_path,
		.on_host = on_host,
		.on_done = on_done,
		.arg = a});
	return 0;
}

int adopt_steps(
	struct server_core *core, const struct doc *args, adopt_fn *fn, void *arg, struct err *e)
{
	return start_reading(core, args, &(struct adopt){.fn = fn, .arg = arg}, e);
}

/* ---- committing ---- */

static char *title_of(const struct adopt *a)
{
	if (a->hosts.n == 1)
		return xasprintf("adopt what is on %s as its reference", a->hosts.v[0]);
	return xasprintf("adopt what is on %zu hosts as their references", a->hosts.n);
}

static int commit_adoption(
	struct commit_result *out, const struct adopt *a, struct req *r, struct err *e)
{
	CLEANUP_FREE struct repo_change *changes = xcalloc(a->file_count + 1, sizeof *changes);
	CLEANUP_FREE char *title = title_of(a);
	CLEANUP(decision_finish) struct decision decision = {0};

	for (size_t i = 0; i < a->file_count; i++)
		changes[i] = (struct repo_change){.path = a->files[i].path,
			.bytes = a->files[i].data,
			.len = a->files[i].len,
			.remove = !a->files[i].data};
	if (decision_from_request(&decision, r, e))
		return -1;
	return commit_make(out, r->core, r,
		(struct commit_spec){.title = title,
			.decision = &decision,
			.runbook = doc_get_str(r->args, "runbook", NULL),
			.hosts = &a->hosts,
			.parent = a->parent,
			.paths = changes,
			.path_count = a->file_count},
		e);
}

/* Mark the adopted findings as being checked, in one transaction: there may be thousands. */
static void expect_fixed(const struct adopt *a)
{
	struct err e;

	if (store_begin(a->core->store, &e))
		return;
	for (size_t i = 0; i < a->file_count; i++)
		sweep_expect_reference(a->core->sweep, a->files[i].path, "adopted, checking");
	if (store_commit(a->core->store, &e))
		store_rollback(a->core->store);
}

/* Commit an adoption. Request: {review_hash, reason, runbook?, ticked?}; see commit_answer. */
int handle_adopt(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *shown = req_str(r, "review_hash", e);
	CLEANUP(commit_result_finish) struct commit_result result = {0};
	struct adopt *a = *last_shown(core);

	if (!shown)
		return -1;
	if (!a || !str_eq(a->shown, shown))
		return err_set(e, ERR_CONFLICT,
			"the state to adopt is not what was shown in the latest review: review it "
			"again");
	if (!a->file_count)
		return err_set(
			e, ERR_INPUT, "the references are up to date: there is nothing to adopt");
	if (!str_eq(a->parent, core->accepted))
		return err_set(e, ERR_CONFLICT,
			"another commit was accepted since the review was shown: review it again");
	if (commit_adoption(&result, a, r, e))
		return -1;
	if (!result.offer) {
		expect_fixed(a);
		if (!a->is_of_enrolment)
			exposed_dismiss(core);
		adopt_free(a);
		*last_shown(core) = NULL;
	}
	commit_answer(r, &result);
	return 0;
}

/* Preview an adoption. Request: {host? or hosts?, check?, path?, missing?, keys?, logins?}.
 * Response: the review, with {files}. `path` selects one file, and releases it unless
 * `keep_private` is set. `missing` selects only new references and opsdeck's own changes, such as
 * the authorized_keys lines given in `keys`, and the operator's login on each host. */
int handle_review_adopt(struct req *r, struct err *e)
{
	return start_reading(r->core, r->args, &(struct adopt){.r = r}, e);
}

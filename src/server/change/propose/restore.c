#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/propose/propose.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "config/sudo/sudoers.h"
#include "server/sweep/sweep.h"

/* A reason why a file cannot be restored, and the affected hosts. */
struct obstacle {
	char *text;
	struct strs hosts;
};

struct restore {
	struct server_core *core;
	const struct check *check;
	struct doc *steps, *verify; /* the steps and verify entries of the new proposal */
	struct strs left_out;	    /* HOST:PATH of each file that cannot be restored */
	struct obstacle *obstacles;
	size_t obstacle_count, obstacle_cap;
};

/* Record a reason why the host cannot be restored. Takes ownership of `text`. */
static void add_obstacle(struct restore *b, const char *host, char *text)
{
	struct obstacle *o = NULL;

	for (size_t i = 0; i < b->obstacle_count; i++)
		if (str_eq(b->obstacles[i].text, text))
			o = &b->obstacles[i];
	if (!o) {
		o = ARR_ADD(b->obstacles, b->obstacle_count, b->obstacle_cap);
		o->text = xstrdup(text);
	}
	strs_add_once(&o->hosts, host);
	free(text);
}

static struct doc *add_step(struct restore *b, const struct host *h, const char *path)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, "file", path);
	doc_set_str(step, "host", h->name);
	doc_push(b->steps, step);
	return step;
}

static char *id_text(int64_t id)
{
	return id ? xasprintf("%lld", (long long)id) : xstrdup("root");
}

struct drift {
	bool sets_owner;  /* true if the file is missing, or its owner or mode differs */
	bool lost_secret; /* true if the file lacks a secret that its reference has */
};

/*
 * Add a step that restores a file. Set owner and mode only if needed, since the boundary may not
 * allow that. If a secret is no longer in the file, restore the copy that the host has saved.
 */
static void add_old_file(struct restore *b, const struct host *h, const char *path,
	const struct manifest_entry *ref, struct drift how)
{
	CLEANUP_FREE char *owner = id_text(ref->uid), *group = id_text(ref->gid);
	CLEANUP_FREE char *mode = xasprintf("%04o", ref->mode);
	CLEANUP_FREE char *copy = xasprintf("refs/%s/%s%s", h->name, b->check->name, path);
	const struct reference_file *f = refs_find(b->core->refs, copy + strlen("refs/"));
	bool needs_copy = f && secret_has_placeholder(f->data, f->len) &&
			  (how.lost_secret || redact_is_whole(f->data, f->len));
	struct doc *step;

	if (needs_copy && !*ref->copy) {
		strs_take(&b->left_out, xasprintf("%s:%s", h->name, path));
		return;
	}
	step = add_step(b, h, path);
	doc_set_str(step, needs_copy ? "copy" : "from_reference", needs_copy ? ref->copy : copy);
	if (how.sets_owner) {
		doc_set_str(step, "owner", owner);
		doc_set_str(step, "group", group);
		doc_set_str(step, "mode", mode);
	}
}

/* Classify one file's drift. `at` is the index of the diff line with the file's name. */
static struct drift read_drift(const struct diff *d, size_t at)
{
	CLEANUP(buf_finish) struct buf removed = {0}, added = {0};
	struct drift how = {0};

	while (++at < d->line_count && d->lines[at].type != DIFF_FILE) {
		const struct diff_line *l = &d->lines[at];

		how.sets_owner = how.sets_owner || (l->type == DIFF_NOTE && !l->gap);
		buf_adds(l->type == DIFF_REMOVED ? &removed : &added, l->text);
	}
	how.lost_secret = file_loses_secret(buf_str(&removed), buf_str(&added));
	return how;
}

/* Add a step that restores a file, or record the obstacle. `name` lacks the leading slash. */
static void add_file(struct restore *b, const struct host *h, const struct manifest *m,
	const char *name, struct drift how)
{
	const struct manifest_entry *ref = manifest_get(m, name);
	CLEANUP_FREE char *path = xasprintf("/%s", name);

	if (!proposal_path_ok(path))
		add_obstacle(b, h->name,
			xasprintf("fix \"%.200s\" by hand, because its name is not plain ASCII "
				  "without blanks",
				path));
	else if (str_eq(path, SUDOERS_FILE))
		add_obstacle(
			b, h->name, xstrdup("restore " SUDOERS_FILE " with `opsdeck host enrol`"));
	else if (!ref)
		doc_set_str(add_step(b, h, path), "do", "remove");
	else if (str_eq(ref->type, "file"))
		add_old_file(b, h, path, ref, how);
	else
		add_obstacle(b, h->name,
			xasprintf("fix %.200s by hand, because it is not a plain file", path));
}

static void add_host(struct restore *b, const char *host)
{
	const struct host *h = fleet_host(b->core->estate->fleet, host);
	CLEANUP(diff_freep) struct diff *diff = change_read_drift(b->core, host, b->check->name);
	CLEANUP(manifest_finish) struct manifest m = {0};
	size_t files = 0, left_out = b->left_out.n;

	if (!h)
		add_obstacle(b, host, xstrdup("not in fleet.yml"));
	else if (!refs_manifest(&m, b->core->refs, host, b->check->name))
		add_obstacle(b, host, xstrdup("there is no reference yet (`opsdeck drift adopt`)"));
	else if (!diff)
		add_obstacle(b, host, xstrdup("the last sweep found no drift (`opsdeck sweep`)"));
	else
		for (size_t i = 0; i < diff->line_count && files <= PROPOSAL_STEPS_MAX; i++)
			if (diff->lines[i].type == DIFF_FILE) {
				add_file(b, h, &m, diff->lines[i].text, read_drift(diff, i));
				files++;
			}
	/* Verify with the drift check only if no file was skipped: a skipped file still differs. */
	if (b->left_out.n == left_out) {
		struct doc *verify = doc_new_map();

		doc_set_str(verify, "check", b->check->name);
		doc_set_str(verify, "host", host);
		doc_push(b->verify, verify);
	}
}

static struct doc *new_proposal(struct restore *b, const struct doc *given)
{
	const char *check = b->check->name;
	CLEANUP_FREE char *title = xasprintf("Restore %s to the reference", check);
	CLEANUP_FREE char *why =
		xasprintf("The check %s found files that differ from the reference in git.", check);
	struct doc *d = doc_new_map();

	doc_set_str(d, "title", title);
	doc_set_str(d, "reason", why);
	doc_set_str(d, "runbook", b->check->runbook);
	for (size_t i = 0; i < doc_len(given); i++)
		if (!str_eq(doc_key(given, i), "restore") && !str_starts(doc_key(given, i), "host"))
			doc_set(d, doc_key(given, i), doc_copy(doc_value(given, i)));
	b->steps = doc_new_list();
	doc_set(d, "steps", b->steps);
	doc_set(d, "verify", b->verify = doc_new_list());
	return d;
}

static int report_obstacles(struct restore *b, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	if (!b->obstacle_count)
		return 0;
	for (size_t i = 0; i < b->obstacle_count; i++) {
		CLEANUP_FREE char *hosts = strs_join(&b->obstacles[i].hosts, ", ");

		buf_addf(&text, "%s%s: %s", i ? "; " : "", hosts, b->obstacles[i].text);
	}
	err_set(e, ERR_INPUT, "cannot restore %s. %s", b->check->name, buf_str(&text));
	return -1;
}

static int read_short(
	struct restore *b, struct strs *hosts, const struct load *l, const struct doc *d)
{
	static const char *const keys[] = {"restore", "host", "hosts", "title", "reason", "runbook",
		"expires", "what_changed", NULL};
	const struct doc *at = doc_get(d, "restore");
	char *check = NULL;

	if (doc_only_keys(d, l->name, "the proposal", keys, l->e) ||
		proposal_read_hosts(l, d, "the proposal", hosts) ||
		load_name(l, d, "the proposal", "restore", true, &check))
		return -1;
	b->check = catalogue_check(b->core->estate->catalogue, check);
	free(check);
	if (!b->check)
		return load_err(l, at, "there is no check \"%s\"", doc_str(at));
	if (b->check->baseline != BASELINE_TREE)
		return load_err(l, at,
			"the check %s does not compare files, so it cannot be restored: propose "
			"the steps that fix it",
			doc_str(at));
	if (hosts->n > PROPOSAL_STEPS_MAX)
		return load_err(l, d, "a proposal can change at most %d hosts", PROPOSAL_STEPS_MAX);
	return 0;
}

int change_restore(struct proposal *out, struct strs *left_out, struct server_core *core,
	const struct doc *given, const char *name, struct err *e)
{
	struct restore b = {.core = core};
	CLEANUP(strs_finish) struct strs hosts = {0};
	int rc = read_short(&b, &hosts, &(struct load){.name = name, .e = e}, given);
	CLEANUP(doc_freep) struct doc *full = rc ? NULL : new_proposal(&b, given);

	*out = (struct proposal){0};
	for (size_t i = 0; rc == 0 && i < hosts.n; i++)
		add_host(&b, hosts.v[i]);
	if (b.left_out.n && !doc_len(b.steps) && !b.obstacle_count)
		rc = err_set(e, ERR_INPUT,
			"cannot restore %.300s, because a secret in it has changed, and the host "
			"keeps no copy: "
			"edit the file there, or adopt it",
			b.left_out.v[0]);
	for (size_t i = 0; left_out && i < b.left_out.n; i++)
		strs_add(left_out, b.left_out.v[i]);
	strs_finish(&b.left_out);
	if (rc == 0 && (doc_len(b.steps) || !b.obstacle_count) &&
		proposal_from_doc(out, full, name, core->estate->catalogue, e))
		rc = -1;
	if (rc == 0)
		rc = report_obstacles(&b, e);
	for (size_t i = 0; i < b.obstacle_count; i++) {
		free(b.obstacles[i].text);
		strs_finish(&b.obstacles[i].hosts);
	}
	free(b.obstacles);
	return rc;
}

static bool is_in_drift(struct server_core *core, const struct step *s, const struct check *c)
{
	CLEANUP(diff_freep)
	struct diff *diff =
		c->baseline == BASELINE_TREE ? change_read_drift(core, s->host, c->name) : NULL;
	bool found = false;

	for (size_t i = 0; diff && !found && i < diff->line_count; i++)
		found = diff->lines[i].type == DIFF_FILE &&
			str_eq(diff->lines[i].text, s->object + 1);
	return found;
}

void change_expect_fixed(struct server_core *core, const struct proposal *p)
{
	static const char summary[] = "applied, checking";
	const struct catalogue *c = core->estate->catalogue;

	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (step_is(s, TYPE_REFERENCE))
			sweep_expect_reference(core->sweep, s->object, summary);
		for (size_t k = 0; step_is(s, TYPE_FILE) && k < c->check_count; k++)
			if (is_in_drift(core, s, &c->checks[k]))
				sweep_expect(core->sweep, s->host, c->checks[k].name, summary);
	}
}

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

/* A reason why nothing can be restored on these hosts. */
struct obstacle {
	char *text;
	struct strs hosts;
};

struct restore {
	struct server_core *core;
	const struct check *check;
	struct doc *steps, *verify; /* the steps and verify entries of the new proposal */
	struct strmap *left_out;    /* see change_restore */
	struct strs
		stray_directories; /* those of the present host, which go after their contents */
	bool is_partial;	   /* true if the present host will still differ afterwards */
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

static void leave_out(struct restore *b, const struct host *h, const char *path, const char *why)
{
	CLEANUP_FREE char *key = xasprintf("%s:%s", h->name, path);

	/* A name goes into the reason, where it must stay one word. */
	for (unsigned char *c = (unsigned char *)key; *c; c++)
		*c = *c > ' ' && *c <= '~' ? *c : '?';
	strmap_set(b->left_out, key, why);
	b->is_partial = true;
}

static struct doc *add_step(struct restore *b, const struct host *h, const char *type,
	const char *verb, const char *path)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, type, path);
	doc_set_str(step, "do", verb);
	doc_set_str(step, "host", h->name);
	doc_push(b->steps, step);
	return step;
}

static char *id_text(int64_t id)
{
	return id ? xasprintf("%lld", (long long)id) : xstrdup("root");
}

static void set_owner(struct doc *step, const struct manifest_entry *ref)
{
	CLEANUP_FREE char *owner = id_text(ref->uid), *group = id_text(ref->gid);
	CLEANUP_FREE char *mode = xasprintf("%04o", ref->mode);

	doc_set_str(step, "owner", owner);
	doc_set_str(step, "group", group);
	doc_set_str(step, "mode", mode);
}

struct drift {
	bool sets_owner;       /* true if the file is missing, or its owner or mode differs */
	bool lost_secret;      /* true if the file lacks a secret that its reference has */
	bool is_retyped;       /* true if the host has, for example, a link in place of a file */
	const char *only_type; /* the type of what only the host or the reference has; or NULL */
};

/*
 * Add a step that restores a file. Set owner and mode only if needed, since the boundary may not
 * allow that. If a secret is no longer in the file, restore the copy that the host has saved.
 */
static void add_old_file(struct restore *b, const struct host *h, const char *path,
	const struct manifest_entry *ref, struct drift how)
{
	CLEANUP_FREE char *copy = xasprintf("refs/%s/%s%s", h->name, b->check->name, path);
	const struct reference_file *f = refs_find(b->core->refs, copy + strlen("refs/"));
	bool needs_copy = f && secret_has_placeholder(f->data, f->len) &&
			  (how.lost_secret || redact_is_whole(f->data, f->len));
	struct doc *step;

	if (needs_copy && !*ref->copy) {
		leave_out(b, h, path, "a secret in it has changed, and the host keeps no copy");
		return;
	}
	step = add_step(b, h, TYPE_FILE, "write", path);
	doc_set_str(step, needs_copy ? "copy" : "from_reference", needs_copy ? ref->copy : copy);
	if (how.sets_owner)
		set_owner(step, ref);
}

static void add_old_link(
	struct restore *b, const struct host *h, const char *path, const struct manifest_entry *ref)
{
	CLEANUP_FREE char *absolute =
		xasprintf("%s%s", str_starts(ref->link, "/") ? "" : "/", ref->link);

	if (!proposal_path_ok(absolute) || *ref->link == '-') {
		leave_out(b, h, path, "no step makes a link whose target has .. or a blank");
		return;
	}
	doc_set_str(add_step(b, h, TYPE_PATH, "link", path), "to", ref->link);
	/* A new link belongs to root. */
	b->is_partial |= ref->uid || ref->gid;
}

/* A note about a type is "TYPE -> TYPE", or "TYPE MODE OWNER"; see drift_in_files.c. */
static void read_type(struct drift *how, const char *note)
{
	static const char *const types[] = {"file", "dir", "symlink", "hardlink", "device", "fifo"};

	for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
		size_t length = strlen(types[i]);

		if (!str_starts(note, types[i]) || note[length] != ' ')
			continue;
		if (str_starts(note + length, " -> "))
			how->is_retyped = true;
		else
			how->only_type = types[i];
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
		if (l->type == DIFF_NOTE)
			read_type(&how, l->text);
		buf_adds(l->type == DIFF_REMOVED ? &removed : &added, l->text);
	}
	how.lost_secret = file_loses_secret(buf_str(&removed), buf_str(&added));
	return how;
}

/* Watched files need room for their reloads. */
static bool is_full(const struct restore *b)
{
	size_t reloads = str_eq(b->check->name, WATCH_CHECK) ? 4 : 0;

	return doc_len(b->steps) + b->stray_directories.n + reloads >= PROPOSAL_STEPS_MAX;
}

/* Add the step that restores a path, or leave it out. `name` lacks the leading slash. */
static void add_path(struct restore *b, const struct host *h, const struct manifest *m,
	const char *name, struct drift how)
{
	const struct manifest_entry *ref = manifest_get(m, name);
	const char *type = ref ? ref->type : how.only_type;
	CLEANUP_FREE char *path = xasprintf("/%s", name), *key = xasprintf("%s:%s", h->name, path);

	if (strmap_get(b->left_out, key))
		b->is_partial = true;
	else if (is_full(b))
		leave_out(b, h, path,
			"there are too many for one proposal: restore again afterwards");
	else if (!proposal_path_ok(path))
		leave_out(b, h, path, "its name is not plain ASCII without blanks");
	else if (str_eq(path, SUDOERS_FILE))
		leave_out(b, h, path, "`opsdeck host enrol` restores it");
	else if (how.is_retyped)
		leave_out(b, h, path, "something of another type has its name: remove that first");
	else if (!ref && str_eq(type, "dir"))
		strs_add(&b->stray_directories, path);
	else if (!ref)
		add_step(b, h, str_eq(type, "symlink") ? TYPE_PATH : TYPE_FILE, "remove", path);
	else if (str_eq(type, "file"))
		add_old_file(b, h, path, ref, how);
	else if (str_eq(type, "symlink") && ref->link)
		add_old_link(b, h, path, ref);
	else if (str_eq(type, "dir") && ref->mode < 04000)
		set_owner(
			add_step(b, h, TYPE_PATH, how.only_type ? "directory" : "mode", path), ref);
	else
		leave_out(b, h, path, "it is a special file");
}

static void add_host(struct restore *b, const char *host)
{
	const struct host *h = fleet_host(b->core->estate->fleet, host);
	CLEANUP(diff_freep) struct diff *diff = change_read_drift(b->core, host, b->check->name);
	CLEANUP(manifest_finish) struct manifest m = {0};

	b->is_partial = false;
	if (!h)
		add_obstacle(b, host, xstrdup("not in fleet.yml"));
	else if (!refs_manifest(&m, b->core->refs, host, b->check->name))
		add_obstacle(b, host, xstrdup("there is no reference yet (`opsdeck drift adopt`)"));
	else if (!diff)
		add_obstacle(b, host, xstrdup("the last sweep found no drift (`opsdeck sweep`)"));
	else
		for (size_t i = 0; i < diff->line_count; i++)
			if (diff->lines[i].type == DIFF_FILE)
				add_path(b, h, &m, diff->lines[i].text, read_drift(diff, i));
	for (size_t i = b->stray_directories.n; i-- > 0;)
		add_step(b, h, TYPE_PATH, "remove", b->stray_directories.v[i]);
	strs_finish(&b->stray_directories);
	b->stray_directories = (struct strs){};
	if (!b->is_partial) {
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

int change_restore(struct proposal *out, struct strmap *left_out, struct server_core *core,
	const struct doc *given, const char *name, struct err *e)
{
	struct restore b = {.core = core, .left_out = left_out};
	CLEANUP(strs_finish) struct strs hosts = {0};
	int rc = read_short(&b, &hosts, &(struct load){.name = name, .e = e}, given);
	CLEANUP(doc_freep) struct doc *full = rc ? NULL : new_proposal(&b, given);

	*out = (struct proposal){0};
	for (size_t i = 0; rc == 0 && i < hosts.n; i++)
		add_host(&b, hosts.v[i]);
	if (left_out->keys.n && !doc_len(b.steps) && !b.obstacle_count)
		rc = err_set(e, ERR_INPUT,
			"cannot restore %.200s: %.300s. Fix it there, or adopt it",
			left_out->keys.v[0], left_out->values.v[0]);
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

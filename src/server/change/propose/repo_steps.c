/*
 * Shorthand steps that edit a file of the ops repo: a boundary, fleet.yml, a runbook or a note.
 * Each step sees the edits of the earlier steps.
 */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/guests.h"
#include "server/change/propose/propose.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/estate.h"
#include "config/fleet/edit.h"
#include "config/fleet/fleet.h"
#include "config/fleet/settings.h"
#include "config/note.h"
#include "config/proposal/proposal.h"
#include "config/runbook.h"
#include "config/runner/boundary.h"
#include "config/upgrade.h"
#include "server/repo/docs.h"
#include "io/git/repo.h"
#include "server/state/snapshot.h"

#define PROSE_KEYS "title", "reason", "runbook", "expires", "what_changed"
#define APPEND_WANT "runbooks/NAME.md or memory/NAME.md"
#define APPEND_MAX 16384

struct editing {
	struct server_core *core;
	struct strmap *texts;
	const struct doc *step;
	struct load l;
	const struct snapshot *snap; /* set only while guests are confirmed */
	char *title, *reason;	     /* default title and reason of the proposal */
};

/* Return the file's text with the edits so far, or NULL. The next edit invalidates the result. */
static const char *text_of(struct editing *x, const char *path)
{
	CLEANUP(buf_finish) struct buf text = {0};

	if (!strmap_get(x->texts, path) && !repo_read(x->core->repo, x->core->accepted, path,
						   PROPOSAL_CONTENT_MAX, &text, NULL)) {
		upgrade_file(&text, path, &x->core->estate->old_names);
		strmap_set(x->texts, path, buf_str(&text));
	}
	return strmap_get(x->texts, path);
}

static void add_lines(struct editing *x, const char *path, const char *start, const char *lines)
{
	CLEANUP_FREE char *text =
		xasprintf("%s%s%s%s", start, *start && !str_ends(start, "\n") ? "\n" : "", lines,
			str_ends(lines, "\n") ? "" : "\n");

	strmap_set(x->texts, path, text);
}

/* Read the step's hosts, which must be in the fleet, and refuse keys other than `keys`. */
static int read_hosts(struct strs *hosts, const struct editing *x, const char *const *keys)
{
	if (doc_only_keys(x->step, x->l.name, "the step", keys, x->l.e) ||
		proposal_read_hosts(&x->l, x->step, "the step", hosts))
		return -1;
	for (size_t i = 0; i < hosts->n; i++)
		if (!fleet_host(x->core->estate->fleet, hosts->v[i]))
			return err_set(
				x->l.e, ERR_INPUT, "there is no host %s in fleet.yml", hosts->v[i]);
	if (hosts->n > PROPOSAL_STEPS_MAX)
		return err_set(x->l.e, ERR_INPUT, "name at most %d hosts", PROPOSAL_STEPS_MAX);
	return 0;
}

static int edit_boundary(struct editing *x)
{
	static const char *const keys[] = {"boundary", "host", "hosts", PROSE_KEYS, NULL};
	static const struct load_text rule = {
		"boundary", true, 1024, .want = "a line like \"may unit restart nginx.service\""};
	CLEANUP(strs_finish) struct strs lines = {0}, hosts = {0};
	CLEANUP_FREE char *added = NULL;

	if (read_hosts(&hosts, x, keys) ||
		load_texts(&x->l, x->step, "the step", &rule, true, &lines))
		return -1;
	added = strs_join(&lines, "\n");
	for (size_t i = 0; i < hosts.n; i++) {
		CLEANUP_FREE char *path = xasprintf(BOUNDARY_DIR "%s", hosts.v[i]);
		const char *old = text_of(x, path);

		if (!host_has_runner(fleet_host(x->core->estate->fleet, hosts.v[i])))
			return err_set(x->l.e, ERR_INPUT,
				"%s has no boundary: run `opsdeck host enrol %s`", hosts.v[i],
				hosts.v[i]);
		add_lines(x, path, old ? old : "", added);
	}
	x->title = xstrdup("Add to the boundary");
	x->reason = xstrdup("A change needs this line.");
	return 0;
}

/* Callback that fills `changes` with the keys to set in a host's fleet.yml entry, `now`. */
typedef int host_edit_fn(
	struct doc *changes, struct editing *x, const struct host *h, const struct doc *now);

static int edit_hosts(struct editing *x, const struct strs *hosts, host_edit_fn *edit)
{
	CLEANUP_FREE char *old = xstrdup(text_of(x, "fleet.yml"));
	CLEANUP(doc_freep) struct doc *all = doc_new_map(), *top = NULL;
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;
	CLEANUP(buf_finish) struct buf text = {0};

	if (!old)
		return err_set(x->l.e, ERR_LIMIT, "fleet.yml is too large for a proposal: edit it");
	if (yaml_read(&top, old, strlen(old), "fleet.yml", x->l.e) ||
		fleet_from_doc(&fleet, top, "fleet.yml", x->l.e))
		return -1;
	for (size_t i = 0; i < hosts->n; i++) {
		CLEANUP(doc_freep) struct doc *changes = doc_new_map();

		if (edit(changes, x, fleet_host(fleet, hosts->v[i]),
			    doc_get(doc_get(top, "hosts"), hosts->v[i])))
			return -1;
		if (doc_len(changes))
			doc_set(all, hosts->v[i], TAKE(changes));
	}
	if (fleet_edit(&text, old, strlen(old), "fleet.yml", all, x->l.e))
		return -1;
	strmap_set(x->texts, "fleet.yml", buf_str(&text));
	return 0;
}

static int set_param(
	struct doc *changes, struct editing *x, const struct host *h, const struct doc *now)
{
	const char *param = doc_get_str(x->step, "param", "");
	const struct doc *value = doc_get(x->step, "value");
	struct doc *params;

	(void)h;
	if (doc_type(value) == DOC_NULL && !doc_get(doc_get(now, "params"), param))
		return 0;
	doc_set(changes, "params", params = doc_new_map());
	doc_set(params, param, doc_copy(value));
	return 0;
}

/* The host's list may come from its groups, whose entries it then keeps. */
static int add_to_param(
	struct doc *changes, struct editing *x, const struct host *h, const struct doc *now)
{
	const char *param = doc_get_str(x->step, "param", "");
	CLEANUP(doc_freep) struct doc *present = json_parse(h->params);
	const struct doc *old = doc_get(present, param);
	CLEANUP(strs_finish) struct strs entries = {0};
	struct doc *params;

	(void)now;
	if (doc_str(old))
		strs_add(&entries, doc_str(old));
	else if (old && !doc_strs(&entries, old))
		return load_err(&x->l, x->step, "%s is not a list of texts: set its value", param);
	strs_add_once(&entries, doc_get_str(x->step, "add", ""));
	doc_set(changes, "params", params = doc_new_map());
	doc_set_strs(params, param, &entries);
	return 0;
}

static int edit_param(struct editing *x)
{
	static const char *const keys[] = {
		"param", "value", "add", "host", "hosts", PROSE_KEYS, NULL};
	const char *added = doc_get_str(x->step, "add", NULL);
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP(buf_finish) struct buf value = {0};
	CLEANUP_FREE char *param = NULL, *names = NULL;

	if (read_hosts(&hosts, x, keys) ||
		load_name(&x->l, x->step, "the step", "param", true, &param))
		return -1;
	names = strs_join(&hosts, ", ");
	if (doc_get(x->step, "add")) {
		if (!added || doc_get(x->step, "value"))
			return load_err(&x->l, x->step, "add takes one text, in place of a value");
		x->title = xasprintf("add %.60s to %s on %.60s", added, param, names);
		return edit_hosts(x, &hosts, add_to_param);
	}
	if (!doc_get(x->step, "value"))
		return load_err(&x->l, x->step, "the step needs a value; null removes the param");
	json_write(&value, doc_get(x->step, "value"));
	x->title = xasprintf("set %s to %.32s on %.80s", param, buf_str(&value), names);
	return edit_hosts(x, &hosts, set_param);
}

static int set_guest(
	struct doc *changes, struct editing *x, const struct host *h, const struct doc *now)
{
	(void)now;
	doc_set_str(changes, "guest", snapshot_host(x->snap, h->name)->guest->identity);
	return 0;
}

/* Confirm the matches of the named hosts, or else those that the nodes' settings bear out. */
static int edit_confirm(struct editing *x)
{
	static const char *const keys[] = {"confirm", "host", "hosts", PROSE_KEYS, NULL};
	bool is_for_all = !doc_get(x->step, "host") && !doc_get(x->step, "hosts");
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (!str_eq(doc_get_str(x->step, "confirm", NULL), "guests"))
		return load_err(&x->l, x->step, "the value of confirm must be guests");
	if (doc_only_keys(x->step, x->l.name, "the step", keys, x->l.e) ||
		(!is_for_all && read_hosts(&hosts, x, keys)) ||
		!(x->snap = core_snapshot(x->core, x->l.e)))
		return -1;
	for (size_t i = 0; is_for_all && i < x->snap->host_count; i++)
		if (guest_is_plausible(&x->snap->hosts[i]) &&
			fleet_host(x->core->estate->fleet, x->snap->hosts[i].name))
			strs_add(&hosts, x->snap->hosts[i].name);
	if (!hosts.n)
		return err_set(x->l.e, ERR_INPUT,
			"no unconfirmed guest has the name or address of its host: see `opsdeck "
			"get tree`, and name a host");
	for (size_t i = 0; i < hosts.n; i++) {
		const struct snap_host *h = snapshot_host(x->snap, hosts.v[i]);

		if (!h || !guest_is_unconfirmed(h))
			return err_set(x->l.e, ERR_INPUT, "%s has no match to confirm: %s",
				hosts.v[i], h && h->doubt ? h->doubt : "see `opsdeck get tree`");
	}
	x->title = xstrdup("confirm which guest each host is");
	return edit_hosts(x, &hosts, set_guest);
}

static bool is_turning_off(const struct editing *x)
{
	return str_eq(doc_get_str(x->step, "do", NULL), "disable");
}

/* Enable or disable a check. If that needs a new tag, exclude the tag's other checks. */
static int toggle_check(
	struct doc *changes, struct editing *x, const struct host *h, const struct doc *now)
{
	const struct catalogue *all = x->core->estate->catalogue;
	const struct check *c = catalogue_check(all, doc_get_str(x->step, "check", ""));
	CLEANUP(strs_finish) struct strs tags = {0}, without = {0};
	struct host seen = *h;

	(void)now;
	seen.watch = fleet_host(x->core->estate->fleet, h->name)->watch;
	if (check_is_chosen(c, &seen) != is_turning_off(x))
		return 0;
	for (size_t i = 0; i < h->without.n; i++)
		if (!str_eq(h->without.v[i], c->name))
			strs_add(&without, h->without.v[i]);
	if (is_turning_off(x)) {
		strs_add(&without, c->name);
	} else if (!check_is_for(c, &seen)) {
		if (!c->tags.n || (c->watches && !seen.watch.n))
			return err_set(x->l.e, ERR_INPUT,
				"no tag turns the check %s on: see `applies` in its check.yml",
				c->name);
		host_check_tags(&tags, h);
		strs_add(&tags, c->tags.v[0]);
		doc_set_strs(changes, "tags", &tags);
		for (const struct check *o = all->checks; o < all->checks + all->check_count; o++)
			if (o != c && strs_has(&o->tags, c->tags.v[0]) && !check_is_for(o, &seen) &&
				!strs_has(&without, o->name))
				strs_add(&without, o->name);
	}
	settings_set_without(changes, h, &without);
	return 0;
}

static int edit_check(struct editing *x)
{
	static const char *const keys[] = {"check", "do", "host", "hosts", PROSE_KEYS, NULL};
	static const char *const verbs[] = {"enable", "disable", NULL};
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *check = NULL, *names = NULL;
	int verb = -1;

	if (read_hosts(&hosts, x, keys) ||
		load_name(&x->l, x->step, "the step", "check", true, &check) ||
		load_choice(&x->l, x->step, "the step", "do", verbs, &verb))
		return -1;
	if (verb < 0)
		return load_err(&x->l, x->step,
			"a step with `check` needs `do: enable` or `do: disable`; to test a change "
			"with a check, put it under verify");
	if (!catalogue_check(x->core->estate->catalogue, check))
		return load_err(&x->l, doc_get(x->step, "check"), "there is no check %s", check);
	names = strs_join(&hosts, ", ");
	x->title = xasprintf("%s the check %s on %.80s", verbs[verb], check, names);
	return edit_hosts(x, &hosts, toggle_check);
}

/*
 * Append text to a runbook or note. A runbook in the ops repo overrides the shipped runbook of the
 * same name, so a new file starts as a copy of the shipped text.
 */
static int edit_append(struct editing *x)
{
	static const char *const keys[] = {"append", "text", PROSE_KEYS, NULL};
	static const struct load_text file = {"append", true, 400, .ok = path_is_clean_relative,
					      .want = APPEND_WANT},
				      lines = {"text", true, APPEND_MAX, .lines = true,
					      .want = "what to add"};
	CLEANUP_FREE char *path = NULL, *text = NULL, *start = NULL, *name = NULL;
	const char *below;

	if (doc_only_keys(x->step, x->l.name, "the step", keys, x->l.e) ||
		load_text(&x->l, x->step, "the step", &file, &path) ||
		load_text(&x->l, x->step, "the step", &lines, &text))
		return -1;
	below = opsrepo_runbook_name(x->core->estate->fleet, path);
	if (!below && !note_is_path(path))
		return load_err(&x->l, doc_get(x->step, "append"),
			"the value of append must be " APPEND_WANT);
	if (below) {
		name = xstrndup(below, strlen(below) - strlen(".md"));
		if (!runbook_name_ok(name))
			return load_err(&x->l, doc_get(x->step, "append"),
				"NAME must be " RUNBOOK_NAME_WANT);
		free(path);
		path = opsrepo_runbook_path(x->core, name);
	}
	start = xstrdup(text_of(x, path));
	if (!start && name && reader_doc(x->core->reader, "runbook", name, &start, NULL))
		start = NULL;
	add_lines(x, path, start ? start : "", text);
	x->title = xasprintf("add to %.150s", path);
	return 0;
}

static const struct {
	const char *key;
	int (*edit)(struct editing *x);
} editors[] = {
	{"boundary", edit_boundary},
	{"param", edit_param},
	{"check", edit_check},
	{"append", edit_append},
	{"confirm", edit_confirm},
};
#define EDITOR_COUNT (sizeof editors / sizeof *editors)

static size_t editor_of(const struct doc *step)
{
	size_t i = 0;

	while (i < EDITOR_COUNT && !doc_get(step, editors[i].key))
		i++;
	return i;
}

bool repo_step_is(const struct doc *step)
{
	return editor_of(step) < EDITOR_COUNT;
}

int repo_step_apply(struct doc **prose, struct strmap *texts, struct server_core *core,
	const struct doc *step, const struct load *l)
{
	struct editing x = {.core = core, .texts = texts, .step = step, .l = *l};
	int rc = editors[editor_of(step)].edit(&x);

	*prose = rc ? NULL : doc_copy(step);
	if (*prose) {
		doc_set_str(*prose, "title", doc_get_str(step, "title", x.title));
		doc_set_str(*prose, "reason",
			doc_get_str(step, "reason", x.reason ? x.reason : x.title));
	}
	free(x.title);
	free(x.reason);
	return rc;
}

/* Each step records the file version that was edited, so that no newer version is overwritten. */
int repo_steps_add(
	struct doc *steps, const struct strmap *texts, struct server_core *core, struct err *e)
{
	for (size_t i = 0; i < texts->keys.n; i++) {
		CLEANUP(buf_finish) struct buf old = {0};
		const char *path = texts->keys.v[i];
		char id[REPO_ID_HEX];
		struct doc *step;

		if (repo_blob(core->repo, core->accepted, path, id, e) ||
			(*id && repo_read(core->repo, core->accepted, path, PROPOSAL_CONTENT_MAX,
					&old, e)))
			return -1;
		if (str_eq(buf_str(&old), texts->values.v[i]))
			continue;
		doc_push(steps, step = doc_new_map());
		doc_set_str(step, "reference", path);
		doc_set_str(step, "content", texts->values.v[i]);
		doc_set_str(step, "edited", *id ? id : EDITED_NONE);
	}
	if (texts->keys.n && !doc_len(steps))
		return err_set(e, ERR_INPUT,
			"%s already has that content: there is nothing to change",
			texts->keys.v[0]);
	return 0;
}

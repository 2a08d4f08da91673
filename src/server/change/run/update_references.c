/* Update the references after a change, so that the intended effects do not show as drift. */
#include "config.h"

#include "server/change/run/update_references.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/redact/private_files.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/gate/gate.h"
#include "config/manifest.h"
#include "config/runner/boundary.h"
#include "server/change/apply/waves.h"
#include "base/codec/diff.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/references.h"
#include "judge/compare/compare.h"
#include "model/guests.h"
#include "server/change/run/backup_job.h"
#include "server/state/snapshot.h"
#include "server/sweep/batch.h"

#define NAME "{name}"

/* ---- files, directories and links that a change has written or removed ---- */

/*
 * The result line of a file or path step: "absent", or "TYPE MODE UID GID". For a link, the target
 * follows; for a file step, "ID public|readable|closed".
 */
enum { RESULT_TYPE, RESULT_MODE, RESULT_UID, RESULT_GID, RESULT_ID, RESULT_ACCESS, RESULT_WORDS };

struct written {
	struct proposal *refs;
	const struct server_core *core;
	const struct step *step;
	const struct host *host;
	struct manifest_entry entry; /* the file's new attributes; the strings are borrowed */
	bool readable;		     /* true if the boundary lets the server read the file */
};

static struct step *find_step(const struct proposal *refs, const char *path)
{
	for (size_t i = 0; i < refs->step_count; i++)
		if (str_eq(refs->steps[i].object, path))
			return &refs->steps[i];
	return NULL;
}

const struct step *follow_own_reference(const struct proposal *plan, const char *key)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s", key);

	for (size_t i = 0; i < plan->step_count; i++)
		if (step_is(&plan->steps[i], TYPE_REFERENCE) && str_eq(plan->steps[i].object, path))
			return &plan->steps[i];
	return NULL;
}

void follow_put(struct proposal *refs, const char *path, const char *data, size_t n)
{
	struct step *s = find_step(refs, path);

	if (!s) {
		s = ARR_ADD(refs->steps, refs->step_count, refs->step_cap);
		*s = (struct step){.type = xstrdup(TYPE_REFERENCE), .object = xstrdup(path)};
	}
	str_set(&s->verb, data ? "write" : "remove");
	free(s->content);
	s->content = data ? xmemdup(data, n) : NULL;
	s->content_len = n;
}

/* Return a reference file's text, including pending updates, or NULL. The text is borrowed. */
static const char *current_text(const struct written *w, const char *below)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", w->host->name, below);
	const struct step *s = find_step(w->refs, path);
	const struct reference_file *f = refs_find(w->core->refs, path + strlen("refs/"));

	if (s)
		return s->content;
	return f ? f->data : NULL;
}

static void put_reference(const struct written *w, const char *below, const char *text)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", w->host->name, below);

	if (!str_eq(current_text(w, below), text))
		follow_put(w->refs, path, text, text ? strlen(text) : 0);
}

/*
 * Make the new reference of a written file: the text if the file is public and readable by the
 * check, and otherwise a token for the content. Return false if no reference can be made.
 */
static bool make_text(
	struct buf *out, const struct written *w, const struct check *c, const char *old)
{
	const struct step *s = w->step;
	const char *text = step_shows_file(s) ? s->content : s->copy_text;
	size_t n = s->copy_text ? strlen(s->copy_text) : s->content_len;
	const struct redact keyed = core_redact(w->core);
	struct redact of_file;
	const struct redact *redact = redact_in_host_file(&of_file, &keyed, s->object);

	if (text && !(old && redact_is_whole(old, strlen(old))) && (w->readable || !c->watches) &&
		!file_is_secret(&w->host->secret_files, s->object) && file_is_text(text, n)) {
		secret_hide(out, redact, text, n);
		if (!redact_is_whole(buf_str(out), out->len) &&
			!secret_scan("", buf_str(out), out->len, NULL))
			return true;
		buf_reset(out);
	}
	if (c->watches)
		redact_whole(out, redact, w->entry.copy, MANIFEST_COPY_LEN);
	else if (step_shows_file(s))
		redact_whole(out, redact, s->content, s->content_len);
	return out->len;
}

/* Update a file's reference and MANIFEST entry. Return false if the MANIFEST must not change. */
static bool follow_content(struct manifest *m, const struct written *w, const struct check *c)
{
	CLEANUP_FREE char *below = xasprintf("%s%s", c->name, w->step->object);
	const struct manifest_entry *old = manifest_get(m, w->entry.path);
	CLEANUP(buf_finish) struct buf text = {0};
	struct manifest_entry entry = w->entry;

	if (step_removes(w->step)) {
		put_reference(w, below, NULL);
		manifest_remove(m, entry.path);
		return true;
	}
	if (!(step_copy(w->step) && old && str_eq(old->copy, entry.copy))) {
		if (!make_text(&text, w, c, current_text(w, below)))
			return false;
		put_reference(w, below, buf_str(&text));
		if (!c->watches || !secret_has_placeholder(buf_str(&text), text.len))
			*entry.copy = '\0';
	}
	manifest_put(m, &entry);
	return true;
}

/* Update a path's manifest entry with only the attributes that the step set, since others may be
 * drift. Return false if the entry must stay as it is. */
static bool follow_path(struct manifest *m, const struct written *w)
{
	const struct manifest_entry *old = manifest_get(m, w->entry.path);
	const struct strmap *params = &w->step->params;
	struct manifest_entry entry = w->entry;

	if (old && str_eq(old->type, "file") != str_eq(entry.type, "file"))
		return false;
	if (!entry.type) {
		manifest_remove(m, entry.path);
		return true;
	}
	if (str_eq(w->step->verb, "remove") || (str_eq(w->step->verb, "mode") && !old))
		return false;
	if (str_eq(w->step->verb, "mode")) {
		entry.uid = strmap_get(params, "owner") ? entry.uid : old->uid;
		entry.gid = strmap_get(params, "group") ? entry.gid : old->gid;
		entry.mode = strmap_get(params, "mode") ? entry.mode : old->mode;
		memcpy(entry.copy, old->copy, sizeof entry.copy);
	}
	manifest_put(m, &entry);
	return true;
}

static void follow_check(const struct written *w, const struct check *c)
{
	CLEANUP_FREE char *name = xasprintf("%s/MANIFEST", c->name);
	const char *old = current_text(w, name);
	CLEANUP(manifest_finish) struct manifest m = {0};
	CLEANUP(buf_finish) struct buf before = {0}, after = {0};

	/* Do not create a partial set of references if the watched files were never adopted. */
	if (old ? manifest_read(&m, old, strlen(old), name, NULL) : w->host->watch.n > 0)
		return;
	buf_adds(&before, MANIFEST_HEAD);
	manifest_write(&before, &m);
	if (!(step_is(w->step, TYPE_PATH) ? follow_path(&m, w) : follow_content(&m, w, c)))
		return;
	buf_adds(&after, MANIFEST_HEAD);
	manifest_write(&after, &m);
	if (!str_eq(before.data, after.data))
		put_reference(w, name, after.data);
}

static void update_watch_list(const struct written *w)
{
	const char *old = current_text(w, WATCH_LIST), *path = w->step->object;
	CLEANUP(strs_finish) struct strs listed = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	bool wanted = !step_removes(w->step);

	watch_list_read(&listed, old ? old : "", old ? strlen(old) : 0);
	if (strs_has(&listed, path) == wanted || (wanted && watch_covers(&w->host->watch, path)))
		return;
	watch_list_change(&text, old, path, wanted);
	put_reference(w, WATCH_LIST, wanted || listed.n > 1 ? text.data : NULL);
}

/* Parse a step's result into a manifest entry, whose type is NULL if the path does not exist. */
static bool read_result(struct written *w, const struct strs *words)
{
	bool is_file = step_is(w->step, TYPE_FILE);
	long long uid, gid;

	w->entry = (struct manifest_entry){.path = w->step->object + 1};
	if (words->n == 1 && str_eq(words->v[0], "absent"))
		return step_removes(w->step) || (!is_file && str_eq(w->step->verb, "remove"));
	if (words->n < (is_file ? RESULT_WORDS : RESULT_ID) ||
		!str_int(words->v[RESULT_UID], 0, UINT32_MAX, &uid) ||
		!str_int(words->v[RESULT_GID], 0, UINT32_MAX, &gid))
		return false;
	w->entry.type = words->v[RESULT_TYPE];
	w->entry.mode = (unsigned)strtoul(words->v[RESULT_MODE], NULL, 8) & 07777;
	w->entry.uid = uid;
	w->entry.gid = gid;
	if (str_eq(w->entry.type, "symlink") && str_eq(w->step->verb, "link") &&
		words->n > RESULT_ID) {
		w->entry.link = words->v[RESULT_ID];
		return str_eq(w->entry.link, strmap_get(&w->step->params, "to"));
	}
	if (!is_file)
		return str_eq(w->entry.type, "dir") ||
		       (str_eq(w->entry.type, "file") && str_eq(w->step->verb, "mode"));
	w->readable = !str_eq(words->v[RESULT_ACCESS], "closed");
	return str_eq(w->entry.type, "file") && manifest_set_copy(&w->entry, words->v[RESULT_ID]);
}

static bool can_be_watched(const struct written *w)
{
	const char *path = w->step->object;

	return watch_pattern_ok(path) && !strchr(path, '*') && !boundary_forbids(w->host, path) &&
	       !strs_has(&w->host->without, WATCH_CHECK);
}

/* Add the reference updates for a file, path or guest step to *refs, given its result line. */
static void follow_file(struct proposal *refs, const struct server_core *core, const struct step *s,
	const char *host, const char *result)
{
	const struct catalogue *all = core->estate->catalogue;
	const struct check *files = catalogue_check(all, WATCH_CHECK);
	struct written w = {.refs = refs,
		.core = core,
		.step = s,
		.host = fleet_host(core->estate->fleet, host)};
	CLEANUP(strs_finish) struct strs words = {0};
	bool covered = false;

	if (w.host && step_guest(s)) {
		const char *jobs = WATCH_CHECK JOBS_FILE;
		CLEANUP_FREE char *text = backup_job_patch(current_text(&w, jobs), result);

		if (text)
			put_reference(&w, jobs, text);
		return;
	}
	strs_split(&words, result, ' ');
	if (!w.host || str_eq(s->object, GATE_ROOT_LIST) || !read_result(&w, &words) ||
		!manifest_fits_git(w.entry.path) ||
		secret_scan("", s->object, strlen(s->object), NULL))
		return;
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++)
		if (refs_cover(core->refs, w.host, c, s->object)) {
			follow_check(&w, c);
			covered = true;
		}
	if (step_is(s, TYPE_PATH))
		return;
	if (!covered && files && files->watches && can_be_watched(&w))
		follow_check(&w, files);
	else if (!watch_covers(&w.host->watch, s->object))
		return;
	update_watch_list(&w);
}

void follow_hosts(struct strs *out, struct server_core *core, const struct step *s)
{
	const struct fleet *fleet = core->estate->fleet;
	const char *path = step_does_to_guest(s, "schedule") ? JOBS_FILE
			   : step_changes_path(s)	     ? s->object
							     : "";
	const struct snapshot *snap =
		str_starts(path, CLUSTER_DIR) ? core_snapshot(core, NULL) : NULL;

	for (size_t i = 0; snap && i < fleet->host_count; i++)
		if (watch_covers(&fleet->hosts[i].watch, path) &&
			nodes_share_cluster(snap, s->host, fleet->hosts[i].name))
			strs_add(out, fleet->hosts[i].name);
	if (*path && !out->n)
		strs_add(out, s->host);
}

/* ---- which changed lines a change explains ---- */

/*
 * Match a pattern against whole words of `change`, which is "+ENTRY" or "-ENTRY". A pattern that
 * begins with a sign matches only changes with that sign.
 */
static bool pattern_matches(const char *pattern, const char *change)
{
	bool is_signed = *pattern == '+' || *pattern == '-';
	CLEANUP_FREE char *words = xasprintf("* %s *", pattern + is_signed),
			  *entry = xasprintf(" %s ", change + 1);

	return (!is_signed || *pattern == *change) && !fnmatch(words, entry, FNM_NOESCAPE);
}

static void add_step_patterns(struct strs *out, const struct step *s, const struct check *c)
{
	CLEANUP(strs_finish) struct strs items = {0};

	strs_split(&items, s->object, *s->object == '/' ? '\n' : ',');
	for (size_t i = 0; i < items.n; i++) {
		CLEANUP_FREE char *words = xasprintf("%s %s %s", s->type, s->verb, items.v[i]);

		for (size_t k = 0; k < c->follows.keys.n; k++) {
			const char *pattern = c->follows.values.v[k], *name = strstr(pattern, NAME);

			if (fnmatch(c->follows.keys.v[k], words, 0))
				continue;
			if (name)
				strs_addf(out, "%.*s%s%s", (int)(name - pattern), pattern,
					path_base(items.v[i]), name + strlen(NAME));
			else
				strs_add(out, pattern);
		}
	}
}

/* True if the step stops a unit, container or project that a later step starts again. */
static bool is_started_again(const struct proposal *p, const struct step *s)
{
	static const char *const stops[] = {"stop", "down", NULL};
	static const char *const starts[] = {"start", "restart", "up", NULL};

	for (const struct step *t = s + 1; t < p->steps + p->step_count; t++)
		if (str_eq(t->host, s->host) && str_eq(t->object, s->object) &&
			str_in(s->verb, stops) && str_in(t->verb, starts))
			return true;
	return false;
}

/* Collect patterns for the reference lines that the plan may change as a side effect. */
static void patterns_of(struct strs *out, const struct proposal *p, const char *host,
	const struct check *c, bool announced)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", host, c->name);

	if (follow_own_reference(p, key))
		return;
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (str_eq(s->host, host) && !is_started_again(p, s))
			add_step_patterns(out, s, c);
	for (const struct verify *v = p->verify; v && v < p->verify + p->verify_count; v++)
		if (announced && str_eq(v->host, host) && str_eq(v->check, c->name))
			strs_copy(out, &v->lines);
}

bool follow_concerns(const struct proposal *p, const char *host, const struct check *c)
{
	CLEANUP(strs_finish) struct strs patterns = {0};

	patterns_of(&patterns, p, host, c, true);
	return patterns.n;
}

static bool any_pattern_matches(const struct strs *patterns, const char *change, bool only_exact)
{
	for (size_t i = 0; i < patterns->n; i++)
		if (!(only_exact && strchr(patterns->v[i], '*')) &&
			pattern_matches(patterns->v[i], change))
			return true;
	return false;
}

/* True if the change explains this difference from the reference. A line that may have drifted
 * earlier counts only if a step names that exact line. */
static bool is_explained(
	const struct follow_spec *spec, const char *host, const struct check *c, const char *change)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", host, c->name);
	const char *drifted = strmap_get(&spec->outcome->drifted, key);
	CLEANUP(strs_finish) struct strs before = {0}, of_steps = {0}, all = {0};

	strs_split(&before, drifted, '\n');
	patterns_of(&of_steps, spec->plan, host, c, false);
	patterns_of(&all, spec->plan, host, c, true);
	return any_pattern_matches(&of_steps, change, true) ||
	       (drifted && !strs_has(&before, change) && any_pattern_matches(&all, change, false));
}

static bool has_entry(const char *reference, const char *entry)
{
	CLEANUP_FREE char *text = xasprintf("\n%s\n", reference ? reference : "");
	CLEANUP_FREE char *line = xasprintf("\n%s\n", entry);

	return strstr(text, line);
}

/* True if the plan's own step for this reference removes the line, as that of a revert does. */
static bool removes_line(
	const struct refs *refs, const struct proposal *plan, const char *key, const char *line)
{
	const struct step *own = follow_own_reference(plan, key);
	const struct reference_file *old = refs_find(refs, key);

	return own && old && has_entry(old->data, line) && !has_entry(own->content, line);
}

bool follow_intends(const struct refs *refs, const struct proposal *plan, const char *host,
	const struct check *c, const char *item, const struct strs *changes)
{
	CLEANUP(strs_finish) struct strs of_steps = {0}, all = {0};
	CLEANUP_FREE char *removal = xasprintf("-%s", item),
			  *key = xasprintf("%s/%s", host, c->name);

	patterns_of(&of_steps, plan, host, c, false);
	patterns_of(&all, plan, host, c, true);
	for (size_t i = 0; i < changes->n; i++) {
		const char *line = changes->v[i] + 1;

		if (str_starts(line, item) && strcspn(line, " ") == strlen(item) &&
			(any_pattern_matches(&all, changes->v[i], false) ||
				removes_line(refs, plan, key, line)))
			return true;
	}
	return any_pattern_matches(&of_steps, removal, false);
}

const char *follow_missing(
	const struct server_core *core, const struct outcome *o, const struct verify *v)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", v->host, v->check);
	const struct reference_file *ref = refs_find(core->refs, key);
	CLEANUP(strs_finish) struct strs changes = {0}, entries = {0};

	strs_split(&changes, strmap_get(&o->followed, key), '\n');
	strs_split(&changes, strmap_get(&o->drifted, key), '\n');
	strs_split(&entries, ref ? ref->data : NULL, '\n');
	for (size_t i = 0; i < entries.n; i++) {
		CLEANUP_FREE char *removal = xasprintf("-%s", entries.v[i]);

		if (*entries.v[i] && *entries.v[i] != '#' && !strs_has(&changes, removal))
			strs_addf(&changes, "+%s", entries.v[i]);
	}
	for (size_t i = 0, k; i < v->lines.n; i++) {
		for (k = 0; k < changes.n && !pattern_matches(v->lines.v[i], changes.v[k]); k++)
			continue;
		if (k == changes.n)
			return v->lines.v[i];
	}
	return NULL;
}

/* ---- asking the hosts ---- */

static void take_lines(
	const struct follow_spec *spec, const char *host, const struct check_result *c)
{
	const struct finding *f = &c->answer.finding;
	CLEANUP_FREE char *key = xasprintf("%s/%s", host, c->check->name), *text = NULL;
	CLEANUP(diff_freep) struct diff *d = diff_from_json(f->diff);
	CLEANUP(strs_finish) struct strs changes = {0};

	if (!c->judged || (f->diff ? !d : f->state == FINDING_UNKNOWN))
		return;
	for (size_t i = 0; d && i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		CLEANUP_FREE char *change =
			xasprintf("%c%s", l->type == DIFF_ADDED ? '+' : '-', l->text);

		if ((l->type == DIFF_ADDED || l->type == DIFF_REMOVED) &&
			(spec->before || (!secret_scan("", change, strlen(change), NULL) &&
						 is_explained(spec, host, c->check, change))))
			strs_add(&changes, change);
	}
	text = strs_join(&changes, "\n");
	strmap_set(spec->before ? &spec->outcome->drifted : &spec->outcome->followed, key, text);
}

static void on_host(void *arg, struct host_result *g)
{
	for (size_t i = 0; i < g->check_count; i++)
		take_lines(arg, g->host->name, &g->checks[i]);
}

static void on_done(void *arg)
{
	CLEANUP_FREE struct follow_spec *spec = arg;

	spec->fn(spec->arg);
}

static bool is_asked(const struct follow_spec *spec, const struct host *h, const struct check *c)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", h->name, c->name);

	if (c->baseline != BASELINE_LINES || !check_applies(c, h) ||
		!refs_find(spec->core->refs, key))
		return false;
	return follow_concerns(spec->plan, h->name, c) &&
	       !(spec->before && strmap_get(&spec->outcome->drifted, key));
}

void follow_read(const struct follow_spec *spec)
{
	const struct estate *in = spec->core->estate;
	const struct catalogue *all = in->catalogue;
	struct batch_item *items = xcalloc(spec->wave->hosts.n + 1, sizeof *items);
	size_t n = 0;

	for (const struct host *h = in->fleet->hosts; h < in->fleet->hosts + in->fleet->host_count;
		h++) {
		struct batch_item item = {.host = h};

		if (!strs_has(&spec->wave->hosts, h->name))
			continue;
		item.checks = xcalloc(all->check_count + 1, sizeof *item.checks);
		for (size_t i = 0; i < all->check_count; i++)
			if (is_asked(spec, h, &all->checks[i]))
				item.checks[item.check_count++] = &all->checks[i];
		if (item.check_count)
			items[n++] = item;
		else
			free(item.checks);
	}
	batch_start(&(struct batch_spec){.core = spec->core,
		.items = items,
		.item_count = n,
		.fresh = true,
		.on_host = on_host,
		.on_done = on_done,
		.arg = xmemdup(spec, sizeof *spec)});
}

/* ---- the new references ---- */

static void follow_lines(
	struct proposal *out, const struct server_core *core, const char *key, const char *lines)
{
	const struct reference_file *old = refs_find(core->refs, key);
	CLEANUP_FREE char *path = xasprintf("refs/%s", key);
	CLEANUP(strs_finish) struct strs changes = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	strs_split(&changes, lines, '\n');
	if (!old || !changes.n)
		return;
	compare_lines_patch(&text, old->data, old->len, &changes);
	follow_put(out, path, buf_str(&text), text.len);
}

/* True if the host is finished after `waves` waves. Hosts without steps finish in the last. */
static bool is_done(const struct change *c, const char *host, size_t waves)
{
	const struct waves *all = &c->row.binding.waves;

	return waves >= all->n || waves_find(all, host) < waves;
}

void follow_references(struct proposal *out, struct server_core *core, const struct change *c,
	size_t waves, bool with_own)
{
	const struct outcome *o = &c->row.outcome;
	const struct step *end = c->p.steps + c->p.step_count;

	*out = (struct proposal){0};
	for (const struct step *s = c->p.steps; with_own && s < end; s++)
		if (step_is(s, TYPE_REFERENCE))
			follow_put(out, s->object, s->content, s->content_len);
	if (!waves || !core->estate)
		return;
	for (const struct step *s = c->p.steps; s < end; s++) {
		CLEANUP(strs_finish) struct strs hosts = {0};

		if (s->host && is_done(c, s->host, waves))
			follow_hosts(&hosts, core, s);
		for (size_t i = 0; i < hosts.n; i++)
			follow_file(out, core, s, hosts.v[i], outcome_result(o, s));
	}
	for (size_t i = 0; i < o->followed.keys.n; i++) {
		CLEANUP_FREE char *host =
			xstrndup(o->followed.keys.v[i], strcspn(o->followed.keys.v[i], "/"));

		if (is_done(c, host, waves))
			follow_lines(out, core, o->followed.keys.v[i], o->followed.values.v[i]);
	}
}

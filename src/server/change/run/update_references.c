/* Update the references after a change, so that the intended effects do not show as drift. */
#include "config.h"

#include "server/change/run/update_references.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "server/change/apply/waves.h"
#include "base/codec/diff.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/references.h"
#include "base/codec/redact/private_files.h"
#include "judge/compare/compare.h"
#include "model/guests.h"
#include "server/change/run/backup_job.h"
#include "server/state/snapshot.h"
#include "server/sweep/batch.h"
#include "server/repo/exposed.h"

#define NAME "{name}"

const struct step *follow_own_reference(const struct proposal *plan, const char *key)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s", key);

	for (size_t i = 0; i < plan->step_count; i++)
		if (step_is(&plan->steps[i], TYPE_REFERENCE) && str_eq(plan->steps[i].object, path))
			return &plan->steps[i];
	return NULL;
}

void follow_hosts(struct strs *out, struct server_core *core, const struct step *s)
{
	const struct fleet *fleet = core->estate->fleet;
	bool edits_jobs = step_does_to_guest(s, "schedule") || step_does_to_guest(s, "copy");
	const char *path = edits_jobs ? JOBS_FILE : step_changes_path(s) ? s->object : "";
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

bool follow_is_started_again(const struct proposal *p, const struct step *s)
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
		if (str_eq(s->host, host) && !follow_is_started_again(p, s))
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
	CLEANUP(buf_finish) struct buf hidden = {0}, text = {0};

	strs_split(&changes, lines, '\n');
	if (!old || !changes.n)
		return;
	exposed_hide(&hidden, core, path, old->data, old->len);
	compare_lines_patch(&text, buf_str(&hidden), hidden.len, &changes);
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
		if (step_is(s, TYPE_COMPOSE) && is_done(c, s->host, waves))
			follow_image_edits(out, core, s, outcome_result(o, s));
		if (step_is(s, TYPE_CHECKOUT) && is_done(c, s->host, waves))
			follow_checkout(out, core, &c->row.binding.targets[s - c->p.steps],
				outcome_result(o, s));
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

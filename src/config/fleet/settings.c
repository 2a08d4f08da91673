#include "config.h"

#include "config/fleet/settings.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/json.h"
#include "model/fleet/check.h"

static struct settings_layer defaults_layer(const struct doc *defaults, const char *group)
{
	struct settings_layer layer = {.map = doc_get(defaults, group)};

	snprintf(layer.what, sizeof layer.what, "the defaults for %.64s", group);
	return layer;
}

struct settings_layer *settings_layers(
	const struct doc *top, const struct fleet *f, const struct host *h, size_t *n)
{
	const struct doc *defaults = doc_get(top, "defaults");
	struct settings_layer *v = xcalloc(doc_len(defaults) + 1, sizeof *v), *own;

	*n = 0;
	if (doc_get(defaults, GROUP_ALL) && host_in_group(f, h, GROUP_ALL))
		v[(*n)++] = defaults_layer(defaults, GROUP_ALL);
	for (size_t i = 0; i < doc_len(defaults); i++)
		if (!str_eq(doc_key(defaults, i), GROUP_ALL) &&
			host_in_group(f, h, doc_key(defaults, i)))
			v[(*n)++] = defaults_layer(defaults, doc_key(defaults, i));
	own = &v[(*n)++];
	own->map = doc_value(doc_get(top, "hosts"), (size_t)(h - f->hosts));
	snprintf(own->what, sizeof own->what, "host %s", h->name);
	return v;
}

struct doc *settings_params(const struct settings_layer *layers, size_t n)
{
	struct doc *all = doc_new_map();

	for (size_t i = 0; i < n; i++) {
		const struct doc *params = doc_get(layers[i].map, "params");

		for (size_t k = 0; k < doc_len(params); k++)
			doc_set(all, doc_key(params, k), doc_share(doc_value(params, k)));
	}
	return all;
}

static void add_missing(struct strs *to, const struct strs *from, const struct strs *except)
{
	for (size_t i = 0; i < from->n; i++)
		if (!strs_has(to, from->v[i]) && !(except && strs_has(except, from->v[i])))
			strs_add(to, from->v[i]);
}

static int read_watch(const struct load *l, const struct settings_layer *s, struct host *h)
{
	static const struct load_text rule = {.key = "watch",
		.max = 1024,
		.ok = watch_pattern_ok,
		.want = "a list of absolute paths without blanks; * is the only wildcard"};
	CLEANUP(strs_finish) struct strs paths = {0};

	if (load_texts(l, s->map, s->what, &rule, true, &paths))
		return -1;
	add_missing(&h->watch, &paths, NULL);
	return 0;
}

/* Enable the checks listed under `with` in fleet.yml, and disable those under `without`. */
static int read_without(const struct load *l, const struct settings_layer *s, struct host *h)
{
	CLEANUP(strs_finish) struct strs off = {0}, on = {0};

	if (load_names(l, s->map, s->what, "without", false, &off) ||
		load_names(l, s->map, s->what, "with", false, &on))
		return -1;
	for (size_t i = 0; i < on.n; i++)
		if (strs_has(&off, on.v[i]))
			return load_err(l, load_item(s->map, "with", i),
				"%s is in both `with` and `without` of %s: remove one", on.v[i],
				s->what);
	strs_finish(&h->off_by_default);
	h->off_by_default = h->without;
	h->without = (struct strs){0};
	add_missing(&h->without, &h->off_by_default, &on);
	add_missing(&h->without, &off, NULL);
	return 0;
}

static int read_every(const struct load *l, const struct settings_layer *s, struct host *h)
{
	const struct doc *every = doc_get(s->map, "every");

	if (every && doc_type(every) != DOC_MAP)
		return load_err(l, every,
			"`every` in %s must be a map of checks and times, like {updates: 6h}",
			s->what);
	for (size_t i = 0; i < doc_len(every); i++) {
		struct interval *v = ARR_ADD(h->intervals, h->interval_count, h->interval_cap);

		*v = (struct interval){.check = xstrdup(doc_key(every, i))};
		if (load_key(l, every, i, "a check's name") ||
			load_duration(
				l, every, s->what, v->check, EVERY_MIN_S, EVERY_MAX_S, &v->ms))
			return -1;
	}
	return 0;
}

static int read_layer(const struct load *l, const struct settings_layer *s, struct host *h)
{
	const struct doc *params = doc_get(s->map, "params");

	if (params && doc_type(params) != DOC_MAP)
		return load_err(
			l, params, "params of %s must be a map of names and values", s->what);
	if (read_watch(l, s, h) || read_without(l, s, h) || read_every(l, s, h))
		return -1;
	return load_bool(l, s->map, s->what, "usually_off", &h->usually_off);
}

/* Read a host's settings. Add the host's name and scratch directory to the params for checks. */
static int read_host(
	const struct load *l, const struct doc *top, const struct fleet *f, struct host *h)
{
	size_t n;
	CLEANUP_FREE struct settings_layer *layers = settings_layers(top, f, h, &n);
	CLEANUP(doc_freep) struct doc *params = NULL;

	for (size_t i = 0; i < n; i++)
		if (read_layer(l, &layers[i], h))
			return -1;
	params = settings_params(layers, n);
	if (h->scratch_dir) {
		doc_set_str(params, "scratch_dir", h->scratch_dir);
		strs_add(&h->watch, h->scratch_dir);
	}
	doc_set_str(params, "name", h->name);
	h->params = json_text(params);
	return 0;
}

int settings_only_keys(
	const struct load *l, const struct doc *map, const char *what, const char *const *keys)
{
	struct err e;

	if (!doc_only_keys(map, l->name, what, keys, &e))
		return 0;
	/* The checks are not loaded yet, so any unknown key may be a param. */
	return err_set(l->e, e.code, "%s%s", e.msg,
		doc_type(map) == DOC_MAP ? " (if it is a param, move it under `params:`)" : "");
}

/* Validate all entries of `defaults`, even those for a group without hosts. */
static int check_defaults(const struct load *l, const struct doc *defaults, const struct fleet *f)
{
	static const char *const keys[] = {SETTINGS_KEYS, NULL};

	if (defaults && doc_type(defaults) != DOC_MAP)
		return load_err(l, defaults,
			"defaults must be a map of groups and their settings, like "
			"{all: {without: [firewall]}}");
	for (size_t i = 0; i < doc_len(defaults); i++) {
		const struct settings_layer layer = defaults_layer(defaults, doc_key(defaults, i));
		CLEANUP(host_finish) struct host nobody = {0};

		if (!fleet_has_group(f, doc_key(defaults, i)))
			return doc_key_err(l->e, l->name, defaults, i,
				"defaults names \"%.64s\", which is not a group: settings go below "
				"a group's name, or below \"" GROUP_ALL "\"",
				doc_key(defaults, i));
		if (settings_only_keys(l, layer.map, layer.what, keys) ||
			read_layer(l, &layer, &nobody))
			return -1;
	}
	return 0;
}

int settings_read(const struct load *l, const struct doc *top, struct fleet *f)
{
	if (check_defaults(l, doc_get(top, "defaults"), f))
		return -1;
	for (size_t i = 0; i < f->host_count; i++)
		if (read_host(l, top, f, &f->hosts[i]))
			return -1;
	return 0;
}

/* Set the key to the list `names` minus `except`. If no name is left, remove the key. */
static void set_difference(
	struct doc *changes, const char *key, const struct strs *names, const struct strs *except)
{
	CLEANUP(strs_finish) struct strs list = {0};

	add_missing(&list, names, except);
	if (list.n)
		doc_set_strs(changes, key, &list);
	else
		doc_set(changes, key, doc_new_null());
}

void settings_set_without(struct doc *changes, const struct host *h, const struct strs *off)
{
	set_difference(changes, "without", off, &h->off_by_default);
	set_difference(changes, "with", &h->off_by_default, off);
}

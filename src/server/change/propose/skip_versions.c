#include "config.h"

#include "server/change/propose/skip_versions.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/codec/yaml.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/load.h"
#include "io/git/repo.h"
#include "server/change/propose/propose.h"

/* For each type of step that updates, the check that proposes it and that check's param. */
static const struct skip_list {
	const char *type, *check, *param;
} skip_lists[] = {
	{TYPE_PACKAGE, "updates", "updates_skip"},
	{TYPE_COMPOSE, "image-updates", "image_skip"},
};

/* An entry like passwd=1:4.13 could not be committed, so it gets its other spelling. */
static void respell(char *entry, const char *param)
{
	struct err ignored;

	if (strchr(entry, '=') && secret_scan(param, entry, strlen(entry), &ignored))
		*strchr(entry, '=') = '/';
}

static int skip_on_host(struct strmap *texts, struct server_core *core, const struct host *h,
	const struct skip_list *list, const struct doc *versions, struct err *e)
{
	const struct check *check = catalogue_check(core->estate->catalogue, list->check);
	CLEANUP(doc_freep) struct doc *params = json_parse(h->params), *step = doc_new_map();
	CLEANUP(doc_freep) struct doc *prose = nullptr;
	CLEANUP(strs_finish) struct strs all = {}, added = {};

	if (!check || !check_applies(check, h) || !doc_len(versions))
		return 0;
	if (doc_get_str(params, list->param, nullptr))
		strs_add(&all, doc_get_str(params, list->param, ""));
	doc_strs(&all, doc_get(params, list->param));
	doc_strs(&added, versions);
	for (size_t i = 0; i < added.n; i++)
		respell(added.v[i], list->param);
	strs_merge(&all, &added);
	doc_set_str(step, "param", list->param);
	doc_set_strs(step, "value", &all);
	doc_set_str(step, "host", h->name);
	return repo_step_apply(
		&prose, texts, core, step, &(struct load){.name = "the revert", .e = e});
}

static bool writes_fleet(const struct doc *steps)
{
	for (size_t i = 0; i < doc_len(steps); i++)
		if (str_eq(doc_get_str(doc_at(steps, i), "reference", nullptr), "fleet.yml"))
			return true;
	return false;
}

static bool is_skip_list(const char *key)
{
	for (size_t i = 0; i < sizeof skip_lists / sizeof *skip_lists; i++)
		if (str_eq(key, skip_lists[i].param))
			return true;
	return false;
}

/* True if all that `b` has, other than lists of skipped versions, is the same in `a`. */
/* NOLINTNEXTLINE(misc-no-recursion): yaml_read bounds the depth */
static bool has_all_but_skips(const struct doc *a, const struct doc *b)
{
	if (doc_type(b) != DOC_MAP)
		return doc_equal(a, b);
	for (size_t i = 0; i < doc_len(b); i++)
		if (!is_skip_list(doc_key(b, i)) &&
			!has_all_but_skips(doc_get(a, doc_key(b, i)), doc_value(b, i)))
			return false;
	return true;
}

bool skip_versions_is_all_of(const struct repo_delta *d)
{
	CLEANUP(doc_freep) struct doc *old = nullptr, *new = nullptr;
	struct err ignored;

	return str_eq(d->path, "fleet.yml") && d->old && d->new &&
	       !yaml_read(&old, d->old, d->old_len, d->path, &ignored) &&
	       !yaml_read(&new, d->new, d->new_len, d->path, &ignored) &&
	       has_all_but_skips(old, new) && has_all_but_skips(new, old);
}

int skip_versions(struct doc *steps, struct strs *notes, struct server_core *core,
	const struct doc *versions, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap texts = {};

	for (size_t i = 0; i < doc_len(versions); i++) {
		const struct host *h = fleet_host(core->estate->fleet, doc_key(versions, i));

		for (size_t k = 0; h && k < sizeof skip_lists / sizeof *skip_lists; k++)
			if (skip_on_host(&texts, core, h, &skip_lists[k],
				    doc_get(doc_value(versions, i), skip_lists[k].type), e))
				return -1;
	}
	if (!texts.keys.n)
		return 0;
	if (writes_fleet(steps)) {
		strs_add(notes, "The new versions are proposed again: skip them in :updates.");
		return 0;
	}
	strs_add(notes, "The new versions are skipped from now on, with any security fixes in "
			"them. Later versions are proposed as usual.");
	return repo_steps_add(steps, &texts, core, e);
}

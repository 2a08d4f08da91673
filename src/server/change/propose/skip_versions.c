#include "config.h"

#include "server/change/propose/skip_versions.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/load.h"
#include "server/change/propose/propose.h"

#define SKIP_PARAM "updates_skip"

/* An entry like passwd=1:4.13 could not be committed, so it gets its other spelling. */
static void respell(char *entry)
{
	struct err ignored;

	if (secret_scan(SKIP_PARAM, entry, strlen(entry), &ignored))
		*strchr(entry, '=') = '/';
}

static int skip_on_host(struct strmap *texts, struct server_core *core, const struct host *h,
	const struct doc *versions, struct err *e)
{
	CLEANUP(doc_freep) struct doc *params = json_parse(h->params), *step = doc_new_map();
	CLEANUP(doc_freep) struct doc *prose = nullptr;
	CLEANUP(strs_finish) struct strs all = {}, added = {};

	if (doc_get_str(params, SKIP_PARAM, nullptr))
		strs_add(&all, doc_get_str(params, SKIP_PARAM, ""));
	doc_strs(&all, doc_get(params, SKIP_PARAM));
	doc_strs(&added, versions);
	for (size_t i = 0; i < added.n; i++)
		respell(added.v[i]);
	strs_merge(&all, &added);
	doc_set_str(step, "param", SKIP_PARAM);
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

int skip_versions(struct doc *steps, struct strs *notes, struct server_core *core,
	const struct doc *versions, struct err *e)
{
	const struct check *updates = catalogue_check(core->estate->catalogue, "updates");
	CLEANUP(strmap_finish) struct strmap texts = {};

	for (size_t i = 0; updates && i < doc_len(versions); i++) {
		const struct host *h = fleet_host(core->estate->fleet, doc_key(versions, i));

		if (h && check_applies(updates, h) && doc_len(doc_value(versions, i)) &&
			skip_on_host(&texts, core, h, doc_value(versions, i), e))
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

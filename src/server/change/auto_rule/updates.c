/* What a rule for updates may install, and the boundary line that it needs. The hosts report both
 * in the fact `automatic` (see opsdeck-check(5)), which is not trusted. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/runner/boundary.h"
#include "model/finding/values.h"
#include "model/fleet/as_root.h"
#include "server/change/auto_rule/auto_rule.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:"

struct doc *auto_read_offer(struct server_core *core, const struct host *h, const char *object)
{
	const struct check *c = auto_check(core, h, object);
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(doc_freep) struct doc *facts = NULL;
	const struct doc *offer;

	if (!c || reader_finding(core->reader, h->name, c->name, &f, NULL))
		return NULL;
	facts = change_json(f.facts);
	offer = doc_get(doc_get(facts, "automatic"), object);
	return offer ? doc_copy(offer) : NULL;
}

/* Join the plain names in the list that match the pattern. Return NULL if there are none. */
static char *join_names(const struct doc *list, const char *pattern, const char *separator)
{
	CLEANUP(strs_finish) struct strs names = {0};

	for (size_t i = 0; i < doc_len(list); i++) {
		const char *name = doc_str(doc_at(list, i));

		if (name && !name[strspn(name, NAME_CHARACTERS)] && !fnmatch(pattern, name, 0))
			strs_add(&names, name);
	}
	return names.n ? strs_join(&names, separator) : NULL;
}

static bool allows_security_updates(const struct host *h)
{
	char type[] = TYPE_PACKAGE, verb[] = "upgrade", object[] = AUTO_SECURITY;
	CLEANUP(strmap_finish) struct strmap params = {0};

	strmap_set(&params, "offer", "*");
	strmap_set(&params, "except", "*");
	return boundary_allows(
		h, &(struct step){.type = type, .verb = verb, .object = object, .params = params});
}

char *auto_boundary_line(struct server_core *core, const struct host *h, const char *object)
{
	CLEANUP(doc_freep) struct doc *offer = auto_read_offer(core, h, object);
	CLEANUP_FREE char *files = join_names(doc_get(offer, "files"), "?*", ",");
	CLEANUP_FREE char *series = join_names(doc_get(offer, "series"), "?*:*[0-9].*[0-9].", "*,");

	if (str_eq(object, AUTO_SECURITY) && !allows_security_updates(h))
		return xstrdup(AUTO_SECURITY_LINE);
	if (!auto_project(object) || !files || !series)
		return NULL;
	return xasprintf(AUTO_PATCH_LINE "%s in=%s from=%s* to=%s*", auto_project(object), files,
		series, series);
}

/* True if a service answers a probe. With a project's state, it must be one of that project. */
static bool has_probed_service(struct server_core *core, const char *host, const char *state)
{
	CLEANUP(finding_finish) struct finding f = {0};
	struct value v;

	if (reader_finding(core->reader, host, SERVICES_CHECK, &f, NULL))
		return false;
	for (size_t i = 0; i < f.item_count; i++) {
		bool has_container = values_get(f.items[i].values, "container", &v) && v.len;
		CLEANUP_FREE char *word =
			has_container ? xasprintf(" %.*s ", (int)v.len, v.text) : NULL;

		if (f.items[i].state == FINDING_OK && values_get(f.items[i].values, "ms", &v) &&
			(!state || (word && strstr(state, word))))
			return true;
	}
	return false;
}

static const char *update_unfit(struct server_core *core, const struct host *h, const char *object)
{
	CLEANUP(doc_freep) struct doc *offer = auto_read_offer(core, h, object);
	CLEANUP_FREE char *line = auto_boundary_line(core, h, object);

	if (auto_project(object) && never_automatic(auto_project(object)))
		return never_automatic(auto_project(object));
	if (auto_project(object))
		return line ? NULL
			    : "the check image-updates finds no tag like 1.2.3 in such a project";
	if (!offer)
		return "it needs an enrolled host with apt, and the check updates";
	if (!has_probed_service(core, h->name, NULL))
		return "no probed service could verify an update: see `opsdeck get services`";
	return NULL;
}

const char *auto_unfit(struct server_core *core, const struct host *h, const char *object)
{
	return auto_is_update(object) ? update_unfit(core, h, object)
				      : auto_repair_unfit(core, h, object);
}

char *auto_explain_review(struct server_core *core, const struct change *c)
{
	const struct target *t = c->row.binding.targets;
	CLEANUP_FREE char *state = xasprintf("%s\n", t->state ? t->state : "");

	if (step_is(c->p.steps, TYPE_COMPOSE)) {
		if (!target_has(t, "healthcheck") && !has_probed_service(core, t->host, state))
			return xstrdup("no health check or probed service could verify the update");
	} else if (!target_has(t, "simulation")) {
		return xstrdup("apt has no security update that it can install without a removal");
	} else if (strstr(state, " -\n")) {
		return xstrdup("the update removes a package");
	}
	return change_find_failed_version(core, &c->row.binding, false);
}

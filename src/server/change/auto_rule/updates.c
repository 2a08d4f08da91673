/* What a rule for updates may install, and the boundary line that it needs. The hosts report both
 * in the fact `automatic` (see opsdeck-check(5)), which is not trusted. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "config/runner/boundary.h"
#include "model/finding/values.h"
#include "model/fleet/as_root.h"
#include "server/change/auto_rule/auto_rule.h"

#define NAMES_MAX 32 /* the most files, or series, in a boundary line */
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

/* True if each new image has the name and the first two numbers of the old one. */
static bool keeps_series(const char *from, const char *to)
{
	for (; !str_empty(from) && !str_empty(to);
		from = strchr(from + 1, ','), to = strchr(to + 1, ',')) {
		const char *end = memrchr(from, ':', 1 + strcspn(from + 1, ",@"));

		for (int dots = 0; end && dots < 2; dots++)
			end = strpbrk(end + 1, ".,@");
		if (!end || *end != '.' || strncmp(from, to, (size_t)(end + 1 - from)))
			return false;
	}
	return !from && !to;
}

/* Join the plain names that match the pattern. Return NULL if there are none, or too many. */
static char *join_names(const struct doc *list, const char *pattern, const char *separator)
{
	CLEANUP(strs_finish) struct strs names = {0};

	for (size_t i = 0; i < doc_len(list); i++) {
		const char *name = doc_str(doc_at(list, i));

		if (name && !name[strspn(name, NAME_CHARACTERS)] && !fnmatch(pattern, name, 0) &&
			!(strchr(name, ':') && strchr(strrchr(name, ':'), '/')))
			strs_add(&names, name);
	}
	return names.n && names.n <= NAMES_MAX ? strs_join(&names, separator) : NULL;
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
	return xasprintf(AUTO_PATCH_LINE "%s in=%s from=%s* to=%s*%s", auto_project(object), files,
		series, series, doc_bool(doc_get(offer, "push")) ? " push=yes" : "");
}

char *auto_list_probed(const struct finding *services)
{
	struct buf out = {0};
	struct value ms;

	for (size_t i = 0; i < services->item_count; i++) {
		const struct finding_item *item = &services->items[i];
		struct value v = values_find(item->values, "container");

		if (item->state == FINDING_OK && values_get(item->values, "ms", &ms))
			buf_addf(&out, "%.*s\n", (int)v.len, v.len ? v.text : "");
	}
	return out.data;
}

/* For each new image without a health check, the state has a line "unchecked CONTAINER...". */
bool auto_can_verify(const struct change *c)
{
	CLEANUP(strs_finish) struct strs lines = {0}, probed = {0};

	strs_split(&probed, c->row.outcome.answering, '\n');
	if (!step_is(c->p.steps, TYPE_COMPOSE))
		return probed.n;
	strs_split(&lines, c->row.binding.targets->state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs names = {0};

		if (str_starts(lines.v[i], "unchecked "))
			strs_split(&names, strchr(lines.v[i], ' ') + 1, ' ');
		if (names.n && !strs_overlap(&names, &probed))
			return false;
	}
	return true;
}

static const char *update_unfit(struct server_core *core, const struct host *h, const char *object)
{
	CLEANUP(doc_freep) struct doc *offer = auto_read_offer(core, h, object);
	CLEANUP_FREE char *line = auto_boundary_line(core, h, object);
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP_FREE char *probed = NULL;

	if (auto_project(object) && never_automatic(auto_project(object)))
		return never_automatic(auto_project(object));
	if (auto_project(object))
		return line ? NULL
			    : "the check image-updates finds no tag like 1.2.3 in such a project, "
			      "or too many";
	if (!offer)
		return "it needs an enrolled host with apt, and the check updates";
	if (doc_get(offer, "proxmox"))
		return "a Proxmox node needs full upgrades: schedule its whole update instead";
	if (reader_finding(core->reader, h->name, SERVICES_CHECK, &f, NULL) ||
		!(probed = auto_list_probed(&f)))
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
		if (!keeps_series(strmap_get(&c->p.steps->params, "from"),
			    strmap_get(&c->p.steps->params, "to")))
			return xstrdup("the update leaves the series of an image");
	} else if (!target_has(t, "simulation")) {
		return xstrdup("apt has no security update that it can install without a removal");
	} else if (strstr(state, " -\n")) {
		return xstrdup("the update removes a package");
	}
	return change_find_failed_version(core, &c->row.binding, false);
}

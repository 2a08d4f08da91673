#include "config.h"

#include "server/change/approval/unprobed.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "model/finding/values.h"
#include "model/fleet/check.h"
#include "store/read.h"

#define OWNERS_NAMED 12 /* maximum number of unprobed services that a warning names */

/*
 * True if the preview of a package step changes the package with the owner's name, or lists the
 * owner's unit. An instance, such as postfix@-, also goes by the name of its template.
 */
static bool preview_touches(const struct step_facts *facts, const char *owner)
{
	CLEANUP_FREE char *name = xasprintf("%.*s ", (int)strcspn(owner, "@"), owner);
	CLEANUP_FREE char *unit = xasprintf("%.*s.service", (int)strcspn(owner, "@"), owner);
	CLEANUP_FREE char *instance = xasprintf("%s.service", owner);

	for (size_t i = 0; i < facts->n; i++) {
		CLEANUP(strs_finish) struct strs units = {0};

		strs_split(&units, strmap_get(&facts->v[i].fields, "units"), ' ');
		if (strs_has(&units, unit) || strs_has(&units, instance) ||
			(facts->v[i].level == STEP_FACT_ADD && str_starts(facts->v[i].text, name)))
			return true;
	}
	return false;
}

static bool touches_owner(const struct step *s, const struct target *t,
	const struct finding_item *item, const char *owner)
{
	return step_is(s, TYPE_PACKAGE)
		       ? preview_touches(&t->facts, owner)
		       : value_has_word(values_find(item->values, "project"), path_base(s->object));
}

/* If the item is a service that only has to listen, and the step touches it, add its owner. */
static void add_silent_owner(struct strs *out, const struct finding_item *item,
	const struct step *s, const struct target *t)
{
	struct value silent;
	CLEANUP_FREE char *owner = NULL;

	if (!values_get(item->values, "silent", &silent) || !silent.len)
		return;
	owner = xstrndup(silent.text, silent.len);
	if (!touches_owner(s, t, item, owner))
		return;
	owner[strcspn(owner, "@")] = '\0';
	strs_add_once(out, owner);
}

static void warn_of_owners(
	struct review *risks, const char *host, const struct strs *owners, const char *advice)
{
	CLEANUP_FREE char *names = strs_join_first(owners, OWNERS_NAMED);

	if (!owners->n)
		return;
	review_add_risk(risks, FINDING_WARN, "%s: NO PROBE will notice errors of %s; %s", host,
		names, advice);
	review_last(risks)->live = true;
}

/*
 * Warn of the services that an update could break unnoticed. The check services suggests a probe
 * for each possible web application, as "port N of OWNER". For other protocols, such as FTP or
 * SMTP, it reads at most a greeting. A step concerns only the owners that it touches. Add
 * these to `owners`.
 */
static void warn_of_unprobed(struct review *risks, struct strs *owners, struct server_core *core,
	const struct step *s, const struct target *t)
{
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(strs_finish) struct strs web = {0}, silent = {0};
	bool is_package = step_is(s, TYPE_PACKAGE);
	struct err ignored;

	if (!is_package && !(step_is(s, TYPE_COMPOSE) &&
				   (str_eq(s->verb, "update") || str_eq(s->verb, "patch"))))
		return;
	if (!t->is_shown || reader_finding(core->reader, s->host, SERVICES_CHECK, &f, &ignored))
		return;
	for (size_t i = 0; i < f.item_count; i++) {
		const char *name = f.items[i].name;
		const char *owner = str_starts(name, "port ") ? strrchr(name, ' ') + 1 : NULL;

		if (owner && touches_owner(s, t, &f.items[i], owner))
			strs_add_once(&web, owner);
		add_silent_owner(&silent, &f.items[i], s, t);
	}
	warn_of_owners(risks, s->host, &web, "`opsdeck get services` says how to add one");
	warn_of_owners(risks, s->host, &silent, "no login is tried, so check by hand");
	strs_merge(owners, &web);
	strs_merge(owners, &silent);
}

void unprobed_find(struct review *risks, struct server_core *core, struct change *c,
	const struct target *targets)
{
	for (size_t h = 0; h < c->p.hosts.n; h++) {
		CLEANUP(strs_finish) struct strs owners = {0};
		CLEANUP_FREE char *names = NULL;

		for (size_t i = 0; i < c->p.step_count; i++)
			if (str_eq(c->p.steps[i].host, c->p.hosts.v[h]))
				warn_of_unprobed(risks, &owners, core, &c->p.steps[i], &targets[i]);
		names = strs_join_first(&owners, OWNERS_NAMED);
		if (owners.n)
			strmap_set(&c->row.binding.unprobed, c->p.hosts.v[h], names);
	}
}

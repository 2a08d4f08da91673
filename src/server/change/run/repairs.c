#include "config.h"

#include "server/change/run/repairs.h"

#include <string.h>

#include "base/buf.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "base/safe.h"
#include "config/proposal/proposal.h"
#include "model/finding/values.h"
#include "server/change/run/expected_changes.h"
#include "server/change/run/reach.h"
#include "server/state/snapshot.h"

#define TEXT_MAX 200 /* maximum number of bytes that say what is still wrong */

static bool is_alarm(enum finding_state state)
{
	return state == FINDING_CRIT || state == FINDING_WARN || state == FINDING_DRIFT;
}

/* Add the objects of the steps on a host, and the containers of their Compose projects. */
static void list_objects(struct strs *out, const struct change *c, const char *host)
{
	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];

		if (!str_eq(s->host, host))
			continue;
		strs_add(out, s->object);
		if (step_is(s, TYPE_COMPOSE))
			reach_containers(out, c, i, NULL);
	}
}

/* True if the item is one of the objects, or if its check would offer a step for one. */
static bool is_about(const struct finding_item *item, const struct strs *objects)
{
	static const char *const keys[] = {"unit", "container", "directory", "whole", NULL};

	for (size_t i = 0; i < objects->n; i++)
		for (size_t k = 0; keys[k]; k++)
			if (value_has_word(values_find(item->values, keys[k]), objects->v[i]))
				return true;
	return item->name && strs_has(objects, item->name);
}

static bool is_concerned(const struct change *c, const struct finding *f)
{
	CLEANUP(doc_freep) struct doc *source = proposal_to_doc(&c->p, true);
	CLEANUP(diff_freep) struct diff *drift = diff_from_json(f->diff);

	return is_alarm(f->state) && proposal_concerns(source, f, drift);
}

static void add_repair(struct strmap *out, struct server_core *core, const struct change *c,
	const struct finding *at)
{
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(strs_finish) struct strs objects = {0}, items = {0};
	CLEANUP_FREE char *key = xasprintf("%s %s", at->host, at->check), *text = NULL;
	struct err ignored;

	if (reader_finding(core->reader, at->host, at->check, &f, &ignored))
		return;
	list_objects(&objects, c, at->host);
	for (size_t i = 0; i < f.item_count; i++)
		if (is_alarm(f.items[i].state) && is_about(&f.items[i], &objects))
			strs_add(&items, f.items[i].name);
	text = strs_join(&items, "\n");
	if (items.n || is_concerned(c, &f))
		strmap_set(out, key, text);
}

void repairs_find(struct strmap *out, struct server_core *core, const struct change *c)
{
	const struct snapshot *snap = core_snapshot(core, NULL);

	/* A change of files alone is judged by its check, and its commit ends their drift. */
	for (size_t i = 0; snap && i < snap->finding_count; i++)
		if (is_alarm(snap->findings[i].state) &&
			plan_runs_programs_on(&c->p, snap->findings[i].host))
			add_repair(out, core, c, &snap->findings[i]);
}

bool repairs_include(const struct strmap *repairs, const struct finding *f)
{
	CLEANUP_FREE char *key = xasprintf("%s %s", f->host, f->check);

	return strmap_get(repairs, key);
}

/* Say what is still wrong with the named items, or with the finding; or return NULL. */
static char *find_remains(const struct change *c, const struct finding *f, const char *items)
{
	CLEANUP(strs_finish) struct strs names = {0};

	strs_split(&names, items, '\n');
	for (size_t i = 0; i < f->item_count; i++)
		if (finding_state_is_problem(f->items[i].state) && f->items[i].name &&
			strs_has(&names, f->items[i].name))
			return xasprintf("%s: %s", f->items[i].name, f->items[i].text);
	return is_concerned(c, f) ? xstrdup(f->summary) : NULL;
}

char *repairs_judge(bool *has_ended, struct server_core *core, const struct change *c,
	const char *key, const char *items)
{
	CLEANUP_FREE char *host = xstrndup(key, strcspn(key, " ")), *remains = NULL;
	const char *check = key + strlen(host) + 1;
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	struct err ignored;

	*has_ended = false;
	if (reader_finding(core->reader, host, check, &f, &ignored) ||
		!(f.state == FINDING_OK || is_alarm(f.state)))
		return xasprintf(
			"it is unknown whether the alarm of %s on %s has ended", check, host);
	remains = find_remains(c, &f, items);
	if (remains) {
		safe_text(&text, remains, strnlen(remains, TEXT_MAX), SAFE_TEXT);
		return xasprintf(
			"the alarm of %s on %s is still open: %s", check, host, buf_str(&text));
	}
	*has_ended = true;
	return xasprintf("the alarm of %s on %s has ended%s", check, host,
		f.state == FINDING_OK ? "" : ", but that check has other problems");
}

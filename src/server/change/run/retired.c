#include "config.h"

#include "server/change/run/retired.h"

#include <string.h>

#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "model/application.h"
#include "server/change/run/update_references.h"
#include "server/sweep/known_params.h"

#define REMOVED "removed=" /* in the result of a compose step, before each container's name */
#define UNDONE "undone="   /* the same for those that its rollback removes */
#define REMOVED_MAX 200
#define CHANGES_KEPT 10 /* for each host; a check remembers what it has once been told */

/* The steps for one project share their result, so ignore it if one of them only pauses the
 * project. */
static bool is_brought_up_again(const struct proposal *p, const struct step *s)
{
	for (const struct step *t = p->steps; t < p->steps + p->step_count; t++)
		if (str_eq(t->host, s->host) && str_eq(t->object, s->object) &&
			follow_is_started_again(p, t))
			return true;
	return false;
}

static void add_removed(
	struct plan_effects *x, size_t *cap, const struct step *s, const char *result)
{
	static char type[] = TYPE_CONTAINER, verb[] = "stop";
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, result, ' ');
	for (size_t i = 0; i < words.n && i < REMOVED_MAX; i++) {
		if (!str_starts(words.v[i], REMOVED))
			continue;
		strs_add(&x->removed, words.v[i] + strlen(REMOVED));
		*ARR_ADD(x->plan.steps, x->plan.step_count, *cap) = (struct step){.type = type,
			.verb = verb,
			.object = x->removed.v[x->removed.n - 1],
			.host = s->host};
	}
}

void plan_effects_set(
	struct plan_effects *out, const struct proposal *plan, const struct outcome *o)
{
	size_t cap = 0;

	plan_effects_finish(out);
	out->plan = *plan;
	out->plan.steps = NULL;
	out->plan.step_count = 0;
	for (const struct step *s = plan->steps; s && s < plan->steps + plan->step_count; s++) {
		*ARR_ADD(out->plan.steps, out->plan.step_count, cap) = *s;
		if (step_is(s, TYPE_COMPOSE) && !is_brought_up_again(plan, s))
			add_removed(out, &cap, s, outcome_result(o, s));
	}
}

void plan_effects_finish(struct plan_effects *x)
{
	free(x->plan.steps);
	strs_finish(&x->removed);
	*x = (struct plan_effects){0};
}

bool plan_effects_retire(const struct proposal *effects, const char *host, const char *values)
{
	static const char *const only_stop[] = {"down", "send", "leave", NULL};
	struct value owners = values_find(values, VALUE_OWNERS);
	bool is_stopped = false;

	for (const struct step *s = effects->steps; s && s < effects->steps + effects->step_count;
		s++) {
		if (!str_eq(s->host, host))
			continue;
		/* That may have given the container another name, which its proxy must follow. */
		if (step_is(s, TYPE_COMPOSE) && !str_in(s->verb, only_stop))
			return false;
		is_stopped |= step_is(s, TYPE_CONTAINER) && str_eq(s->verb, "stop") &&
			      value_has_word(owners, s->object) &&
			      !follow_is_started_again(effects, s);
	}
	return is_stopped;
}

static int add_change(struct server_core *core, const char *host, const char *id,
	const struct strs *containers, struct err *e)
{
	CLEANUP_FREE char *key = xasprintf(RETIRED_KEY, host), *text = store_get(core->store, key);
	CLEANUP(doc_freep) struct doc *old = json_parse(text), *list = doc_new_list();
	CLEANUP_FREE char *new_text = NULL;
	struct doc *entry = doc_new_map();

	for (size_t i = 0; i < doc_len(old); i++)
		if (i + CHANGES_KEPT > doc_len(old))
			doc_push(list, doc_copy(doc_at(old, i)));
	doc_set_str(entry, "id", id);
	doc_set_int(entry, "at", clock_wall(core->clock) / 1000);
	doc_set_strs(entry, "containers", containers);
	doc_push(list, entry);
	new_text = json_text(list);
	return store_set(core->store, key, new_text, e);
}

int retired_record(struct server_core *core, const struct change *c, const struct proposal *wave,
	struct err *e)
{
	CLEANUP(plan_effects_finish) struct plan_effects x = {0};

	plan_effects_set(&x, wave, &c->row.outcome);
	for (size_t i = 0; i < wave->hosts.n; i++) {
		CLEANUP(strs_finish) struct strs names = {0};

		for (const struct step *s = x.plan.steps; s && s < x.plan.steps + x.plan.step_count;
			s++)
			if (step_is(s, TYPE_CONTAINER) && str_eq(s->verb, "stop") &&
				str_eq(s->host, wave->hosts.v[i]) &&
				!follow_is_started_again(&x.plan, s))
				strs_add_once(&names, s->object);
		if (names.n && add_change(core, wave->hosts.v[i], c->row.p.id, &names, e))
			return -1;
	}
	return 0;
}

int retired_record_rollback(struct server_core *core, const struct change *c,
	const struct proposal *wave, struct err *e)
{
	for (size_t i = 0; i < wave->hosts.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0}, names = {0};

		for (const struct step *s = wave->steps; s && s < wave->steps + wave->step_count;
			s++)
			if (step_is(s, TYPE_COMPOSE) && str_eq(s->host, wave->hosts.v[i]))
				strs_split(&words, outcome_result(&c->row.outcome, s), ' ');
		for (size_t k = 0; k < words.n && names.n < REMOVED_MAX; k++)
			if (str_starts(words.v[k], UNDONE))
				strs_add_once(&names, words.v[k] + strlen(UNDONE));
		if (names.n && add_change(core, wave->hosts.v[i], c->row.p.id, &names, e))
			return -1;
	}
	return 0;
}

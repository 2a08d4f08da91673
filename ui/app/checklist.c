#include "config.h"

#include "ui/app/checklist.h"

#include <stdlib.h>

#include "base/mem.h"

struct tick {
	char *runbook, *step;
	struct strs scope;
};

static void remove_at(struct checklist *t, size_t i)
{
	free(t->v[i].runbook);
	free(t->v[i].step);
	strs_finish(&t->v[i].scope);
	t->v[i] = t->v[--t->n];
}

void checklist_finish(struct checklist *t)
{
	while (t->n)
		remove_at(t, 0);
	free(t->v);
	*t = (struct checklist){0};
}

static bool tick_applies(const struct tick *tick, const char *runbook, const struct strs *scope)
{
	return str_eq(tick->runbook, runbook) && strs_overlap(scope, &tick->scope);
}

bool checklist_has(
	const struct checklist *t, const char *runbook, const struct strs *scope, const char *step)
{
	for (size_t i = 0; i < t->n; i++)
		if (str_eq(t->v[i].step, step) && tick_applies(&t->v[i], runbook, scope))
			return true;
	return false;
}

void checklist_toggle(
	struct checklist *t, const char *runbook, const struct strs *scope, const char *step)
{
	size_t before = t->n;
	struct tick *tick;

	for (size_t i = t->n; i-- > 0;)
		if (str_eq(t->v[i].step, step) && tick_applies(&t->v[i], runbook, scope))
			remove_at(t, i);
	if (t->n < before)
		return;
	tick = ARR_ADD(t->v, t->n, t->cap);
	*tick = (struct tick){.runbook = xstrdup(runbook), .step = xstrdup(step)};
	strs_copy(&tick->scope, scope);
}

void checklist_spend(
	struct checklist *t, const char *runbook, const struct strs *scope, const char *proposal)
{
	for (size_t i = t->n; i-- > 0;) {
		if (!tick_applies(&t->v[i], runbook, scope))
			continue;
		strs_finish(&t->v[i].scope);
		if (proposal)
			strs_add(&t->v[i].scope, proposal);
		else
			remove_at(t, i);
	}
}

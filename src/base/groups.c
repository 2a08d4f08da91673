#include "config.h"

#include "base/groups.h"

#include "base/mem.h"

void groups_finish(struct groups *g)
{
	for (size_t i = 0; i < g->n; i++)
		strs_finish(&g->names[i]);
	free(g->names);
	strs_finish(&g->texts);
}

void groups_add(struct groups *g, const char *text, const char *name)
{
	size_t i = 0;

	while (i < g->n && !str_eq(g->texts.v[i], text))
		i++;
	if (i == g->n) {
		strs_add(&g->texts, text);
		*ARR_ADD(g->names, g->n, g->cap) = (struct strs){0};
	}
	strs_add_once(&g->names[i], name);
}

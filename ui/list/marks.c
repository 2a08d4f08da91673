#include "config.h"

#include "ui/list/marks.h"

#include <stdlib.h>
#include <string.h>

void marks_finish(struct marks *m)
{
	strs_finish(&m->fixed);
	strs_finish(&m->range);
	free(m->anchor);
	*m = (struct marks){0};
}

bool marks_any(const struct marks *m)
{
	return m->fixed.n || m->range.n;
}

static int compare(const void *key, const void *element)
{
	return strcmp(key, *(char *const *)element);
}

static char **find(const struct strs *keys, const char *key)
{
	return key && keys->n ? bsearch(key, keys->v, keys->n, sizeof *keys->v, compare) : NULL;
}

bool marks_has(const struct marks *m, const char *key)
{
	return find(&m->fixed, key) || find(&m->range, key);
}

void marks_toggle(struct marks *m, const char *key)
{
	struct strs *keys = &m->fixed;
	char **at = find(keys, key);

	if (at) {
		free(*at);
		*at = keys->v[--keys->n];
		keys->v[keys->n] = NULL;
	} else {
		strs_add(keys, key);
	}
	strs_sort(keys);
}

void marks_end_range(struct marks *m)
{
	struct strs all = {0};

	strs_copy(&all, &m->fixed);
	for (size_t i = 0; i < m->range.n; i++)
		if (!find(&m->fixed, m->range.v[i]))
			strs_add(&all, m->range.v[i]);
	strs_sort(&all);
	marks_finish(m);
	m->fixed = all;
}

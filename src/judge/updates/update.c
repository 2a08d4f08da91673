#include "config.h"

#include "judge/updates/update.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/codec/doc.h"
#include "base/mem.h"

#define LAST_DATE_S 253402214400.0 /* 9999-12-31 */

bool update_is_ready(const struct update *u)
{
	return !u->why_not;
}

bool update_is_major(const struct update *u)
{
	return str_eq(u->class, "major");
}

bool update_keeps_tag(const struct update *u)
{
	return str_eq(doc_get_str(u->given, "tag", ""), u->from);
}

bool update_migrates(const struct update *u)
{
	return update_is_major(u) && update_flag(doc_get(u->image, "answer"), "database") &&
	       !update_flag(u->given, "same_series");
}

bool update_loads_dump(const struct update *u)
{
	return update_migrates(u) && update_is_ready(u);
}

const char *update_migration_obstacle(const struct update *u)
{
	static const char by_hand[] = "a database needs a migration to another major version: dump "
				      "it, and load the dump into the new version";
	long to = strtol(doc_get_str(u->given, "tag", ""), NULL, 10);

	if (!update_flag(u->image, "loads") || to <= strtol(u->from, NULL, 10))
		return by_hand;
	if ((double)to > doc_real(doc_get(u->image, "loads")))
		return doc_get_str(u->image, "beyond", by_hand);
	return NULL;
}

const char *update_base_name(const char *repository)
{
	const char *slash = strrchr(repository, '/');

	return slash ? slash + 1 : repository;
}

struct doc *update_row(const struct update *u)
{
	struct doc *row = doc_new_map();

	doc_set(row, "what", doc_new_str(u->what));
	doc_set(row, "from", doc_new_str(u->from));
	doc_set(row, "to", doc_new_str(u->to));
	doc_set(row, "class", doc_new_str(u->class));
	doc_set(row, "notes", doc_new_str(u->notes));
	if (!str_eq(doc_get_str(u->given, "source", u->what), u->what))
		doc_set_str(row, "source", doc_get_str(u->given, "source", NULL));
	if (update_flag(u->given, "reboots"))
		doc_set_bool(row, "reboots", true);
	return row;
}

bool update_flag(const struct doc *map, const char *key)
{
	const struct doc *value = doc_get(map, key);

	return doc_type(value) == DOC_BOOL ? doc_bool(value) : doc_type(value) != DOC_NULL;
}

char *update_date(double at_s)
{
	time_t at = (time_t)(at_s < 0 ? 0 : at_s > LAST_DATE_S ? LAST_DATE_S : at_s);
	struct tm day = {0};

	gmtime_r(&at, &day);
	return xasprintf("%04d-%02d-%02d", day.tm_year + 1900, day.tm_mon + 1, day.tm_mday);
}

/* ---- lists ---- */

void updates_finish(struct updates *l)
{
	free(l->v);
	*l = (struct updates){0};
}

void updates_add(struct updates *l, const struct update *u)
{
	*ARR_ADD(l->v, l->n, l->cap) = *u;
}

struct updates updates_select(const struct updates *l, bool (*wanted)(const struct update *))
{
	struct updates selected = {0};

	for (size_t i = 0; i < l->n; i++)
		if (!wanted || wanted(&l->v[i]))
			updates_add(&selected, &l->v[i]);
	return selected;
}

struct keyed_update {
	char *key;
	size_t position;
	struct update update;
};

static int by_key(const void *left, const void *right)
{
	const struct keyed_update *a = left, *b = right;
	int order = strcmp(a->key, b->key);

	return order ? order : (a->position > b->position) - (a->position < b->position);
}

void updates_sort(struct updates *l, update_key_fn *key)
{
	CLEANUP_FREE struct keyed_update *keyed = xcalloc(l->n + 1, sizeof *keyed);

	for (size_t i = 0; i < l->n; i++)
		keyed[i] = (struct keyed_update){key(&l->v[i]), i, l->v[i]};
	arr_sort(keyed, l->n, sizeof *keyed, by_key);
	for (size_t i = 0; i < l->n; i++) {
		l->v[i] = keyed[i].update;
		free(keyed[i].key);
	}
}

bool updates_next_group(struct updates *group, const struct updates *sorted, update_key_fn *key)
{
	size_t start = group->v ? (size_t)(group->v - sorted->v) + group->n : 0;
	CLEANUP_FREE char *first = NULL;

	if (start == sorted->n)
		return false;
	first = key(&sorted->v[start]);
	*group = (struct updates){.v = &sorted->v[start], .n = 1};
	for (; start + group->n < sorted->n; group->n++) {
		CLEANUP_FREE char *next = key(&group->v[group->n]);

		if (!str_eq(first, next))
			break;
	}
	return true;
}

const char *updates_class(const struct updates *l)
{
	static const char *const classes[] = {"security", "major", "minor", "patch", NULL};

	for (size_t rank = 0; classes[rank]; rank++)
		for (size_t i = 0; i < l->n; i++)
			if (str_eq(l->v[i].class, classes[rank]))
				return classes[rank];
	return "digest";
}

/* ---- offers ---- */

struct doc *offer_to_doc(const struct offer *o)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "name", o->name);
	if (o->class)
		doc_set_str(d, "class", o->class);
	if (o->title) {
		doc_set_str(d, "title", o->title);
		doc_set_str(d, "reason", o->reason);
	}
	if (o->rows)
		doc_set(d, "updates", o->rows);
	if (o->why_not) {
		doc_set_str(d, "why_not", o->why_not);
		doc_free(o->steps);
	} else {
		doc_set(d, "steps", o->steps);
	}
	return d;
}

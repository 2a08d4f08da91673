#include "config.h"

#include "base/codec/doc.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"

/* Number of keys above which a map gets a hash index, against quadratic time on hostile input. */
#define INDEX_FROM 16

struct pair {
	char *key;
	struct doc *value;
	int line, col;
};

struct doc {
	enum doc_type type;
	int line, col;
	unsigned shares; /* reference count, not including the first owner */
	bool bool_value;
	bool is_json; /* true for a string from doc_new_json */
	int64_t int_value;
	double real_value;
	size_t len; /* length of the string, or number of elements in the list or map */
	size_t cap;
	struct doc **items;
	struct pair *pairs;
	uint32_t *index;  /* hash table of key positions + 1 (0 = free); NULL for small maps */
	size_t index_cap; /* slots in the hash index: a power of two, at least twice the keys */
	char str[];	  /* only a string has it */
};

static struct doc *new_type(enum doc_type type)
{
	struct doc *d = xcalloc(1, sizeof *d);

	d->type = type;
	return d;
}

struct doc *doc_new_null(void)
{
	return new_type(DOC_NULL);
}

struct doc *doc_new_bool(bool v)
{
	struct doc *d = new_type(DOC_BOOL);

	d->bool_value = v;
	return d;
}

struct doc *doc_new_int(int64_t v)
{
	struct doc *d = new_type(DOC_INT);

	d->int_value = v;
	return d;
}

struct doc *doc_new_real(double v)
{
	struct doc *d = new_type(DOC_REAL);

	d->real_value = v;
	return d;
}

struct doc *doc_new_str(const char *s)
{
	return s ? doc_new_strn(s, strlen(s)) : doc_new_null();
}

struct doc *doc_new_strn(const char *s, size_t n)
{
	struct doc *d = xmalloc(sizeof *d + n + 1);

	*d = (struct doc){.type = DOC_STRING, .len = n};
	if (n)
		memcpy(d->str, s, n);
	d->str[n] = '\0';
	return d;
}

struct doc *doc_new_json(const char *json)
{
	struct doc *d = doc_new_str(json);

	d->is_json = true;
	return d;
}

bool doc_is_json(const struct doc *d)
{
	return d && d->is_json;
}

struct doc *doc_new_base64(const void *bytes, size_t n)
{
	CLEANUP(buf_finish) struct buf text = {.max = SIZE_MAX};

	base64_encode(&text, bytes, n);
	return doc_new_strn(buf_str(&text), text.len);
}

struct doc *doc_new_list(void)
{
	return new_type(DOC_LIST);
}

struct doc *doc_new_map(void)
{
	return new_type(DOC_MAP);
}

void doc_free(struct doc *d)
{
	if (!d)
		return;
	if (d->shares) {
		d->shares--;
		return;
	}
	if (d->type == DOC_LIST) {
		for (size_t i = 0; i < d->len; i++)
			doc_free(d->items[i]);
	} else if (d->type == DOC_MAP) {
		for (size_t i = 0; i < d->len; i++) {
			free(d->pairs[i].key);
			doc_free(d->pairs[i].value);
		}
	}
	free(d->items);
	free(d->pairs);
	free(d->index);
	free(d);
}

static uint32_t hash_key(const char *s) /* FNV-1a hash */
{
	uint32_t h = 2166136261u;

	for (; *s; s++)
		h = (h ^ (unsigned char)*s) * 16777619u;
	return h;
}

static void index_put(struct doc *map, size_t i)
{
	size_t at = hash_key(map->pairs[i].key) & (map->index_cap - 1);

	while (map->index[at])
		at = (at + 1) & (map->index_cap - 1);
	map->index[at] = (uint32_t)i + 1;
}

static void index_added(struct doc *map)
{
	if (map->len < INDEX_FROM)
		return;
	if (2 * map->len <= map->index_cap) {
		index_put(map, map->len - 1);
		return;
	}
	free(map->index);
	map->index_cap = map->index_cap ? 2 * map->index_cap : (size_t)4 * INDEX_FROM;
	map->index = xcalloc(map->index_cap, sizeof *map->index);
	for (size_t i = 0; i < map->len; i++)
		index_put(map, i);
}

static struct pair *find_pair(const struct doc *map, const char *key)
{
	if (!map || map->type != DOC_MAP)
		return NULL;
	if (!map->index) {
		for (size_t i = 0; i < map->len; i++)
			if (*map->pairs[i].key == *key && !strcmp(map->pairs[i].key, key))
				return &map->pairs[i];
		return NULL;
	}
	for (size_t at = hash_key(key);; at++) {
		uint32_t i = map->index[at & (map->index_cap - 1)];

		if (!i)
			return NULL;
		if (!strcmp(map->pairs[i - 1].key, key))
			return &map->pairs[i - 1];
	}
}

void doc_set(struct doc *map, const char *key, struct doc *v)
{
	struct pair *p;

	assert(map && map->type == DOC_MAP && v);
	p = find_pair(map, key);
	if (p) {
		doc_free(p->value);
		p->value = v;
		return;
	}
	p = ARR_ADD(map->pairs, map->len, map->cap);
	*p = (struct pair){.key = xstrdup(key), .value = v};
	index_added(map);
}

void doc_push(struct doc *list, struct doc *v)
{
	assert(list->type == DOC_LIST && v);
	*ARR_ADD(list->items, list->len, list->cap) = v;
}

bool doc_push_once(struct doc *list, struct doc *v)
{
	for (size_t i = 0; v && i < doc_len(list); i++)
		if (doc_equal(doc_at(list, i), v)) {
			doc_free(v);
			return true;
		}
	if (v)
		doc_push(list, v);
	return v;
}

void doc_set_str(struct doc *map, const char *key, const char *s)
{
	doc_set(map, key, doc_new_str(s));
}

void doc_set_int(struct doc *map, const char *key, int64_t v)
{
	doc_set(map, key, doc_new_int(v));
}

void doc_set_bool(struct doc *map, const char *key, bool v)
{
	doc_set(map, key, doc_new_bool(v));
}

void doc_set_strs(struct doc *map, const char *key, const struct strs *s)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < s->n; i++)
		doc_push_str(list, s->v[i]);
	doc_set(map, key, list);
}

void doc_push_str(struct doc *list, const char *s)
{
	doc_push(list, doc_new_str(s));
}

struct doc *doc_copy(const struct doc *d)
{
	struct doc *c =
		doc_type(d) == DOC_STRING ? doc_new_strn(d->str, d->len) : new_type(doc_type(d));

	if (!d)
		return c;
	c->line = d->line;
	c->col = d->col;
	c->bool_value = d->bool_value;
	c->int_value = d->int_value;
	c->real_value = d->real_value;
	for (size_t i = 0; d->type == DOC_LIST && i < d->len; i++)
		doc_push(c, doc_copy(d->items[i]));
	for (size_t i = 0; d->type == DOC_MAP && i < d->len; i++) {
		doc_set(c, d->pairs[i].key, doc_copy(d->pairs[i].value));
		doc_set_key_position(c, i, d->pairs[i].line, d->pairs[i].col);
	}
	return c;
}

struct doc *doc_share(const struct doc *d)
{
	struct doc *own = (struct doc *)(uintptr_t)d;

	own->shares++;
	return own;
}

enum doc_type doc_type(const struct doc *d)
{
	return d ? d->type : DOC_NULL;
}

bool doc_bool(const struct doc *d)
{
	return doc_type(d) == DOC_BOOL && d->bool_value;
}

int64_t doc_int(const struct doc *d)
{
	if (doc_type(d) == DOC_INT)
		return d->int_value;
	/* Check the range: converting a double that does not fit int64_t is undefined. */
	if (doc_type(d) == DOC_REAL && d->real_value > -0x1p63 && d->real_value < 0x1p63)
		return (int64_t)d->real_value;
	return 0;
}

double doc_real(const struct doc *d)
{
	if (doc_type(d) == DOC_INT)
		return (double)d->int_value;
	return doc_type(d) == DOC_REAL ? d->real_value : 0;
}

const char *doc_str(const struct doc *d)
{
	return doc_type(d) == DOC_STRING ? d->str : NULL;
}

size_t doc_str_len(const struct doc *d)
{
	return doc_type(d) == DOC_STRING ? d->len : 0;
}

size_t doc_len(const struct doc *d)
{
	return doc_type(d) == DOC_LIST || doc_type(d) == DOC_MAP ? d->len : 0;
}

const struct doc *doc_at(const struct doc *list, size_t i)
{
	return doc_type(list) == DOC_LIST && i < list->len ? list->items[i] : NULL;
}

const char *doc_key(const struct doc *map, size_t i)
{
	return doc_type(map) == DOC_MAP && i < map->len ? map->pairs[i].key : NULL;
}

const struct doc *doc_value(const struct doc *map, size_t i)
{
	return doc_type(map) == DOC_MAP && i < map->len ? map->pairs[i].value : NULL;
}

const struct doc *doc_get(const struct doc *map, const char *key)
{
	const struct pair *p = find_pair(map, key);

	return p ? p->value : NULL;
}

const char *doc_get_str(const struct doc *map, const char *key, const char *otherwise)
{
	const char *s = doc_str(doc_get(map, key));

	return s ? s : otherwise;
}

int64_t doc_get_int(const struct doc *map, const char *key, int64_t otherwise)
{
	const struct doc *d = doc_get(map, key);

	return doc_type(d) == DOC_INT ? d->int_value : otherwise;
}

bool doc_as_bool(const struct doc *v, bool *out)
{
	static const char *const words[] = {"false", "true", "no", "yes", "off", "on"};

	if (doc_type(v) == DOC_BOOL)
		*out = doc_bool(v);
	for (size_t i = 0; doc_str(v) && i < sizeof words / sizeof *words; i++) {
		if (strcasecmp(doc_str(v), words[i]))
			continue;
		*out = i % 2;
		return true;
	}
	return doc_type(v) == DOC_BOOL;
}

bool doc_get_bool(const struct doc *map, const char *key, bool otherwise)
{
	bool value;

	return doc_as_bool(doc_get(map, key), &value) ? value : otherwise;
}

bool doc_strs(struct strs *out, const struct doc *list)
{
	if (doc_type(list) != DOC_LIST)
		return false;
	for (size_t i = 0; i < doc_len(list); i++) {
		if (!doc_str(doc_at(list, i)))
			return false;
		strs_add(out, doc_str(doc_at(list, i)));
	}
	return true;
}

bool doc_has_str(const struct doc *list, const char *s)
{
	for (size_t i = 0; i < doc_len(list); i++)
		if (str_eq(doc_str(doc_at(list, i)), s))
			return true;
	return false;
}

int doc_line(const struct doc *d)
{
	return d ? d->line : 0;
}

int doc_col(const struct doc *d)
{
	return d ? d->col : 0;
}

int doc_key_line(const struct doc *map, size_t i)
{
	return doc_key(map, i) ? map->pairs[i].line : 0;
}

int doc_key_col(const struct doc *map, size_t i)
{
	return doc_key(map, i) ? map->pairs[i].col : 0;
}

void doc_set_position(struct doc *d, int line, int col)
{
	d->line = line;
	d->col = col;
}

void doc_set_key_position(struct doc *map, size_t i, int line, int col)
{
	assert(map->type == DOC_MAP && i < map->len);
	map->pairs[i].line = line;
	map->pairs[i].col = col;
}

bool doc_equal(const struct doc *a, const struct doc *b)
{
	if (doc_type(a) != doc_type(b) || doc_len(a) != doc_len(b))
		return false;
	switch (doc_type(a)) {
	case DOC_NULL:
		return true;
	case DOC_BOOL:
		return doc_bool(a) == doc_bool(b);
	case DOC_INT:
		return doc_int(a) == doc_int(b);
	case DOC_REAL:
		return doc_real(a) >= doc_real(b) && doc_real(a) <= doc_real(b);
	case DOC_STRING:
		return doc_str_len(a) == doc_str_len(b) &&
		       !memcmp(doc_str(a), doc_str(b), doc_str_len(a));
	case DOC_LIST:
		for (size_t i = 0; i < a->len; i++)
			if (!doc_equal(a->items[i], b->items[i]))
				return false;
		return true;
	case DOC_MAP:
		for (size_t i = 0; i < a->len; i++) {
			const struct pair *other = find_pair(b, a->pairs[i].key);

			if (!other || !doc_equal(a->pairs[i].value, other->value))
				return false;
		}
		return true;
	}
	return false;
}

#include "config.h"

#include "base/fields.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"

static void finish_array(const struct field_info *f, void *member)
{
	struct field_array a;

	memcpy(&a, member, sizeof a);
	for (size_t i = 0; i < a.n; i++)
		fields_finish(f->of, a.v + i * f->of_size);
	free(a.v);
	memset(member, 0, sizeof a);
}

void fields_finish(const struct field_info *table, void *object)
{
	for (const struct field_info *f = table; object && f->key; f++) {
		void *member = (char *)object + f->offset, *pointer = NULL;

		if (f->type == FIELD_STR || f->type == FIELD_POINTER)
			memcpy(&pointer, member, sizeof pointer);
		if (f->type == FIELD_POINTER)
			fields_finish(f->of, pointer);
		else if (f->type == FIELD_STRS)
			strs_finish(member);
		else if (f->type == FIELD_STRMAP)
			strmap_finish(member);
		else if (f->type == FIELD_ARRAY)
			finish_array(f, member);
		free(pointer);
		memset(member, 0, f->size);
	}
}

struct doc *strmap_to_doc(const struct strmap *m)
{
	struct doc *d = doc_new_map();

	for (size_t i = 0; i < m->keys.n; i++)
		doc_set_str(d, m->keys.v[i], m->values.v[i]);
	return d;
}

void strmap_from_doc(struct strmap *m, const struct doc *d)
{
	for (size_t i = 0; doc_type(d) == DOC_MAP && i < doc_len(d); i++)
		if (doc_str(doc_value(d, i)))
			strmap_set(m, doc_key(d, i), doc_str(doc_value(d, i)));
}

union value {
	bool flag;
	int small;
	int64_t large;
	char *text;
	void *pointer;
	struct strs strs;
	struct strmap map;
	struct field_array array;
};

static size_t value_size(const struct field_info *f)
{
	return f->type == FIELD_ARRAY ? sizeof(struct field_array) : f->size;
}

static struct doc *member_to_doc(const struct field_info *f, const char *member)
{
	union value v = {};
	struct doc *list;

	if (f->type != FIELD_CHARS)
		memcpy(&v, member, value_size(f));
	switch (f->type) {
	case FIELD_BOOL:
		return doc_new_bool(v.flag);
	case FIELD_INT:
		return doc_new_int(f->size == sizeof v.small ? v.small : v.large);
	case FIELD_ENUM:
		return doc_new_str(f->names[v.small]);
	case FIELD_STR:
		return doc_new_str(v.text);
	case FIELD_CHARS:
		return doc_new_str(*member ? member : NULL);
	case FIELD_STRMAP:
		return strmap_to_doc(&v.map);
	case FIELD_POINTER:
		return v.pointer ? fields_to_doc(f->of, v.pointer) : doc_new_null();
	case FIELD_STRS:
	case FIELD_ARRAY:
		break;
	}
	list = doc_new_list();
	for (size_t i = 0; f->type == FIELD_STRS && i < v.strs.n; i++)
		doc_push_str(list, v.strs.v[i]);
	for (size_t i = 0; f->type == FIELD_ARRAY && i < v.array.n; i++)
		doc_push(list, fields_to_doc(f->of, v.array.v + i * f->of_size));
	return list;
}

struct doc *fields_to_doc(const struct field_info *table, const void *object)
{
	struct doc *map = doc_new_map();

	for (const struct field_info *f = table; f->key; f++) {
		CLEANUP(doc_freep)
		struct doc *d = member_to_doc(f, (const char *)object + f->offset);

		if (f->always || doc_bool(d) || doc_int(d) || doc_str(d) || doc_len(d))
			doc_set(map, f->key, TAKE(d));
	}
	return map;
}

static void member_from_doc(const struct field_info *f, char *member, const struct doc *d)
{
	union value v = {};

	switch (f->type) {
	case FIELD_BOOL:
		v.flag = doc_bool(d);
		break;
	case FIELD_INT:
		if (f->size == sizeof v.small)
			v.small = (int)doc_int(d);
		else
			v.large = doc_int(d);
		break;
	case FIELD_ENUM:
		for (int i = 0; f->names[i]; i++)
			if (str_eq(f->names[i], doc_str(d)))
				v.small = i;
		break;
	case FIELD_STR:
		v.text = xstrdup(doc_str(d));
		break;
	case FIELD_CHARS:
		snprintf(member, f->size, "%s", doc_str(d) ? doc_str(d) : "");
		return;
	case FIELD_STRS:
		doc_strs(&v.strs, d);
		break;
	case FIELD_STRMAP:
		strmap_from_doc(&v.map, d);
		break;
	case FIELD_POINTER:
		if (doc_type(d) == DOC_MAP)
			fields_from_doc(f->of, v.pointer = xcalloc(1, f->of_size), d);
		break;
	case FIELD_ARRAY:
		v.array.n = v.array.cap = doc_type(d) == DOC_LIST ? doc_len(d) : 0;
		v.array.v = xcalloc(v.array.n + 1, f->of_size);
		for (size_t i = 0; i < v.array.n; i++)
			fields_from_doc(f->of, v.array.v + i * f->of_size, doc_at(d, i));
		break;
	}
	memcpy(member, &v, value_size(f));
}

void fields_from_doc(const struct field_info *table, void *object, const struct doc *d)
{
	for (const struct field_info *f = table; f->key; f++)
		if (doc_get(d, f->key))
			member_from_doc(f, (char *)object + f->offset, doc_get(d, f->key));
}

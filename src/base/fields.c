#include "config.h"

#include "base/fields.h"

#include <stdlib.h>
#include <string.h>

#include "base/strs.h"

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

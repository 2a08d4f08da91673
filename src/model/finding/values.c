#include "config.h"

#include "model/finding/values.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/strs.h"

void values_add(struct buf *values, const char *name, double number, const char *text)
{
	if (isfinite(number))
		buf_addf(values, "%s\t%.15g\t%s\n", name, number, text ? text : "");
	else if (!str_empty(text))
		buf_addf(values, "%s\t\t%s\n", name, text);
}

bool values_get(const char *values, const char *name, struct value *out)
{
	size_t n = strlen(name);
	const char *at = values;

	*out = (struct value){.number = NAN};
	while (at && (*at != *name || strncmp(at, name, n) != 0 || at[n] != '\t')) {
		at = strchr(at, '\n');
		at = at ? at + 1 : NULL;
	}
	if (!at)
		return false;
	at += n + 1;
	n = strcspn(at, "\t\n");
	if (n)
		out->number = strtod(at, NULL);
	if (!isfinite(out->number))
		out->number = NAN;
	out->text = at + n + (at[n] == '\t');
	out->len = strcspn(out->text, "\n");
	return !value_is_empty(out);
}

bool value_is_empty(const struct value *v)
{
	return isnan(v->number) && !v->len;
}

struct value values_find(const char *values, const char *name)
{
	struct value v;

	values_get(values, name, &v);
	return v;
}

bool value_has_word(struct value v, const char *word)
{
	for (size_t at = 0, n; word && at < v.len; at += n + 1) {
		n = strcspn(v.text + at, " \n");
		if (n == strlen(word) && !memcmp(v.text + at, word, n))
			return true;
	}
	return false;
}

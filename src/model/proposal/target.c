#include "config.h"

#include "model/proposal/target.h"

#include <string.h>

#include "base/mem.h"
#include "base/strs.h"

void target_finish(struct target *t)
{
	free(t->host);
	free(t->object);
	free(t->state);
	free(t->revert);
	free(t->fill);
	free(t->text);
	free(t->changed);
	free(t->removed);
	strmap_finish(&t->old_hashes);
	strmap_finish(&t->new_texts);
	step_facts_finish(&t->facts);
	strs_finish(&t->needs);
	free(t->content);
	*t = (struct target){0};
}

static const char *state_of(const struct target *t)
{
	return t->state ? t->state : "";
}

char *target_value(const struct target *t, const char *key)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	size_t n = strlen(key);

	strs_split(&lines, state_of(t), '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], key) && strchr(" ", lines.v[i][n]))
			return xstrdup(lines.v[i] + n + (lines.v[i][n] == ' '));
	return NULL;
}

bool target_has(const struct target *t, const char *key)
{
	CLEANUP_FREE char *value = target_value(t, key);

	return value;
}

char *target_difference(const struct target *bound, const struct target *now)
{
	const char *a = state_of(bound), *b = state_of(now), *line;
	CLEANUP(strs_finish) struct strs was = {0}, is = {0};
	size_t i = 0;

	if (str_eq(a, b))
		return bound->text && !str_eq(bound->text, now->text) ? xstrdup("its text changed")
								      : NULL;
	if (str_eq(a, "absent") || str_eq(b, "absent"))
		return xstrdup(str_eq(a, "absent") ? "it exists now" : "it is missing now");
	strs_split(&was, a, '\n');
	strs_split(&is, b, '\n');
	while (i < was.n && i < is.n && str_eq(was.v[i], is.v[i]))
		i++;
	line = i < is.n ? is.v[i] : was.v[i];
	return xasprintf("its %.*s changed", (int)strcspn(line, " "), line);
}

#include "config.h"

#include "model/fleet/step_type.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/regex.h"

static void param_finish(struct step_param *p)
{
	free(p->name);
	free(p->pattern);
	free(p->help);
}

void step_type_finish(struct step_type *k)
{
	free(k->name);
	free(k->about);
	param_finish(&k->object);
	for (size_t i = 0; i < k->param_count; i++)
		param_finish(&k->params[i]);
	free(k->params);
	strs_finish(&k->verbs);
	strmap_finish(&k->does);
	free(k->default_verb);
	strs_finish(&k->destructive);
	strs_finish(&k->as_root);
	strs_finish(&k->timer);
	strs_finish(&k->verify);
	step_facts_finish(&k->facts);
	free(k->script);
	*k = (struct step_type){0};
}

/* True if the word is safe as a step's argument. Must agree with check_step in the runner. */
static bool is_word(const char *s)
{
	CLEANUP_FREE char *framed = xasprintf("/%s/", s);

	for (const char *c = s; *c; c++)
		if (*c <= ' ' || *c > '~' || *c == '\\')
			return false;
	return *s && *s != '-' && !strstr(framed, "/../") && !strstr(framed, "/./") &&
	       !strstr(framed + 1, "//");
}

#define WHOLE "^(%s)$"

int step_pattern_check(const char *pattern, struct err *e)
{
	CLEANUP_FREE char *whole = xasprintf(WHOLE, pattern);

	return regex_check(pattern, e) ? -1 : regex_check(whole, e);
}

bool step_param_accepts(const struct step_param *p, const char *value)
{
	CLEANUP_FREE char *whole = xasprintf(WHOLE, p->pattern);
	CLEANUP(regex_search_freep) struct regex_search *re = NULL;

	if (strlen(value) > REGEX_VALUE_MAX || !is_word(value) ||
		regex_search_new(&re, whole, REG_NOSUB, NULL))
		return false;
	return regex_search_in(re, value, NULL, 0);
}

void step_type_usage(struct buf *out, const struct step_type *k)
{
	CLEANUP_FREE char *verbs = strs_join(&k->verbs, "|");

	buf_addf(out, "{%s: %s", k->name, k->object.name);
	if (k->verbs.n > 1 || !k->default_verb)
		buf_addf(out, ", do%s: %s", k->default_verb ? "?" : "", verbs);
	buf_adds(out, str_eq(k->name, "file") ? ", host, content" : ", host");
	for (size_t i = 0; i < k->param_count; i++)
		buf_addf(out, ", %s?", k->params[i].name);
	buf_addc(out, '}');
}

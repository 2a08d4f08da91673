#include "config.h"

#include "config/check/argv.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/json.h"
#include "config/check/params.h"
#include "model/fleet/as_root.h"

#define EACH "each"
#define WORDS_MAX 32 /* maximum number of arguments that one list parameter expands to */

/* A placeholder, "{name}" or "{name|default}", in an argument of a check's command. */
struct param {
	const char *begin, *end; /* where "{name}" stands in the command's argument */
	char *name, *fallback;	 /* the parts of "{name|fallback}"; fallback may be NULL */
};

static void param_finish(struct param *p)
{
	free(p->name);
	free(p->fallback);
}

/* Find the next parameter at or after s. Other braces are text: JSON, a jq or Go template, a curl
 * variable such as "%{json}". */
static bool next_param(struct param *out, const char *word, const char *s)
{
	for (; (s = strchr(s, '{')); s++) {
		size_t n = strcspn(s + 1, "}|"), full = strcspn(s + 1, "}");
		char *name;

		if (!s[1 + full])
			return false;
		if (s > word && strchr("{%$", s[-1]))
			continue;
		name = xstrndup(s + 1, n);
		if (name_is_valid(name)) {
			*out = (struct param){.begin = s, .end = s + full + 2, .name = name};
			if (n < full)
				out->fallback = xstrndup(s + n + 2, full - n - 1);
			return true;
		}
		free(name);
	}
	return false;
}

/* True for "{A b}", which looks like a parameter but is not a valid one. */
static bool is_misspelt(const char *word, bool has_param)
{
	size_t n = strlen(word);

	return !has_param && n > 2 && word[0] == '{' && word[1] != '{' && word[n - 1] == '}' &&
	       !strpbrk(word, ":\",");
}

int check_argv_word(const struct load *l, const struct doc *at, const char *what, const char *word)
{
	CLEANUP(param_finish) struct param p = {0};

	if (!is_misspelt(word, next_param(&p, word, word)))
		return 0;
	return load_err(l, at, "\"%.64s\" in %s: a parameter is written {name}, with " NAME_WANT,
		word, what);
}

void check_argv_params(struct strs *names, struct strs *with_fallback, const char *word)
{
	struct param p;

	for (const char *s = word; next_param(&p, word, s); s = p.end) {
		strs_add(names, p.name);
		if (p.fallback)
			strs_add(with_fallback, p.name);
		param_finish(&p);
	}
}

/* ---- expanding argv for one host ---- */

/* The values available for expanding "{name}" in a check's command. */
struct scope {
	const struct host *h;
	const struct check_command *cmd;
	const struct doc *params;
	const struct doc *item; /* the list element that the command runs for, or NULL */
	const char *item_name;
};

static char *value_text(const struct doc *v)
{
	if (doc_type(v) == DOC_STRING)
		return xstrdup(doc_str(v));
	if (doc_type(v) == DOC_REAL)
		return xasprintf("%.15g", doc_real(v));
	if (doc_type(v) == DOC_INT)
		return xasprintf("%lld", (long long)doc_int(v));
	return NULL;
}

/* Return the value of a host's parameter as text, or NULL if it is not set. Caller frees. */
static char *param_value(const struct scope *s, const char *name)
{
	const struct doc *v = doc_get(s->params, name);

	if (s->item_name && str_eq(name, EACH))
		return xstrdup(s->item_name);
	if (s->item_name && str_starts(name, EACH "."))
		return value_text(doc_get(s->item, name + strlen(EACH ".")));
	if (s->h->scratch_dir && str_eq(name, "scratch_dir"))
		return xstrdup(s->h->scratch_dir);
	if (!v && str_eq(name, "name"))
		return xstrdup(s->h->name);
	if (!v && str_eq(name, "address") && !str_empty(s->h->address))
		return xstrdup(s->h->address);
	return value_text(v);
}

static int no_value(const struct scope *s, const char *name, struct err *e)
{
	const struct check_command *cmd = s->cmd;

	if (s->item_name && str_starts(name, EACH "."))
		return err_set(e, ERR_MISSING,
			"the entry \"%.64s\" of host %s's parameter \"%s\" has no \"%s\" that "
			"command %s needs: add it in fleet.yml",
			s->item_name, s->h->name, cmd->each, name + strlen(EACH "."), cmd->name);
	return err_set(e, ERR_MISSING,
		"host %s has no parameter \"%s\" that command %s needs: add it to its params in "
		"fleet.yml",
		s->h->name, name, cmd->name);
}

static int expand_word(struct buf *out, const char *word, const struct scope *scope, struct err *e)
{
	const char *s = word;
	struct param p;
	int rc = 0;

	while (!rc && next_param(&p, word, s)) {
		CLEANUP_FREE char *value = param_value(scope, p.name);
		const char *text = value ? value : p.fallback;

		buf_add(out, s, (size_t)(p.begin - s));
		if (!text)
			rc = no_value(scope, p.name, e);
		else if (scope->cmd->sudo && *text && !sudo_word_ok(text))
			rc = err_set(e, ERR_INPUT,
				"the parameter \"%s\" of host %s is passed to a root command: use "
				"no blanks, globs, quotes or other special characters",
				p.name, scope->h->name);
		else
			buf_adds(out, text);
		s = p.end;
		param_finish(&p);
	}
	buf_adds(out, s);
	return rc;
}

/* If the argument is just one placeholder, and its value is a list, return the list, whose
 * elements become separate arguments. Otherwise return NULL. */
static const struct doc *list_for(const char *word, const struct scope *scope)
{
	const struct doc *list = NULL;
	struct param p;

	if (!next_param(&p, word, word))
		return NULL;
	if (p.begin == word && !*p.end && str_starts(p.name, EACH "."))
		list = doc_get(scope->item, p.name + strlen(EACH "."));
	else if (p.begin == word && !*p.end)
		list = doc_get(scope->params, p.name);
	param_finish(&p);
	return doc_type(list) == DOC_LIST ? list : NULL;
}

static int expand_list(struct strs *out, const struct doc *list, const char *word,
	const struct scope *scope, struct err *e)
{
	const struct check_command *cmd = scope->cmd;

	for (size_t i = 0; i < doc_len(list); i++) {
		char *text = value_text(doc_at(list, i));

		if (!text || i == WORDS_MAX || (cmd->sudo && !sudo_word_ok(text))) {
			free(text);
			return err_set(e, ERR_INPUT,
				"the parameter %s of host %s must be a list of at most %d words%s, "
				"as command %s needs it",
				word, scope->h->name, WORDS_MAX,
				cmd->sudo ? " without special characters" : "", cmd->name);
		}
		strs_take(out, text);
	}
	return 0;
}

/* Expand one word of cmd->argv. A list parameter expands to several words. */
static int expand_argument(
	struct strs *out, const char *word, const struct scope *scope, struct err *e)
{
	const struct doc *list = list_for(word, scope);
	CLEANUP(buf_finish) struct buf text = {0};

	if (list)
		return expand_list(out, list, word, scope, e);
	if (expand_word(&text, word, scope, e))
		return -1;
	strs_add(out, buf_str(&text));
	return 0;
}

struct doc *check_host_params(const struct host *h)
{
	struct doc *params = json_parse(h->params);

	return params ? params : doc_new_map();
}

static struct doc *command_params(const struct check_command *cmd, const struct host *h)
{
	CLEANUP(doc_freep)
	struct doc *given = check_host_params(h), *declared = json_parse(cmd->params);

	return params_with_defaults(declared, given);
}

static bool has_braces(const struct strs *argv)
{
	for (size_t i = 0; i < argv->n; i++)
		if (strchr(argv->v[i], '{'))
			return true;
	return false;
}

int check_command_argv(struct strs *out, const struct check_command *cmd, const struct host *h,
	const char *item, struct err *e)
{
	CLEANUP(doc_freep)
	struct doc *params = item || has_braces(&cmd->argv) ? command_params(cmd, h) : NULL;
	struct scope scope = {.h = h, .cmd = cmd, .params = params, .item_name = item};

	if (item)
		scope.item = check_each_item(doc_get(params, cmd->each), item);
	for (size_t i = 0; i < cmd->argv.n; i++)
		if (expand_argument(out, cmd->argv.v[i], &scope, e))
			return -1;
	return 0;
}

/* ---- the items of `each` ---- */

static char *item_name(const struct doc *item)
{
	return value_text(doc_type(item) == DOC_MAP ? doc_get(item, "name") : item);
}

const struct doc *check_each_item(const struct doc *list, const char *name)
{
	for (size_t i = 0; i < doc_len(list); i++) {
		CLEANUP_FREE char *text = item_name(doc_at(list, i));
		bool found = str_eq(text, name);

		if (found)
			return doc_at(list, i);
	}
	return NULL;
}

static int add_items(struct strs *out, const struct check_command *cmd, const struct host *h,
	const struct doc *list, struct err *e)
{
	if (doc_type(list) != DOC_LIST || doc_len(list) > CHECK_EACH_MAX)
		return err_set(e, ERR_INPUT,
			"the parameter \"%s\" of host %s must be a list of at most %d items, "
			"because command %s runs once for each",
			cmd->each, h->name, CHECK_EACH_MAX, cmd->name);
	for (size_t i = 0; i < doc_len(list); i++) {
		char *name = item_name(doc_at(list, i));

		if (str_empty(name) || strlen(name) > CHECK_ITEM_MAX || strpbrk(name, "\n\r\t") ||
			strs_has(out, name)) {
			free(name);
			return err_set(e, ERR_INPUT,
				"the parameter \"%s\" of host %s must be a list of words, or of "
				"maps with a name, without duplicates",
				cmd->each, h->name);
		}
		strs_take(out, name);
	}
	return 0;
}

int check_command_items(
	struct strs *out, const struct check_command *cmd, const struct host *h, struct err *e)
{
	CLEANUP(doc_freep) struct doc *params = command_params(cmd, h);
	const struct doc *list = doc_get(params, cmd->each);

	return doc_type(list) == DOC_NULL ? 0 : add_items(out, cmd, h, list, e);
}

#include "config.h"

#include "config/check/params.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/regex.h"
#include "base/codec/json.h"
#include "model/fleet/step_type.h"

#define TYPE(k) (1u << (k))
#define WHAT_MAX 256

static const struct param_type {
	const char *name, *want;
	unsigned types;
} types[] = {
	{"text", "text", TYPE(DOC_STRING) | TYPE(DOC_INT)},
	{"number", "a number", TYPE(DOC_INT) | TYPE(DOC_REAL)},
	{"integer", "a whole number", TYPE(DOC_INT)},
	{"bool", "true or false", TYPE(DOC_BOOL)},
	{"list", "a list", TYPE(DOC_LIST)},
	{"map", "a map", TYPE(DOC_MAP)},
	{"any", "a value", ~TYPE(DOC_NULL)},
};
#define TYPE_COUNT (sizeof types / sizeof *types)

const char *const params_keys[] = {"type", "of", "keys", "choices", "pattern", "unit", "default",
	"required", "unless", "metric", "help", NULL};

/* Return a param's declared type (`key` is "type") or element type ("of"). The default is text. */
static const struct param_type *type_of(const struct doc *declaration, const char *key)
{
	for (size_t i = 0; i < TYPE_COUNT; i++)
		if (str_eq(types[i].name, doc_get_str(declaration, key, "")))
			return &types[i];
	return &types[0];
}

static bool is_word(const struct doc *d)
{
	return types[0].types & TYPE(doc_type(d));
}

bool params_is_builtin(const char *name)
{
	return str_eq(name, "name") || str_eq(name, "address") || str_eq(name, "scratch_dir");
}

/* ---- values ---- */

/* True if the param is set. An empty string, list or map counts as not set. */
static bool is_given(const struct doc *given, const char *name)
{
	const struct doc *d = doc_get(given, name);

	if (doc_type(d) == DOC_LIST || doc_type(d) == DOC_MAP)
		return doc_len(d);
	return d && !str_eq(doc_str(d), "");
}

void params_missing(struct strs *out, const struct doc *declared, const struct doc *given)
{
	for (size_t i = 0; i < doc_len(declared); i++) {
		const struct doc *d = doc_value(declared, i), *unless = doc_get(d, "unless");
		bool missing = doc_get_bool(d, "required", false) &&
			       !is_given(given, doc_key(declared, i));

		for (size_t k = 0; missing && k < doc_len(unless); k++)
			missing = !is_given(given, doc_str(doc_at(unless, k)));
		if (missing)
			strs_add(out, doc_key(declared, i));
	}
}

static int wrong_value(const struct load *l, const struct doc *declaration, const struct doc *value,
	const char *what, const char *want)
{
	const char *unit = doc_get_str(declaration, "unit", NULL);

	return load_err(l, value, "%s must be %s (%s%s%s)", what, want, unit ? unit : "",
		unit ? ": " : "", doc_get_str(declaration, "help", ""));
}

static bool may_be_negative(const struct doc *declaration)
{
	const char *unit = doc_get_str(declaration, "unit", NULL);

	return unit ? str_eq(unit, "celsius") : doc_real(doc_get(declaration, "default")) <= 0;
}

static int check_single(const struct load *l, const struct doc *declaration,
	const struct param_type *type, const struct doc *value, const char *what)
{
	const struct doc *choices = doc_get(declaration, "choices");
	CLEANUP(buf_finish) struct buf want = {0};
	bool flag;

	if (type == type_of(declaration, "type") && type->types == TYPE(DOC_BOOL) &&
		doc_as_bool(value, &flag))
		return 0;
	if (!(type->types & TYPE(doc_type(value))))
		return wrong_value(l, declaration, value, what, type->want);
	if (doc_real(value) < 0 && !may_be_negative(declaration))
		return wrong_value(l, declaration, value, what, "0 or more");
	if (doc_real(value) > 100 && str_eq(doc_get_str(declaration, "unit", ""), "percent"))
		return wrong_value(l, declaration, value, what, "100 or less");
	if (!choices)
		return 0;
	for (size_t i = 0; i < doc_len(choices); i++)
		if (doc_equal(doc_at(choices, i), value))
			return 0;
	buf_adds(&want, "one of ");
	json_write(&want, choices);
	wrong_value(l, declaration, value, what, buf_str(&want));
	return -1;
}

/* Validate a map in a param. A list entry needs a name; a plain word is short for {name: WORD}. */
static int check_entry(const struct load *l, const struct doc *keys, const struct doc *entry,
	bool in_list, const char *what)
{
	CLEANUP(strs_finish) struct strs known = {0}, missing = {0};

	for (size_t i = 0; i < doc_len(keys); i++)
		strs_add(&known, doc_key(keys, i));
	if (in_list)
		strs_add(&known, "name");
	if ((!in_list || !is_word(entry)) &&
		doc_only_keys(entry, l->name, what, (const char *const *)known.v, l->e))
		return -1;
	if (in_list && !is_word(doc_get(entry, "name")) && !is_word(entry))
		strs_add(&missing, "name");
	params_missing(&missing, keys, entry);
	if (missing.n) {
		CLEANUP_FREE char *names = strs_join(&missing, ", ");

		return load_err(l, entry, "%s %s %s", what,
			is_word(entry) ? "must be a map with name," : "needs", names);
	}
	for (size_t i = 0; i < doc_len(keys); i++) {
		const struct doc *value = doc_get(entry, doc_key(keys, i));
		char inner[WHAT_MAX];

		snprintf(inner, sizeof inner, "%.64s in %.180s", doc_key(keys, i), what);
		if (value && params_check_value(l, doc_value(keys, i), value, inner))
			return -1;
	}
	return 0;
}

int params_check_value(const struct load *l, const struct doc *declaration, const struct doc *value,
	const char *what)
{
	const struct param_type *type = type_of(declaration, "type"),
				*of = type_of(declaration, "of");
	const struct doc *keys = doc_get(declaration, "keys");
	bool list = type->types == TYPE(DOC_LIST);
	char inner[WHAT_MAX];

	if (list && !keys && is_word(value)) /* accept a single word as a list of one */
		return check_single(l, declaration, of, value, what);
	if ((!list && type->types != TYPE(DOC_MAP)) || type->types != TYPE(doc_type(value)))
		return check_single(l, declaration, type, value, what);
	snprintf(inner, sizeof inner, "an entry of %.200s", what);
	for (size_t i = 0; i < doc_len(value); i++) {
		const struct doc *entry = list ? doc_at(value, i) : doc_value(value, i);

		if (keys ? check_entry(l, keys, entry, list, inner)
			 : check_single(l, declaration, of, entry, inner))
			return -1;
	}
	return 0;
}

int params_check_pattern(const struct load *l, const struct doc *declaration,
	const struct doc *value, const char *what)
{
	const char *pattern = doc_get_str(declaration, "pattern", NULL);
	CLEANUP_FREE char *whole = pattern ? xasprintf("^(%s)$", pattern) : NULL;
	bool list = doc_type(value) == DOC_LIST;
	const struct doc *wrong = NULL;
	const char *want = NULL;
	struct regex_search *re;

	if (!pattern)
		return 0;
	if (regex_search_new(&re, whole, REG_NOSUB, l->e))
		return -1;
	for (size_t i = 0; !wrong && i < (list ? doc_len(value) : 1); i++) {
		const struct doc *word = list ? doc_at(value, i) : value;
		CLEANUP_FREE char *text = doc_str(word) ? xstrdup(doc_str(word)) : json_text(word);

		if (strlen(text) > REGEX_VALUE_MAX)
			want = "at most 4096 bytes long";
		else if (!regex_search_in(re, text, NULL, 0))
			want = "in the right form";
		wrong = want ? word : NULL;
	}
	regex_search_free(re);
	return wrong ? wrong_value(l, declaration, wrong, what, want) : 0;
}

int params_check_order(const struct load *l, const struct doc *declared, const struct doc *given,
	const char *name, const char *what)
{
	const char *word = strstr(name, "warn");
	const struct doc *warn = doc_get(given, name), *crit, *usual_warn, *usual_crit;
	char other[WHAT_MAX];
	bool rising;

	if (!word)
		return 0;
	snprintf(
		other, sizeof other, "%.*scrit%s", (int)(word - name), name, word + strlen("warn"));
	usual_warn = doc_get(doc_get(declared, name), "default");
	usual_crit = doc_get(doc_get(declared, other), "default");
	crit = doc_get(given, other) ? doc_get(given, other) : usual_crit;
	/* A critical threshold of 0 can mean "never critical". */
	if (!usual_warn || !usual_crit || doc_real(crit) <= 0)
		return 0;
	rising = doc_real(usual_crit) <= 0 || doc_real(usual_crit) >= doc_real(usual_warn);
	if (rising ? doc_real(warn) <= doc_real(crit) : doc_real(warn) >= doc_real(crit))
		return 0;
	return load_err(l, warn,
		"%s is %s %s (%g), so it would never warn: change one of the two thresholds", what,
		rising ? "above" : "below", other, doc_real(crit));
}

/* ---- declarations ---- */

static int read_fields(const struct load *l, const struct doc *d, const char *what)
{
	static const char *const units[] = {"percent", "seconds", "minutes", "hours", "days",
		"bytes", "count", "celsius", NULL};
	const struct load_text help = {
		.key = "help", .required = true, .max = 200, .want = "one line that explains it"};
	const char *names[TYPE_COUNT + 1] = {0};
	CLEANUP(strs_finish) struct strs unless = {0};
	const struct doc *list;
	CLEANUP_FREE char *text = NULL;
	bool required, failed;
	int choice;

	for (size_t i = 0; i < TYPE_COUNT; i++)
		names[i] = types[i].name;
	failed =
		doc_only_keys(d, l->name, what, params_keys, l->e) ||
		load_choice(l, d, what, "type", names, &choice) ||
		load_choice(l, d, what, "of", names, &choice) ||
		load_choice(l, d, what, "unit", units, &choice) ||
		load_list(l, d, what, "choices", &list) || load_list(l, d, what, "unless", &list) ||
		load_names(l, d, what, "unless", false, &unless) ||
		load_name(l, d, what, "metric", false, &text) ||
		load_bool(l, d, what, "required", &required) || load_text(l, d, what, &help, &text);
	return failed ? -1 : 0;
}

static int read_pattern(const struct load *l, const struct doc *d, const char *what)
{
	const struct load_text rule = {.key = "pattern", .max = 500};
	CLEANUP_FREE char *pattern = NULL;
	struct err why;

	if (load_text(l, d, what, &rule, &pattern))
		return -1;
	if (pattern && step_pattern_check(pattern, &why))
		return load_err(l, doc_get(d, "pattern"), "%s: %s", what, why.msg);
	for (size_t i = 0; i < doc_len(doc_get(d, "keys")); i++)
		if (doc_get(doc_value(doc_get(d, "keys"), i), "pattern"))
			return load_err(
				l, d, "%s: only a param can have a pattern, not its keys", what);
	return 0;
}

static int read_declaration(const struct load *l, const char *name, const struct doc *d)
{
	const struct doc *keys = doc_get(d, "keys"), *fallback = doc_get(d, "default");
	const char *type = doc_get_str(d, "type", NULL);
	char what[WHAT_MAX];

	snprintf(what, sizeof what, "param %.64s", name);
	if (read_fields(l, d, what) || params_read(l, keys) || read_pattern(l, d, what))
		return -1;
	if (!type)
		return load_err(l, d, "%s has no type: add one, like \"type: number\"", what);
	if ((keys || doc_get(d, "of")) && !str_eq(type, "list") && !str_eq(type, "map"))
		return load_err(l, d, "%s: only a list or map can have \"keys\" or \"of\"", what);
	if (fallback && doc_get_bool(d, "required", false))
		return load_err(l, fallback, "%s is required: remove its default", what);
	snprintf(what, sizeof what, "the default of %.64s", name);
	return fallback ? params_check_value(l, d, fallback, what) : 0;
}

int params_read(const struct load *l, const struct doc *declared)
{
	if (declared && (doc_type(declared) != DOC_MAP || !doc_len(declared)))
		return load_err(l, declared,
			"params are declared in a map, like \"port: {type: integer, help: ...}\"");
	for (size_t i = 0; i < doc_len(declared); i++)
		if (load_key(l, declared, i, "a param's name") ||
			read_declaration(l, doc_key(declared, i), doc_value(declared, i)))
			return -1;
	return 0;
}

static int undeclared(const struct doc *declared, const char *name, const char *source, size_t line,
	struct err *e)
{
	CLEANUP(strs_finish) struct strs known = {0};
	const char *near;

	for (size_t i = 0; i < doc_len(declared); i++)
		strs_add(&known, doc_key(declared, i));
	near = known.n ? doc_nearest(name, (const char *const *)known.v) : NULL;
	err_set(e, ERR_INPUT, "%s:%zu: unknown param \"%.64s\": %s%s%s", source, line, name,
		near ? "did you mean \"" : "declare it under `params`", near ? near : "",
		near ? "\"?" : "");
	return -1;
}

char *params_next_use(const char **at, const char *before)
{
	while ((*at = strstr(*at, before))) {
		CLEANUP_FREE char *name = NULL;

		*at += strlen(before);
		name = xstrndup(*at, strspn(*at, "abcdefghijklmnopqrstuvwxyz0123456789_"));
		*at += strlen(name);
		if (*name && !params_is_builtin(name) && !str_starts(name, "opsdeck_"))
			return TAKE(name);
	}
	return NULL;
}

int params_check_uses(const char *text, const char *source, const char *json, struct err *e)
{
	CLEANUP(doc_freep) struct doc *declared = json_parse(json);
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		const char *s = lines.v[i];
		char *comment = *s == '#' ? lines.v[i] : strstr(lines.v[i], " #");

		if (comment)
			*comment = '\0';
		while (s) {
			CLEANUP_FREE char *name = params_next_use(&s, "$params.");

			if (name && !doc_get(declared, name))
				return undeclared(declared, name, source, i + 1, e);
		}
	}
	return 0;
}

/* ---- defaults ---- */

static void add_defaults(struct doc *map, const struct doc *declared, struct strs *added);

static struct doc *entries_with_defaults(const struct doc *keys, const struct doc *entries)
{
	bool list = doc_type(entries) == DOC_LIST;
	struct doc *out = list ? doc_new_list() : doc_new_map();

	for (size_t i = 0; i < doc_len(entries); i++) {
		const struct doc *given = list ? doc_at(entries, i) : doc_value(entries, i);
		struct doc *entry = doc_type(given) == DOC_MAP ? doc_copy(given) : doc_new_map();

		if (is_word(given))
			doc_set(entry, "name", doc_copy(given));
		add_defaults(entry, keys, NULL);
		if (list)
			doc_push(out, entry);
		else
			doc_set(out, doc_key(entries, i), entry);
	}
	return out;
}

static void add_defaults(struct doc *map, const struct doc *declared, struct strs *added)
{
	for (size_t i = 0; i < doc_len(declared); i++) {
		const char *name = doc_key(declared, i);
		const struct doc *d = doc_value(declared, i), *keys = doc_get(d, "keys");
		bool flag;

		if (doc_get(d, "default") && doc_type(doc_get(map, name)) == DOC_NULL) {
			doc_set(map, name, doc_copy(doc_get(d, "default")));
			if (added)
				strs_add(added, name);
		}
		if (type_of(d, "type")->types == TYPE(DOC_BOOL) &&
			doc_as_bool(doc_get(map, name), &flag))
			doc_set_bool(map, name, flag);
		if (keys && doc_len(doc_get(map, name)))
			doc_set(map, name, entries_with_defaults(keys, doc_get(map, name)));
	}
}

struct doc *params_with_defaults(const struct doc *declared, const struct doc *given)
{
	struct doc *all = doc_type(given) == DOC_MAP ? doc_copy(given) : doc_new_map();
	CLEANUP(strs_finish) struct strs added = {0};

	add_defaults(all, declared, &added);
	if (added.n)
		doc_set_strs(all, "opsdeck_defaults", &added);
	return all;
}

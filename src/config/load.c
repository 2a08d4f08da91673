#include "config.h"

#include "config/load.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "model/fleet/check.h"

#define ARGV_MAX 128
#define WORD_MAX 4096
#define SCRIPT_MAX 16384

const struct doc *load_place(const struct doc *map, const char *key)
{
	const struct doc *v = doc_get(map, key);

	return v ? v : map;
}

const struct doc *load_item(const struct doc *map, const char *key, size_t i)
{
	const struct doc *item = doc_at(doc_get(map, key), i);

	return item ? item : load_place(map, key);
}

static int wrong_type(const struct load *l, const struct doc *v, const char *what, const char *key,
	const char *want)
{
	return load_err(
		l, v, "%s in %s must be %s, not %s", key, what, want, doc_type_name(doc_type(v)));
}

/* Return NULL, or why the text is invalid. */
static const char *text_fault(const struct doc *v, const struct load_text *t)
{
	const char *s = doc_str(v);
	size_t n = doc_str_len(v);

	if (n > t->max)
		return "is too long";
	for (size_t i = 0; i < n; i++) {
		unsigned char c = (unsigned char)s[i];

		if (c < 0x20 && !(t->lines && (c == '\n' || c == '\t')))
			return t->lines ? "holds a control character"
					: "holds a line break or control character";
		if (c == 0x7F)
			return "holds a control character";
	}
	return NULL;
}

static int one_text(const struct load *l, const struct doc *v, const char *what,
	const struct load_text *t, char **out)
{
	const char *want = t->want ? t->want : "text", *fault;
	char number[32];

	if (doc_type(v) == DOC_INT) { /* accept an unquoted YAML integer as a string */
		snprintf(number, sizeof number, "%" PRId64, doc_int(v));
		if (!t->ok || t->ok(number)) {
			str_set(out, number);
			return 0;
		}
	}
	if (doc_type(v) != DOC_STRING)
		return wrong_type(l, v, what, t->key, want);
	fault = text_fault(v, t);
	if (fault)
		return load_err(
			l, v, "%s in %s %s (at most %zu bytes)", t->key, what, fault, t->max);
	if (!doc_str_len(v) && t->required)
		return load_err(l, v, "%s in %s is empty: it must be %s", t->key, what, want);
	if (t->ok && !t->ok(doc_str(v)))
		return load_err(
			l, v, "%s in %s must be %s, not \"%.64s\"", t->key, what, want, doc_str(v));
	str_set(out, doc_str(v));
	return 0;
}

static int missing_text(
	const struct load *l, const struct doc *map, const char *what, const struct load_text *t)
{
	if (!t->required)
		return 0;
	return load_err(l, map, "%s has no %s: add \"%s:\" (%s)", what, t->key, t->key,
		t->want ? t->want : "text");
}

int load_text(const struct load *l, const struct doc *map, const char *what,
	const struct load_text *t, char **out)
{
	const struct doc *v = doc_get(map, t->key);

	if (!v)
		return missing_text(l, map, what, t);
	return one_text(l, v, what, t, out);
}

int load_texts(const struct load *l, const struct doc *map, const char *what,
	const struct load_text *t, bool unique, struct strs *out)
{
	const struct doc *v = doc_get(map, t->key);
	CLEANUP(doc_freep) struct doc *seen = doc_new_map();
	struct load_text each = *t;
	bool list = doc_type(v) == DOC_LIST;

	each.required = true; /* refuse empty elements */
	if (!v)
		return missing_text(l, map, what, t);
	if (!list && doc_type(v) != DOC_STRING)
		return wrong_type(l, v, what, t->key, "a list");
	if (list && !doc_len(v) && t->required)
		return load_err(l, v, "%s in %s is an empty list", t->key, what);
	for (size_t i = 0; unique && i < out->n; i++)
		doc_set_bool(seen, out->v[i], true);
	for (size_t i = 0; i < (list ? doc_len(v) : 1); i++) {
		const struct doc *item = list ? doc_at(v, i) : v;
		CLEANUP_FREE char *text = NULL;

		if (one_text(l, item, what, &each, &text))
			return -1;
		if (unique && doc_get(seen, text))
			return load_err(l, item, "\"%.64s\" appears twice in %s of %s: remove one",
				text, t->key, what);
		doc_set_bool(seen, text, true);
		strs_take(out, TAKE(text));
	}
	return 0;
}

int load_name(const struct load *l, const struct doc *map, const char *what, const char *key,
	bool required, char **out)
{
	return load_text(l, map, what,
		&(struct load_text){key, required, 64, .ok = name_is_valid, .want = NAME_WANT},
		out);
}

int load_names(const struct load *l, const struct doc *map, const char *what, const char *key,
	bool required, struct strs *out)
{
	return load_texts(l, map, what,
		&(struct load_text){key, required, 64, .ok = name_is_valid, .want = NAME_WANT},
		true, out);
}

int load_key(const struct load *l, const struct doc *map, size_t i, const char *what)
{
	const char *key = doc_key(map, i);

	if (name_is_valid(key))
		return 0;
	return doc_key_err(
		l->e, l->name, map, i, "\"%.64s\" cannot be %s: use " NAME_WANT, key, what);
}

int load_bool(
	const struct load *l, const struct doc *map, const char *what, const char *key, bool *out)
{
	const struct doc *v = doc_get(map, key);

	return !v || doc_as_bool(v, out) ? 0 : wrong_type(l, v, what, key, "true or false");
}

int load_int(const struct load *l, const struct doc *map, const char *what, const char *key,
	int64_t min, int64_t max, int64_t *out)
{
	const struct doc *v = doc_get(map, key);

	if (!v)
		return 0;
	if (doc_type(v) != DOC_INT || doc_int(v) < min || doc_int(v) > max)
		return load_err(l, v,
			"%s in %s must be a whole number from %" PRId64 " to %" PRId64 "%s", key,
			what, min, max,
			doc_str(v) ? ", without quotes, a unit or a leading zero" : "");
	*out = doc_int(v);
	return 0;
}

int load_duration(const struct load *l, const struct doc *map, const char *what, const char *key,
	int64_t min_s, int64_t max_s, int64_t *out)
{
	const struct doc *v = doc_get(map, key);
	int64_t ms = -1;

	if (!v)
		return 0;
	if (doc_type(v) == DOC_INT && doc_int(v) >= 0 && doc_int(v) <= max_s)
		ms = doc_int(v) * 1000;
	else if (doc_type(v) == DOC_STRING && !duration_parse(doc_str(v), &ms))
		ms = -1;
	if (ms < min_s * 1000 || ms > max_s * 1000)
		return load_err(l, v,
			"%s in %s must be a time from %" PRId64 "s to %" PRId64
			"s, written like 30s, 15m or 2h",
			key, what, min_s, max_s);
	*out = ms;
	return 0;
}

static bool bytes_parse(const char *s, long long max, long long *out)
{
	char number[24];
	size_t n = strlen(s);
	long long unit = 1;

	if (!n || n >= sizeof number)
		return false;
	if (s[n - 1] == 'K')
		unit = 1024;
	else if (s[n - 1] == 'M')
		unit = 1024 * 1024;
	snprintf(number, sizeof number, "%.*s", (int)(unit > 1 ? n - 1 : n), s);
	if (!str_int(number, 1, max / unit, out))
		return false;
	*out *= unit;
	return true;
}

int load_patience(
	const struct load *l, const struct doc *map, const char *what, struct patience *out)
{
	if (load_duration(l, map, what, "within", 0, PATIENCE_MAX_S, &out->within_ms))
		return -1;
	return load_duration(l, map, what, "stays", 0, PATIENCE_MAX_S, &out->stays_ms);
}

int load_bytes(const struct load *l, const struct doc *map, const char *what, const char *key,
	size_t max, size_t *out)
{
	const struct doc *v = doc_get(map, key);
	long long n = 0;

	if (!v)
		return 0;
	if (doc_type(v) == DOC_INT && doc_int(v) <= (int64_t)max)
		n = doc_int(v);
	else if (doc_type(v) == DOC_STRING && !bytes_parse(doc_str(v), (long long)max, &n))
		n = 0;
	if (n < 1)
		return load_err(l, v,
			"%s in %s must be a size from 1 to %zu bytes, written like 64K or 1M", key,
			what, max);
	*out = (size_t)n;
	return 0;
}

int load_argv(const struct load *l, const struct doc *map, const char *what, const char *key,
	struct strs *out)
{
	const struct doc *v = doc_get(map, key);

	if (doc_type(v) != DOC_LIST || !doc_len(v) || doc_len(v) > ARGV_MAX)
		return load_err(l, load_place(map, key),
			"%s in %s must be a list of 1 to %d words, like [/usr/bin/df, -PT]: never "
			"a shell line",
			key, what, ARGV_MAX);
	for (size_t i = 0; i < doc_len(v); i++) {
		/* The script in `sh -ec SCRIPT` may be long, and have several lines. */
		bool is_script = i == 2 && str_eq(out->v[1], "-ec");
		const struct load_text word = {
			.key = key, .max = is_script ? SCRIPT_MAX : WORD_MAX, .lines = is_script};
		char *text = NULL;

		if (one_text(l, doc_at(v, i), what, &word, &text))
			return -1;
		strs_take(out, text);
	}
	if (!path_is_clean_absolute(out->v[0]))
		return load_err(l, doc_at(v, 0),
			"the first word of %s in %s must be an absolute path, like /usr/bin/df, "
			"not \"%.64s\"",
			key, what, out->v[0]);
	return 0;
}

int load_list(const struct load *l, const struct doc *map, const char *what, const char *key,
	const struct doc **out)
{
	const struct doc *v = doc_get(map, key);

	*out = NULL;
	if (!v)
		return 0;
	if (doc_type(v) != DOC_LIST)
		return wrong_type(l, v, what, key, "a list");
	*out = v;
	return 0;
}

int load_choice(const struct load *l, const struct doc *map, const char *what, const char *key,
	const char *const *words, int *out)
{
	const struct doc *v = doc_get(map, key);
	const char *s = doc_str(v), *near;
	CLEANUP(buf_finish) struct buf all = {0};

	if (!v)
		return 0;
	for (int i = 0; s && words[i]; i++) {
		if (str_eq(words[i], s)) {
			*out = i;
			return 0;
		}
	}
	near = s ? doc_nearest(s, words) : NULL;
	for (int i = 0; words[i]; i++)
		buf_addf(&all, "%s%s", i ? ", " : "", words[i]);
	if (near)
		load_err(l, v, "%s in %s is \"%.64s\": did you mean \"%s\"? (one of %s)", key, what,
			s, near, buf_str(&all));
	else
		load_err(l, v, "%s in %s must be one of %s%s%.64s%s", key, what, buf_str(&all),
			s ? ", not \"" : "", s ? s : "", s ? "\"" : "");
	return -1;
}

bool load_is_login(const char *s)
{
	static const char chars[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_abcdefghijklmnopqrstuvwxyz.@-";
	size_t n = strlen(s);
	bool alias = *s != '_' && strspn(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == n;

	return n && n <= LOGIN_MAX && strspn(s, chars) == n && !strchr("0123456789.@-", *s) &&
	       !alias;
}

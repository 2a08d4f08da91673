#include "config.h"

#include "base/strs.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"

void strs_finish(struct strs *s)
{
	for (size_t i = 0; i < s->n; i++)
		free(s->v[i]);
	free(s->v);
	*s = (struct strs){0};
}

void strs_take(struct strs *s, char *text)
{
	/* Reserve room for the final NULL too. */
	s->v = arr_room(s->v, s->n + 1, &s->cap, sizeof *s->v);
	s->v[s->n++] = text;
	s->v[s->n] = NULL;
}

void strs_add(struct strs *s, const char *text)
{
	strs_take(s, xstrdup(text ? text : ""));
}

void strs_addn(struct strs *s, const char *text, size_t n)
{
	strs_take(s, xstrndup(text, n));
}

void strs_addf(struct strs *s, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	strs_take(s, xvasprintf(fmt, ap));
	va_end(ap);
}

void strs_copy(struct strs *to, const struct strs *from)
{
	size_t n = from->n; /* save the length, in case a list is appended to itself */

	for (size_t i = 0; i < n; i++)
		strs_add(to, from->v[i]);
}

void strs_add_once(struct strs *s, const char *text)
{
	if (!strs_has(s, text))
		strs_add(s, text);
}

void strs_merge(struct strs *to, const struct strs *from)
{
	for (size_t i = 0; i < from->n; i++)
		strs_add_once(to, from->v[i]);
}

bool strs_overlap(const struct strs *a, const struct strs *b)
{
	for (size_t i = 0; i < a->n; i++)
		if (strs_has(b, a->v[i]))
			return true;
	return false;
}

bool strs_equal(const struct strs *a, const struct strs *b)
{
	for (size_t i = 0; a->n == b->n && i < a->n; i++)
		if (!str_eq(a->v[i], b->v[i]))
			return false;
	return a->n == b->n;
}

bool strs_has(const struct strs *s, const char *text)
{
	for (size_t i = 0; i < s->n; i++)
		if (str_eq(s->v[i], text))
			return true;
	return false;
}

bool strs_match(const struct strs *patterns, const char *text, int flags)
{
	for (size_t i = 0; text && i < patterns->n; i++)
		if (fnmatch(patterns->v[i], text, flags) == 0)
			return true;
	return false;
}

void strs_add_env(struct strs *env, const char *name)
{
	if (getenv(name))
		strs_addf(env, "%s=%s", name, getenv(name));
}

static int by_bytes(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

void strs_sort(struct strs *s)
{
	arr_sort(s->v, s->n, sizeof *s->v, by_bytes);
}

bool strs_has_sorted(const struct strs *s, const char *text)
{
	return s->n && bsearch(&text, s->v, s->n, sizeof *s->v, by_bytes);
}

void strs_split(struct strs *s, const char *text, char sep)
{
	const char *end;

	if (str_empty(text))
		return;
	while ((end = strchr(text, sep)) && *end) {
		strs_addn(s, text, (size_t)(end - text));
		text = end + 1;
	}
	strs_add(s, text);
}

char *strs_join(const struct strs *s, const char *sep)
{
	struct buf b = {0};

	for (size_t i = 0; i < s->n; i++) {
		if (i)
			buf_adds(&b, sep);
		buf_adds(&b, s->v[i]);
	}
	return buf_take(&b);
}

char *strs_join_first(const struct strs *s, size_t max)
{
	struct buf b = {0};

	for (size_t i = 0; i < s->n && i < max; i++)
		buf_addf(&b, "%s%s", i ? ", " : "", s->v[i]);
	if (s->n > max)
		buf_addf(&b, " and %zu more", s->n - max);
	return buf_take(&b);
}

/* True if no byte is special to a POSIX shell anywhere in a word (XCU 2.2, 2.6). */
static bool is_plain(const char *text)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
				    "@%+_:,./-";

	return *text && text[strspn(text, plain)] == '\0';
}

void shell_quote(struct buf *out, const char *text)
{
	const char *quote;

	if (is_plain(text)) {
		buf_adds(out, text);
		return;
	}
	buf_addc(out, '\'');
	while ((quote = strchr(text, '\''))) {
		buf_add(out, text, (size_t)(quote - text));
		buf_adds(out, "'\\''");
		text = quote + 1;
	}
	buf_adds(out, text);
	buf_addc(out, '\'');
}

void shell_assign(struct buf *out, const char *name, const char *value)
{
	buf_addf(out, "%s=", name);
	shell_quote(out, value);
	buf_addc(out, '\n');
}

void shell_quote_argv(struct buf *out, const struct strs *argv)
{
	for (size_t i = 0; i < argv->n; i++) {
		if (i)
			buf_addc(out, ' ');
		shell_quote(out, argv->v[i]);
	}
}

bool str_eq(const char *a, const char *b)
{
	return a && b ? *a == *b && !strcmp(a, b) : a == b;
}

bool str_in(const char *s, const char *const *list)
{
	for (; *list; list++)
		if (str_eq(s, *list))
			return true;
	return false;
}

bool str_starts(const char *s, const char *prefix)
{
	return s && !strncmp(s, prefix, strlen(prefix));
}

bool str_ends(const char *s, const char *suffix)
{
	size_t n = s ? strlen(s) : 0;
	size_t m = strlen(suffix);

	return s && n >= m && !memcmp(s + n - m, suffix, m);
}

bool str_empty(const char *s)
{
	return !s || !*s;
}

bool str_blank(const char *s)
{
	return !s || !s[strspn(s, " \t\r\n")];
}

void str_set(char **s, const char *text)
{
	char *copy = xstrdup(text);

	free(*s);
	*s = copy;
}

bool str_int(const char *s, long long min, long long max, long long *out)
{
	const char *digits = s;
	long long value;
	char *end;

	if (str_empty(s))
		return false;
	if (*digits == '-')
		digits++;
	if (*digits < '0' || *digits > '9') /* strtoll would skip blanks and take "+" */
		return false;
	errno = 0;
	value = strtoll(s, &end, 10);
	if (errno || *end || value < min || value > max)
		return false;
	*out = value;
	return true;
}

void strmap_finish(struct strmap *m)
{
	strs_finish(&m->keys);
	strs_finish(&m->values);
}

static char **value_of(const struct strmap *m, const char *key)
{
	for (size_t i = 0; i < m->keys.n; i++)
		if (str_eq(m->keys.v[i], key))
			return &m->values.v[i];
	return NULL;
}

void strmap_set(struct strmap *m, const char *key, const char *value)
{
	char **old = value_of(m, key), *copy = xstrdup(value);

	if (old) {
		free(*old);
		*old = copy;
		return;
	}
	strs_add(&m->keys, key);
	strs_take(&m->values, copy);
}

void strmap_copy(struct strmap *m, const struct strmap *from)
{
	for (size_t i = 0; i < from->keys.n; i++)
		strmap_set(m, from->keys.v[i], from->values.v[i]);
}

const char *strmap_get(const struct strmap *m, const char *key)
{
	char **value = value_of(m, key);

	return value ? *value : NULL;
}

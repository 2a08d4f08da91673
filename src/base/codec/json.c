#include "config.h"

#include "base/codec/json.h"

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/doc.h"

#define DEPTH_MAX 64
#define READ_FLAGS (JSON_DECODE_ANY | JSON_ALLOW_NUL)

struct json_reader {
	bool ints_as_reals; /* true if integers were parsed as reals and must be converted back */
	bool too_deep;
};

static struct doc *from_jansson(struct json_reader *r, json_t *j, int depth)
{
	struct doc *d;
	const char *key;
	json_t *v;
	size_t i;
	double real;

	if (depth >= DEPTH_MAX && (json_is_object(j) || json_is_array(j))) {
		r->too_deep = true;
		return doc_new_null();
	}
	switch (json_typeof(j)) {
	case JSON_OBJECT:
		d = doc_new_map();
		json_object_foreach(j, key, v) doc_set(d, key, from_jansson(r, v, depth + 1));
		return d;
	case JSON_ARRAY:
		d = doc_new_list();
		json_array_foreach(j, i, v) doc_push(d, from_jansson(r, v, depth + 1));
		return d;
	case JSON_STRING:
		return doc_new_strn(json_string_value(j), json_string_length(j));
	case JSON_INTEGER:
		return doc_new_int(json_integer_value(j));
	case JSON_REAL:
		real = json_real_value(j);
		if (r->ints_as_reals && fabs(real) <= 0x1p53 && floor(real) >= real)
			return doc_new_int((int64_t)real);
		return doc_new_real(real);
	case JSON_TRUE:
	case JSON_FALSE:
		return doc_new_bool(json_is_true(j));
	case JSON_NULL:
		break;
	}
	return doc_new_null();
}

static int read_with(
	struct doc **out, const char *s, size_t n, size_t flags, const char *name, struct err *e)
{
	struct json_reader r = {0};
	json_error_t why;
	json_t *j = json_loadb(s ? s : "", n, flags, &why);

	*out = NULL;
	if (!j && json_error_code(&why) == json_error_numeric_overflow) {
		/* An integer overflows int64, so parse again with all numbers as reals. */
		r.ints_as_reals = true;
		j = json_loadb(s, n, flags | JSON_DECODE_INT_AS_REAL, &why);
	}
	if (!j)
		return err_set(e, ERR_INPUT, "%s:%d:%d: %s", name, why.line > 0 ? why.line : 1,
			why.column > 0 ? why.column : 1, why.text);
	*out = from_jansson(&r, j, 0);
	json_decref(j);
	if (!r.too_deep)
		return 0;
	doc_free(*out);
	*out = NULL;
	return err_set(
		e, ERR_INPUT, "%s: the JSON is nested deeper than %d levels", name, DEPTH_MAX);
}

int json_read(struct doc **out, const char *s, size_t n, const char *name, struct err *e)
{
	return read_with(out, s, n, READ_FLAGS | JSON_REJECT_DUPLICATES, name, e);
}

int json_read_foreign(struct doc **out, const char *s, size_t n, const char *name, struct err *e)
{
	return read_with(out, s, n, READ_FLAGS, name, e);
}

struct doc *json_parse(const char *text)
{
	struct doc *d;

	if (!text || json_read(&d, text, strlen(text), "", NULL))
		return NULL;
	return d;
}

static void write_escaped(struct buf *out, int32_t cp, const char *raw, size_t n)
{
	static const char *const shorts[] = {
		['\b'] = "\\b", ['\t'] = "\\t", ['\n'] = "\\n", ['\f'] = "\\f", ['\r'] = "\\r"};

	if (cp < 0)
		buf_adds(out, "\xEF\xBF\xBD");
	else if (cp == '"' || cp == '\\')
		buf_addf(out, "\\%c", (int)cp);
	else if (cp < 0x20 && (size_t)cp < sizeof shorts / sizeof *shorts && shorts[cp])
		buf_adds(out, shorts[cp]);
	else if (cp < 0x20 || cp == 0x7F)
		buf_addf(out, "\\u%04x", (unsigned)cp);
	else
		buf_add(out, raw, n);
}

void json_write_str(struct buf *out, const char *s, size_t n)
{
	buf_addc(out, '"');
	for (size_t i = 0; i < n;) {
		size_t plain = i, used;
		int32_t cp;

		while (plain < n && s[plain] >= 0x20 && s[plain] < 0x7F && s[plain] != '"' &&
			s[plain] != '\\')
			plain++;
		if (plain > i) {
			buf_add(out, s + i, plain - i);
			i = plain;
			continue;
		}
		used = safe_decode(s + i, n - i, &cp);
		write_escaped(out, cp, s + i, used);
		i += used;
	}
	buf_addc(out, '"');
}

static void write_real(struct buf *out, double v)
{
	char text[40];
	int digits = 15;

	if (!isfinite(v)) { /* JSON has no NaN or infinity */
		buf_adds(out, "null");
		return;
	}
	do
		snprintf(text, sizeof text, "%.*g", digits, v);
	while (digits++ < 17 && (strtod(text, NULL) < v || strtod(text, NULL) > v));
	buf_adds(out, text);
	if (!strpbrk(text, ".e"))
		buf_adds(out, ".0");
}

static int by_key(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

struct json_style {
	bool sorted;
	bool indent; /* otherwise the JSON is on one line */
};

static void write_value(struct buf *out, const struct doc *d, struct json_style style, int level);

static void break_line(struct buf *out, struct json_style style, int level)
{
	if (!style.indent)
		return;
	buf_addc(out, '\n');
	for (int i = 0; i < level; i++)
		buf_add(out, "  ", 2);
}

static void write_map(struct buf *out, const struct doc *d, struct json_style style, int level)
{
	size_t n = doc_len(d);
	const char **sorted = style.sorted ? xcalloc(n + 1, sizeof *sorted) : NULL;

	for (size_t i = 0; sorted && i < n; i++)
		sorted[i] = doc_key(d, i);
	if (sorted)
		qsort(sorted, n, sizeof *sorted, by_key);
	buf_addc(out, '{');
	for (size_t i = 0; i < n; i++) {
		const char *key = sorted ? sorted[i] : doc_key(d, i);

		if (i)
			buf_addc(out, ',');
		break_line(out, style, level + 1);
		json_write_str(out, key, strlen(key));
		buf_adds(out, style.indent ? ": " : ":");
		write_value(out, sorted ? doc_get(d, key) : doc_value(d, i), style, level + 1);
	}
	if (n)
		break_line(out, style, level);
	buf_addc(out, '}');
	free(sorted);
}

static void write_list(struct buf *out, const struct doc *d, struct json_style style, int level)
{
	buf_addc(out, '[');
	for (size_t i = 0; i < doc_len(d); i++) {
		if (i)
			buf_addc(out, ',');
		break_line(out, style, level + 1);
		write_value(out, doc_at(d, i), style, level + 1);
	}
	if (doc_len(d))
		break_line(out, style, level);
	buf_addc(out, ']');
}

static void write_value(struct buf *out, const struct doc *d, struct json_style style, int level)
{
	switch (doc_type(d)) {
	case DOC_NULL:
		buf_adds(out, "null");
		return;
	case DOC_BOOL:
		buf_adds(out, doc_bool(d) ? "true" : "false");
		return;
	case DOC_INT:
		buf_addf(out, "%lld", (long long)doc_int(d));
		return;
	case DOC_REAL:
		write_real(out, doc_real(d));
		return;
	case DOC_STRING:
		if (doc_is_json(d))
			buf_add(out, doc_str(d), doc_str_len(d));
		else
			json_write_str(out, doc_str(d), doc_str_len(d));
		return;
	case DOC_LIST:
		write_list(out, d, style, level);
		return;
	case DOC_MAP:
		write_map(out, d, style, level);
		return;
	}
}

void json_write(struct buf *out, const struct doc *d)
{
	write_value(out, d, (struct json_style){0}, 0);
}

char *json_text(const struct doc *d)
{
	struct buf text = {0};

	if (doc_type(d) == DOC_NULL)
		return NULL;
	json_write(&text, d);
	return buf_take(&text);
}

void json_write_canonical(struct buf *out, const struct doc *d)
{
	write_value(out, d, (struct json_style){.sorted = true}, 0);
}

void json_write_nested(struct buf *out, const struct doc *d, int level)
{
	write_value(out, d, (struct json_style){.indent = true}, level);
}

void json_write_pretty(struct buf *out, const struct doc *d)
{
	json_write_nested(out, d, 0);
	buf_addc(out, '\n');
}

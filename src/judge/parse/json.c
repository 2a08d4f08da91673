#include "config.h"

#include "judge/parse/readers.h"

#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "judge/parse/line.h"

#define SHOWN 200

/* Fail with the text that a tool printed instead of JSON. */
static int not_json_error(const char *s, size_t n, struct err *e)
{
	struct line line = {"", 0};

	while (line_next(&s, &n, &line) && !line.n)
		;
	line = line_trim(line.s, line.n);
	return err_set(
		e, ERR_INPUT, "no JSON: %.*s", (int)(line.n < SHOWN ? line.n : SHOWN), line.s);
}

/* Return the length of the object or list at the start of s, by counting brackets; 0 if the value
 * is cut off. */
static size_t value_len(const char *s, size_t n)
{
	size_t depth = 0;
	bool quoted = false;

	for (size_t i = 0; i < n; i++) {
		if (quoted) {
			if (s[i] == '\\')
				i++;
			else if (s[i] == '"')
				quoted = false;
		} else if (s[i] == '"') {
			quoted = true;
		} else if (s[i] == '{' || s[i] == '[') {
			depth++;
		} else if ((s[i] == '}' || s[i] == ']') && !--depth) {
			return i + 1;
		}
	}
	return 0;
}

/* True if the line starts a JSON value that continues on the next line. */
static bool opens_value(struct line line)
{
	return line.n && (line.s[line.n - 1] == '{' || line.s[line.n - 1] == '[');
}

/* Find a JSON value with other lines before and after it. A line that only looks like a list
 * ("[warning] ...") is skipped; a value without an end is an error. */
static int json_among_noise(
	struct doc **out, const char *s, size_t n, const char *name, struct err *e)
{
	const char *rest = s;
	size_t left = n;
	struct line line;

	for (;;) {
		const char *at = rest;
		size_t all = left, len;

		if (!line_next(&rest, &left, &line))
			return not_json_error(s, n, e);
		line = line_trim(line.s, line.n);
		if (!line_starts(line, "{") && !line_starts(line, "[")) {
			if (opens_value(line))
				return not_json_error(s, n, e);
			continue;
		}
		all -= (size_t)(line.s - at);
		len = value_len(line.s, all);
		if (!len)
			return err_set(
				e, ERR_INPUT, "the JSON was cut short in the command's output");
		if (!json_read(out, line.s, len, name, e))
			return 0;
		if (*line.s == '{')
			return -1;
	}
}

/* Parse JSON with messages inside it, as happens when stdout and stderr are merged. Drop lines
 * whose beginning cannot be JSON. */
static int json_around_noise(struct doc **out, const char *s, size_t n, const char *name)
{
	CLEANUP(buf_finish) struct buf kept = {0};
	struct line line;

	buf_init(&kept, n + 1);
	while (line_next(&s, &n, &line)) {
		line = line_trim(line.s, line.n);
		if (!line.n || (!strchr("{}[]\",:-0123456789tfn", *line.s) && !opens_value(line)))
			continue;
		buf_add(&kept, line.s, line.n);
		buf_add(&kept, "\n", 1);
	}
	return json_among_noise(out, buf_str(&kept), kept.len, name, NULL);
}

int parse_json(struct doc **out, const char *s, size_t n, const struct doc *options,
	const char *name, struct err *e)
{
	if (!doc_get_bool(options, "noise", false))
		return json_read(out, s, n, name, e);
	if (!json_read(out, s, n, name, NULL) || !json_among_noise(out, s, n, name, e))
		return 0;
	return json_around_noise(out, s, n, name);
}

/* True if the line must parse as JSON, rather than being skipped as a tool's stray message. */
static bool must_be_json(struct line line, bool noise)
{
	return !noise || line_starts(line, "{");
}

/* Parse a value that spans several lines, starting with `line`. On entry *s and *n are the text
 * after that line, on success the text after the value. */
static int json_over_lines(
	struct doc **out, struct line line, const char **s, size_t *n, const char *name)
{
	size_t len = value_len(line.s, (size_t)(*s + *n - line.s));

	if (len <= line.n || json_read_foreign(out, line.s, len, name, NULL))
		return -1;
	*n = (size_t)(*s + *n - (line.s + len));
	*s = line.s + len;
	return 0;
}

/* Add all values of a text that has one value per line, or values that span several lines. */
static int add_values(
	struct doc *list, const char *s, size_t n, bool noise, const char *name, struct err *e)
{
	struct line line;
	int number = 0;

	while (line_next(&s, &n, &line)) {
		struct doc *value = NULL;

		number++;
		line = line_trim(line.s, line.n);
		if (!line.n || (noise && !line_starts(line, "{") && !line_starts(line, "[")))
			continue;
		if (doc_len(list) == PARSE_ROWS_MAX)
			return err_set(e, ERR_LIMIT, "the command's output has more than %d lines",
				PARSE_ROWS_MAX);
		if (json_read_foreign(&value, line.s, line.n, name, NULL) &&
			must_be_json(line, noise) && json_over_lines(&value, line, &s, &n, name) &&
			json_read_foreign(&value, line.s, line.n, name, e))
			return err_prefix(e, "line %d", number);
		if (value)
			doc_push(list, value);
	}
	return 0;
}

int parse_json_lines(struct doc **out, const char *s, size_t n, const struct doc *options,
	const char *name, struct err *e)
{
	CLEANUP(doc_freep) struct doc *list = doc_new_list();
	bool noise = doc_get_bool(options, "noise", false);

	*out = NULL;
	if (add_values(list, s, n, noise, name, e))
		return -1;
	if (noise && !doc_len(list))
		return not_json_error(s, n, e);
	*out = TAKE(list);
	return 0;
}

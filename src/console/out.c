#include "config.h"

#include "console/out.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/err.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "base/safe.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "estate/proposal/review.h"

static void put(FILE *to, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf safe = {.max = (size_t)-1};

	safe_lines(&safe, s, n, SAFE_TEXT);
	fwrite(buf_str(&safe), 1, safe.len, to);
}

void out_text(const char *s, size_t n)
{
	put(stdout, s, n);
}

void out_printf(const char *fmt, ...)
{
	va_list ap;
	CLEANUP_FREE char *text = NULL;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	put(stdout, text, strlen(text));
}

__attribute__((format(printf, 2, 0))) static void put_err(
	const char *prefix, const char *fmt, va_list ap)
{
	CLEANUP_FREE char *text = xvasprintf(fmt, ap);

	fflush(stdout);
	fputs(prefix, stderr);
	put(stderr, text, strlen(text));
	fputc('\n', stderr);
}

void out_error(const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	put_err("opsdeck: ", fmt, ap);
	va_end(ap);
}

void out_note(const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	put_err("", fmt, ap);
	va_end(ap);
}

/* ---- JSON ---- */

static void put_escaped(struct buf *out, int32_t cp)
{
	if (cp >= 0x10000) {
		cp -= 0x10000;
		buf_addf(out, "\\u%04x\\u%04x", 0xd800u + ((unsigned)cp >> 10),
			0xdc00u + ((unsigned)cp & 0x3ff));
		return;
	}
	buf_addf(out, "\\u%04x", (unsigned)cp);
}

/* JSON has non-ASCII characters only in strings, so they can be escaped without parsing it. */
void out_json(const struct doc *d)
{
	CLEANUP(buf_finish) struct buf json = {0}, out = {0};
	size_t at = 0;

	json_write_pretty(&json, d);
	while (at < json.len) {
		int32_t cp;
		size_t n = safe_decode(json.data + at, json.len - at, &cp);

		if (cp >= 0x80 && !safe_width(cp))
			put_escaped(&out, cp);
		else if (cp == 0x7f)
			put_escaped(&out, cp);
		else
			buf_add(&out, json.data + at, n);
		at += n;
	}
	fwrite(buf_str(&out), 1, out.len, stdout);
}

/* ---- diffs and views ---- */

void out_data(const char *label, const char *fmt, ...)
{
	CLEANUP(buf_finish) struct buf text = {0}, lines = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vaddf(&text, fmt, ap);
	va_end(ap);
	provenance_bytes(&lines, buf_str(&text), text.len, label);
	out_text(buf_str(&lines), lines.len);
}

void out_diff_doc(const struct doc *doc)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct diff *d;
	struct err e;

	if (diff_from_doc(&d, doc, &e)) {
		out_data("#", "%s", e.msg);
		return;
	}
	for (size_t i = 0; i < d->line_count; i++)
		diff_line_marked(&text, &d->lines[i]);
	out_text(buf_str(&text), text.len);
	diff_free(d);
}

static const char *review_prefix(enum review_kind k)
{
	switch (k) {
	case REVIEW_TITLE:
		return "";
	case REVIEW_KEY:
		return "  ";
	case REVIEW_HEAD:
		return "\n=== "; /* no line of a diff begins like this */
	case REVIEW_SAME:
		return " ";
	case REVIEW_REMOVED:
		return "-";
	case REVIEW_ADDED:
		return "+";
	case REVIEW_NOTE:
		return "# ";
	case REVIEW_TEXT:
		return "  | ";
	case REVIEW_WARN:
		return "! ";
	case REVIEW_END:
	case REVIEW_KIND_COUNT:
		break;
	}
	return "";
}

int out_add_review(struct buf *out, const struct doc *answer, struct err *e)
{
	CLEANUP(review_finish) struct review v = {0};

	if (review_from_answer(&v, answer, e))
		return -1;
	out->max = (size_t)-1; /* every line must be shown */
	for (size_t i = 0; i < v.line_count; i++) {
		const struct review_line *l = &v.lines[i];
		const char *tab = l->kind == REVIEW_KEY ? strchr(l->text, '\t') : NULL;

		if (tab)
			buf_addf(out, "  %-10.*s %s\n", (int)(tab - l->text), l->text, tab + 1);
		else
			buf_addf(out, "%s%s\n", review_prefix(l->kind), l->text);
	}
	return 0;
}

/* ---- tables ---- */

void out_row(struct out_table *t, const char *const *cells)
{
	for (size_t i = 0; i < t->columns; i++) {
		struct buf safe = {0};
		const char *s = cells[i] ? cells[i] : "";

		safe_text(&safe, s, strlen(s), SAFE_TEXT);
		if (i && i == t->data_from && safe.len) {
			char *line = buf_take(&safe);

			provenance_data(&safe, line, NULL);
			safe.data[--safe.len] = '\0'; /* the newline */
			free(line);
		}
		*ARR_ADD(t->cells, t->count, t->cap) = buf_take(&safe);
	}
}

void out_table_end(struct out_table *t)
{
	CLEANUP_FREE size_t *width = xcalloc(t->columns + 1, sizeof *width);

	for (size_t i = 0; i < t->count; i++) {
		size_t cells = safe_cells(t->cells[i]);

		if (cells > width[i % t->columns])
			width[i % t->columns] = cells;
	}
	for (size_t i = 0; i < t->count; i++) {
		size_t column = i % t->columns;

		fputs(t->cells[i], stdout);
		if (column + 1 == t->columns)
			fputc('\n', stdout);
		else
			printf("%*s", (int)(width[column] - safe_cells(t->cells[i]) + 2), "");
		free(t->cells[i]);
	}
	free(t->cells);
	*t = (struct out_table){.columns = t->columns, .data_from = t->data_from};
}

const char *out_age(char *text, size_t size, int64_t at_ms)
{
	char age[AGE_MAX];

	if (!at_ms) {
		snprintf(text, size, "never");
		return text;
	}
	age_format(age, clock_wall(clock_system()) - at_ms);
	snprintf(text, size, "%s", age);
	return text;
}

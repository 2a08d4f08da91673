#include "config.h"

#include "ui/list/export.h"

#include <math.h>
#include <string.h>

#include "base/clock.h"
#include "base/safe.h"
#include "base/codec/json.h"
#include "ui/list/columns.h"

/* True if a spreadsheet would treat the text as a formula. */
static bool is_formula(const char *s)
{
	s += strspn(s, " \"");
	return *s && strchr("=+-@", *s);
}

/* Append a CSV cell (RFC 4180). Some spreadsheets split cells at semicolons, even in quotes. */
static void add_csv(struct buf *out, const char *cell)
{
	buf_addc(out, '"');
	for (const char *s = cell; *s; s++) {
		if ((s == cell || s[-1] == ';') && is_formula(s))
			buf_addc(out, '\'');
		if (*s == '"')
			buf_addc(out, '"');
		buf_addc(out, *s);
	}
	buf_addc(out, '"');
}

/*
 * Append a machine-readable value: a number, or the text if there is none. Times are RFC 3339.
 * Returns true for a number.
 */
static bool add_exact(
	struct buf *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	enum column_unit unit = c->declared->unit;
	char when[TIME_RFC3339];
	struct value v;

	list_value(&v, l, r, c);
	if (isnan(v.number)) {
		list_cell(out, l, r, c);
		return false;
	}
	if ((unit == UNIT_TIME || unit == UNIT_DEADLINE) && v.number > 0 && v.number < 1e11) {
		time_format(when, (int64_t)v.number * 1000);
		buf_adds(out, when);
		return false;
	}
	buf_addf(out, "%.15g", v.number);
	return true;
}

static void add_cell(struct buf *out, const struct list *l, const struct row *r,
	const struct list_column *c, enum export_format format)
{
	CLEANUP(buf_finish) struct buf text = {0}, safe = {0};
	bool is_number = false;

	if (c->declared && format != EXPORT_TEXT)
		is_number = add_exact(&text, l, r, c);
	else
		list_cell(&text, l, r, c);
	safe_text(&safe, buf_str(&text), text.len, SAFE_TEXT);
	if (format == EXPORT_TEXT || is_number)
		buf_adds(out, buf_str(&safe));
	else if (format == EXPORT_CSV)
		add_csv(out, buf_str(&safe));
	else if (c->declared && !safe.len)
		buf_adds(out, "null");
	else
		json_write_str(out, buf_str(&safe), safe.len);
}

/*
 * A number may come with a text, such as the mount point of the fullest disk. In CSV and JSON, that
 * text is a column of its own, NAME_text. Mark the columns that need such a text column.
 */
static void find_texts(bool *has_text, const struct list *l, const struct list_columns *all)
{
	struct value v;

	for (size_t k = 0; k < all->n; k++)
		for (size_t i = 0; all->v[k].declared && i < l->row_count && !has_text[k]; i++) {
			list_value(&v, l, &l->rows[i], &all->v[k]);
			has_text[k] = v.len && !isnan(v.number);
		}
}

static void add_text(struct buf *out, const struct list *l, const struct row *r,
	const struct list_column *c, enum export_format format)
{
	CLEANUP(buf_finish) struct buf safe = {0};
	struct value v;

	list_value(&v, l, r, c);
	if (v.len && !isnan(v.number))
		safe_text(&safe, v.text, v.len, SAFE_TEXT);
	if (format == EXPORT_CSV) {
		buf_addc(out, ',');
		add_csv(out, buf_str(&safe));
	} else if (safe.len) {
		buf_addf(out, ", \"%s_text\": ", c->name);
		json_write_str(out, buf_str(&safe), safe.len);
	}
}

static void add_row(struct buf *out, const struct list *l, size_t i, const struct list_columns *all,
	const bool *has_text, enum export_format format)
{
	struct row scratch = {0};
	const struct row *r = row_peek(&l->rows[i], &l->input, &scratch);
	CLEANUP(buf_finish) struct buf cell = {0};
	size_t start = out->len;

	for (size_t k = 0; k < all->n; k++) {
		buf_reset(&cell);
		add_cell(&cell, l, r, &all->v[k], format);
		if (format == EXPORT_JSON)
			buf_addf(out, "%s\"%s\": ", k ? ", " : "{", all->v[k].name);
		else if (format == EXPORT_CSV)
			buf_adds(out, k ? "," : "");
		else if (cell.len && out->len > start)
			buf_adds(out, "  ");
		buf_adds(out, buf_str(&cell));
		if (has_text[k])
			add_text(out, l, r, &all->v[k], format);
	}
	buf_adds(out, format == EXPORT_JSON ? "}" : format == EXPORT_CSV ? "\r\n" : "\n");
	row_finish(&scratch);
}

size_t export_list(struct buf *out, const struct list *l, enum export_format format, bool all)
{
	struct list_columns columns;
	bool wanted = false, has_text[LIST_COLUMNS_MAX] = {0};
	size_t n = 0;

	list_columns(&columns, l, false);
	if (format != EXPORT_TEXT)
		find_texts(has_text, l, &columns);
	for (size_t k = 0; format == EXPORT_CSV && k < columns.n; k++) {
		buf_addf(out, "\"%s\"", columns.v[k].name);
		if (has_text[k])
			buf_addf(out, ",\"%s_text\"", columns.v[k].name);
		buf_adds(out, k + 1 < columns.n ? "," : "\r\n");
	}
	for (size_t i = 0; i < l->row_count; i++) {
		if (row_takes_cursor(&l->rows[i]))
			wanted = marks_any(&l->marks) ? list_is_marked(l, i) : all || i == l->at;
		if (!wanted || (l->clock && !row_takes_cursor(&l->rows[i])))
			continue;
		if (format == EXPORT_JSON)
			buf_adds(out, n ? ",\n  " : "[\n  ");
		add_row(out, l, i, &columns, has_text, format);
		n++;
	}
	if (format == EXPORT_JSON)
		buf_adds(out, n ? "\n]\n" : "[]\n");
	return n;
}

size_t export_text(struct buf *out, const struct text *t, size_t first, size_t end)
{
	CLEANUP(buf_finish) struct buf line = {0};
	size_t n = 0;

	for (size_t i = first; i < end && i < t->line_count; n++) {
		buf_reset(&line);
		i = text_unwrap(t, i, &line);
		safe_text(out, buf_str(&line), line.len, SAFE_TEXT);
		buf_addc(out, '\n');
	}
	return n;
}

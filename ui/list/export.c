#include "config.h"

#include "ui/list/export.h"

#include <string.h>

#include "base/clock.h"
#include "base/safe.h"
#include "codec/json.h"

enum { STATE, NAME, TEXT, DETAIL, TIME, CELL_COUNT };

static const char *const heads[CELL_COUNT] = {"state", "name", "text", "detail", "time"};

/* True if a spreadsheet would run a cell that begins like this. */
static bool is_formula(const char *s)
{
	s += strspn(s, " \"");
	return *s && strchr("=+-@", *s);
}

/* RFC 4180. In some locales, spreadsheets begin a new cell at each semicolon, even in quotes. */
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

static void add_cells(struct buf *out, const char *const *cells, enum export_format format)
{
	CLEANUP(buf_finish) struct buf safe = {0};
	size_t start = out->len;

	for (size_t i = 0; i < CELL_COUNT; i++) {
		buf_reset(&safe);
		if (cells[i])
			safe_text(&safe, cells[i], strlen(cells[i]), SAFE_TEXT);
		if (format == EXPORT_JSON) {
			buf_addf(out, "%s\"%s\": ", i ? ", " : "{", heads[i]);
			json_write_str(out, buf_str(&safe), safe.len);
		} else if (format == EXPORT_CSV) {
			buf_adds(out, i ? "," : "");
			add_csv(out, buf_str(&safe));
		} else if (safe.len) {
			buf_addf(out, "%s%s", out->len > start ? "  " : "", safe.data);
		}
	}
	buf_adds(out, format == EXPORT_JSON ? "}" : format == EXPORT_CSV ? "\r\n" : "\n");
}

static void add_row(struct buf *out, const struct list *l, size_t i, enum export_format format)
{
	struct row scratch = {0};
	const struct row *r = row_peek(&l->rows[i], &l->input, &scratch);
	char when[TIME_RFC3339] = "";
	const char *cells[CELL_COUNT] = {[STATE] = r->sign ? finding_state_name(r->state) : NULL,
		[NAME] = r->name,
		[TEXT] = r->text,
		[DETAIL] = r->right,
		[TIME] = when};

	if (r->age_ms)
		time_format(when, r->age_ms);
	add_cells(out, cells, format);
	row_finish(&scratch);
}

size_t export_list(struct buf *out, const struct list *l, enum export_format format, bool all)
{
	bool wanted = false;
	size_t n = 0;

	if (format == EXPORT_CSV)
		add_cells(out, heads, format);
	for (size_t i = 0; i < l->row_count; i++) {
		if (row_takes_cursor(&l->rows[i]))
			wanted = marks_any(&l->marks) ? list_is_marked(l, i) : all || i == l->at;
		if (!wanted)
			continue;
		if (format == EXPORT_JSON)
			buf_adds(out, n ? ",\n  " : "[\n  ");
		add_row(out, l, i, format);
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

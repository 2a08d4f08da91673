#include "config.h"

#include "cli/console/out.h"

#include <langinfo.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "base/safe.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/review.h"
#include "config/proposal/set_row.h"

#define WRAP_INDENT 6

static void put_safe(FILE *to, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf safe = {.max = (size_t)-1};

	if (safe_plain_run(s, n) == n) {
		fwrite(s, 1, n, to);
		return;
	}
	safe_lines(&safe, s, n, SAFE_TEXT);
	fwrite(buf_str(&safe), 1, safe.len, to);
}

/* Return the terminal's width; 0 without a terminal, or if it is too narrow for wrapping. */
static size_t terminal_width(void)
{
	struct winsize size = {0};

	return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) || size.ws_col < 30 ? 0 : size.ws_col;
}

/* Return how many bytes of `s` fit into `cells` columns. With `prose`, break at a space. */
static size_t fitting_bytes(const char *s, size_t cells, bool prose)
{
	size_t n = strnlen(s, 4 * cells + 4), at = 0, blank = 0;

	for (size_t used = 0, step; at < n; at += step) {
		int32_t cp;

		step = safe_decode(s + at, n - at, &cp);
		used += cp > 0 && safe_width(cp) == 2 ? 2 : 1;
		if (used > cells)
			return prose && blank ? blank : at;
		blank = cp == ' ' ? at + 1 : blank;
	}
	return at;
}

/* Return the length of a line's first row. Words and `commands` stay whole, so they can be copied.
 */
static size_t first_row(const char *s, size_t cells)
{
	size_t fits = fitting_bytes(s, cells, false), end = 0, at = strspn(s, " ");

	for (bool quoted = false; s[at] && (at < fits || !end); at++) {
		quoted ^= s[at] == '`';
		if (s[at] == ' ' && !quoted)
			end = at + 1;
	}
	return s[fits] && end ? end : strlen(s);
}

/* Print text that begins in this column. On a terminal, break long lines between words. */
static void put_words(FILE *to, const char *text, size_t column)
{
	CLEANUP(buf_finish) struct buf safe = {.max = (size_t)-1};
	size_t width = isatty(fileno(to)) ? terminal_width() : 0;

	safe_lines(&safe, text, strlen(text), SAFE_TEXT);
	for (char *rest = safe.data, *line; (line = strsep(&rest, "\n")); column = 0) {
		for (size_t n; width && line[n = first_row(line, width - column % width)];
			line += n) {
			column = WRAP_INDENT;
			fprintf(to, "%.*s\n%*s", (int)n, line, WRAP_INDENT, "");
		}
		fprintf(to, "%s%s", line, rest ? "\n" : "");
	}
}

void out_text(const char *s, size_t n)
{
	put_safe(stdout, s, n);
}

void out_file(const char *text)
{
	for (size_t n; *text; text += n) {
		n = strcspn(text, "\t");
		put_safe(stdout, text, n);
		if (text[n])
			putchar(text[n++]);
	}
}

void out_printf(const char *fmt, ...)
{
	va_list ap;
	CLEANUP_FREE char *text = NULL;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	if (str_ends(text, "\n"))
		put_words(stdout, text, 0);
	else
		put_safe(stdout, text, strlen(text));
}

__attribute__((format(printf, 2, 0))) static void put_err(
	const char *prefix, const char *fmt, va_list ap)
{
	CLEANUP_FREE char *text = xvasprintf(fmt, ap);

	fflush(stdout);
	fputs(prefix, stderr);
	put_words(stderr, text, strlen(prefix));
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

void out_suggestions(size_t n, bool sites)
{
	if (n)
		out_printf("%zu suggestion%s: `opsdeck get suggestions%s`\n", n, n == 1 ? "" : "s",
			sites ? " --sites" : "");
}

/* Terminal colour codes: the SGR parameters of ECMA-48, 8.3.117. */
enum colour { PLAIN = 0, BOLD = 1, RED = 31, GREEN, YELLOW, BLUE, MAGENTA, CYAN };

static const enum colour state_colour[FINDING_STATE_COUNT] = {
	[FINDING_OK] = GREEN,
	[FINDING_DRIFT] = CYAN,
	[FINDING_WARN] = YELLOW,
	[FINDING_CRIT] = RED,
	[FINDING_UNKNOWN] = MAGENTA,
	[FINDING_UNREACHABLE] = RED,
	[FINDING_SUGGESTION] = BLUE,
};

bool out_is_styled(void)
{
	const char *term = getenv("TERM");

	return str_empty(getenv("NO_COLOR")) && !str_empty(term) && !str_eq(term, "dumb") &&
	       isatty(STDOUT_FILENO);
}

static void put_coloured(enum colour colour, const char *s, size_t n)
{
	bool coloured = colour != PLAIN && out_is_styled();

	if (coloured)
		printf("\033[%dm", (int)colour);
	put_safe(stdout, s, n);
	if (coloured)
		fputs("\033[m", stdout);
}

static void put_sign(enum finding_state state)
{
	const char *sign = finding_state_sign(state, !str_eq(nl_langinfo(CODESET), "UTF-8"));

	put_coloured(state_colour[state], sign, strlen(sign));
	putchar(' ');
}

void out_state(enum finding_state state)
{
	const char *name = finding_state_name(state);

	if (out_is_styled())
		put_sign(state);
	put_coloured(state_colour[state], name, strlen(name));
}

size_t out_lines(const char *s, size_t n, const char *colours)
{
	size_t count = 0;

	for (const char *end = s + n; s < end; count++) {
		const char *newline = memchr(s, '\n', (size_t)(end - s));

		put_coloured(colours ? (enum colour)colours[count] : PLAIN, s,
			(size_t)((newline ? newline : end) - s));
		if (newline)
			putchar('\n');
		s = newline ? newline + 1 : end;
	}
	return count;
}

void out_last(const char *text)
{
	CLEANUP(buf_finish) struct buf line = {0};

	if (!out_is_styled()) {
		out_data(NULL, "%s", text);
		return;
	}
	safe_text(&line, text, strlen(text), SAFE_TEXT);
	printf(" %s\n", buf_str(&line));
}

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

/* Print a diff line with a prefix for its type, so that a host's text cannot fake another type. */
static void put_diff_line(const struct diff_line *l)
{
	static const struct {
		const char *prefix;
		enum colour colour;
	} styles[DIFF_TYPE_COUNT] = {
		[DIFF_FILE] = {"file ", BOLD},
		[DIFF_SAME] = {"  ", PLAIN},
		[DIFF_REMOVED] = {"- ", RED},
		[DIFF_ADDED] = {"+ ", GREEN},
		[DIFF_NOTE] = {"# ", CYAN},
	};
	CLEANUP(buf_finish) struct buf line = {0};

	buf_adds(&line, styles[l->type].prefix);
	for (const char *s = l->text; *s; s++)
		if (*s == '\n')
			safe_text(&line, s, 1, SAFE_TEXT);
		else
			buf_addc(&line, *s);
	put_coloured(styles[l->type].colour, buf_str(&line), line.len);
	putchar('\n');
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
	diff_make_absolute(d);
	for (size_t i = 0; i < d->line_count; i++)
		if (out_is_styled())
			put_diff_line(&d->lines[i]);
		else
			diff_line_marked(&text, &d->lines[i]);
	out_text(buf_str(&text), text.len);
	diff_free(d);
}

static const char *review_prefix(enum review_type k)
{
	switch (k) {
	case REVIEW_TITLE:
		return "";
	case REVIEW_KEY:
	case REVIEW_DETAIL:
		return "  ";
	case REVIEW_HEAD:
		return "=== "; /* a prefix that no diff line can imitate */
	case REVIEW_SAME:
		return " ";
	case REVIEW_REMOVED:
		return "-";
	case REVIEW_ADDED:
		return "+";
	case REVIEW_NOTE:
		return "# ";
	case REVIEW_FOLD:
		return "@ ";
	case REVIEW_TEXT:
		return "  | ";
	case REVIEW_WARN:
		return "! ";
	case REVIEW_END:
	case REVIEW_TYPE_COUNT:
		break;
	}
	return "";
}

#define VALUE_COLUMN 12

/* Wrap the text, and begin each further row with `more`. If the terminal did the wrapping, padded
 * text could fake a line of opsdeck's own output. */
static void add_wrapped(struct buf *text, const char *first, const char *more, const char *s,
	size_t width, bool prose)
{
	do {
		size_t used = safe_cells(first);
		size_t n = width ? fitting_bytes(s, width > used + 2 ? width - used : 2, prose)
				 : strlen(s);

		buf_addf(text, "%s%.*s\n", first, (int)n, s);
		s += n;
		first = more;
	} while (*s);
}

static bool is_ascii(void)
{
	return !out_is_styled() || !str_eq(nl_langinfo(CODESET), "UTF-8");
}

static void format_line(struct buf *text, const struct review *v, size_t i, size_t width)
{
	const struct review_line *l = &v->lines[i];
	const char *value = review_value(l), *prefix = review_prefix(l->type);
	int name = value ? (int)(value - 1 - l->text) : 0;
	CLEANUP_FREE char *first = NULL, *more = NULL;

	if (l->type == REVIEW_HEAD || (i && l->type == REVIEW_DETAIL && l[-1].type != l->type))
		buf_addc(text, '\n');
	if (!value) {
		more = l->type == REVIEW_TITLE || l->type == REVIEW_TEXT
			       ? xstrdup(review_prefix(REVIEW_TEXT))
			       : xasprintf("%c > ", *prefix ? *prefix : ' ');
		add_wrapped(text, prefix, more, l->text, width, !review_is_content(l));
		return;
	}
	if (width && i && !strncmp(l[-1].text, l->text, (size_t)name + 1))
		name = 0;
	first = xasprintf("  %-9.*s %s%s", name, l->text,
		l->state ? finding_state_sign(l->state, is_ascii()) : "", l->state ? " " : "");
	more = xasprintf("%*s", VALUE_COLUMN + 2, "");
	add_wrapped(text, first, more, value, width, true);
}

/* Put a quotation of one short line beside its author's name. Return false if it does not fit. */
static bool join_quotation(
	struct buf *text, size_t row, const struct review *v, size_t i, size_t width)
{
	const struct review_line *l = &v->lines[i];

	if (i + 2 >= v->line_count || l->type != REVIEW_KEY || l[1].type != REVIEW_TEXT ||
		l[2].type == REVIEW_TEXT ||
		text->len - row + strlen(l[1].text) + strlen("| ") >= width)
		return false;
	text->data[text->len - 1] = ' ';
	buf_addf(text, "| %s\n", l[1].text);
	return true;
}

void out_format_review(
	struct buf *text, struct buf *colours, const struct review *whole, bool unfolded)
{
	static const char colour[REVIEW_TYPE_COUNT] = {[REVIEW_TITLE] = BOLD,
		[REVIEW_HEAD] = BOLD,
		[REVIEW_REMOVED] = RED,
		[REVIEW_ADDED] = GREEN,
		[REVIEW_NOTE] = CYAN,
		[REVIEW_FOLD] = CYAN,
		[REVIEW_WARN] = BOLD};
	CLEANUP(review_finish) struct review v = {0};
	size_t width = terminal_width();

	review_fold(&v, whole, unfolded ? -1 : FOLD_CONTEXT);
	text->max = colours->max = (size_t)-1; /* never truncate a review */
	for (size_t i = 0; i < v.line_count; i++) {
		const struct review_line *l = &v.lines[i];
		char style = l->state ? (char)state_colour[l->state] : colour[l->type];
		size_t at = text->len;

		if (style == YELLOW) /* whole lines in yellow cannot be read on a light terminal */
			style = BOLD;
		format_line(text, &v, i, width);
		i += join_quotation(text, at, &v, i, width);
		for (; at < text->len; at++)
			if (text->data[at] == '\n')
				buf_addc(colours, style);
	}
}

void out_format_rows(struct buf *text, struct buf *colours, const struct set_rows *rows)
{
	static const char below[] = "        ";
	size_t width = terminal_width(), box = strlen("  [x] ");
	struct set_layout layout = set_rows_layout(rows, width > box ? width - box : 0, is_ascii());

	for (const struct set_row *r = rows->v; r && r < rows->v + rows->n; r++) {
		CLEANUP(strs_finish) struct strs cells = {0};
		CLEANUP_FREE char *row = NULL;
		size_t at = text->len;

		set_row_cells(&cells, r, &layout);
		row = strs_join(&(struct strs){.v = cells.v, .n = SET_CELL_COUNT}, "");
		add_wrapped(text, r->left_out ? "  [ ] " : "  [x] ", below, row, width, true);
		for (size_t i = SET_CELL_COUNT; i < cells.n; i++)
			add_wrapped(text, below, below, cells.v[i], width, true);
		for (; at < text->len; at++)
			if (text->data[at] == '\n')
				buf_addc(colours,
					r->type == SET_ROW_SECURITY && !r->left_out ? BOLD : 0);
	}
}

int out_add_review(struct buf *text, const struct doc *answer, struct err *e)
{
	CLEANUP(review_finish) struct review v = {0};
	CLEANUP(buf_finish) struct buf colours = {0};

	if (review_from_answer(&v, answer, e))
		return -1;
	out_format_review(text, &colours, &v, false);
	return 0;
}

void out_review(const struct review *v, bool unfolded)
{
	CLEANUP(buf_finish) struct buf text = {0}, colours = {0};

	out_format_review(&text, &colours, v, unfolded);
	out_lines(buf_str(&text), text.len, buf_str(&colours));
}

static void add_cell(struct out_table *t, size_t column, const char *s)
{
	size_t start = t->text.len, cells;

	safe_text(&t->text, s, strlen(s), SAFE_TEXT);
	if (!t->is_styled && column && column == t->data_from && *s) {
		CLEANUP_FREE char *line = xstrdup(t->text.data + start);

		t->text.len = start;
		provenance_data(&t->text, line, NULL);
		t->text.len--; /* drop the trailing newline */
	}
	buf_addc(&t->text, '\0');
	cells = safe_cells(t->text.data + start);
	if (cells > t->widths[column])
		t->widths[column] = cells;
}

static void add_row(struct out_table *t, enum finding_state state, const char *const *cells)
{
	*ARR_ADD(t->states, t->rows, t->states_cap) = state;
	for (size_t i = 0; i < t->columns; i++)
		add_cell(t, i, cells[i] ? cells[i] : "");
}

void out_state_row(struct out_table *t, enum finding_state state, const char *const *cells)
{
	if (!t->rows) {
		t->is_styled = out_is_styled();
		t->text.max = SIZE_MAX;
		t->widths = xcalloc(t->columns, sizeof *t->widths);
	}
	if (!t->rows && t->heads && t->is_styled)
		add_row(t, FINDING_STATE_COUNT, t->heads);
	add_row(t, state, cells);
}

void out_row(struct out_table *t, const char *const *cells)
{
	out_state_row(t, FINDING_STATE_COUNT, cells);
}

/* Print the row that begins with this cell, and return the first cell of the next row. */
static const char *put_row(const struct out_table *t, size_t row, const char *cell)
{
	enum finding_state state = t->states[row];
	bool styled = t->is_styled;
	bool has_state = state != FINDING_STATE_COUNT, is_head = styled && t->heads && !row;
	size_t column = has_state || t->state_column ? 2 : 0;

	if (styled && has_state)
		put_sign(state);
	else if (styled && t->state_column)
		fputs("  ", stdout);
	for (size_t i = 0; i < t->columns; i++, cell += strlen(cell) + 1) {
		enum colour colour = is_head ? BOLD : PLAIN;

		if (styled && has_state && i == t->state_column)
			colour = state_colour[state];
		if (styled && colour == PLAIN && i + 1 == t->columns)
			put_words(stdout, cell, column);
		else
			put_coloured(colour, cell, strlen(cell));
		column += t->widths[i] + 2;
		for (size_t at = safe_cells(cell); i + 1 < t->columns && at < t->widths[i] + 2;
			at++)
			putchar_unlocked(' ');
	}
	putchar('\n');
	return cell;
}

void out_table_end(struct out_table *t)
{
	const char *cell = t->text.data;

	for (size_t row = 0; row < t->rows; row++)
		cell = put_row(t, row, cell);
	buf_finish(&t->text);
	free(t->widths);
	free(t->states);
	*t = (struct out_table){0};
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

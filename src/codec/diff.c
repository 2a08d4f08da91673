#include "config.h"

#include "codec/diff.h"

#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/marks.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "model/names.h"

/* Limits of the search for the shortest diff. Past them, remove and add the rest as a whole. */
#define EDITS_MAX 1000
#define WORK_MAX ((size_t)20 * 1000 * 1000)
#define LINES_MAX 200000 /* that diff_from_doc accepts */

static const char *const kinds[DIFF_KIND_COUNT] = {
	[DIFF_FILE] = "file",
	[DIFF_SAME] = "same",
	[DIFF_REMOVED] = "removed",
	[DIFF_ADDED] = "added",
	[DIFF_NOTE] = "note",
};

const char *diff_kind_name(enum diff_kind k)
{
	return kinds[k];
}

struct diff *diff_new(void)
{
	return xcalloc(1, sizeof(struct diff));
}

void diff_free(struct diff *d)
{
	if (!d)
		return;
	for (size_t i = 0; i < d->line_count; i++)
		free(d->lines[i].text);
	free(d->lines);
	free(d);
}

void diff_add(
	struct diff *d, enum diff_kind kind, int old_no, int new_no, const char *text, size_t n)
{
	struct diff_line *l = ARR_ADD(d->lines, d->line_count, d->line_cap);

	*l = (struct diff_line){
		.kind = kind, .old_no = old_no, .new_no = new_no, .text = xstrndup(text, n)};
	d->added += kind == DIFF_ADDED;
	d->removed += kind == DIFF_REMOVED;
}

__attribute__((format(printf, 2, 3))) static void note(struct diff *d, const char *fmt, ...)
{
	va_list ap;
	CLEANUP_FREE char *text = NULL;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	diff_add(d, DIFF_NOTE, 0, 0, text, strlen(text));
}

/* ---- comparing two texts ---- */

struct text_line {
	const char *s;
	size_t n;
	bool newline;
	uint32_t hash;
};

struct text {
	struct text_line *lines;
	size_t count, cap;
};

static void split(struct text *t, const char *s, size_t n)
{
	while (n) {
		const char *nl = memchr(s, '\n', n);
		struct text_line *l = ARR_ADD(t->lines, t->count, t->cap);
		uint32_t h = 2166136261u; /* FNV-1a */

		*l = (struct text_line){
			.s = s, .n = nl ? (size_t)(nl - s) : n, .newline = nl != NULL};
		for (size_t i = 0; i < l->n; i++)
			h = (h ^ (unsigned char)s[i]) * 16777619u;
		l->hash = h;
		s += l->n + l->newline;
		n -= l->n + l->newline;
	}
}

static bool same_line(const struct text_line *a, const struct text_line *b)
{
	return a->hash == b->hash && a->n == b->n && a->newline == b->newline &&
	       !memcmp(a->s, b->s, a->n);
}

/* Compare lines a[a0..a1) with b[b0..b1). */
struct range {
	size_t a0, a1, b0, b1;
};

struct differ {
	struct diff *out;
	const struct text *a, *b;
};

static void emit(struct differ *df, enum diff_kind kind, size_t a, size_t b)
{
	const struct text_line *l = kind == DIFF_ADDED ? &df->b->lines[b] : &df->a->lines[a];

	diff_add(df->out, kind, kind == DIFF_ADDED ? 0 : (int)a + 1,
		kind == DIFF_REMOVED ? 0 : (int)b + 1, l->s, l->n);
	if (!l->newline)
		note(df->out, "no newline at the end");
}

static void emit_whole(struct differ *df, struct range r)
{
	for (size_t i = r.a0; i < r.a1; i++)
		emit(df, DIFF_REMOVED, i, 0);
	for (size_t i = r.b0; i < r.b1; i++)
		emit(df, DIFF_ADDED, 0, i);
}

/* Myers, "An O(ND) difference algorithm" (1986). Keep the furthest points of each round to trace
 * the path back afterwards; memory grows with the square of EDITS_MAX, not of the texts. */
struct rounds {
	int *points;	/* round d: diagonals -d..d */
	size_t *starts; /* index of round d in points */
	size_t count, cap;
	size_t used, room;
};

static int *add_round(struct rounds *r, int d)
{
	size_t need = (size_t)(2 * d + 1);

	while (r->used + need > r->room) {
		r->room = r->room ? 2 * r->room : 1024;
		r->points = xreallocarray(r->points, r->room, sizeof *r->points);
	}
	*ARR_ADD(r->starts, r->count, r->cap) = r->used;
	r->used += need;
	return r->points + r->starts[r->count - 1] + d;
}

/* Return the furthest x on diagonal k at the start of round d, before any equal lines. */
static int begin_x(const struct rounds *r, int d, int k)
{
	const int *prev;

	if (d == 0)
		return 0;
	prev = r->points + r->starts[d - 1] + (d - 1);
	if (k == -d || (k != d && prev[k - 1] < prev[k + 1]))
		return prev[k + 1];
	return prev[k - 1] + 1;
}

/* Return the number of edits, or -1 if a limit was reached. */
static int search(struct rounds *rounds, const struct differ *df, struct range r)
{
	int n = (int)(r.a1 - r.a0), m = (int)(r.b1 - r.b0);
	size_t work = 0;

	for (int d = 0; d <= n + m && d <= EDITS_MAX; d++) {
		add_round(rounds, d);
		for (int k = -d; k <= d; k += 2) {
			int x = begin_x(rounds, d, k), y = x - k;

			while (x < n && y < m && x >= 0 && y >= 0 &&
				same_line(&df->a->lines[r.a0 + (size_t)x],
					&df->b->lines[r.b0 + (size_t)y])) {
				x++;
				y++;
				work++;
			}
			rounds->points[rounds->starts[d] + (size_t)(d + k)] = x;
			if (x >= n && y >= m)
				return d;
		}
		work += (size_t)d;
		if (work > WORK_MAX)
			return -1;
	}
	return -1;
}

struct edit {
	int x, y; /* position before the edit */
	bool removed;
};

/* Fill edits[0..d) by walking back from the end. */
static void trace(const struct rounds *rounds, struct range r, struct edit *edits, int d)
{
	int x = (int)(r.a1 - r.a0), y = (int)(r.b1 - r.b0);

	for (; d > 0; d--) {
		int k = x - y, from_x = begin_x(rounds, d, k);
		const int *prev = rounds->points + rounds->starts[d - 1] + (d - 1);
		bool down = k == -d || (k != d && prev[k - 1] < prev[k + 1]);

		x = down ? from_x : from_x - 1;
		y = down ? from_x - k - 1 : from_x - k;
		edits[d - 1] = (struct edit){.x = x, .y = y, .removed = !down};
	}
}

static void emit_same(struct differ *df, struct range r, int *x, int *y, int to_x)
{
	for (; *x < to_x; (*x)++, (*y)++)
		emit(df, DIFF_SAME, r.a0 + (size_t)*x, r.b0 + (size_t)*y);
}

static void emit_edits(struct differ *df, struct range r, const struct edit *edits, int d)
{
	int x = 0, y = 0;

	for (int i = 0; i < d; i++) {
		emit_same(df, r, &x, &y, edits[i].x);
		if (edits[i].removed)
			emit(df, DIFF_REMOVED, r.a0 + (size_t)x++, 0);
		else
			emit(df, DIFF_ADDED, 0, r.b0 + (size_t)y++);
	}
	emit_same(df, r, &x, &y, (int)(r.a1 - r.a0));
}

static void diff_range(struct differ *df, struct range r)
{
	struct rounds rounds = {0};
	int d = -1;

	if (r.a0 < r.a1 && r.b0 < r.b1)
		d = search(&rounds, df, r);
	if (d < 0) {
		emit_whole(df, r);
	} else {
		CLEANUP_FREE struct edit *edits = xcalloc((size_t)d + 1, sizeof *edits);

		trace(&rounds, r, edits, d);
		emit_edits(df, r, edits, d);
	}
	free(rounds.points);
	free(rounds.starts);
}

static void diff_texts(struct differ *df)
{
	struct range r = {.a1 = df->a->count, .b1 = df->b->count};
	size_t tail = 0;

	while (r.a0 < r.a1 && r.b0 < r.b1 && same_line(&df->a->lines[r.a0], &df->b->lines[r.b0])) {
		emit(df, DIFF_SAME, r.a0++, r.b0);
		r.b0++;
	}
	while (r.a0 < r.a1 && r.b0 < r.b1 &&
		same_line(&df->a->lines[r.a1 - 1], &df->b->lines[r.b1 - 1])) {
		r.a1--;
		r.b1--;
		tail++;
	}
	diff_range(df, r);
	for (size_t i = 0; i < tail; i++)
		emit(df, DIFF_SAME, r.a1 + i, r.b1 + i);
}

void diff_lines(struct diff *d, const char *old_text, size_t old_len, const char *new_text,
	size_t new_len, const char *title)
{
	struct text a = {0}, b = {0};
	struct differ df = {.out = d, .a = &a, .b = &b};

	if (title)
		diff_add(d, DIFF_FILE, 0, 0, title, strlen(title));
	if (!old_text) {
		note(d, "not there before");
		old_len = 0;
	}
	if (!new_text) {
		note(d, "not there after");
		new_len = 0;
	}
	if ((old_len && memchr(old_text, '\0', old_len)) ||
		(new_len && memchr(new_text, '\0', new_len))) {
		if (new_text && old_len == new_len && !memcmp(old_text, new_text, old_len))
			note(d, "binary, %zu bytes, the same", old_len);
		else
			note(d, "binary, %zu bytes before, %zu bytes after", old_len, new_len);
		return;
	}
	split(&a, old_text, old_len);
	split(&b, new_text, new_len);
	diff_texts(&df);
	free(a.lines);
	free(b.lines);
}

/* ---- trimming, reading, writing ---- */

/* True for all but unchanged lines that are more than `context` lines from the last change. `near`
 * counts down the lines to keep. */
static bool is_near_change(const struct diff_line *l, int context, int *near)
{
	if (l->kind == DIFF_REMOVED || l->kind == DIFF_ADDED)
		*near = context;
	else if (l->kind == DIFF_FILE)
		*near = 0;
	return l->kind != DIFF_SAME || (*near)-- > 0;
}

static void note_gap(struct diff *d, size_t lines)
{
	if (lines)
		note(d, "%zu unchanged line%s not shown", lines, lines == 1 ? "" : "s");
}

void diff_trim(struct diff *d, int context)
{
	struct diff out = {.added = d->added, .removed = d->removed};
	CLEANUP_FREE bool *keep = xcalloc(d->line_count + 1, sizeof *keep);
	size_t gap = 0;
	int near = 0;

	for (size_t i = 0; i < d->line_count; i++)
		keep[i] = is_near_change(&d->lines[i], context, &near);
	near = 0;
	for (size_t i = d->line_count; i-- > 0;)
		keep[i] |= is_near_change(&d->lines[i], context, &near);
	for (size_t i = 0; i < d->line_count; i++) {
		if (!keep[i]) {
			gap++;
			free(d->lines[i].text);
			continue;
		}
		note_gap(&out, gap);
		gap = 0;
		*ARR_ADD(out.lines, out.line_count, out.line_cap) = d->lines[i];
	}
	note_gap(&out, gap);
	free(d->lines);
	*d = out;
}

struct doc *diff_to_doc(const struct diff *d)
{
	struct doc *map = doc_new_map(), *list = doc_new_list();

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		struct doc *line = doc_new_map();

		doc_set_str(line, "kind", kinds[l->kind]);
		if (l->old_no)
			doc_set_int(line, "old", l->old_no);
		if (l->new_no)
			doc_set_int(line, "new", l->new_no);
		doc_set_str(line, "text", l->text);
		doc_push(list, line);
	}
	doc_set_int(map, "added", d->added);
	doc_set_int(map, "removed", d->removed);
	doc_set(map, "lines", list);
	return map;
}

static bool read_number(const struct doc *d, const char *key, int *out)
{
	int64_t n = doc_get_int(d, key, 0);

	*out = (int)n;
	return n >= 0 && n <= INT32_MAX &&
	       (!doc_get(d, key) || doc_kind(doc_get(d, key)) == DOC_INT);
}

static int read_line(struct diff *out, const struct doc *d, size_t no, struct err *e)
{
	const struct doc *text = doc_get(d, "text");
	int kind, old_no, new_no;

	if (!names_find(kinds, DIFF_KIND_COUNT, doc_get_str(d, "kind", NULL), &kind) ||
		!doc_str(text) || !read_number(d, "old", &old_no) ||
		!read_number(d, "new", &new_no))
		return err_set(e, ERR_INPUT, "line %zu of the diff is damaged", no);
	diff_add(out, (enum diff_kind)kind, old_no, new_no, doc_str(text), doc_str_len(text));
	return 0;
}

int diff_from_doc(struct diff **out, const struct doc *d, struct err *e)
{
	const struct doc *lines = doc_get(d, "lines");
	struct diff *diff;

	*out = NULL;
	if (doc_kind(lines) != DOC_LIST || doc_len(lines) > LINES_MAX)
		return err_set(
			e, ERR_INPUT, "a diff must have a list of at most %d lines", LINES_MAX);
	diff = diff_new();
	for (size_t i = 0; i < doc_len(lines); i++) {
		if (read_line(diff, doc_at(lines, i), i + 1, e)) {
			diff_free(diff);
			return -1;
		}
	}
	*out = diff;
	return 0;
}

void diff_unified(struct buf *out, const struct diff *d)
{
	static const char *const leads[DIFF_KIND_COUNT] = {
		[DIFF_FILE] = "--- ",
		[DIFF_SAME] = " ",
		[DIFF_REMOVED] = "-",
		[DIFF_ADDED] = "+",
		[DIFF_NOTE] = "# ",
	};

	for (size_t i = 0; i < d->line_count; i++) {
		buf_adds(out, leads[d->lines[i].kind]);
		buf_adds(out, d->lines[i].text);
		buf_addc(out, '\n');
	}
}

void diff_line_marked(struct buf *out, const struct diff_line *l)
{
	static const char *const labels[DIFF_KIND_COUNT] = {
		[DIFF_FILE] = "file",
		[DIFF_SAME] = " ",
		[DIFF_REMOVED] = "-",
		[DIFF_ADDED] = "+",
		[DIFF_NOTE] = "#",
	};

	marks_data(out, l->text, "%s", labels[l->kind]);
}

#include "config.h"

#include "base/codec/diff.h"

#include <git2.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/names.h"
#include "base/provenance.h"
#include "base/codec/doc.h"
#include "base/codec/edit_count.h"
#include "base/codec/json.h"

/* Finding the shortest diff takes quadratic time on hostile input. If the changed regions of both
 * texts together exceed these limits, their edits are counted first (edit_count.h). */
#define SEARCH_LINES_MAX 20000
#define SEARCH_BYTES_MAX ((size_t)2 << 20)
#define LINES_MAX 200000 /* maximum number of lines in a diff read from JSON */

static const char *const types[DIFF_TYPE_COUNT] = {
	[DIFF_FILE] = "file",
	[DIFF_SAME] = "same",
	[DIFF_REMOVED] = "removed",
	[DIFF_ADDED] = "added",
	[DIFF_NOTE] = "note",
};

const char *diff_type_name(enum diff_type k)
{
	return types[k];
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
	struct diff *d, enum diff_type type, int old_no, int new_no, const char *text, size_t n)
{
	struct diff_line *l = ARR_ADD(d->lines, d->line_count, d->line_cap);

	*l = (struct diff_line){
		.type = type, .old_no = old_no, .new_no = new_no, .text = xstrndup(text, n)};
	d->added += type == DIFF_ADDED;
	d->removed += type == DIFF_REMOVED;
}

__attribute__((format(printf, 2, 3))) static void add_note(struct diff *d, const char *fmt, ...)
{
	va_list ap;
	char *text;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	diff_add(d, DIFF_NOTE, 0, 0, text, strlen(text));
	free(text);
}

/* ---- comparing two texts ---- */

/* The lines of a text that are not in the diff yet. */
struct diff_text {
	const char *s;
	size_t n;
	int done;
};

struct differ {
	struct diff *out;
	struct diff_text old, new;
	int head; /* number of equal leading lines, which are skipped before diffing */
};

/* Return the length of the next line, including the newline; 0 at the end of the text. */
static size_t line_len(const struct diff_text *t)
{
	const char *nl = memchr(t->s, '\n', t->n);

	return nl ? (size_t)(nl - t->s) + 1 : t->n;
}

/* Skip the next line, which has n bytes, and return its line number. */
static int skip_line(struct diff_text *t, size_t n)
{
	t->s += n;
	t->n -= n;
	return ++t->done;
}

static void add_line(struct differ *df, enum diff_type type)
{
	const struct diff_text from = type == DIFF_ADDED ? df->new : df->old;
	size_t n = line_len(&from);
	bool newline = from.s[n - 1] == '\n';
	int old_no = type == DIFF_ADDED ? 0 : skip_line(&df->old, n);
	int new_no = type == DIFF_REMOVED ? 0 : skip_line(&df->new, n);

	diff_add(df->out, type, old_no, new_no, from.s, n - newline);
	if (!newline)
		add_note(df->out, "no newline at the end");
}

/* Add up to `count` lines as unchanged. The bytes are compared here, so whatever libgit2 reports,
 * no change can be hidden. */
static void add_same(struct differ *df, int count)
{
	for (; count > 0 && df->old.n; count--) {
		size_t n = line_len(&df->old);

		if (n != line_len(&df->new) || memcmp(df->old.s, df->new.s, n))
			return;
		add_line(df, DIFF_SAME);
	}
}

static void add_replaced(struct differ *df, int removed, int added)
{
	for (; removed > 0 && df->old.n; removed--)
		add_line(df, DIFF_REMOVED);
	for (; added > 0 && df->new.n; added--)
		add_line(df, DIFF_ADDED);
}

static int add_hunk(const git_diff_delta *delta, const git_diff_hunk *hunk, void *arg)
{
	struct differ *df = arg;
	/* For a hunk that only adds lines, libgit2 reports the line before the insertion. */
	int before = df->head + hunk->old_start - (hunk->old_lines > 0);

	(void)delta;
	add_same(df, before - df->old.done);
	add_replaced(df, hunk->old_lines, hunk->new_lines);
	return 0;
}

/* Return the size in bytes of the whole lines that both texts end with. */
static size_t common_tail(const struct diff_text *a, const struct diff_text *b)
{
	size_t tail = 0;

	for (size_t i = 1; i <= a->n && i <= b->n && a->s[a->n - i] == b->s[b->n - i]; i++)
		if ((i == a->n || a->s[a->n - i - 1] == '\n') &&
			(i == b->n || b->s[b->n - i - 1] == '\n'))
			tail = i;
	return tail;
}

static int count_lines(const char *s, size_t n)
{
	struct diff_text t = {.s = s, .n = n};

	while (t.n)
		skip_line(&t, line_len(&t));
	return t.done;
}

/* Start libgit2 on first use, since that takes milliseconds. The library is never shut down. */
static bool start_library(void)
{
	static bool started;

	if (!started)
		started = git_libgit2_init() > 0;
	return started;
}

static void search(
	struct differ *df, const char *old, size_t old_len, const char *new, size_t new_len)
{
	/* Without a repository, libgit2 reads no configuration and no attributes. */
	const git_diff_options options = {
		.version = GIT_DIFF_OPTIONS_VERSION, .flags = GIT_DIFF_FORCE_TEXT};

	if (start_library())
		git_diff_buffers(old, old_len, NULL, new, new_len, NULL, &options, NULL, NULL,
			add_hunk, NULL, df);
}

static void diff_texts(struct differ *df)
{
	CLEANUP(buf_finish) struct buf old_ids = {0}, new_ids = {0};
	size_t tail, old_len, new_len;
	int old_lines, new_lines;

	add_same(df, INT_MAX);
	df->head = df->old.done;
	tail = common_tail(&df->old, &df->new);
	old_len = df->old.n - tail;
	new_len = df->new.n - tail;
	old_lines = count_lines(df->old.s, old_len);
	new_lines = count_lines(df->new.s, new_len);
	if (!old_lines || !new_lines) {
		add_replaced(df, old_lines, new_lines);
	} else if (old_lines + new_lines <= SEARCH_LINES_MAX &&
		   old_len + new_len <= SEARCH_BYTES_MAX) {
		search(df, df->old.s, old_len, df->new.s, new_len);
	} else if (edits_are_few(&old_ids, &new_ids, df->old.s, old_len, df->new.s, new_len)) {
		search(df, old_ids.data, old_ids.len, new_ids.data, new_ids.len);
	} else {
		add_note(df->out, "too many differences to align: %d lines are shown as replaced",
			old_lines);
		add_replaced(df, old_lines, new_lines);
	}
	add_same(df, INT_MAX);
	/* If libgit2 failed, show all remaining lines as replaced. */
	add_replaced(df, INT_MAX, INT_MAX);
}

void diff_lines(struct diff *d, const char *old_text, size_t old_len, const char *new_text,
	size_t new_len, const char *title)
{
	if (title)
		diff_add(d, DIFF_FILE, 0, 0, title, strlen(title));
	if (!old_text) {
		add_note(d, "not there before");
		old_len = 0;
	}
	if (!new_text) {
		add_note(d, "not there after");
		new_len = 0;
	}
	if ((old_len && memchr(old_text, '\0', old_len)) ||
		(new_len && memchr(new_text, '\0', new_len))) {
		if (new_text && old_len == new_len && !memcmp(old_text, new_text, old_len))
			add_note(d, "binary, %zu bytes, the same", old_len);
		else
			add_note(d, "binary, %zu bytes before, %zu bytes after", old_len, new_len);
		return;
	}
	diff_texts(&(struct differ){.out = d,
		.old = {.s = old_text ? old_text : "", .n = old_len},
		.new = {.s = new_text ? new_text : "", .n = new_len}});
}

/* ---- trimming, reading, writing ---- */

/* True if a diff line is within `context` lines of a change. *near is the number of unchanged lines
 * that may still follow the last change. */
static bool is_near_change(const struct diff_line *l, int context, int *near)
{
	if (l->type == DIFF_REMOVED || l->type == DIFF_ADDED)
		*near = context;
	else if (l->type == DIFF_FILE)
		*near = 0;
	return l->type != DIFF_SAME || (*near)-- > 0;
}

static void note_gap(struct diff *d, size_t lines)
{
	if (!lines)
		return;
	add_note(d, "%zu unchanged line%s not shown", lines, lines == 1 ? "" : "s");
	d->lines[d->line_count - 1].gap = true;
}

void diff_append(struct diff *d, const struct diff *from)
{
	for (size_t i = 0; i < from->line_count; i++) {
		const struct diff_line *l = &from->lines[i];

		diff_add(d, l->type, l->old_no, l->new_no, l->text, strlen(l->text));
		d->lines[d->line_count - 1].gap = l->gap;
	}
}

void diff_trim(struct diff *d, int context)
{
	struct diff out = {.added = d->added, .removed = d->removed};
	bool *keep = xcalloc(d->line_count + 1, sizeof *keep);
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
	free(keep);
	free(d->lines);
	*d = out;
}

struct doc *diff_to_doc(const struct diff *d)
{
	struct doc *map = doc_new_map(), *list = doc_new_list();

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		struct doc *line = doc_new_map();

		doc_set_str(line, "kind", types[l->type]);
		if (l->old_no)
			doc_set_int(line, "old", l->old_no);
		if (l->new_no)
			doc_set_int(line, "new", l->new_no);
		if (l->gap)
			doc_set_bool(line, "gap", true);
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
	       (!doc_get(d, key) || doc_type(doc_get(d, key)) == DOC_INT);
}

static int read_line(struct diff *out, const struct doc *d, size_t no, struct err *e)
{
	const struct doc *text = doc_get(d, "text");
	int type, old_no, new_no;

	if (!names_find(types, DIFF_TYPE_COUNT, doc_get_str(d, "kind", NULL), &type) ||
		!doc_str(text) || !read_number(d, "old", &old_no) ||
		!read_number(d, "new", &new_no))
		return err_set(e, ERR_INPUT, "line %zu of the diff is damaged", no);
	diff_add(out, (enum diff_type)type, old_no, new_no, doc_str(text), doc_str_len(text));
	out->lines[out->line_count - 1].gap = doc_get_bool(d, "gap", false);
	return 0;
}

int diff_from_doc(struct diff **out, const struct doc *d, struct err *e)
{
	const struct doc *lines = doc_get(d, "lines");
	struct diff *diff;

	*out = NULL;
	if (doc_type(lines) != DOC_LIST || doc_len(lines) > LINES_MAX)
		return err_set(e, ERR_INPUT,
			"the diff is damaged: it must have a list of at most %d lines", LINES_MAX);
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

struct diff *diff_from_json(const char *json)
{
	CLEANUP(doc_freep) struct doc *d = json_parse(json);
	struct diff *diff;

	return diff_from_doc(&diff, d, NULL) ? NULL : diff;
}

void diff_make_absolute(struct diff *d)
{
	for (struct diff_line *l = d->lines; l && l < d->lines + d->line_count; l++) {
		CLEANUP_FREE char *path = l->type == DIFF_FILE ? xasprintf("/%s", l->text) : NULL;

		if (path && *l->text != '/' && !str_starts(l->text, "refs: "))
			str_set(&l->text, path);
	}
}

void diff_unified(struct buf *out, const struct diff *d)
{
	static const char *const prefixes[DIFF_TYPE_COUNT] = {
		[DIFF_FILE] = "--- ",
		[DIFF_SAME] = " ",
		[DIFF_REMOVED] = "-",
		[DIFF_ADDED] = "+",
		[DIFF_NOTE] = "# ",
	};

	for (size_t i = 0; i < d->line_count; i++) {
		buf_adds(out, prefixes[d->lines[i].type]);
		buf_adds(out, d->lines[i].text);
		buf_addc(out, '\n');
	}
}

void diff_line_marked(struct buf *out, const struct diff_line *l)
{
	static const char *const labels[DIFF_TYPE_COUNT] = {
		[DIFF_FILE] = "file",
		[DIFF_SAME] = " ",
		[DIFF_REMOVED] = "-",
		[DIFF_ADDED] = "+",
		[DIFF_NOTE] = "#",
	};

	provenance_data(out, l->text, "%s", labels[l->type]);
}

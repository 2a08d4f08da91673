#include "config.h"

#include "base/codec/edit_count.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/cleanup.h"
#include "base/mem.h"

#define LINES_MAX 500000
#define STEPS_MAX 50000000 /* of the search; D edits take at least D * D / 2 */

struct line {
	const char *s;
	size_t n;
	size_t position; /* in the lines of both texts, with those of the old text first */
};

struct lines {
	struct line *v;
	size_t n, cap;
};

struct line_id {
	int number;   /* the same for equal lines */
	bool in_both; /* true if both texts have such a line */
};

static void lines_finish(struct lines *l)
{
	free(l->v);
}

static void add_lines(struct lines *l, const char *s, size_t n)
{
	while (n && l->n <= LINES_MAX) {
		const char *end = memchr(s, '\n', n);
		const struct line line = {s, end ? (size_t)(end - s) + 1 : n, l->n};

		*ARR_ADD(l->v, l->n, l->cap) = line;
		s += line.n;
		n -= line.n;
	}
}

static int compare_lines(const void *a, const void *b)
{
	const struct line *x = a, *y = b;

	if (x->n != y->n)
		return x->n < y->n ? -1 : 1;
	return memcmp(x->s, y->s, x->n);
}

/* Sort the lines, and return their ids by position. Caller frees. */
static struct line_id *identify(struct lines *l, size_t old_count)
{
	struct line_id *ids = xcalloc(l->n + 1, sizeof *ids);

	arr_sort(l->v, l->n, sizeof *l->v, compare_lines);
	for (size_t first = 0, end = 0; first < l->n; first = end) {
		size_t in_old = 0;

		for (; end < l->n && !compare_lines(&l->v[first], &l->v[end]); end++)
			in_old += l->v[end].position < old_count;
		for (size_t i = first; i < end; i++)
			ids[l->v[i].position] =
				(struct line_id){(int)first, in_old && in_old < end - first};
	}
	return ids;
}

/* Copy the numbers of the lines that both texts have, and return how many there are. */
static int keep_shared(int *out, const struct line_id *ids, size_t n)
{
	int kept = 0;

	for (size_t i = 0; i < n; i++)
		if (ids[i].in_both)
			out[kept++] = ids[i].number;
	return kept;
}

/* Run the greedy search of Myers, "An O(ND) Difference Algorithm and Its Variations" (1986). */
static bool search_ends(const int *a, int n, const int *b, int m)
{
	CLEANUP_FREE int *all = xcalloc((2 * (size_t)(n + m)) + 3, sizeof *all);
	int *furthest = all + n + m + 1; /* by diagonal, the position reached in `a` */
	long steps = 0;

	for (int edits = 0; steps < STEPS_MAX; edits++) {
		for (int k = -edits; k <= edits && steps < STEPS_MAX; k += 2, steps++) {
			bool inserts =
				k == -edits || (k < edits && furthest[k - 1] < furthest[k + 1]);
			int x = inserts ? furthest[k + 1] : furthest[k - 1] + 1;

			for (; x < n && x - k < m && a[x] == b[x - k]; x++)
				steps++;
			if (x >= n && x - k >= m)
				return true;
			furthest[k] = x;
		}
	}
	return false;
}

bool edits_are_few(struct buf *old_ids, struct buf *new_ids, const char *old_text, size_t old_len,
	const char *new_text, size_t new_len)
{
	CLEANUP(lines_finish) struct lines lines = {0};
	CLEANUP_FREE struct line_id *ids = NULL;
	CLEANUP_FREE int *shared = NULL;
	size_t old_count;
	int n, m;

	add_lines(&lines, old_text, old_len);
	old_count = lines.n;
	add_lines(&lines, new_text, new_len);
	if (lines.n > LINES_MAX)
		return false;
	ids = identify(&lines, old_count);
	shared = xcalloc(lines.n + 1, sizeof *shared);
	n = keep_shared(shared, ids, old_count);
	m = keep_shared(shared + n, ids + old_count, lines.n - old_count);
	if (!search_ends(shared, n, shared + n, m))
		return false;
	for (size_t i = 0; i < lines.n; i++)
		buf_addf(i < old_count ? old_ids : new_ids, "%d\n", ids[i].number);
	return true;
}

#include "config.h"

#include "ui/list/list.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"

struct row *list_add(struct list *l, const char *key)
{
	struct row *r = ARR_ADD(l->rows, l->row_count, l->row_cap);

	*r = (struct row){.key = xstrdup(key)};
	return r;
}

struct row *list_add_ref(struct list *l, struct row_ref ref, size_t name_cells)
{
	struct row *r = ARR_ADD(l->rows, l->row_count, l->row_cap);

	r->ref = ref;
	l->has_text = true;
	if ((int)name_cells > l->name_cells)
		l->name_cells = (int)name_cells;
	return r;
}

void list_note_cut(struct list *l, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(l->cut, sizeof l->cut, fmt, ap);
	va_end(ap);
}

void list_clear(struct list *l)
{
	for (size_t i = 0; i < l->row_count; i++)
		row_finish(&l->rows[i]);
	table_finish(&l->table);
	l->row_count = 0;
	l->name_cells = l->highlight = 0;
	l->cells = (struct cell_widths){0};
	l->measured = l->has_text = l->has_age = l->grouped = l->searching = false;
	l->derive = NULL;
	l->cut[0] = '\0';
}

void list_finish(struct list *l)
{
	list_clear(l);
	free(l->rows);
	free(l->selected);
	list_sort_forget(l);
	if (l->cache.state)
		l->cache.free(l->cache.state);
	filter_finish(&l->filter);
	marks_finish(&l->marks);
	*l = (struct list){0};
}

static void select_at(struct list *l, size_t i)
{
	char *key = xstrdup(list_at(l, i)->key);

	free(l->selected);
	l->selected = key;
	l->at = i;
}

/* Select the nearest row that can hold the cursor, looking down first. */
static void select_near(struct list *l, size_t i)
{
	if (i >= l->row_count)
		i = l->row_count ? l->row_count - 1 : 0;
	for (size_t k = i; k < l->row_count; k++) {
		if (row_takes_cursor(&l->rows[k])) {
			select_at(l, k);
			return;
		}
	}
	for (size_t k = i; k-- > 0;) {
		if (row_takes_cursor(&l->rows[k])) {
			select_at(l, k);
			return;
		}
	}
}

/* True if the user never moved the cursor, and row `to` is beyond the first screen. */
static bool is_dragged(const struct list *l, size_t to)
{
	return !l->chosen && l->height > 0 && to >= (size_t)l->height;
}

void list_settle(struct list *l)
{
	l->chosen = l->chosen || l->filter.text;
	l->crit = false;
	for (size_t i = 0; i < l->row_count && !l->crit; i++)
		l->crit = l->rows[i].state == FINDING_CRIT;
	list_filter(l);
	list_sort(l);
	l->urgent = 0;
	for (size_t i = 0; i < l->row_count; i++)
		if (row_takes_cursor(&l->rows[i]) ? l->rows[i].state != FINDING_OK : l->urgent == i)
			l->urgent = i + 1;
	for (size_t i = 0; l->selected && i < l->row_count; i++) {
		if (row_has_key(&l->rows[i], l->selected)) {
			select_near(l, is_dragged(l, i) ? 0 : i);
			return;
		}
	}
	select_near(l, l->selected ? l->at : 0);
}

struct ranked {
	int rank;
	int64_t age_ms;
	size_t index;
};

static int by_rank(const void *a, const void *b)
{
	const struct ranked *x = a, *y = b;

	if (x->rank != y->rank)
		return y->rank - x->rank;
	if (x->age_ms != y->age_ms)
		return x->age_ms < y->age_ms ? 1 : -1;
	return (x->index > y->index) - (x->index < y->index);
}

/* Reorder the rows in place, so that row from[i] becomes row i. Overwrites `from`. */
static void permute(struct list *l, size_t *from)
{
	for (size_t first = 0; first < l->row_count; first++) {
		size_t to = first;
		struct row held;

		if (from[first] == first)
			continue;
		held = l->rows[first];
		while (from[to] != first) {
			size_t next = from[to];

			l->rows[to] = l->rows[next];
			from[to] = to;
			to = next;
		}
		l->rows[to] = held;
		from[to] = to;
	}
}

/* Sort only the few rows that are not ok. Continuation rows stay below their parent row. */
void list_sort_worst(struct list *l)
{
	CLEANUP_FREE size_t *from = xcalloc(l->row_count, sizeof *from);
	CLEANUP_FREE struct ranked *bad = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = l->row_count; i-- > 0;) {
		const struct row *owner = &l->rows[i];

		while (owner > l->rows && !row_takes_cursor(owner))
			owner--;
		if (owner->state != FINDING_OK)
			*ARR_ADD(bad, n, cap) =
				(struct ranked){.rank = finding_state_rank(owner->state),
					.age_ms = owner->age_ms,
					.index = i};
		else
			from[i + n] = i;
	}
	arr_sort(bad, n, sizeof *bad, by_rank);
	for (size_t i = 0; i < n; i++)
		from[i] = bad[i].index;
	permute(l, from);
}

void list_sort_ranked(struct list *l, int (*rank_of)(const struct row *r))
{
	CLEANUP_FREE size_t *from = xcalloc(l->row_count + 1, sizeof *from);
	CLEANUP_FREE int *ranks = xcalloc(l->row_count + 1, sizeof *ranks);

	for (size_t i = 0; i < l->row_count; i++)
		ranks[i] = rank_of(&l->rows[i]);
	for (size_t n = 0, rank = 0; n < l->row_count; rank++)
		for (size_t i = 0; i < l->row_count; i++)
			if (ranks[i] == (int)rank)
				from[n++] = i;
	permute(l, from);
}

const struct row *list_row(const struct list *l)
{
	if (l->at >= l->row_count || !l->rows[l->at].key)
		return NULL;
	return &l->rows[l->at];
}

void list_move(struct list *l, long by)
{
	long step = by < 0 ? -1 : 1, at = (long)l->at, last = (long)l->at;

	if (!l->row_count)
		return;
	l->chosen = true;
	for (long moved = 0; moved != by;) {
		at += step;
		if (at < 0 || at >= (long)l->row_count)
			break;
		moved += step;
		if (row_takes_cursor(&l->rows[at]))
			last = at;
		else if (moved == by)
			moved -= step; /* skip rows that cannot be selected */
	}
	if (row_takes_cursor(&l->rows[last]))
		select_at(l, (size_t)last);
}

void list_to(struct list *l, bool last)
{
	l->chosen = true;
	if (l->row_count)
		select_near(l, last ? l->row_count - 1 : 0);
}

void list_to_match(struct list *l)
{
	size_t best = 0;

	for (size_t i = l->row_count; l->filter.text && !l->filter.tag && i-- > 0;) {
		const struct snap_host *h = l->rows[i].ref.host;

		if (h && filter_occurs(&l->filter, h->name))
			best = i;
		if (h && str_eq(h->name, l->filter.text))
			break;
	}
	select_near(l, best);
}

bool list_is_marked(const struct list *l, size_t i)
{
	CLEANUP_FREE char *key = list_key(l, i);

	return marks_has(&l->marks, key);
}

bool list_click(struct list *l, int x, int y)
{
	size_t i = l->top + (size_t)(y - l->area.y);

	if (!rect_has(l->area, x, y) || i >= l->row_count || !row_takes_cursor(&l->rows[i]))
		return false;
	l->chosen = true;
	select_at(l, i);
	return true;
}

/* Sorting a list by one of its columns. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "ui/list.h"

/* A row with the lines below it. */
struct entry {
	size_t first, count;
	double number; /* the highest comes first */
	char *text;    /* heap; or NULL */
};

const char *column_name(enum column c)
{
	static const char *const names[COLUMN_COUNT] = {[COLUMN_NONE] = "",
		[COLUMN_NAME] = "name",
		[COLUMN_TEXT] = "text",
		[COLUMN_DETAIL] = "detail",
		[COLUMN_AGE] = "age",
		[COLUMN_STATE] = "state",
		[COLUMN_LOAD] = "load",
		[COLUMN_MEMORY] = "memory",
		[COLUMN_DISK] = "disk"};

	return names[c];
}

static char *cell_of(const struct list *l, const struct row *r)
{
	enum column c = l->order.column;
	struct row scratch = {0};
	char *text;

	if (c == COLUMN_NAME && r->ref.host)
		return xstrdup(r->ref.host->name);
	r = row_peek(r, &l->input, &scratch);
	text = xstrdup(c == COLUMN_NAME ? r->name : c == COLUMN_TEXT ? r->text : r->right);
	row_finish(&scratch);
	return text;
}

static void set_value(struct entry *e, const struct list *l, const struct row *r)
{
	const struct metric *m;

	switch (l->order.column) {
	case COLUMN_NAME:
	case COLUMN_TEXT:
	case COLUMN_DETAIL:
		e->text = cell_of(l, r);
		e->number = !str_empty(e->text);
		break;
	case COLUMN_AGE:
		e->number = (double)r->age_ms;
		break;
	case COLUMN_STATE:
		e->number = finding_state_rank(r->state);
		break;
	case COLUMN_LOAD:
	case COLUMN_MEMORY:
	case COLUMN_DISK:
		m = r->ref.host ? l->figure(l->input.snap, r->ref.host, l->order.column) : NULL;
		e->number = m ? m->value : -1;
		break;
	case COLUMN_NONE:
	case COLUMN_COUNT:
		break;
	}
}

static int compare(const void *a, const void *b)
{
	const struct entry *x = a, *y = b;
	int c = (x->number < y->number) - (x->number > y->number);

	if (!c && !str_empty(x->text))
		c = strverscmp(x->text, y->text); /* web2 before web10 */
	return c ? c : (x->first > y->first) - (x->first < y->first);
}

void list_sort(struct list *l)
{
	struct entry *entries;
	struct row *sorted;
	size_t n = 0;

	if (!l->row_count || (!l->order.column && !l->order.reverse))
		return;
	entries = xcalloc(l->row_count, sizeof *entries);
	sorted = xcalloc(l->row_count, sizeof *sorted);
	for (size_t i = 0; i < l->row_count; i++) {
		if (!i || row_takes_cursor(&l->rows[i])) {
			entries[n].first = i;
			set_value(&entries[n++], l, &l->rows[i]);
		}
		entries[n - 1].count++;
	}
	qsort(entries, n, sizeof *entries, compare);
	for (size_t i = 0, to = 0; i < n; i++) {
		const struct entry *e = &entries[l->order.reverse ? n - 1 - i : i];

		memcpy(sorted + to, l->rows + e->first, e->count * sizeof *sorted);
		to += e->count;
		free(e->text);
	}
	free(entries);
	free(l->rows);
	l->rows = sorted;
	l->row_cap = l->row_count;
}

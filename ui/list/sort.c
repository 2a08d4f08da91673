/* Sorting a list by one of its columns. */
#include "config.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/list/columns.h"

/* A selectable row and its continuation lines, which are sorted as a unit. */
struct sort_entry {
	size_t first, count;
	double number;		 /* primary sort key, highest first; NAN is always last */
	const char *text, *more; /* second and third sort keys; may be NULL */
	char *own;		 /* a sort key that this entry must free, or NULL */
};

/* A host's cached sort key, valid until the host changes. */
struct sort_memo {
	uint64_t stamp;
	enum row_field field;
	struct sort_entry value;
};

/* A list can have 200,000 findings, so sort by the snapshot's strings without building rows. */
static void set_text(struct sort_entry *e, const struct list *l, const struct row *r,
	const struct list_column *c)
{
	const struct finding *f = row_is_bare(r) ? r->ref.finding : NULL;
	const struct finding_item *item = r->ref.item;
	struct row scratch = {0};
	struct buf text = {0};

	if (f && c->field == ROW_NAME) {
		e->text = f->host;
		e->more = f->check;
	} else if (f && !l->derive && (c->field == ROW_ITEM || (c->field == ROW_TEXT && item))) {
		e->text = item ? item->name : f->check;
	} else if (f && c->field != ROW_DETAIL && c->field != ROW_ITEM &&
		   (item || f->state == FINDING_OK)) {
		e->text = item ? item->text : f->summary;
	} else if (r->ref.host && c->field == ROW_NAME) {
		e->text = r->ref.host->name;
	} else if (!f || f->state != FINDING_OK || c->field != ROW_DETAIL) {
		list_cell(&text, l, row_peek(r, &l->input, &scratch), c);
		e->text = e->own = buf_take(&text);
		row_finish(&scratch);
	}
}

/* Set a row's sort key so that high numbers, early times and the time "never" come first. */
static void set_figure(struct sort_entry *e, const struct list *l, const struct row *r,
	const struct list_column *c)
{
	bool is_time = c->declared->unit == UNIT_TIME || c->declared->unit == UNIT_DEADLINE;
	struct value v;

	list_value(&v, l, r, c);
	e->number = is_time ? -v.number : v.number;
	if (v.len && isnan(v.number)) {
		e->text = e->own = xstrndup(v.text, v.len);
		e->number = is_time ? INFINITY : -INFINITY;
	}
}

static void set_value(struct sort_entry *e, const struct list *l, const struct row *r,
	const struct list_column *c)
{
	if (c->field == ROW_AGE) {
		e->number = (double)r->age_ms;
	} else if (c->field == ROW_STATE) {
		e->number = finding_state_rank(r->state);
	} else if (c->field == ROW_VALUE) {
		set_figure(e, l, r, c);
	} else {
		set_text(e, l, r, c);
		e->number = !str_empty(e->text);
	}
}

void list_sort_forget(struct list *l)
{
	while (l->sort_memo_count)
		free(l->sort_memo[--l->sort_memo_count].value.own);
	free(l->sort_memo);
	l->sort_memo = NULL;
}

static void set_value_cached(
	struct sort_entry *e, struct list *l, const struct row *r, const struct list_column *c)
{
	const struct snapshot *s = l->input.snap;
	struct sort_memo *m;
	uint64_t stamp;

	if (!r->ref.host ||
		(c->field != ROW_TEXT && c->field != ROW_REMARK && c->field != ROW_DETAIL)) {
		set_value(e, l, r, c);
		return;
	}
	if (l->sort_memo_count != s->host_count) {
		list_sort_forget(l);
		l->sort_memo = xcalloc(s->host_count, sizeof *l->sort_memo);
		l->sort_memo_count = s->host_count;
	}
	m = &l->sort_memo[r->ref.host - s->hosts];
	stamp = row_stamp(r, &l->input);
	if (m->stamp != stamp || m->field != c->field) {
		free(m->value.own);
		*m = (struct sort_memo){.stamp = stamp, .field = c->field};
		set_value(&m->value, l, r, c);
	}
	e->number = m->value.number;
	e->text = m->value.own;
}

static int compare(const void *a, const void *b)
{
	const struct sort_entry *x = a, *y = b;
	int c = (x->number < y->number) - (x->number > y->number);

	if (!isnan(x->number) != !isnan(y->number))
		return isnan(x->number) ? 1 : -1;
	if (!c && !str_empty(x->text) && y->text)
		c = strverscmp(x->text, y->text); /* natural order: web2 before web10 */
	if (!c)
		c = strcmp(x->more ? x->more : "", y->more ? y->more : "");
	return c ? c : (x->first > y->first) - (x->first < y->first);
}

void list_sort(struct list *l)
{
	CLEANUP_FREE struct sort_entry *entries = NULL;
	const struct list_column *column;
	struct list_columns all;
	struct row *sorted;
	size_t n = 0, valued = 0;

	list_columns(&all, l, false);
	column = list_column_named(&all, l->order.column);
	if (!l->row_count || (!column && !l->order.reverse))
		return;
	entries = xcalloc(l->row_count, sizeof *entries);
	sorted = xcalloc(l->row_count, sizeof *sorted);
	for (size_t i = 0; i < l->row_count; i++) {
		if (!i || row_takes_cursor(&l->rows[i])) {
			entries[n].first = i;
			if (column)
				set_value_cached(&entries[n], l, &l->rows[i], column);
			valued += !isnan(entries[n++].number);
		}
		entries[n - 1].count++;
	}
	qsort(entries, n, sizeof *entries, compare);
	for (size_t i = 0, to = 0; i < n; i++) {
		const struct sort_entry *e =
			&entries[l->order.reverse && i < valued ? valued - 1 - i : i];

		memcpy(sorted + to, l->rows + e->first, e->count * sizeof *sorted);
		to += e->count;
		free(e->own);
	}
	free(l->rows);
	l->rows = sorted;
	l->row_cap = l->row_count;
}

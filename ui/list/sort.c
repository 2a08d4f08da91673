/* Sorting a list by one of its columns. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "ui/list/list.h"

/* A row with the lines below it. */
struct sort_entry {
	size_t first, count;
	double number;		 /* the highest comes first */
	const char *text, *more; /* compared next; may be NULL */
	char *own;		 /* to free; or NULL */
};

/* A host's value in the column, kept until the host changes. */
struct sort_memo {
	uint64_t stamp;
	enum column column;
	struct sort_entry value;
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

/* A list can have 200,000 findings: take their words from the snapshot instead of making rows. */
static void set_text(struct sort_entry *e, const struct list *l, const struct row *r)
{
	const struct finding *f = row_is_bare(r) ? r->ref.finding : NULL;
	enum column c = l->order.column;
	struct row scratch = {0};

	if (f && c == COLUMN_NAME) {
		e->text = f->host;
		e->more = f->check;
	} else if (f && c == COLUMN_TEXT && (r->ref.item || f->state == FINDING_OK)) {
		e->text = r->ref.item ? r->ref.item->name : f->summary;
	} else if (r->ref.host && c == COLUMN_NAME) {
		e->text = r->ref.host->name;
	} else if (!f || f->state != FINDING_OK) { /* a good finding has no detail */
		r = row_peek(r, &l->input, &scratch);
		e->text = e->own = xstrdup(c == COLUMN_NAME   ? r->name
					   : c == COLUMN_TEXT ? r->text
							      : r->right);
		row_finish(&scratch);
	}
}

static void set_value(struct sort_entry *e, const struct list *l, const struct row *r)
{
	const struct metric *m;

	switch (l->order.column) {
	case COLUMN_NAME:
	case COLUMN_TEXT:
	case COLUMN_DETAIL:
		set_text(e, l, r);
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
		m = r->ref.host && l->figure
			    ? l->figure(l->input.snap, r->ref.host, l->order.column)
			    : NULL;
		e->number = m ? m->value : -1;
		break;
	case COLUMN_NONE:
	case COLUMN_COUNT:
		break;
	}
}

void list_sort_forget(struct list *l)
{
	while (l->sort_memo_count)
		free(l->sort_memo[--l->sort_memo_count].value.own);
	free(l->sort_memo);
	l->sort_memo = NULL;
}

static void set_value_cached(struct sort_entry *e, struct list *l, const struct row *r)
{
	const struct snapshot *s = l->input.snap;
	enum column c = l->order.column;
	struct sort_memo *m;
	uint64_t stamp;

	if (!r->ref.host || (c != COLUMN_TEXT && c != COLUMN_DETAIL && c < COLUMN_LOAD)) {
		set_value(e, l, r);
		return;
	}
	if (l->sort_memo_count != s->host_count) {
		list_sort_forget(l);
		l->sort_memo = xcalloc(s->host_count, sizeof *l->sort_memo);
		l->sort_memo_count = s->host_count;
	}
	m = &l->sort_memo[r->ref.host - s->hosts];
	stamp = row_stamp(r, &l->input);
	if (m->stamp != stamp || m->column != c) {
		free(m->value.own);
		*m = (struct sort_memo){.stamp = stamp, .column = c};
		set_value(&m->value, l, r);
	}
	e->number = m->value.number;
	e->text = m->value.own;
}

static int compare(const void *a, const void *b)
{
	const struct sort_entry *x = a, *y = b;
	int c = (x->number < y->number) - (x->number > y->number);

	if (!c && !str_empty(x->text))
		c = strverscmp(x->text, y->text); /* web2 before web10 */
	if (!c)
		c = strcmp(x->more ? x->more : "", y->more ? y->more : "");
	return c ? c : (x->first > y->first) - (x->first < y->first);
}

void list_sort(struct list *l)
{
	CLEANUP_FREE struct sort_entry *entries = NULL;
	struct row *sorted;
	size_t n = 0;

	if (!l->row_count || (!l->order.column && !l->order.reverse))
		return;
	entries = xcalloc(l->row_count, sizeof *entries);
	sorted = xcalloc(l->row_count, sizeof *sorted);
	for (size_t i = 0; i < l->row_count; i++) {
		if (!i || row_takes_cursor(&l->rows[i])) {
			entries[n].first = i;
			set_value_cached(&entries[n++], l, &l->rows[i]);
		}
		entries[n - 1].count++;
	}
	qsort(entries, n, sizeof *entries, compare);
	for (size_t i = 0, to = 0; i < n; i++) {
		const struct sort_entry *e = &entries[l->order.reverse ? n - 1 - i : i];

		memcpy(sorted + to, l->rows + e->first, e->count * sizeof *sorted);
		to += e->count;
		free(e->own);
	}
	free(l->rows);
	l->rows = sorted;
	l->row_cap = l->row_count;
}

/*
 * A list of rows with a cursor: how any list is drawn, filtered, sorted, marked and exported. Rows
 * are rebuilt from each snapshot; the cursor stays on the same thing when rows move. Rows of long
 * lists only refer to the snapshot until they are shown.
 *
 * Read on in columns.h (tables) and subject.h (what a row is about). What each list contains is
 * decided in ui/rows.
 */
#ifndef OPSDECK_UI_LIST_LIST_H
#define OPSDECK_UI_LIST_LIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/table.h"
#include "ui/list/marks.h"
#include "ui/list/subject.h"
#include "ui/widget/filter.h"
#include "ui/widget/widget.h"

#define LIST_COLUMNS_MAX 32

struct reader;
struct visit;

struct rows_input {
	const struct snapshot *snap;
	struct reader *reader;	     /* NULL before the store exists */
	const struct subject *about; /* limits the list to a host, a check or a condition */
	const struct visit *visit;
	int64_t now_ms;
};

struct row;
/* Complete a row from list_add_ref. If it is only for the filter, in->reader is NULL. */
typedef void row_describe_fn(struct row *r, const struct rows_input *in);

/* A host, a finding, or a finding and one of its items; borrowed from the snapshot. */
struct row_ref {
	const struct snap_host *host;
	const struct finding *finding;
	const struct finding_item *item;
	const struct table_part *parts; /* of a row of list.table */
	row_describe_fn *describe;
};

struct row {
	struct row_ref ref; /* if set, the row has only state and age until list_at returns it */
	char *key;	    /* identifies the row in the next snapshot; NULL: the cursor skips it */
	enum finding_state state;
	bool sign; /* show the state's sign */
	bool dim;
	char *name, *text, *right;
	char *remark; /* in a table, in place of `text`, which repeats its columns; or NULL */
	size_t head,
		keep;	/* shorten the first `head` bytes of text to show the next `keep` cells */
	int64_t age_ms; /* wall-clock time whose age is shown on the right; 0: none */
	bool stale;
	char *status; /* shown below the page while the cursor is on this row */
	char *hosts;  /* of a row for several, one a line; needed only while a filter is set */
	struct subject subject;
};

struct order {
	char column[65]; /* its name; "": as the rows were added */
	bool reverse;
};

/* The widest cell of each column of a table, in the rows from `first` to before `end`. */
struct cell_widths {
	int v[LIST_COLUMNS_MAX];
	size_t first, end;
};

struct list {
	struct row *rows;
	size_t row_count, row_cap;
	char *selected; /* key of the row with the cursor */
	size_t at;	/* its index */
	bool chosen;	/* the user has moved the cursor or filtered */
	size_t top;
	int height;	  /* in the last draw */
	struct rect area; /* of the last draw */
	int highlight;	  /* the screen row of the cursor in it; 0: none */
	struct order order;
	struct sort_memo *sort_memo; /* for each host; see sort.c */
	size_t sort_memo_count;
	struct table table; /* the columns and values of its rows; or {0} */
	bool wide;	    /* it is filled and drawn as a table, if it has one */
	bool clock;	    /* rows begin with their time, in place of an age on the right */
	struct filter filter;
	bool shallow; /* the filter does not see the findings of hosts */
	struct marks marks;
	const char *empty;	 /* shown when there are no rows; may be NULL */
	struct rows_input input; /* of the last filling */
	/* Computed once after each filling: */
	char summary[64];      /* for the title */
	bool crit;	       /* a row is critical, even if the filter hides it */
	bool partial;	       /* findings were still being read */
	size_t urgent;	       /* number of rows up to the last that is not ok */
	size_t matched, total; /* rows that pass the filter, if one is set, and all */
	bool measured, has_text, has_age;
	int name_cells;
	struct cell_widths cells;
};

/* Append a row. The key is copied; the caller sets the other fields, with strings from the heap.
 * The row is borrowed until the next change of the list. */
struct row *list_add(struct list *l, const char *key);
/* Append a row without text, whose name will take `name_cells` columns. The list must be filled
 * again whenever the snapshot changes. The row is borrowed, as from list_add. */
struct row *list_add_ref(struct list *l, struct row_ref ref, size_t name_cells);
/* Remove the rows, but keep the cursor and the filter. */
void list_clear(struct list *l);
void list_finish(struct list *l);
/* Filter, sort, and put the cursor back; call it after adding rows. */
void list_settle(struct list *l);
/* Sort the worst first, then the newest. Rows that are ok keep their order. */
void list_sort_worst(struct list *l);
/* The row with the cursor, or NULL. */
const struct row *list_row(const struct list *l);
void list_move(struct list *l, long by);
/* Move the cursor to the first or last row. */
void list_to(struct list *l, bool last);
/* Move the cursor to the row that was drawn at this cell; false if there is none. */
bool list_click(struct list *l, int x, int y);
bool list_is_marked(const struct list *l, size_t i);

/* draw.c */
void list_draw(struct list *l, struct draw *d, struct rect at, bool focus);
/* Move the highlight of the last draw to the cursor. False if the list must be drawn again. */
bool list_move_highlight(struct list *l, struct canvas *c);
/* After list_draw, say on the lower edge of the frame how many rows are below it. */
void list_draw_more(const struct list *l, struct canvas *c);
/* Draw the frame for a list, with its filter, order and summary, and return what is inside. */
struct rect list_frame(const struct list *l, struct canvas *c, struct rect at, struct frame f);

/* row.c */
/* The row at an index, complete. Borrowed until the next change of the list. */
struct row *list_at(struct list *l, size_t i);
/* The key of a row, without completing the row. Heap; NULL if it has none. */
char *list_key(const struct list *l, size_t i);
/* The index of the row with this key, or row_count. */
size_t list_find(const struct list *l, const char *key);
/* True if the row has no strings yet. */
bool row_is_bare(const struct row *r);
/* True if the row can be selected. Other rows belong to the one above them. */
bool row_takes_cursor(const struct row *r);
/* True if that is its key, even if the row is not complete yet. */
bool row_has_key(const struct row *r, const char *key);
void row_finish(struct row *r);
/* The row with its strings, without reading the store or keeping them in the list. `scratch` must
 * be {0}; finish it afterwards. */
const struct row *row_peek(const struct row *r, const struct rows_input *in, struct row *scratch);
/* For a row from list_add_ref: a number other than 0 that changes with its host or finding. */
uint64_t row_stamp(const struct row *r, const struct rows_input *in);

/* filter.c */
/* Drop the rows that do not pass the filter. It sees all findings of a host, and their items. */
void list_filter(struct list *l);

/* sort.c */
/* Sort by l->order. Equal rows keep their order, and those without a value come last. */
void list_sort(struct list *l);
/* Free what list_sort remembers. */
void list_sort_forget(struct list *l);

#endif

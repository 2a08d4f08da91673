/*
 * A list of rows with a cursor: how any list is drawn, filtered, sorted, marked and exported. Rows
 * are rebuilt from each snapshot; the cursor stays on the same thing when rows move. Rows of long
 * lists only refer to the snapshot until they are shown.
 *
 * Read on in columns.h and layout.h (tables), and subject.h (what a row is about). What each list
 * contains is decided in ui/rows.
 */
#ifndef OPSDECK_UI_LIST_LIST_H
#define OPSDECK_UI_LIST_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "model/table.h"
#include "ui/list/marks.h"
#include "ui/list/subject.h"
#include "ui/widget/filter.h"
#include "ui/widget/widget.h"

#define LIST_COLUMNS_MAX 32
#define LIST_LEGENDS_MAX 2

struct reader;
struct visit;

struct rows_input {
	const struct snapshot *snap;
	struct reader *reader;	     /* the open store, or NULL before the store exists */
	const struct subject *about; /* the host, check or condition that the list is limited to */
	const struct visit *visit;
	int64_t now_ms;
	bool waits; /* true to finish a search at once, however long that takes */
};

struct row;
/* Builds a row's text on demand. During filtering, in->reader is NULL. */
typedef void row_describe_fn(struct row *r, const struct rows_input *in);

/* A host, a finding, or a finding and one of its items; borrowed from the snapshot. */
struct row_ref {
	const struct snap_host *host;
	const struct finding *finding;
	const struct finding_item *item;
	const struct table_part *parts; /* the findings and items that fill a table row */
	row_describe_fn *describe;
};

struct row {
	struct row_ref ref; /* the host or finding from which the row's text is built lazily */
	char *key; /* the row's ID, stable across reloads; NULL if the row is not selectable */
	enum finding_state state;
	bool sign; /* true to show the symbol for the row's state */
	bool dim;
	bool continues; /* true for a line that belongs to the row above, and shares its time */
	bool meters;	/* true if the text has meters (ui/widget/meter.h) */
	char *name, *text, *right;
	char *remark;	   /* the row's text when the list is drawn as a table, or NULL */
	char *label;	   /* what a table calls the row, or NULL for the name of its item */
	size_t head, keep; /* bytes of the text's cuttable prefix; columns reserved after it */
	int64_t age_ms;	   /* wall-clock time whose age is shown on the right; 0: none */
	bool stale;
	char *status; /* text shown below the page while the cursor is on this row */
	char *hosts;  /* for filtering: the hosts of a grouped row, one per line */
	struct subject subject;
};

struct order {
	char column[65]; /* name of the sort column; "" for the original order */
	bool reverse;
};

/* The widest cell of each column of a table, in the rows from `first` to before `end`. */
struct cell_widths {
	int v[LIST_COLUMNS_MAX];
	int filled[LIST_COLUMNS_MAX], rows; /* the cells that are not empty, and all rows */
	int problem;			    /* the widest status of a row that is a problem */
	size_t first, end;
};

/* What a list's source keeps between refills. */
struct list_cache {
	void *state;
	void (*free)(void *state);
};

struct list {
	struct row *rows;
	size_t row_count, row_cap;
	char *selected; /* key of the row with the cursor */
	size_t at;	/* index of the row with the cursor */
	bool chosen;	/* true if the user has moved the cursor or filtered */
	size_t top;
	int height;	  /* number of rows visible in the last draw */
	struct rect area; /* where the list was last drawn */
	int highlight;	  /* screen row of the cursor's highlight; 0 if none */
	struct order order;
	struct sort_memo *sort_memo; /* cached sort values, one per host */
	size_t sort_memo_count;
	struct table table; /* columns and values, if the list is a table; else {0} */
	bool wide;	    /* true to show the list as a table, if it has columns */
	bool raw;   /* true for a row per item and the declared columns, which scripts rely on */
	bool clock; /* true if rows begin with a time instead of ending with an age */
	struct filter filter;
	bool shallow;  /* true if the filter ignores the findings of each row's host */
	bool searches; /* true if the source applies the filter, also to what it has not loaded */
	struct list_cache cache;
	struct marks marks;
	const char *empty;	 /* message shown when there are no rows, or NULL */
	struct rows_input input; /* the input from which the rows were built */
	/* The following members are recomputed whenever the rows are rebuilt. */
	char summary[64]; /* counts shown in the frame's title */
	bool crit;	  /* true if any row is critical, including rows hidden by the filter */
	bool partial;	  /* true if the list was built before all findings were loaded */
	bool searching;	  /* true if the source wants another refill, to go on with its search */
	char cut[96];	  /* what the list leaves out, and how to get that; or "" */
	size_t urgent;	  /* number of leading rows needed to show every problem */
	size_t matched, total; /* with a filter: number of matching rows, and of all rows */
	bool grouped; /* true if a table's row may stand for several hosts, which then come last */
	/* Gets the values of those columns of the table that belong to no view; or NULL. */
	struct table_part (*derive)(struct value *out, const struct list *l, const struct row *r,
		const struct column *c);
	const char *legends[LIST_LEGENDS_MAX]; /* what the columns of the last draw mean */
	bool measured, has_text, has_age;
	int name_cells;
	struct cell_widths cells;
};

/* Append a row. The key is copied; the caller sets the other fields, with strings from the heap.
 * The row is borrowed until the next change of the list. */
struct row *list_add(struct list *l, const char *key);
/* Append a row whose text is built on demand; `name_cells` is the width of the row's name. Refill
 * the list whenever the snapshot changes. The result is valid until the list changes. */
struct row *list_add_ref(struct list *l, struct row_ref ref, size_t name_cells);
/* Say what the list leaves out, and how to get it. The text must not come from a host. */
void list_note_cut(struct list *l, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Remove the rows, but keep the cursor and the filter. */
void list_clear(struct list *l);
void list_finish(struct list *l);
/* Filter and sort the list, and restore the cursor. Call this after adding rows. */
void list_settle(struct list *l);
/* Sort the worst first, then the newest. Rows that are ok keep their order. */
void list_sort_worst(struct list *l);
/* Sort by a small rank, the lowest first, in linear time. Equal rows keep their order. */
void list_sort_ranked(struct list *l, int (*rank_of)(const struct row *r));
const struct row *list_row(const struct list *l);
void list_move(struct list *l, long by);
void list_to(struct list *l, bool last);
/* Go to the host that the filter names, else to one whose name matches, else to the first row. */
void list_to_match(struct list *l);
/* Move the cursor to the row at screen position (x, y); false if there is no row. */
bool list_click(struct list *l, int x, int y);
bool list_is_marked(const struct list *l, size_t i);

/* ---- drawing (draw.c) ---- */
void list_draw(struct list *l, struct draw *d, struct rect at, bool focus);
/* Move the highlight of the last draw to the cursor. False if the list must be drawn again. */
bool list_move_highlight(struct list *l, struct canvas *c);
/* After list_draw, show on the frame's lower edge l->cut or the legends, and how many rows follow.
 */
void list_draw_more(const struct list *l, struct canvas *c);
/* Draw a frame showing the list's filter, order and summary, and return the inner area. */
struct rect list_frame(const struct list *l, struct canvas *c, struct rect at, struct frame f);

/* ---- single rows (row.c) ---- */
/* The row at an index, with its strings filled in. Borrowed until the list changes. */
struct row *list_at(struct list *l, size_t i);
/* A row's key, or NULL, without filling in its other strings. Caller frees. */
char *list_key(const struct list *l, size_t i);
/* The index of the row with this key, or row_count. */
size_t list_find(const struct list *l, const char *key);
/* True if the row's strings, which are built on demand, have not been built yet. */
bool row_is_bare(const struct row *r);
/* True if the row can be selected. An unselectable row continues the preceding row. */
bool row_takes_cursor(const struct row *r);
bool row_has_key(const struct row *r, const char *key);
void row_finish(struct row *r);
/*
 * Return a row with its strings built in `scratch`, without reading the store or changing the list.
 * `scratch` must start as {0}; the caller finishes `scratch`.
 */
const struct row *row_peek(const struct row *r, const struct rows_input *in, struct row *scratch);
/* Return a non-zero cache key that changes whenever the row's host or finding changes. */
uint64_t row_stamp(const struct row *r, const struct rows_input *in);

/* ---- filtering (filter.c) ---- */
/* Drop the rows that do not match the filter. A host also matches by its findings and items. */
void list_filter(struct list *l);
/* True if the host, which may be NULL or unknown, has this tag or group. */
bool list_host_has_tag(const struct list *l, const char *host, const char *tag);

/* ---- sorting (sort.c) ---- */
/* Sort by the chosen column. Equal rows keep their order; rows without a value come last. */
void list_sort(struct list *l);
/* Free the cache of list_sort. */
void list_sort_forget(struct list *l);

#endif

#include "config.h"

#include "config/proposal/set_row.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"

#define GAP 2
#define NARROW 56	 /* below this width, a row has no columns, and takes two lines */
#define NAMES_MAX 32	 /* cells for a row's packages; further ones get a line of their own */
#define HOST_COUNT_MAX 9 /* cells for "300 hosts" */

static const char *const type_names[] = {
	[SET_ROW_SECURITY] = "security",
	[SET_ROW_PACKAGE] = "",
	[SET_ROW_LISTS] = "",
	[SET_ROW_IMAGE] = "image",
	[SET_ROW_REBOOT] = "",
	[SET_ROW_PROPOSAL] = "",
	[SET_ROW_MAJOR] = "major",
};

static void row_finish(struct set_row *r)
{
	strs_finish(&r->names);
	strs_finish(&r->from);
	free(r->to);
	strs_finish(&r->ids);
	strs_finish(&r->hosts);
	free(r->remark);
}

void set_rows_finish(struct set_rows *rows)
{
	for (size_t i = 0; i < rows->n; i++)
		row_finish(&rows->v[i]);
	free(rows->v);
	*rows = (struct set_rows){};
}

bool set_row_has_packages(const struct set_row *r)
{
	return r->type <= SET_ROW_PACKAGE;
}

const char *set_row_name(const struct set_row *r)
{
	return r->type == SET_ROW_IMAGE ? path_base(r->names.v[0]) : r->names.v[0];
}

static bool is_alike(const struct set_row *a, const struct set_row *b)
{
	return a->left_out == b->left_out && str_eq(a->to, b->to) &&
	       (a->type == b->type || (set_row_has_packages(a) && set_row_has_packages(b)));
}

struct set_row *set_rows_add(struct set_rows *rows, const struct set_row *like, const char *name,
	const char *from, const char *id, const char *host)
{
	struct set_row *r = nullptr;

	for (size_t i = 0; !r && i < rows->n; i++)
		if (str_eq(rows->v[i].names.v[0], name) && is_alike(&rows->v[i], like))
			r = &rows->v[i];
	if (!r) {
		r = ARR_ADD(rows->v, rows->n, rows->cap);
		*r = (struct set_row){
			.type = like->type, .to = xstrdup(like->to), .left_out = like->left_out};
		strs_add(&r->names, name);
	}
	if (like->type < r->type)
		r->type = like->type;
	if (!str_empty(from))
		strs_add_once(&r->from, from);
	if (!r->ids.n || !str_eq(r->ids.v[r->ids.n - 1], id))
		strs_add(&r->ids, id);
	if (host)
		strs_add(&r->hosts, host);
	return r;
}

bool set_rows_have(const struct set_rows *rows, const char *id)
{
	for (size_t i = 0; i < rows->n; i++)
		if (str_eq(rows->v[i].ids.v[rows->v[i].ids.n - 1], id))
			return true;
	return false;
}

/* The shortest name is usually the one that people know: curl before libcurl4. */
static int by_length(const void *a, const void *b)
{
	const char *x = *(char *const *)a, *y = *(char *const *)b;

	return strlen(x) == strlen(y) ? strcmp(x, y) : strlen(x) < strlen(y) ? -1 : 1;
}

static int by_place(const void *a, const void *b)
{
	const struct set_row *x = a, *y = b;
	int order = (int)x->type - (int)y->type;

	order = order ? order : strverscmp(set_row_name(x), set_row_name(y));
	order = order ? order : strcmp(x->to, y->to);
	return order ? order : x->left_out - y->left_out;
}

static int by_name(const void *a, const void *b)
{
	return strverscmp(*(char *const *)a, *(char *const *)b);
}

static void sort_hosts(struct strs *hosts)
{
	struct strs once = {};

	arr_sort(hosts->v, hosts->n, sizeof *hosts->v, by_name);
	for (size_t i = 0; i < hosts->n; i++)
		if (!i || !str_eq(hosts->v[i - 1], hosts->v[i]))
			strs_add(&once, hosts->v[i]);
	strs_finish(hosts);
	*hosts = once;
}

static bool can_merge(const struct set_row *a, const struct set_row *b)
{
	return set_row_has_packages(a) && a->type == b->type && is_alike(a, b) && a->from.n &&
	       strs_equal(&a->from, &b->from) && strs_equal(&a->ids, &b->ids);
}

void set_rows_close(struct set_rows *rows)
{
	size_t kept = 0;

	for (size_t i = 0; i < rows->n; i++) {
		size_t k = 0;

		while (k < kept && !can_merge(&rows->v[k], &rows->v[i]))
			k++;
		if (k == kept) {
			rows->v[kept++] = rows->v[i];
		} else {
			strs_copy(&rows->v[k].names, &rows->v[i].names);
			row_finish(&rows->v[i]);
		}
	}
	rows->n = kept;
	for (size_t i = 0; i < rows->n; i++) {
		struct set_row *r = &rows->v[i];

		arr_sort(r->names.v, r->names.n, sizeof *r->names.v, by_length);
		sort_hosts(&r->hosts);
	}
	arr_sort(rows->v, rows->n, sizeof *rows->v, by_place);
}

/* ---- columns ---- */

/* Return all names of the row if they fit into `room` cells, or else the first. Caller frees. */
static char *names_cell(const struct set_row *r, size_t room)
{
	CLEANUP_FREE char *all = strs_join(&r->names, ", ");

	return r->names.n > 1 && safe_cells(all) <= room ? TAKE(all) : xstrdup(set_row_name(r));
}

static char *change_cell(const struct set_row *r, bool ascii)
{
	CLEANUP_FREE char *from = strs_join(&r->from, " or ");

	return r->from.n ? xasprintf("%s %s %s", from, ascii ? "->" : "→", r->to) : xstrdup(r->to);
}

static size_t larger(size_t a, size_t b)
{
	return a > b ? a : b;
}

static size_t left_of(size_t width, size_t used)
{
	return width > used ? width - used : 0;
}

struct set_layout set_rows_layout(const struct set_rows *rows, size_t width, bool ascii)
{
	struct set_layout l = {
		.ascii = ascii, .unlimited = !width, .narrow = width && width < NARROW};
	size_t *w = l.widths, room;

	for (size_t i = 0; i < rows->n; i++) {
		CLEANUP_FREE char *change = change_cell(&rows->v[i], ascii);

		/* One long version or title must not push the other rows apart. */
		if (!width || safe_cells(change) <= width / 2)
			w[SET_CELL_CHANGE] = larger(w[SET_CELL_CHANGE], safe_cells(change));
		w[SET_CELL_TYPE] = larger(w[SET_CELL_TYPE], strlen(type_names[rows->v[i].type]));
	}
	room = left_of(width, w[SET_CELL_CHANGE] + w[SET_CELL_TYPE] + 3 * GAP);
	for (size_t i = 0; i < rows->n; i++) {
		size_t most = width ? left_of(room, HOST_COUNT_MAX) : NAMES_MAX;
		CLEANUP_FREE char *names =
			names_cell(&rows->v[i], most < NAMES_MAX ? most : NAMES_MAX);

		if (safe_cells(names) <= most)
			w[SET_CELL_NAME] = larger(w[SET_CELL_NAME], safe_cells(names));
	}
	w[SET_CELL_HOSTS] = left_of(room, w[SET_CELL_NAME]);
	return l;
}

/* Append a cell. One that is too wide for its column takes the room from those that follow. */
static void add_cell(struct strs *out, const char *text, size_t column, size_t *excess)
{
	size_t used = safe_cells(text) + *excess, gap = column || *text ? GAP : 0;

	*excess = left_of(used, column);
	strs_addf(out, "%s%*s", text, (int)(left_of(column, used) + (*text || !*excess ? gap : 0)),
		"");
}

/* Append "with a, b" for the packages after the first. */
static void add_other_names(struct strs *out, const struct set_row *r)
{
	const struct strs others = {.v = r->names.v + 1, .n = r->names.n - 1};
	CLEANUP_FREE char *list = strs_join(&others, ", ");

	if (others.n)
		strs_addf(out, "with %s", list);
}

static void add_narrow_cells(struct strs *out, const struct set_row *r, bool ascii)
{
	CLEANUP(strs_finish) struct strs rest = {};
	CLEANUP_FREE char *hosts = strs_join(&r->hosts, ", ");

	strs_addf(out, "%s%*s", set_row_name(r), GAP, "");
	strs_take(out, change_cell(r, ascii));
	strs_add(out, "");
	strs_add(out, "");
	if (*type_names[r->type])
		strs_add(&rest, type_names[r->type]);
	if (r->hosts.n > 2)
		strs_addf(&rest, "%zu hosts", r->hosts.n);
	else if (r->hosts.n)
		strs_add(&rest, hosts);
	add_other_names(&rest, r);
	if (r->remark && !r->left_out)
		strs_add(&rest, r->remark);
	strs_take(out, strs_join(&rest, "; "));
}

void set_row_cells(struct strs *out, const struct set_row *r, const struct set_layout *layout)
{
	const size_t *w = layout->widths;
	CLEANUP_FREE char *names = names_cell(r, w[SET_CELL_NAME]);
	CLEANUP_FREE char *change = change_cell(r, layout->ascii);
	CLEANUP_FREE char *hosts = strs_join(&r->hosts, ", ");
	const char *remark = r->left_out ? nullptr : r->remark;
	size_t excess = 0;

	if (layout->narrow) {
		add_narrow_cells(out, r, layout->ascii);
		return;
	}
	add_cell(out, names, w[SET_CELL_NAME], &excess);
	add_cell(out, change, w[SET_CELL_CHANGE], &excess);
	add_cell(out, type_names[r->type], w[SET_CELL_TYPE], &excess);
	if (!layout->unlimited && r->hosts.n > 1 &&
		safe_cells(hosts) + excess > w[SET_CELL_HOSTS]) {
		free(hosts);
		hosts = xasprintf("%zu hosts", r->hosts.n);
	}
	if (remark && safe_cells(hosts) + GAP + safe_cells(remark) + excess <= w[SET_CELL_HOSTS])
		strs_addf(out, "%s; %s", hosts, TAKE(remark));
	else
		strs_add(out, hosts);
	if (str_eq(names, set_row_name(r)))
		add_other_names(out, r);
	if (remark)
		strs_add(out, remark);
}

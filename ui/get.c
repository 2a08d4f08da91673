#include "config.h"

#include "ui/get.h"

#include <stdio.h>

#include "ui/list/columns.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"

static int refuse(const char *what, const char *word, const struct strs *known, struct err *e)
{
	CLEANUP_FREE char *names = strs_join(known, ", ");

	return err_set(
		e, ERR_INPUT, "no %s is called \"%.64s\": choose from %s", what, word, names);
}

static int refuse_view(const struct get_spec *spec, struct err *e)
{
	CLEANUP(strs_finish) struct strs known = {0};

	if (rows_is_named(rows_sites.name, rows_sites.aliases, spec->view))
		return err_set(e, ERR_INPUT, "this view needs the option --sites");
	for (size_t i = 0; rows_sources[i]; i++)
		strs_add(&known, rows_sources[i]->name);
	table_names(&known, spec->snap);
	return refuse("view", spec->view, &known, e);
}

static void take_cells(struct get_result *out, struct list *l, const struct list_columns *all)
{
	for (size_t i = 0; i < l->row_count; i++) {
		for (size_t k = 0; k < all->n; k++) {
			struct buf cell = {0};

			list_cell(&cell, l, list_at(l, i), &all->v[k]);
			strs_take(&out->cells, buf_take(&cell));
		}
	}
}

int ui_get(struct get_result *out, const struct get_spec *spec, struct err *e)
{
	const struct rows_source *source = rows_source_find(spec->snap, spec->view);
	const struct subject about = {.name = source == &rows_table ? spec->view : NULL};
	struct visit visit;
	CLEANUP(list_finish) struct list l = {.wide = true, .order.reverse = spec->reverse};
	struct list_columns all;

	if (!source)
		return refuse_view(spec, e);
	if (spec->filter && filter_set(&l.filter, spec->filter, e))
		return -1;
	snprintf(l.order.column, sizeof l.order.column, "%s", spec->sort ? spec->sort : "");
	visit_begin(&visit, NULL, spec->now_ms);
	rows_fill(&l, source,
		&(struct rows_input){.snap = spec->snap,
			.reader = spec->reader,
			.about = &about,
			.visit = &visit,
			.now_ms = spec->now_ms});
	list_columns(&all, &l, false);
	if (spec->sort && !list_column_named(&all, spec->sort)) {
		for (size_t i = 0; i < all.n; i++)
			strs_add(&out->heads, all.v[i].name);
		return refuse("column", spec->sort, &out->heads, e);
	}
	if (spec->format != EXPORT_TEXT) {
		export_list(&out->text, &l, spec->format, true);
		return 0;
	}
	list_columns(&all, &l, true);
	for (size_t i = 0; i < all.n; i++)
		strs_add(&out->heads, all.v[i].name);
	take_cells(out, &l, &all);
	return 0;
}

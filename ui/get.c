#include "config.h"

#include "ui/get.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/application.h"
#include "ui/list/columns.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"

#define NAMED_MAX 8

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

static void shorten_hosts(struct buf *cell)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *first = NULL;

	strs_split(&hosts, buf_str(cell), ' ');
	first = strs_join_first(&hosts, NAMED_MAX);
	buf_reset(cell);
	buf_adds(cell, first);
}

static void take_cells(struct get_result *out, struct list *l, const struct list_columns *all)
{
	for (size_t i = 0; i < l->row_count; i++) {
		for (size_t k = 0; k < all->n; k++) {
			struct buf cell = {0};

			list_cell(&cell, l, list_at(l, i), &all->v[k]);
			if (l->grouped && all->v[k].field == ROW_NAME)
				shorten_hosts(&cell);
			strs_take(&out->cells, buf_take(&cell));
		}
	}
}

static const char *without_scheme(const char *url)
{
	return strstr(url, "://") ? strstr(url, "://") + strlen("://") : url;
}

/* Say how well a name fits: 0 not at all, then a site's host, then the longest URL, then its own.
 */
static size_t fit_of(const struct application *a, const char *name)
{
	CLEANUP_FREE char *full = xasprintf("%s/%s", a->host->name, a->name);
	CLEANUP_FREE char *wanted = xasprintf("%s/", without_scheme(name));
	size_t n = strcspn(wanted, "/"), best = 0;

	for (size_t i = 0; i < a->part_count && a->parts[i].type == PART_SITE; i++) {
		const char *site = without_scheme(a->parts[i].item->name);
		size_t fit = str_starts(wanted, site)
				     ? strlen(site) + 1
				     : n && !strncmp(site, wanted, n) && strchr(":/", site[n]);

		best = fit > best ? fit : best;
	}
	return str_eq(a->name, name) || str_eq(full, name) ? SIZE_MAX : best;
}

/* Set *about to the one application that spec->name fits best. */
static int find_application(struct subject *about, const struct get_spec *spec, struct err *e)
{
	CLEANUP(strs_finish) struct strs found = {0};
	CLEANUP_FREE char *names = NULL;
	size_t best = 1;

	for (size_t i = 0; i < spec->snap->host_count; i++) {
		CLEANUP(applications_finish) struct applications all = {0};
		const struct snap_host *h = &spec->snap->hosts[i];

		if (!spec->host || str_eq(spec->host, h->name))
			applications_of(&all, spec->snap, h);
		for (size_t k = 0; k < all.n; k++) {
			size_t fit = fit_of(&all.v[k], spec->name);

			if (fit < best)
				continue;
			if (fit > best)
				strs_finish(&found);
			best = fit;
			strs_addf(&found, "%s/%s", h->name, all.v[k].name);
			subject_finish(about);
			subject_copy(
				about, &(struct subject){.host = h->name, .name = all.v[k].name});
		}
	}
	names = strs_join_first(&found, NAMED_MAX);
	if (found.n > 1)
		return err_set(
			e, ERR_INPUT, "\"%.64s\" can mean %s: choose one", spec->name, names);
	return found.n ? 0
		       : err_set(e, ERR_INPUT,
				 "no application is called \"%.64s\": the view apps lists them",
				 spec->name);
}

static void name_findings(struct list *l)
{
	for (struct row *r = l->rows; r && r < l->rows + l->row_count; r++)
		if (r->subject.item && finding_state_is_problem(r->state)) {
			CLEANUP_FREE char *text = r->text;

			r->text = xasprintf("%s (host: %s, check: %s, item: %s)", text,
				r->subject.host, r->subject.check, r->subject.item);
		}
}

/* A column that the table sums up in others can still be sorted by: it is shown as declared. */
static void fill(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct list_columns all;

	rows_fill(l, source, in);
	list_columns(&all, l, false);
	if (*l->order.column && !l->raw && !list_column_named(&all, l->order.column)) {
		l->raw = true;
		rows_fill(l, source, in);
	}
}

int ui_get(struct get_result *out, const struct get_spec *spec, struct err *e)
{
	const struct rows_source *source = rows_source_find(spec->snap, spec->view);
	CLEANUP(subject_finish)
	struct subject about = {.name = xstrdup(source == &rows_table ? spec->view : NULL),
		.host = xstrdup(spec->host)};
	struct visit visit;
	CLEANUP(list_finish)
	struct list l = {
		.wide = true, .raw = spec->format != EXPORT_TEXT, .order.reverse = spec->reverse};
	struct list_columns all;

	if (!source)
		return refuse_view(spec, e);
	if (spec->name && source != &rows_applications)
		return err_set(e, ERR_INPUT, "only the view apps takes a name: use a filter");
	if (spec->name && find_application(&about, spec, e))
		return -1;
	if (spec->filter && filter_set(&l.filter, spec->filter, e))
		return -1;
	snprintf(l.order.column, sizeof l.order.column, "%s", spec->sort ? spec->sort : "");
	visit_begin(&visit, NULL, spec->now_ms);
	fill(&l, spec->name ? &rows_application : source,
		&(struct rows_input){.snap = spec->snap,
			.reader = spec->reader,
			.about = &about,
			.visit = &visit,
			.now_ms = spec->now_ms,
			.waits = true});
	out->cut = xstrdup(*l.cut ? l.cut : NULL);
	if (spec->name && spec->names_findings)
		name_findings(&l);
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
	all.n -= spec->name ? 2 : 0; /* a page has no details or times */
	for (size_t i = 0; i < all.n; i++)
		strs_add(&out->heads, all.v[i].name);
	take_cells(out, &l, &all);
	return 0;
}

#include "config.h"

#include <math.h>
#include <stdlib.h>

#include "base/mem.h"
#include "cli/commands/show/show.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "model/finding/forecast.h"
#include "model/finding/series.h"
#include "store/past.h"
#include "store/read.h"

#define DAY_S 86400
#define SPARK 24 /* width of a sparkline: one column per hour of the day */

static const struct cmd_option opt_prometheus = {
	.name = "prometheus",
	.arg = "[FILE]",
	.help = "write all findings and metrics for node_exporter",
};

struct metric_row {
	struct series names; /* first, so that rows sort like series */
	char now[48], then[48], spark[4 * SPARK + 1], when[96];
};

struct metric_rows {
	struct metric_row *v;
	size_t n, cap;
};

static void rows_finish(struct metric_rows *rows)
{
	for (size_t i = 0; i < rows->n; i++)
		series_finish(&rows->v[i].names);
	free(rows->v);
}

static void add_row(void *arg, struct series *s)
{
	struct metric_rows *rows = arg;
	struct metric_row *r = ARR_ADD(rows->v, rows->n, rows->cap);
	struct forecast f = forecast_of(s);

	metric_text(r->now, sizeof r->now, s->unit, series_at(s, s->seen_s));
	metric_text(r->then, sizeof r->then, s->unit, series_at(s, s->seen_s - DAY_S));
	forecast_spark(r->spark, SPARK, s, forecast_spark_seconds(s));
	forecast_text(r->when, sizeof r->when, &f);
	r->names = (struct series){
		.host = TAKE(s->host), .check = TAKE(s->check), .name = TAKE(s->name)};
}

static int print_table(struct cmd *c, struct reader *reader, struct err *e)
{
	const char *host = cmd_host(c), *check = cmd_arg(c, 1);
	CLEANUP(rows_finish) struct metric_rows rows = {0};
	CLEANUP(strs_finish) struct strs hosts = {0};
	struct out_table t = {.columns = 7,
		.data_from = 2,
		.heads = HEADS("HOST", "CHECK", "METRIC", "A DAY AGO", "TREND", "NOW", "FORECAST")};

	if (host)
		strs_add(&hosts, host);
	if (reader_each_series(
		    reader, &(struct series_query){hosts, check, true, add_row, &rows}, e) ||
		(!rows.n && cmd_check_names(c, host, check, e)))
		return -1;
	arr_sort(rows.v, rows.n, sizeof *rows.v, series_by_name);
	for (const struct metric_row *r = rows.v; r && r < rows.v + rows.n; r++)
		out_row(&t, (const char *[]){r->names.host, r->names.check, r->names.name, r->then,
				    r->spark, r->now, r->when});
	out_table_end(&t);
	if (!rows.n)
		out_note("no metrics yet: the checks have not recorded any");
	return 0;
}

static struct doc *real_or_null(double v)
{
	return isfinite(v) ? doc_new_real(v) : doc_new_null();
}

static struct doc *points_doc(const struct series *s)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < s->point_count; i++) {
		const struct series_point *p = &s->points[i];
		struct doc *d = doc_new_map();

		doc_set_int(d, "at", p->at_s);
		doc_set(d, "last", real_or_null(p->last));
		doc_set(d, "low", real_or_null(p->low));
		doc_set(d, "high", real_or_null(p->high));
		doc_push(list, d);
	}
	return list;
}

static struct doc *series_doc(const void *list, size_t i)
{
	const struct series *s = (const struct series *)list + i;
	struct forecast f = forecast_of(s);
	struct doc *d = doc_new_map(), *full;

	doc_set_str(d, "host", s->host);
	doc_set_str(d, "check", s->check);
	doc_set_str(d, "name", s->name);
	doc_set_str(d, "unit", s->unit);
	doc_set_int(d, "seen", s->seen_s);
	doc_set(d, "points", points_doc(s));
	if (f.type != FORECAST_FULL)
		return d;
	full = doc_new_map();
	doc_set(full, "seconds", doc_new_real(f.seconds));
	doc_set(full, "soonest", doc_new_real(f.soonest));
	doc_set(full, "latest", real_or_null(f.latest));
	doc_set(d, "full_in", full);
	return d;
}

static int print_json(struct cmd *c, struct reader *r, struct err *e)
{
	const char *host = cmd_host(c), *check = cmd_arg(c, 1);
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct series *list;
	size_t n;

	if (reader_series(r, host, check, &list, &n, e) ||
		(!n && cmd_check_names(c, host, check, e)))
		return -1;
	out_json_list(d, "metrics", list, n, series_doc);
	series_list_free(list, n);
	return 0;
}

static int show_metrics(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;

	if (cmd_reader(c, &r, e))
		return -1;
	reader_map(r);
	return (cmd_json(c) ? print_json : print_table)(c, r, e);
}

static int run_metrics(struct cmd *c, struct err *e)
{
	const char *file = cmd_option(c, &opt_prometheus);

	if (!file)
		return show_metrics(c, e);
	if (c->arg_count || cmd_json(c))
		return err_set(e, ERR_INPUT, "usage: opsdeck metrics --prometheus[=FILE]");
	return prometheus_write(c, file, e);
}

const struct cmd_row cmd_metrics = {
	.name = "metrics",
	.args = "[HOST [CHECK]]",
	.help = "show metrics, their trends, and when a limit is reached",
	.description = "Each line has a metric, its value a day ago, a graph, its current value, "
		       "and a forecast from the last 14 days. With --prometheus, it prints the "
		       "stored findings and metrics in the text format of Prometheus, or replaces "
		       "FILE with them. No host is asked, so alert on the age of "
		       "opsdeck_last_sweep_timestamp_seconds too.",
	.example = "opsdeck metrics nas disk",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json, &opt_prometheus),
	.needs_paths = true,
	.run = run_metrics,
};

#include "config.h"

#include <ctype.h>
#include <stdio.h>

#include "base/clock.h"
#include "cli/common/common.h"
#include "cli/commands/show/show.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/console/out.h"
#include "model/displayed_state.h"
#include "store/findings/alert.h"
#include "store/past.h"
#include "ui/get.h"

static const struct cmd_option opt_sort = {
	.name = "sort",
	.arg = "COLUMN",
	.help = "sort by this column, the highest or oldest first",
};
static const struct cmd_option opt_reverse = {
	.name = "reverse",
	.help = "reverse the order",
};
static const struct cmd_option opt_filter = {
	.name = "filter",
	.arg = "PATTERN",
	.help = "list only these rows, as / does in the cockpit",
};
static const struct cmd_option opt_csv = {
	.name = "csv",
	.help = "print CSV",
};

/*
 * Print the table. On a terminal, a state symbol replaces the first column. In a pipe, cells after
 * the host name are marked as untrusted, and empty cells become "-" to keep the columns.
 */
static void print_table(struct get_result *r)
{
	size_t skip = out_is_styled(), n = r->heads.n;
	struct out_table t = {.columns = n - skip,
		.data_from = str_eq(r->heads.v[1], "host") ? 2 : 1,
		.state_column = skip ? n : 0,
		.heads = (const char *const *)r->heads.v + skip};

	for (size_t i = 0; i < n; i++)
		for (char *c = r->heads.v[i]; *c; c++)
			*c = (char)toupper((unsigned char)*c);
	for (size_t i = 0; i < r->cells.n; i++)
		if (!skip && !*r->cells.v[i])
			str_set(&r->cells.v[i], "-");
	for (size_t i = 0; i < r->cells.n; i += n) {
		enum finding_state state = FINDING_STATE_COUNT;

		finding_state_parse(r->cells.v[i], &state);
		out_state_row(&t, state, (const char *const *)r->cells.v + i + skip);
	}
	out_table_end(&t);
}

static int print_json(const struct get_result *r, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *list;

	if (json_read(&list, buf_str(&r->text), r->text.len, "the table", e))
		return -1;
	doc_set(d, "rows", list);
	if (r->cut)
		doc_set_str(d, "cut", r->cut);
	out_json(d);
	return 0;
}

/* A search of the past reads much of the store, but no finding that is ok. */
static int read_snapshot(struct snapshot **out, struct cmd *c, struct reader *r, struct err *e)
{
	if (!str_eq(cmd_arg(c, 0), "timeline") || cmd_option(c, &opt_sites))
		return cmd_snapshot(c, out, e);
	reader_map(r);
	if (reader_problems(r, out, e))
		return -1;
	summary_update(*out, clock_wall(clock_system()));
	return 0;
}

static int run_get(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	CLEANUP(get_result_finish) struct get_result r = {0};
	struct get_spec spec = {.view = cmd_arg(c, 0),
		.name = cmd_arg(c, 1),
		.now_ms = clock_wall(clock_system()),
		.sort = cmd_option(c, &opt_sort),
		.filter = cmd_option(c, &opt_filter),
		.reverse = cmd_option(c, &opt_reverse),
		.format = cmd_json(c) ? EXPORT_JSON : EXPORT_TEXT};

	if (cmd_json(c) && cmd_option(c, &opt_csv))
		return err_set(e, ERR_INPUT, "choose either --json or --csv");
	if (cmd_option(c, &opt_csv))
		spec.format = EXPORT_CSV;
	if (cmd_reader(c, &reader, e) || read_snapshot(&snap, c, reader, e))
		return -1;
	spec.snap = snap;
	spec.reader = reader;
	if (c->ui->get(&r, &spec, e))
		return -1;
	if (snap->mirror && snap->server_error)
		out_note("%s", snap->server_error);
	findings_note_silent_sites(snap);
	if (r.text.overflow)
		return err_set(e, ERR_INPUT, "the table is too large: use --filter");
	if (spec.format == EXPORT_JSON)
		return print_json(&r, e);
	if (spec.format == EXPORT_CSV)
		fputs(buf_str(&r.text), stdout); /* the cells are already sanitized */
	else
		print_table(&r);
	if (r.cut)
		out_note("%s", r.cut);
	return 0;
}

const struct cmd_row cmd_get = {
	.name = "get",
	.args = "VIEW [APPLICATION]",
	.help = "print a table of the cockpit",
	.description =
		"VIEW is fleet, apps, containers, backups, quorum, guests, units, certs, updates, "
		"or any other name that the cockpit takes after a colon. After apps, a name, "
		"HOST/NAME or a site shows the page of that application. In JSON and CSV, "
		"figures are exact, and times are in UTC. A filter on the timeline searches the "
		"whole past, and takes days, as in 'tuesday web1'.",
	.example = "opsdeck get containers --sort memory",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_sort, &opt_reverse, &opt_filter, &opt_json, &opt_csv, &opt_sites),
	.needs_paths = true,
	.run = run_get,
};

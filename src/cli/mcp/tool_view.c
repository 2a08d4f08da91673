/* The MCP tool `view`: the cockpit's tables and an application's page, from the same code. */
#include "config.h"

#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/provenance.h"
#include "cli/mcp/call.h"
#include "model/application.h"
#include "model/finding/finding.h"
#include "ui/get.h"

#define SNAPSHOTS "snapshots"

/* The first cell is the state, which opsdeck has chosen. All others may come from a host. */
static void add_row(struct buf *out, const struct strs *heads, char *const *cells)
{
	static const char *const obvious[] = {"host", "name", "text", "status", "problem", NULL};
	CLEANUP(buf_finish) struct buf text = {0};

	for (size_t i = 1; i < heads->n; i++) {
		bool is_named = !str_in(heads->v[i], obvious);

		if (*cells[i])
			buf_addf(&text, "%s%s%s%s", text.len ? " · " : "",
				is_named ? heads->v[i] : "", is_named ? " " : "", cells[i]);
	}
	provenance_data(out, buf_str(&text), "%s", *cells[0] ? cells[0] : "-");
}

/* Return the entries of the host's repositories, or else of one repository. Caller frees. */
static int browse(struct call *c, const char *repository, struct doc **result, struct err *e)
{
	struct doc *args = call_copy_args(c, "host");

	if (repository)
		doc_set_str(args, "repository", repository);
	return call_request(c, REQUEST_BROWSE, args, result, e);
}

static int list_snapshots(struct call *c, struct err *e)
{
	const char *repository = call_text(c, "name");
	CLEANUP(doc_freep) struct doc *result = NULL;
	const struct doc *entries;

	if (!call_text(c, "host"))
		return err_set(e, ERR_INPUT, "the view " SNAPSHOTS " needs a host");
	if (browse(c, repository, &result, e))
		return -1;
	entries = doc_get(result, "entries");
	provenance_own(&c->out,
		repository ? "%zu snapshots"
			   : "%zu repositories: give one as `name` to see its snapshots",
		doc_len(entries));
	for (size_t i = 0; i < doc_len(entries); i++)
		provenance_data(&c->out, doc_str(doc_at(entries, i)), NULL);
	return 0;
}

static int run_view(struct call *c, struct err *e)
{
	CLEANUP(get_result_finish) struct get_result r = {0};
	struct get_spec spec = {.view = call_text(c, "view"),
		.host = call_text(c, "host"),
		.name = call_text(c, "name"),
		.filter = call_text(c, "filter"),
		.names_findings = true};

	if (call_sweep_if_asked(c, e) || call_read_snapshot(c, e))
		return -1;
	if (str_eq(spec.view, SNAPSHOTS))
		return list_snapshots(c, e);
	spec.view = spec.view ? spec.view : TABLE_APPLICATIONS;
	spec.snap = c->snapshot;
	spec.reader = c->reader;
	spec.now_ms = clock_wall(c->env->clock);
	if (c->env->get(&r, &spec, e))
		return -1;
	provenance_own(&c->out, "%zu rows%s%s", r.cells.n / r.heads.n, r.cut ? "; " : "",
		r.cut ? r.cut : "");
	for (size_t i = 0; i < r.cells.n; i += r.heads.n)
		add_row(&c->out, &r.heads, r.cells.v + i);
	return 0;
}

const struct agent_tool tool_view = {
	.name = "view",
	.help = "Show a table of the cockpit, or all about one application: sites, "
		"proxy, containers, backups, updates, changes.",
	.args =
		{
			{.name = "view",
				.help = "apps (default), updates, timeline, backups, " SNAPSHOTS
					", services, guests, ..."},
			{.name = "name", .help = "of an application or its site"},
			{.name = "host"},
			{.name = "filter", .help = "words or a day"},
			{.name = "fresh", .type = TOOL_FLAG, .help = "probe again first"},
			TOOL_ARG_FROM,
		},
	.run = run_view,
};

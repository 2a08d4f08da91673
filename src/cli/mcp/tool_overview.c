/* The MCP tools `briefing`, `metrics` and `boundary`. */
#include "config.h"

#include "base/clock.h"
#include "base/provenance.h"
#include "base/codec/doc.h"
#include "cli/mcp/call.h"
#include "client/report.h"
#include "model/finding/forecast.h"
#include "client/briefing.h"
#include "store/past.h"
#include "store/read.h"

#define DAY_S 86400

static int run_briefing(struct call *c, struct err *e)
{
	if (call_open_store(c, e))
		return -1;
	reader_map(c->reader); /* it is closed after the call */
	return briefing_write(&c->out, c->reader, clock_wall(c->env->clock), e);
}

const struct agent_tool tool_briefing = {
	.name = "briefing",
	.help = "Start here. Say what is wrong, what began or ended in the last day, and "
		"what waits for the operator.",
	.run = run_briefing,
};

/* Describe a metric. The name is untrusted: the host supplies mount points and container names. */
static void add_series(struct buf *out, const struct series *s)
{
	struct forecast f = forecast_of(s);
	char now[48], before[48], full[96];
	CLEANUP(buf_finish) struct buf text = {0};

	metric_text(now, sizeof now, s->unit, series_at(s, s->seen_s));
	metric_text(before, sizeof before, s->unit, series_at(s, s->seen_s - DAY_S));
	forecast_text(full, sizeof full, &f);
	buf_addf(&text, "%s: %s", s->name, now);
	if (!str_eq(now, before))
		buf_addf(&text, ", was %s", before);
	if (*full)
		buf_addf(&text, ", %s", full);
	provenance_data(out, buf_str(&text), "%s", s->check);
}

static int run_metrics(struct call *c, struct err *e)
{
	const char *host = call_text(c, "host");
	struct series *list;
	size_t n;

	if (call_read_snapshot(c, e) ||
		reader_trends(c->reader, host, call_text(c, "check"), &list, &n, e))
		return -1;
	provenance_own(&c->out, "%zu metrics of %s", n, host);
	for (size_t i = 0; i < n; i++)
		add_series(&c->out, &list[i]);
	series_list_free(list, n);
	return 0;
}

const struct agent_tool tool_metrics = {
	.name = "metrics",
	.help = "List a host's metrics, their change in a day, and when a limit will be reached.",
	.args =
		{
			{.name = "host", .required = true},
			{.name = "check"},
			TOOL_ARG_FROM,
		},
	.run = run_metrics,
};

/* List the automatic changes that the server would make on the host, or what prevents each. */
static int add_automatic(struct call *c, const char *host, struct err *e)
{
	struct doc *args = doc_new_map(), *result;
	const struct doc *lines;

	doc_set_str(args, "id", host);
	if (call_request(c, REQUEST_EXPLAIN, args, &result, e))
		return -1;
	lines = doc_get(result, "explain");
	for (size_t i = 0; i < doc_len(lines); i++)
		provenance_data(&c->out, doc_str(doc_at(lines, i)), NULL);
	doc_free(result);
	return 0;
}

static int run_boundary(struct call *c, struct err *e)
{
	const char *host = call_text(c, "host");
	struct doc *result;

	if (call_read_snapshot(c, e) ||
		call_request(c, REQUEST_OPTIONS, call_copy_args(c, "host"), &result, e))
		return -1;
	if (c->snapshot->frozen)
		provenance_operator(&c->out, c->snapshot->frozen, "frozen");
	report_options(&c->out, doc_get(result, "options"));
	for (size_t i = 0; i < doc_len(doc_get(result, "types")); i++)
		provenance_operator(&c->out, doc_str(doc_at(doc_get(result, "types"), i)), "type");
	if (doc_get_bool(result, "has_runner", false))
		provenance_own(&c->out,
			"you may propose other steps too, unless the policy forbids them: they are "
			"outside "
			"boundary/%s, so the operator also leaves a permit",
			host);
	else
		provenance_own(&c->out,
			"%s is only watched: an operator must enrol it before it can be changed",
			host);
	provenance_own(&c->out, "the rules and limits are in policy.yml");
	doc_free(result);
	return add_automatic(c, host, e);
}

const struct agent_tool tool_boundary = {
	.name = "boundary",
	.help = "List the steps that need no permit on a host, and how the policy judges each: "
		"approve or typed (one "
		"operator), two-person, or forbid. Also says what opsdeck fixes by itself.",
	.args =
		{
			{.name = "host", .required = true},
			TOOL_ARG_FROM,
		},
	.run = run_boundary,
};

/* The MCP tools `findings`, `finding` and `logs`. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "cli/mcp/call.h"
#include "client/report.h"
#include "model/outage.h"

#define HOSTS_TEXT_MAX 200 /* maximum bytes for the list of hosts that share a suggestion */
#define ALIKE_SHOWN 3	   /* maximum findings listed with the same check and state */

static int compare_types(const struct finding *a, const struct finding *b)
{
	int order = finding_state_rank(b->state) - finding_state_rank(a->state);

	return order ? order : strcmp(a->check, b->check);
}

static int worst_first(const void *x, const void *y)
{
	const struct finding *a = *(const struct finding *const *)x;
	const struct finding *b = *(const struct finding *const *)y;
	int order = compare_types(a, b);

	return order ? order : strcmp(a->host, b->host);
}

static void add_alike(struct call *c, const struct finding **f, size_t n)
{
	size_t shown = call_text(c, "check") || n <= ALIKE_SHOWN + 1 ? n : ALIKE_SHOWN;
	const char *state = finding_state_name(f[0]->state);

	for (size_t i = 0; i < shown; i++) {
		provenance_data(&c->out, f[i]->summary, "%s %s %s since %s%s", state, f[i]->host,
			f[i]->check, report_time(f[i]->since_ms).text,
			report_remark(f[i], clock_wall(c->env->clock)));
		report_change_before(&c->out, c->snapshot, f[i]);
	}
	if (shown < n)
		provenance_own(&c->out, "%s on %zu more hosts: call findings with check: %s", state,
			n - shown, f[0]->check);
}

/* List hardening suggestions, with one line for all hosts that have the same suggestion. */
static void add_suggestions(struct call *c, const char *host, const char *check)
{
	CLEANUP(strmap_finish) struct strmap hosts = {0};
	const struct snapshot *s = c->snapshot;

	for (const struct finding *f = s->findings; f && f < s->findings + s->finding_count; f++) {
		if ((host && !str_eq(host, f->host)) || (check && !str_eq(check, f->check)))
			continue;
		for (size_t i = 0; i < f->item_count; i++) {
			const struct finding_item *item = &f->items[i];
			CLEANUP_FREE char *key = NULL, *names = NULL;
			const char *before;

			if (item->state != FINDING_SUGGESTION)
				continue;
			key = xasprintf("%s %s: %s", f->check, item->name, item->text);
			before = strmap_get(&hosts, key);
			names = xasprintf("%.*s%s%s", HOSTS_TEXT_MAX, before ? before : "",
				before ? "," : "",
				before && strlen(before) > HOSTS_TEXT_MAX ? "..." : f->host);
			strmap_set(&hosts, key, names);
		}
	}
	for (size_t i = 0; i < hosts.keys.n; i++) {
		const char *key = hosts.keys.v[i];
		int name = (int)strcspn(key, " ");

		provenance_data(&c->out, key + name + 1, "suggestion %s %.*s", hosts.values.v[i],
			name, key);
	}
}

static int run_findings(struct call *c, struct err *e)
{
	const char *host = call_text(c, "host"), *check = call_text(c, "check");
	const struct finding **list;
	size_t n = 0, total = 0, ok = 0, stale = 0;

	if (call_sweep_if_asked(c, e) || call_read_snapshot(c, e))
		return -1;
	list = outages_and_findings(c->snapshot, !host || outage_named(c->snapshot, host));
	for (const struct finding **f = list; *f; f++) {
		if ((host && !str_eq(host, (*f)->host)) || (check && !str_eq(check, (*f)->check)))
			continue;
		total++;
		ok += (*f)->state == FINDING_OK;
		stale += (*f)->expired || finding_is_stale(*f, clock_wall(c->env->clock));
		if (((*f)->state != FINDING_OK && !(*f)->expired) ||
			doc_get_bool(c->args, "all", false))
			list[n++] = *f;
	}
	provenance_own(&c->out, "%zu of %zu findings are ok", ok, total);
	if (c->snapshot->server_error)
		provenance_data(&c->out, c->snapshot->server_error, "error");
	if (stale)
		provenance_own(
			&c->out, "%zu are stale: use fresh: true to check the hosts again", stale);
	qsort(list, n, sizeof *list, worst_first);
	for (size_t i = 0, end = 0; i < n; i = end) {
		while (end < n && compare_types(list[i], list[end]) == 0)
			end++;
		add_alike(c, list + i, end - i);
	}
	free(list);
	add_suggestions(c, host, check);
	return 0;
}

const struct agent_tool tool_findings = {
	.name = "findings",
	.help = "List the findings that are not ok, worst first, and then suggestions for "
		"hardening.",
	.args =
		{
			{.name = "host"},
			{.name = "check"},
			{.name = "all", .type = TOOL_FLAG, .help = "include those that are ok"},
			{.name = "fresh", .type = TOOL_FLAG, .help = "check the hosts again first"},
			TOOL_ARG_FROM,
		},
	.run = run_findings,
};

static int run_finding(struct call *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *result = NULL;
	struct err unknown;
	bool known;
	int rc;

	if (call_sweep_if_asked(c, e) || call_read_snapshot(c, e))
		return -1;
	known = !call_request(
		c, REQUEST_OPTIONS, call_copy_args(c, "host check"), &result, &unknown);
	rc = report_write(&c->out,
		&(struct report){.reader = c->reader,
			.snapshot = c->snapshot,
			.host = call_text(c, "host"),
			.check = call_text(c, "check"),
			.options = doc_get(result, "options"),
			.now_ms = clock_wall(c->env->clock)},
		e);
	if (!known)
		provenance_data(&c->out, unknown.msg, "cannot tell what may be proposed");
	return rc;
}

const struct agent_tool tool_finding = {
	.name = "finding",
	.help = "Show all about one finding: items, diff, notes, runbook, history, earlier "
		"proposals, and the steps that you may propose. Call it before you propose.",
	.args =
		{
			{.name = "host", .required = true},
			{.name = "check", .required = true},
			{.name = "fresh", .type = TOOL_FLAG, .help = "check the host again first"},
			TOOL_ARG_FROM,
		},
	.run = run_finding,
};

static int run_logs(struct call *c, struct err *e)
{
	struct doc *result;

	if (call_read_snapshot(c, e) ||
		call_request(c, REQUEST_LOGS, call_copy_args(c, "host check item"), &result, e))
		return -1;
	report_logs(&c->out, doc_get(result, "parts"));
	doc_free(result);
	return 0;
}

const struct agent_tool tool_logs = {
	.name = "logs",
	.help = "See why a finding is bad, such as the log of a failed unit or container.",
	.args =
		{
			{.name = "host", .required = true},
			{.name = "check", .required = true},
			{.name = "item",
				.help = "one item of the finding; default: the failing ones"},
			TOOL_ARG_FROM,
		},
	.run = run_logs,
};

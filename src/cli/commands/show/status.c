#include "config.h"

#include <string.h>

#include "base/clock.h"
#include "cli/commands/show/show.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/finding_json.h"
#include "config/known_names.h"
#include "model/snapshot.h"
#include "model/pending_decisions.h"

static const struct cmd_option opt_all = {
	.name = "all",
	.help = "list the findings that are ok too",
};
static const struct cmd_option opt_only = {
	.name = "only",
	.arg = "STATE",
	.help = "only findings in this state",
};

static void count_states(
	const struct snapshot *s, size_t n[FINDING_STATE_COUNT], size_t *not_checked)
{
	*not_checked = 0;
	for (int i = 0; i < FINDING_STATE_COUNT; i++)
		n[i] = 0;
	for (size_t i = 0; i < s->finding_count; i++) {
		if (s->findings[i].condition == CONDITION_NOT_CHECKED)
			++*not_checked;
		else
			n[s->findings[i].state]++;
	}
	n[FINDING_SUGGESTION] = s->suggestions;
}

/* Return the oldest last-check time of hosts not switched off; 0 if any host never answered. */
static int64_t oldest_check_ms(const struct snapshot *s)
{
	int64_t at = -1;

	for (const struct snap_host *h = s->hosts; h && h < s->hosts + s->host_count; h++)
		if ((at < 0 || h->at_ms < at) && h->checked && !snapshot_is_off(s, h))
			at = h->at_ms;
	return at < 0 ? 0 : at;
}

static struct doc *host_doc(const struct snap_host *h)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "name", h->name);
	doc_set_str(d, "address", h->address);
	doc_set_str(d, "transport", h->transport);
	doc_set_str(d, "state", h->checked ? finding_state_name(h->state) : "unknown");
	doc_set_bool(d, "checked", h->checked);
	doc_set(d, "at", time_to_doc(h->at_ms));
	doc_set(d, "since", time_to_doc(h->since_ms));
	doc_set_str(d, "error", h->error);
	doc_set_str(d, "behind", h->behind);
	doc_set_str(d, "outage", h->outage ? h->outage->host : NULL);
	return d;
}

static struct doc *status_doc(const struct snapshot *s)
{
	struct doc *d = doc_new_map(), *counts = doc_new_map(), *hosts = doc_new_list();
	CLEANUP_FREE char *missing = pending_missing_commit(s);
	size_t n[FINDING_STATE_COUNT], not_checked;

	count_states(s, n, &not_checked);
	for (int i = 0; i < FINDING_STATE_COUNT; i++)
		doc_set_int(counts, finding_state_name((enum finding_state)i), (int64_t)n[i]);
	for (size_t i = 0; i < s->host_count; i++)
		doc_push(hosts, host_doc(&s->hosts[i]));
	doc_set_str(d, "estate", s->estate);
	doc_set_str(d, "state", finding_state_name(s->state));
	doc_set_str(d, "repo", s->repo);
	doc_set_str(d, "branch", s->branch);
	doc_set_str(d, "accepted", s->accepted);
	doc_set_int(d, "incoming", s->incoming);
	doc_set_bool(d, "incoming_rewritten", s->incoming_rewritten);
	doc_set_int(d, "edits", s->edits);
	doc_set_bool(d, "on_demand", s->on_demand);
	doc_set_bool(d, "no_channel", s->no_channel);
	doc_set_bool(d, "agent_seen", s->agent_seen);
	doc_set_bool(d, "agent_separated", s->agent_separated);
	doc_set_str(d, "error", s->server_error);
	doc_set_str(d, "channel_error", s->channel_error);
	doc_set_str(d, "commit_missing", missing);
	doc_set_str(d, "frozen", s->frozen);
	doc_set_str(d, "auto_stopped", s->auto_stopped);
	doc_set(d, "unpushed", time_to_doc(s->unpushed_ms));
	doc_set_str(d, "remote_error", s->remote_error);
	doc_set(d, "counts", counts);
	doc_set_int(d, "not_checked", (int64_t)not_checked);
	doc_set_int(d, "proposals_waiting", (int64_t)pending_count_proposals(s));
	doc_set(d, "swept", time_to_doc(s->sweep.ended_ms));
	doc_set(d, "hosts", hosts);
	return d;
}

static void print_sites(const struct snapshot *s)
{
	char age[16];

	if (s->server_error)
		out_printf("! %s\n  without --sites, opsdeck still shows this site as it is now\n",
			s->server_error);
	for (size_t i = 0; i < s->site_count; i++) {
		const struct snap_site *site = &s->sites[i];

		out_printf("%s%s  last sweep %s",
			snap_site_is_silent(site, clock_wall(clock_system())) ? "! no data from "
									      : "",
			site->name, out_age(age, sizeof age, site->swept_ms));
		if (site->problem)
			out_printf("  %s%s", s->server_error ? "last heard: " : "", site->problem);
		out_printf("\n");
	}
}

static void print_head(const struct snapshot *s)
{
	CLEANUP_FREE char *missing = pending_missing_commit(s);
	char since[TIME_RFC3339];

	out_printf("%s  %s  %.12s", s->estate ? s->estate : "?", s->branch ? s->branch : "?",
		s->accepted ? s->accepted : "nothing accepted");
	if (s->incoming)
		out_printf("  %d incoming%s", s->incoming,
			s->incoming_rewritten ? " (rewritten!)" : "");
	if (s->edits)
		out_printf("  %d edits not in force", s->edits);
	out_printf("\n");
	if (s->agent_seen && !s->agent_separated)
		out_printf(
			"AGENT NOT SEPARATED: the agent is an operator too, or may become root\n");
	if (s->server_error)
		out_printf("! %s\n", s->server_error);
	if (s->exposed)
		out_printf("! %s\n", s->exposed);
	if (missing)
		out_printf("! %s\n", missing);
	if (s->channel_error)
		out_printf("! %s\n", s->channel_error);
	if (s->no_channel)
		out_printf("! no channel: problems are not reported; see `opsdeck doctor`\n");
	if (s->on_demand)
		out_printf("! watching ends with the cockpit; `sudo opsdeck setup` makes it "
			   "permanent\n");
	if (s->auto_stopped)
		out_printf("! auto stopped: %s\n", s->auto_stopped);
	if (s->frozen)
		out_printf("! %s\n", s->frozen);
	if (s->unpushed_ms) {
		time_format(since, s->unpushed_ms);
		out_printf("! not pushed since %s: %s\n", since,
			s->remote_error ? s->remote_error : "");
	}
}

/* List the hosts that are not enrolled. They have no findings, so no other output shows them. */
static void print_unwatched(const struct snapshot *s, const char *only)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *list = NULL;

	for (const struct snap_host *h = s->hosts; h && h < s->hosts + s->host_count; h++)
		if (!h->finding_count && (!only || str_eq(only, h->name)))
			strs_add(&names, h->name);
	list = strs_join(&names, ", ");
	if (names.n)
		out_printf("! not watched before `opsdeck host enrol`: %s\n", list);
}

/* List the hosts that need new scripts, as after an upgrade. Their findings may all be ok. */
static void print_outdated(const struct snapshot *s)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *list = NULL;

	snapshot_outdated_hosts(&hosts, s);
	list = strs_join(&hosts, ", ");
	if (hosts.n)
		out_printf("! run `opsdeck proposal review hosts` to update the scripts on: %s\n",
			list);
}

static void print_counts(const struct snapshot *s)
{
	size_t n[FINDING_STATE_COUNT], not_checked;
	char age[16];

	count_states(s, n, &not_checked);
	for (int i = 0; i < FINDING_SUGGESTION; i++)
		if (n[i])
			out_printf("%zu %s  ", n[i], finding_state_name((enum finding_state)i));
	if (s->silences[SILENCE_FINDING] || s->silences[SILENCE_HOSTS])
		out_printf("%zu silenced  ",
			s->silences[SILENCE_FINDING] + s->silences[SILENCE_HOSTS]);
	if (not_checked)
		out_printf("%zu not checked yet  ", not_checked);
	out_printf("%zu proposal%s waiting  oldest check %s\n\n", pending_count_proposals(s),
		pending_count_proposals(s) == 1 ? "" : "s",
		out_age(age, sizeof age, oldest_check_ms(s)));
}

static int run_status(struct cmd *c, struct err *e)
{
	const char *only = cmd_option(c, &opt_only);
	const bool whole = !c->arg_count && !only;
	struct findings_filter filter = {.host = cmd_host(c),
		.check = cmd_arg(c, 1),
		.state = FINDING_STATE_COUNT,
		.problems = whole && !cmd_option(c, &opt_all)};
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (only &&
		(!finding_state_parse(only, &filter.state) || filter.state == FINDING_SUGGESTION))
		return err_set(e, ERR_INPUT,
			"--only must be ok, drift, warn, crit, unknown, unreachable or excepted, "
			"not %s",
			only);
	if (cmd_snapshot(c, &s, e))
		return -1;
	if (filter.host && !strchr(filter.host, '/') && snapshot_site(s, filter.host)) {
		filter.site = snapshot_site(s, filter.host);
		filter.host = NULL;
		filter.problems = !only && !filter.check && !cmd_option(c, &opt_all);
	}
	if (known_names(s, filter.host, filter.check, e))
		return -1;
	if (cmd_json(c)) {
		CLEANUP(doc_freep) struct doc *d = whole ? status_doc(s) : doc_new_map();

		findings_print_json(d, s, &filter);
		return 0;
	}
	if (whole && s->mirror)
		print_sites(s);
	else if (whole)
		print_head(s);
	if (!only && !filter.check && !filter.site)
		print_unwatched(s, filter.host);
	if (whole) {
		print_outdated(s);
		print_counts(s);
	}
	findings_print(s, &filter);
	if (whole)
		out_suggestions(s->suggestions, s->mirror);
	if (!whole)
		findings_note_silent_sites(s);
	if (!whole && s->server_error)
		out_note("%s", s->server_error);
	if (whole && snapshot_silent_since(s, clock_wall(clock_system())))
		out_note("these results are out of date: run `opsdeck sweep`");
	return 0;
}

const struct cmd_row cmd_status = {
	.name = "status",
	.args = "[HOST [CHECK]]",
	.help = "show what is wrong, worst first",
	.description =
		"Without arguments, it summarizes all hosts and lists the problems. With HOST, it "
		"lists all findings of that host; '*' stands for every host. No host is contacted. "
		"With --sites, HOST may be a site, whose problems are then listed. "
		"A good result counts as unknown while its host is unreachable, and once it is "
		"older than three intervals of its check or of the sweep.",
	.example = "opsdeck status web1",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json, &opt_all, &opt_only, &opt_sites),
	.needs_paths = true,
	.run = run_status,
};

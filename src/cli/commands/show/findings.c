#include "config.h"

#include "cli/commands/show/show.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/finding_json.h"
#include "model/outage.h"

/*
 * True if a finding belongs in the list of problems. For a host that is down, only the check
 * "reachable" is listed. A healthy host gets one row if some of its checks lack sudo rights.
 */
static bool is_problem(const struct snapshot *s, const struct finding *f)
{
	const struct snap_host *h = snapshot_host(s, f->host);

	if (h && h->state == FINDING_OK && f == snapshot_condition(s, h, CONDITION_NO_SUDO))
		return true;
	return finding_state_is_problem(f->state) &&
	       !(h && h->error && !str_eq(f->check, "reachable"));
}

/* True if a finding has no recent result. Such findings are counted, not listed, to save space. */
static bool lacks_result(const struct finding *f)
{
	return f->expired || f->condition == CONDITION_NOT_CHECKED;
}

/* A check that may not run one command can still find a problem with its others. */
static bool only_lacks_rights(const struct finding *f)
{
	return f->condition == CONDITION_SUDO_MISSING && f->state == FINDING_UNKNOWN;
}

static bool matches_filter(
	const struct snapshot *s, const struct findings_filter *filter, const struct finding *f)
{
	return (!filter->host || str_eq(filter->host, f->host)) &&
	       (!filter->site || filter->site == snapshot_site(s, f->host)) &&
	       (!filter->check || str_eq(filter->check, f->check)) &&
	       (filter->state == FINDING_STATE_COUNT || filter->state == f->state) &&
	       (!filter->problems || (is_problem(s, f) && !lacks_result(f)));
}

/* Return the matching findings, worst first, then in fleet order. The caller frees the array. */
static const struct finding **select_findings(
	const struct snapshot *s, const struct findings_filter *filter, size_t *n)
{
	CLEANUP_FREE const struct finding **all =
		outages_and_findings(s, !filter->host || outage_named(s, filter->host));
	const struct finding **list = xcalloc(s->finding_count + 1, sizeof *list);

	*n = 0;
	for (int rank = finding_state_rank(FINDING_CRIT); rank >= 0; rank--)
		for (const struct finding **f = all; *f; f++)
			if (finding_state_rank((*f)->state) == rank &&
				matches_filter(s, filter, *f))
				list[(*n)++] = *f;
	return list;
}

/* Print the command that fixes each listed condition, such as a missing reference. */
static void print_advice(const struct finding **list, size_t n)
{
	static const char *const next[CONDITION_COUNT] = {
		[CONDITION_NOT_CHECKED] = "not checked yet: opsdeck sweep",
		[CONDITION_NO_REFERENCE] = "no reference yet: opsdeck drift adopt",
		[CONDITION_SUDO_MISSING] =
			"commands not listed: opsdeck host enrol HOST lists them",
		[CONDITION_SUDO_OLD] = "enrolment out of date: opsdeck host enrol --all",
	};

	for (int c = 0; c < CONDITION_COUNT; c++)
		for (size_t i = 0; i < n && next[c]; i++)
			if (list[i]->condition == (enum finding_condition)c) {
				out_note("%s", next[c]);
				break;
			}
}

/*
 * Count the checks that lack sudo rights on the host of list[at]. Return 0 unless list[at] is the
 * first such check, so that each host is reported once.
 */
static size_t count_sudo_missing(const struct finding **list, size_t n, size_t at)
{
	size_t count = 0;

	for (size_t i = 0; i < n; i++) {
		if (!only_lacks_rights(list[i]) || !str_eq(list[i]->host, list[at]->host))
			continue;
		if (i < at)
			return 0;
		count++;
	}
	return count;
}

/* Add rows for hosts that are down but do not have the check "reachable". */
static void add_hosts_down(
	struct out_table *t, const struct snapshot *s, const struct snap_site *site)
{
	char age[16];

	for (const struct snap_host *h = s->hosts; h < s->hosts + s->host_count; h++)
		if ((!site || site == snapshot_site(s, h->name)) && h->error && !h->outage &&
			!snapshot_finding(s, h->name, "reachable"))
			out_state_row(t, h->state,
				(const char *[]){h->name, "-", finding_state_name(h->state),
					out_age(age, sizeof age, h->since_ms), h->error});
}

static void print_stale_count(const struct snapshot *s)
{
	size_t n = 0;

	for (size_t i = 0; i < s->finding_count; i++)
		n += lacks_result(&s->findings[i]) && is_problem(s, &s->findings[i]);
	if (n)
		out_printf(
			"no recent result for %zu check%s: `opsdeck status --all%s` lists them\n",
			n, n == 1 ? "" : "s", s->mirror ? " --sites" : "");
}

void findings_note_silent_sites(const struct snapshot *s)
{
	for (size_t i = 0; i < s->site_count; i++)
		if (snap_site_is_silent(&s->sites[i], clock_wall(clock_system())))
			out_note(
				"no data from %s: the findings shown for that site are out of date",
				s->sites[i].name);
}

void findings_print(const struct snapshot *s, const struct findings_filter *filter)
{
	size_t n;
	CLEANUP_FREE const struct finding **list = select_findings(s, filter, &n);
	struct out_table t = {.columns = 5,
		.data_from = 4,
		.state_column = 2,
		.heads = HEADS("HOST", "CHECK", "STATE", "FOR", "SUMMARY")};
	char age[16], checks[32], state[48];

	if (filter->problems)
		add_hosts_down(&t, s, filter->site);
	for (size_t i = 0; i < n; i++) {
		const struct finding *f = list[i];
		size_t missing = only_lacks_rights(f) ? count_sudo_missing(list, n, i) : 1;

		if (!missing)
			continue;
		snprintf(state, sizeof state, "%s%s%s", finding_state_name(f->state),
			*finding_silence_text(f) ? ", " : "", finding_silence_text(f));
		snprintf(checks, sizeof checks, "%zu checks", missing);
		out_state_row(&t, f->state,
			(const char *[]){f->host, missing > 1 ? checks : f->check, state,
				out_age(age, sizeof age, f->since_ms),
				missing > 1 ? "commands not listed" : f->summary});
	}
	out_table_end(&t);
	if (filter->problems)
		print_stale_count(s);
	print_advice(list, n);
}

static struct doc *finding_at(const void *list, size_t i)
{
	return finding_to_doc(((const struct finding *const *)list)[i], false);
}

void findings_print_json(
	struct doc *map, const struct snapshot *s, const struct findings_filter *filter)
{
	size_t n;
	CLEANUP_FREE const struct finding **list = select_findings(s, filter, &n);

	out_json_list(map, "findings", list, n, finding_at);
}

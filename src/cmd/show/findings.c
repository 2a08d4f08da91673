#include "config.h"

#include "cmd/show/show.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "estate/finding.h"
#include "estate/known.h"
#include "model/outage.h"

const struct cmd_option opt_only = {
	.name = "only",
	.arg = "STATE",
	.help = "only findings in this state",
};

static bool wanted(const struct cmd *c, const struct finding *f, enum finding_state state)
{
	const char *host = cmd_host(c), *check = cmd_arg(c, 1);

	return (!host || str_eq(host, f->host)) && (!check || str_eq(check, f->check)) &&
	       (state == FINDING_STATE_COUNT || state == f->state);
}

/* Print how to fix the conditions found. */
static void print_next(const struct finding **list, size_t n)
{
	static const char *const next[CONDITION_COUNT] = {
		[CONDITION_NOT_CHECKED] = "not checked yet: opsdeck sweep",
		[CONDITION_NO_REFERENCE] = "no reference yet: opsdeck drift adopt",
		[CONDITION_SUDO_MISSING] = "sudo lines missing: opsdeck enrol HOST installs them",
		[CONDITION_SUDO_OLD] = "sudo lines to renew: opsdeck enrol HOST installs them",
	};

	for (int c = 0; c < CONDITION_COUNT; c++)
		for (size_t i = 0; i < n && next[c]; i++)
			if (list[i]->condition == (enum finding_condition)c) {
				out_note("%s", next[c]);
				break;
			}
}

/* How many checks of this host lack their sudo lines; 0 if an earlier row has told so. */
static size_t count_sudo_missing(const struct finding **list, size_t n, size_t at)
{
	size_t count = 0;

	for (size_t i = 0; i < n; i++) {
		if (list[i]->condition != CONDITION_SUDO_MISSING ||
			!str_eq(list[i]->host, list[at]->host))
			continue;
		if (i < at)
			return 0;
		count++;
	}
	return count;
}

static void print(const struct finding **list, size_t n)
{
	struct out_table t = {.columns = 5, .data_from = 4};
	char age[16], checks[32], state[48];

	for (size_t i = 0; i < n; i++) {
		const struct finding *f = list[i];
		size_t missing =
			f->condition == CONDITION_SUDO_MISSING ? count_sudo_missing(list, n, i) : 1;

		if (!missing)
			continue;
		snprintf(state, sizeof state, "%s%s%s", finding_state_name(f->state),
			*finding_silence_text(f) ? ", " : "", finding_silence_text(f));
		snprintf(checks, sizeof checks, "%zu checks", missing);
		out_row(&t, (const char *[]){f->host, missing > 1 ? checks : f->check, state,
				    out_age(age, sizeof age, f->since_ms),
				    missing > 1 ? "sudo lines missing" : f->summary});
	}
	out_table_end(&t);
	print_next(list, n);
}

static void print_json(const struct finding **list, size_t n)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *findings = doc_new_list();

	for (size_t i = 0; i < n; i++)
		doc_push(findings, finding_to_doc(list[i], false));
	doc_set(d, "findings", findings);
	out_json(d);
}

static void show(const struct cmd *c, const struct snapshot *s, enum finding_state state)
{
	const char *host = cmd_host(c);
	const struct finding **all = outages_and_findings(s, !host || outage_named(s, host));
	const struct finding **list = xcalloc(s->finding_count + 1, sizeof *list);
	size_t n = 0;

	/* Worst first; findings of equal rank keep the order of the fleet. */
	for (int rank = finding_state_rank(FINDING_CRIT); rank >= 0; rank--)
		for (const struct finding **f = all; *f; f++)
			if (finding_state_rank((*f)->state) == rank && wanted(c, *f, state))
				list[n++] = *f;
	free(all);
	if (cmd_json(c))
		print_json(list, n);
	else
		print(list, n);
	if (s->server_error && !cmd_json(c))
		out_note("%s", s->server_error);
	free(list);
}

int findings_run(struct cmd *c, struct err *e)
{
	const char *only = cmd_option(c, &opt_only);
	enum finding_state state = FINDING_STATE_COUNT;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (only && !finding_state_parse(only, &state))
		return err_set(e, ERR_INPUT,
			"--only wants ok, drift, warn, crit, unknown, unreachable or waived, not "
			"%s",
			only);
	if (cmd_snapshot(c, &s, e) || known_names(s, cmd_host(c), cmd_arg(c, 1), e))
		return -1;
	show(c, s, state);
	return 0;
}

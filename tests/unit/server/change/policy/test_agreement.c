/* The agreement in policy.yml: one table of cases, and what `opsdeck policy explain` says to each.
 */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/strs.h"
#include "server/change/policy/policy.h"
#include "config/fleet/fleet.h"
#include "config/policy.h"
#include "config/proposal/proposal.h"
#include "model/fleet/hours.h"
#include "tests/unit/step_types.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))
#define HOUR ((int64_t)3600 * 1000)
#define NOW (1000 * HOUR)
#define TUESDAY_9 ((24 + 9) * 60)

static const char fleet_text[] = "estate: test\n"
				 "groups: {web: [web1]}\n"
				 "hosts:\n"
				 "  web1: {transport: local, tags: [linux]}\n"
				 "  pve1: {transport: local, tags: [linux, cluster]}\n"
				 "  nas: {transport: local, tags: [linux]}\n";

/* web1 had a change half an hour ago and one yesterday, pve1 one 2 hours ago. */
static char web1[] = "web1", pve1[] = "pve1";
static char *on_web1[] = {web1, NULL}, *on_pve1[] = {pve1, NULL};
static const struct applied_change applied[] = {
	{.at_ms = NOW - HOUR / 2, .hosts = {.v = on_web1, .n = 1}},
	{.at_ms = NOW - 2 * HOUR, .hosts = {.v = on_pve1, .n = 1}},
	{.at_ms = NOW - 25 * HOUR, .hosts = {.v = on_web1, .n = 1}},
};

/* web1 has a backup of 3 hours ago; pve1 is one of three nodes, and its backup is 2 days old. */
static const struct decide_host hosts[] = {
	{.host = "web1", .backup_age_ms = 3 * HOUR, .spare = -1},
	{.host = "pve1", .backup_age_ms = 48 * HOUR, .in_cluster = true, .spare = 1, .votes = 1},
	{.host = "nas", .backup_age_ms = -1, .spare = -1},
};

#define RESTART(host) "{unit: nginx.service, do: restart, host: " host "}"
#define FILE_ON(host) "{file: /etc/motd, host: " host ", content: x, mode: \"0644\"}"
#define LIMIT(what) "rules: [{name: all, action: approve}]\nlimits: [{name: l, " what "}]\n"

static const struct {
	const char *policy, *step;
	enum action action;
	const char *why; /* a part of a line of the explanation */
	const char *frozen;
} rows[] = {
	/* rules: the first that fits decides */
	{"", FILE_ON("web1"), ACTION_TYPED, "no rule matches: typed", NULL},
	{"rules: [{name: a, types: [unit], action: approve}, {name: b, action: two-person}]",
		FILE_ON("web1"), ACTION_TWO_PERSON, "rule 1: a: no, the step type is not unit",
		NULL},
	{"rules: [{name: a, action: approve}, {name: b, action: forbid}]", FILE_ON("web1"),
		ACTION_APPROVE, "rule 1: a: decides, approve", NULL},
	{"rules: [{name: a, paths: [/etc/cron.d/*, /etc/hosts], action: approve}]", FILE_ON("web1"),
		ACTION_TYPED, "no, the path is not /etc/cron.d/*, /etc/hosts", NULL},
	{"rules: [{name: a, units: [nginx.service], action: approve}]", RESTART("web1"),
		ACTION_APPROVE, "rule 1: a: decides, approve", NULL},
	{"rules: [{name: a, units: [php*.service], action: approve}]", RESTART("web1"),
		ACTION_TYPED, "no, the unit is not php*.service", NULL},
	{"rules: [{name: a, groups: [web], action: approve}]", FILE_ON("web1"), ACTION_APPROVE,
		"rule 1: a: decides, approve", NULL},
	{"rules: [{name: a, groups: [web], action: approve}]", FILE_ON("nas"), ACTION_TYPED,
		"no, the host is not in web", NULL},
	{"rules: [{name: a, tags: [cluster], action: approve}]", FILE_ON("nas"), ACTION_TYPED,
		"no, the host has no tag cluster", NULL},
	{"rules: [{name: a, proposers: [luna], action: approve}]", FILE_ON("nas"), ACTION_APPROVE,
		"rule 1: a: decides, approve", NULL},
	{"rules: [{name: a, proposers: [max, vera], action: approve}]", FILE_ON("nas"),
		ACTION_TYPED, "no, the proposer is not max, vera", NULL},
	{"rules: [{name: a, hours: [mon-fri 08:00-18:00], action: approve}]", FILE_ON("nas"),
		ACTION_APPROVE, "rule 1: a: decides, approve", NULL},
	{"rules: [{name: a, hours: ['22:00-06:00', sat-sun], action: approve}]", FILE_ON("nas"),
		ACTION_TYPED, "no, the time is not 22:00-06:00, sat-sun", NULL},
	{"rules: [{name: a, destructive: true, action: forbid}]", FILE_ON("nas"), ACTION_TYPED,
		"no, it is not destructive", NULL},
	{"rules: [{name: a, action: approve}]",
		"{file: /etc/cron.d/x, host: nas, content: x, mode: \"0644\"}", ACTION_TYPED,
		"built in: typed, root runs what it says", NULL},
	/* windows */
	{LIMIT("window: [mon-fri 08:00-18:00]"), FILE_ON("nas"), ACTION_APPROVE,
		"limit 1: l: holds", NULL},
	{LIMIT("window: [sat 10:00-12:00, '20:00-22:00']"), FILE_ON("nas"), ACTION_FORBID,
		"refuses, changes are allowed only during sat 10:00-12:00, 20:00-22:00", NULL},
	{LIMIT("window: [sat], tags: [cluster]"), FILE_ON("nas"), ACTION_APPROVE,
		"limit 1: l: does not apply to this change", NULL},
	{LIMIT("window: [sat], proposers: [luna]"), FILE_ON("nas"), ACTION_FORBID,
		"refuses, changes are allowed only during sat", NULL},
	/* budgets */
	{LIMIT("budget: {host: 1/1h}"), FILE_ON("web1"), ACTION_FORBID,
		"refuses, web1 had 1 change in the last 1h, and 1 is allowed: wait 30m", NULL},
	{LIMIT("budget: {host: 1/1h}"), FILE_ON("pve1"), ACTION_APPROVE, "limit 1: l: holds", NULL},
	{LIMIT("budget: {host: 1/1h}"), FILE_ON("nas"), ACTION_APPROVE, "limit 1: l: holds", NULL},
	{LIMIT("budget: {host: 2/2d}"), FILE_ON("web1"), ACTION_FORBID, "web1 had 2 changes", NULL},
	{LIMIT("budget: {all: 2/1d}"), FILE_ON("nas"), ACTION_FORBID,
		"the estate had 2 changes in the last 24h, and 2 are allowed: wait 22h", NULL},
	{LIMIT("budget: {host: 1/1m, all: 3/1d}"), FILE_ON("nas"), ACTION_APPROVE,
		"limit 1: l: holds", NULL},
	/* runbook and backup */
	{LIMIT("runbook: true"), FILE_ON("nas"), ACTION_FORBID,
		"refuses, it needs a runbook that exists", NULL},
	{LIMIT("runbook: true, types: [unit]"), FILE_ON("nas"), ACTION_APPROVE,
		"does not apply to this change", NULL},
	{LIMIT("fresh_backup: 24h"), FILE_ON("web1"), ACTION_APPROVE, "limit 1: l: holds", NULL},
	{LIMIT("fresh_backup: 24h"), FILE_ON("pve1"), ACTION_FORBID,
		"the last backup of pve1 is 2d old, and the limit is 24h", NULL},
	{LIMIT("fresh_backup: 24h"), FILE_ON("nas"), ACTION_FORBID,
		"the checks do not show that all backups of nas are from the last 24h", NULL},
	/* quorum: pve1 gone, its cluster still runs, but could lose no other */
	{LIMIT("keep_quorum: 0"), RESTART("pve1"), ACTION_APPROVE, "limit 1: l: holds", NULL},
	{LIMIT("keep_quorum: 1"), RESTART("pve1"), ACTION_FORBID,
		"without pve1 its cluster could lose 0 more votes, and must keep 1", NULL},
	{LIMIT("keep_quorum: 1"), RESTART("web1"), ACTION_APPROVE, "limit 1: l: holds", NULL},
	/* a limit never makes anything milder, and a freeze stops everything */
	{"rules: [{name: a, action: forbid}]\nlimits: [{name: l, window: [mon-sun]}]\n",
		FILE_ON("nas"), ACTION_FORBID, "rule 1: a: decides, forbid", NULL},
	{LIMIT("runbook: false"), FILE_ON("nas"), ACTION_FORBID,
		"freeze: nothing is applied, max stopped all changes", "max stopped all changes"},
	{"freeze: true\nfreeze_reason: holidays\n", FILE_ON("nas"), ACTION_FORBID,
		"freeze: nothing is applied, holidays", NULL},
};

static bool explains(const struct verdict *v, const char *why)
{
	for (size_t i = 0; i < v->explain.n; i++)
		if (strstr(v->explain.v[i], why))
			return true;
	return false;
}

static void judge_rows(const char *proposer)
{
	struct fleet *fleet;
	struct err e = {0};

	assert_int_equal(fleet_read(&fleet, fleet_text, strlen(fleet_text), "fleet.yml", &e), 0);
	for (size_t i = 0; i < fleet->host_count; i++)
		fleet->hosts[i].boundary = xstrdup("may file write /etc/* mode=*\nmay unit * *\n");
	for (size_t i = 0; i < COUNT(rows); i++) {
		struct strs text = {0};
		struct policy *policy;
		struct proposal p;
		struct verdict v;
		char *all;

		strs_addf(&text, "title: t\nreason: r\nsteps:\n  - %s\n", rows[i].step);
		if (policy_read(&policy, rows[i].policy, strlen(rows[i].policy), "policy.yml",
			    fleet, shipped_types(), &e) ||
			proposal_read(
				&p, text.v[0], strlen(text.v[0]), "p.yml", shipped_types(), &e))
			fail_msg("row %zu: %s", i, e.msg);
		decide_verdict(&v, &(struct decide_input){.p = &p,
					   .fleet = fleet,
					   .policy = policy,
					   .catalogue = shipped_types(),
					   .proposer = proposer,
					   .frozen = rows[i].frozen,
					   .now_ms = NOW,
					   .week_minute = TUESDAY_9,
					   .hosts = hosts,
					   .host_count = COUNT(hosts),
					   .applied = applied,
					   .applied_count = COUNT(applied)});
		all = strs_join(&v.explain, "\n");
		if (v.action != rows[i].action || !explains(&v, rows[i].why))
			fail_msg("%s\ngave %s, by %s:\n%s", rows[i].policy, action_name(v.action),
				v.rule, all);
		free(all);
		verdict_finish(&v);
		proposal_finish(&p);
		policy_free(policy);
		strs_finish(&text);
	}
	fleet_free(fleet);
}

static void cases(void **state)
{
	(void)state;
	judge_rows("luna");
}

static void a_claimed_name_changes_no_verdict(void **state)
{
	(void)state;
	judge_rows("max (by luna)");
}

static void errors(void **state)
{
	static const struct {
		const char *policy, *why;
	} faults[] = {
		{"limits: [{name: a, window: [08:00]}]", "hours, like mon-fri 08:00-18:00"},
		{"limits: [{name: a, window: [mo 08:00-18:00]}]", "hours, like"},
		{"limits: [{name: a, window: ['08:00-25:00']}]", "hours, like"},
		{"limits: [{name: a, window: []}]", "window"},
		{"limits: [{name: a, budget: {host: 5}}]", "like 5/1d"},
		{"limits: [{name: a, budget: {host: 0/1d}}]", "like 5/1d"},
		{"limits: [{name: a, budget: {all: 5/90d}}]", "30d at most"},
		{"limits: [{name: a, budget: {every: 5/1d}}]", "every"},
		{"limits: [{name: a, action: approve}]", "action"},
		{"limits: [{budget: {host: 1/1h}}]", "name"},
		{"limits: [{name: a, keep_quorum: -1}]", "keep_quorum"},
		{"rules: [{name: a, hours: [always], action: approve}]", "hours, like"},
		{"rules: [{name: a, units: [nginx], action: approve}]", "nginx.service"},
		{"rules: [{name: a, proposers: [ALL], action: approve}]", "login"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(faults); i++) {
		struct policy *policy = NULL;
		struct err e = {0};

		if (!policy_read(&policy, faults[i].policy, strlen(faults[i].policy), "policy.yml",
			    NULL, shipped_types(), &e))
			fail_msg("taken: %s", faults[i].policy);
		if (!strstr(e.msg, faults[i].why))
			fail_msg("%s: %s", faults[i].policy, e.msg);
	}
}

static void hours(void **state)
{
	static const struct {
		const char *text;
		int day, hour, minute;
		bool inside;
	} times[] = {
		{"08:00-18:00", 0, 8, 0, true},
		{"08:00-18:00", 0, 7, 59, false},
		{"08:00-18:00", 6, 18, 0, false},
		{"mon-fri 08:00-18:00", 4, 17, 59, true},
		{"mon-fri 08:00-18:00", 5, 12, 0, false},
		{"sat", 5, 0, 0, true},
		{"sat", 6, 0, 0, false},
		{"fri-mon", 0, 23, 59, true},
		{"fri-mon", 1, 0, 0, false},
		/* past midnight belongs to the day before */
		{"sun 22:00-06:00", 0, 5, 59, true},
		{"sun 22:00-06:00", 6, 5, 0, false},
		{"22:00-06:00", 3, 23, 0, true},
		{"00:00-24:00", 3, 23, 59, true},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(times); i++) {
		int minute = (times[i].day * 24 + times[i].hour) * 60 + times[i].minute;

		assert_true(hours_valid(times[i].text));
		if (hours_contain(times[i].text, minute) != times[i].inside)
			fail_msg("%s, day %d, %02d:%02d", times[i].text, times[i].day,
				times[i].hour, times[i].minute);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cases),
		cmocka_unit_test(a_claimed_name_changes_no_verdict),
		cmocka_unit_test(errors),
		cmocka_unit_test(hours),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

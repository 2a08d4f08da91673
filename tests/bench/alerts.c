/*
 * Times the decisions for 10,000 hosts with 20 checks each, of which 1,000 hosts fail at once and
 * then recover. Half of them go down, in racks of 10. Prints CPU time; asserts nothing.
 */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/mem.h"
#include "estate/notify_rules.h"
#include "model/outage.h"
#include "notify/decide.h"

#define HOSTS 10000
#define CHECKS 20
#define FAILING 1000

static struct snapshot *make_estate(void)
{
	struct snapshot *s = xcalloc(1, sizeof *s);

	for (int i = 1; i <= CHECKS; i++)
		ARR_ADD(s->checks, s->check_count, s->check_cap)->name =
			i < CHECKS ? xasprintf("check%02d", i) : xstrdup("reachable");
	for (int i = 0; i < HOSTS; i++) {
		*ARR_ADD(s->hosts, s->host_count, s->host_cap) =
			(struct snap_host){.name = xasprintf("host%d", i),
				.behind = xasprintf("rack%d", i / 10),
				.first_finding = s->finding_count,
				.finding_count = CHECKS};
		for (int k = 0; k < CHECKS; k++)
			*ARR_ADD(s->findings, s->finding_count, s->finding_cap) =
				(struct finding){.host = xstrdup(s->hosts[i].name),
					.check = xstrdup(s->checks[k].name),
					.summary = xasprintf("%d things", i)};
	}
	snapshot_index(s);
	return s;
}

static void sweep(struct snapshot *s, bool bad, int64_t now_ms)
{
	for (int i = 0; i < FAILING; i++) {
		bool down = i < FAILING / 2;
		struct finding *f = &s->findings[i * CHECKS + (down ? CHECKS - 1 : i % 10)];

		f->state = !bad ? FINDING_OK : down ? FINDING_UNREACHABLE : FINDING_CRIT;
		f->condition = bad && down ? CONDITION_DOWN : CONDITION_NONE;
		f->at_ms = now_ms;
		s->hosts[i].state = f->state;
	}
	snapshot_sum(s);
	outages_find(s);
}

int main(void)
{
	struct snapshot *snap = make_estate();
	struct alert_list alerts = {0};
	struct strs channels = {0};
	struct notify_rules *rules;

	if (notify_rules_read(&rules, "", 0, NULL, NULL, NULL))
		return 1;
	strs_add(&channels, "phone");
	for (int minute = 0; minute < 10; minute++) {
		const struct alert_input in = {.snap = snap,
			.rules = rules,
			.channels = &channels,
			.now_ms = 1800000000000 + minute * 60000};
		struct alert_output out;
		clock_t start;

		sweep(snap, minute < 5, in.now_ms);
		start = clock();
		alerts_decide(&out, &alerts, &in);
		alert_list_settle(&alerts);
		printf("minute %d: %5.1f ms, %zu messages\n", minute,
			(double)(clock() - start) * 1000 / CLOCKS_PER_SEC, out.message_count);
		alert_output_finish(&out);
	}
	alert_list_finish(&alerts);
	strs_finish(&channels);
	notify_rules_free(rules);
	snapshot_free(snap);
	return 0;
}

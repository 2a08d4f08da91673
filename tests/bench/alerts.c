/*
 * Times the decisions for 10,000 hosts with 20 checks each, of which 1,000 hosts fail at once and
 * then recover. Half of them go down, in racks of 10. Each decision reads and writes a store in the
 * given directory, as the server does. Prints CPU time; asserts nothing.
 */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "config/fleet/fleet.h"
#include "config/notify_rules.h"
#include "server/notify/decide.h"
#include "store/findings/alert.h"
#include "store/read.h"
#include "store/write.h"

#define HOSTS 10000
#define CHECKS 20
#define FAILING 1000

static struct err e;
static struct check checks[CHECKS];

static void must(int rc)
{
	if (!rc)
		return;
	fprintf(stderr, "alerts: %s\n", e.msg);
	exit(1);
}

static void put(struct store *s, int host, int check, bool bad, int64_t now_ms)
{
	struct finding f = {.host = xasprintf("host%d", host),
		.check = xstrdup(checks[check].name),
		.state = !bad	 ? FINDING_OK
			 : check ? FINDING_CRIT
				 : FINDING_UNREACHABLE,
		.condition = bad && !check ? CONDITION_DOWN : CONDITION_NONE,
		.summary = xasprintf("%d things", host),
		.at_ms = now_ms};

	must(store_put_finding(s, &f, 1, 1, NULL, NULL, 0, &e));
	if (!check)
		must(store_put_host(s, f.host, now_ms, bad ? "no route" : NULL, &e));
	finding_finish(&f);
}

static void fill(struct store *s, int64_t now_ms)
{
	struct buf yaml = {0};
	struct fleet *fleet;

	for (int i = 0; i < CHECKS; i++)
		checks[i] =
			(struct check){.name = i ? xasprintf("check%02d", i) : xstrdup("reachable"),
				.title = xstrdup("A check"),
				.everywhere = true};
	buf_adds(&yaml, "estate: bench\nhosts:\n");
	for (int i = 0; i < HOSTS; i++)
		buf_addf(&yaml, "  host%d: {address: localhost, behind: rack%d}\n", i, i / 10);
	must(fleet_read(&fleet, buf_str(&yaml), yaml.len, "fleet.yml", &e));
	must(store_put_fleet(
		s, fleet, &(struct catalogue){.checks = checks, .check_count = CHECKS}, NULL, &e));
	must(store_begin(s, &e));
	for (int i = 0; i < HOSTS * CHECKS; i++)
		put(s, i / CHECKS, i % CHECKS, false, now_ms);
	must(store_commit(s, &e));
	fleet_free(fleet);
	buf_finish(&yaml);
}

static void sweep(struct store *s, bool bad, int64_t now_ms)
{
	must(store_begin(s, &e));
	for (int i = 0; i < FAILING; i++)
		put(s, i, i < FAILING / 2 ? 0 : 1 + i % 10, bad, now_ms);
	must(store_commit(s, &e));
}

static void print_lap(clock_t *start)
{
	printf(" %7.1f", (double)(clock() - *start) * 1000 / CLOCKS_PER_SEC);
	*start = clock();
}

int main(int argc, char **argv)
{
	struct strs channels = {0};
	struct alert_input in = {.channels = &channels, .now_ms = 1800000000000};
	const struct clock frozen = clock_frozen(&in.now_ms);
	struct snapshot *snap = NULL;
	struct alert_list alerts = {0};
	struct notify_rules *rules;
	struct reader *reader;
	struct store *store;

	if (argc != 2 || notify_rules_read(&rules, "", 0, NULL, NULL, NULL))
		return 2;
	in.rules = rules;
	strs_add(&channels, "phone");
	must(store_open(&store, argv[1], &frozen, &e));
	fill(store, in.now_ms);
	must(reader_open(&reader, argv[1], &e));
	puts("ms of CPU     read  decide   write messages");
	for (int minute = 0; minute < 13; minute++, in.now_ms += 60000) {
		bool swept = minute > 1 && minute != 7;
		struct alert_output out;
		clock_t start;

		if (swept)
			sweep(store, minute < 7, in.now_ms);
		printf("%-10s", !minute ? "start" : !swept ? "no news" : minute < 7 ? "bad" : "ok");
		start = clock();
		must(reader_problems(reader, &snap, &e));
		print_lap(&start);
		in.snap = snap;
		alerts_decide(&out, &alerts, &in);
		print_lap(&start);
		must(store_put_alerts(store, &alerts, &e));
		alert_list_mark_saved(&alerts);
		print_lap(&start);
		printf(" %8zu\n", out.message_count);
		alert_output_finish(&out);
	}
	alert_list_finish(&alerts);
	strs_finish(&channels);
	notify_rules_free(rules);
	snapshot_free(snap);
	reader_close(reader);
	store_close(store);
	return 0;
}

/*
 * estate fill DIR HOSTS: makes a store of HOSTS hosts with 20 findings each, some of them bad.
 * estate sweep DIR HOSTS: commits 50 of these hosts a second, until it is killed.
 */
#include "config.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "config/check/columns.h"
#include "config/fleet/fleet.h"
#include "store/write.h"

#define CHECKS 20
#define EVERY_MS 3600000
#define HOST_MS 20
#define HOST_COLUMN(name) "columns: [{name: " name ", unit: ratio, view: fleet, value: ., help: h}]"

static const struct {
	const char *name, *metric;
	const char *table; /* what its check.yml would say about tables */
	size_t items;
} types[CHECKS] = {
	{"load", "load1", HOST_COLUMN("load"), 0},
	{"memory", "memory", HOST_COLUMN("memory"), 0},
	{"disk", "disk /", HOST_COLUMN("disk"), 2},
	{"containers", NULL,
		"columns: [{name: cpu, unit: ratio, help: h}, {name: memory, unit: bytes, help: h},"
		" {name: image, help: h}]",
		3},
	{"restic", NULL, "view: backups", 1},
};

struct estate {
	struct store *store;
	struct check checks[CHECKS];
	struct err e;
};

static void must(const struct estate *s, int rc)
{
	if (!rc)
		return;
	fprintf(stderr, "estate: %s\n", s->e.msg);
	exit(1);
}

static void put_finding(struct estate *s, const char *host, int check, long dice)
{
	struct finding f = {.host = xstrdup(host),
		.check = xstrdup(s->checks[check].name),
		.summary = xasprintf("%ld things were counted", dice % 100),
		.fingerprint = xasprintf("%016d", check),
		.at_ms = clock_wall(clock_system()),
		.every_ms = EVERY_MS};

	if (dice % 200 == 0)
		f.state = !types[check].name ? FINDING_DRIFT
			  : dice % 3	     ? FINDING_WARN
					     : FINDING_CRIT;
	if (types[check].metric)
		*ARR_ADD(f.metrics, f.metric_count, f.metric_cap) =
			(struct metric){.name = xstrdup(types[check].metric),
				.unit = xstrdup("ratio"),
				.value = (double)(dice % 90) / 100};
	if (types[check].metric)
		f.values = xasprintf("%s\t%g\t\n", f.check, f.metrics[0].value);
	for (size_t i = 0; i < types[check].items; i++)
		*ARR_ADD(f.items, f.item_count, f.item_cap) =
			(struct finding_item){.name = xasprintf("item%zu", i),
				.state = i ? FINDING_OK : f.state,
				.text = xstrdup(f.summary),
				.values = xasprintf("id\t\t%s/%zu\ncpu\t0.%02ld\t\nmemory\t%ld\t\n"
						    "image\t\timage:%zu\n",
					host, i, dice % 100, random(), i)};
	must(s, store_put_finding(s->store, &f, 1, 1, NULL, NULL, 0, &s->e));
	finding_finish(&f);
}

/* The first `checks` have new findings; the others are confirmed. */
static void put_host(struct estate *s, long long number, int checks)
{
	char *host = xasprintf("node%05lld", number);
	int64_t now = clock_wall(clock_system());

	must(s, store_touch_findings(s->store, host, NULL, 0, now, &s->e));
	for (int i = 0; i < checks; i++)
		put_finding(s, host, i, random());
	must(s, store_put_host(s->store, host, now, NULL, &s->e));
	free(host);
}

static void fill(struct estate *s, long long hosts)
{
	struct catalogue catalogue = {.checks = s->checks, .check_count = CHECKS};
	struct buf yaml = {0};
	struct fleet *fleet;

	buf_adds(&yaml, "estate: bench\nhosts:\n");
	for (long long i = 0; i < hosts; i++)
		buf_addf(&yaml, "  node%05lld: {address: localhost, tags: [linux]}\n", i);
	must(s, fleet_read(&fleet, buf_str(&yaml), yaml.len, "fleet.yml", &s->e));
	must(s, store_put_fleet(s->store, fleet, &catalogue, NULL, &s->e));
	must(s, store_begin(s->store, &s->e));
	for (long long i = 0; i < hosts; i++)
		put_host(s, i, CHECKS);
	must(s, store_commit(s->store, &s->e));
	must(s, store_sweep_end(s->store, 0, &s->e));
	fleet_free(fleet);
	buf_finish(&yaml);
}

static void sweep(struct estate *s, long long hosts)
{
	int64_t start = clock_mono(clock_system());

	for (long long i = 0;; i++) {
		int64_t wait = start + i * HOST_MS - clock_mono(clock_system());

		poll(NULL, 0, wait > 0 ? (int)wait : 0);
		must(s, store_begin(s->store, &s->e));
		put_host(s, i % hosts, CHECKS / 4);
		must(s, store_sweep_progress(s->store, (int)(i % hosts), &s->e));
		must(s, store_commit(s->store, &s->e));
	}
}

static void make_check(struct estate *s, int i)
{
	const char *text = types[i].table ? types[i].table : "{}";
	CLEANUP(doc_freep) struct doc *table = NULL;

	s->checks[i] = (struct check){
		.name = types[i].name ? xstrdup(types[i].name) : xasprintf("check%d", i),
		.title = xstrdup("A check"),
		.everywhere = true,
		.every_ms = EVERY_MS};
	must(s, yaml_read(&table, text, strlen(text), "check", &s->e));
	must(s, columns_read(&(struct load){.name = "check", .e = &s->e}, table, &s->checks[i]));
}

int main(int argc, char **argv)
{
	struct estate s = {0};
	long long hosts;

	if (argc != 4 || !str_int(argv[3], 1, 100000, &hosts)) {
		fprintf(stderr, "usage: estate fill|sweep DIR HOSTS\n");
		return 2;
	}
	for (int i = 0; i < CHECKS; i++)
		make_check(&s, i);
	must(&s, store_open(&s.store, argv[2], clock_system(), &s.e));
	must(&s, store_sweep_start(s.store, (int)hosts, &s.e));
	if (str_eq(argv[1], "fill"))
		fill(&s, hosts);
	else
		sweep(&s, hosts);
	store_close(s.store);
	for (int i = 0; i < CHECKS; i++)
		check_finish(&s.checks[i]);
	return 0;
}

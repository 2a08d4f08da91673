#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/affected_checks.h"
#include "config/estate.h"
#include "tests/unit/scratch.h"

#define HOST "hosts:\n  a: {address: a, tags: [linux, compose, coverage, proxmox], "
#define WATCH "watch: [/srv/a/compose.yml]"
#define SUMS "coverage reachable sudoers"

/* With the shipped checks, and one more file unless `path` is NULL. */
static struct estate *load(const char *hosts, const char *path, const char *text)
{
	CLEANUP_FREE char *fleet = xasprintf("estate: e\n%s\n", hosts);
	char *dir = scratch_new();
	struct estate *in;
	struct err e;

	scratch_write(dir, "fleet.yml", fleet);
	if (path)
		scratch_write(dir, path, text);
	if (estate_load_dir(&in, dir, estate_datadir(), NULL, &e))
		fail_msg("%s", e.msg);
	if (in->problem.code)
		fail_msg("%s", in->problem.msg);
	scratch_free(dir);
	return in;
}

static void a_commit_concerns_what_depends_on_it(void **state)
{
	static const struct {
		const char *want, *hosts, *path, *text;
	} cases[] = {
		{"", HOST WATCH "} # a comment", NULL, NULL},
		{"", HOST WATCH "}", "policy.yml", "rules: []"},
		{"coverage disk reachable sudoers", HOST WATCH ", params: {disk_warn: 70}}", NULL,
			NULL},
		{SUMS, HOST WATCH ", without: [disk]}", NULL, NULL},
		{"proxmox-backup-jobs proxmox-guests", HOST WATCH "}\n  b: {address: b}", NULL,
			NULL},
		{"accounts compose-files coverage files reachable sudoers", HOST WATCH "}",
			"refs/a/files.watch", "/srv/b/compose.yml\n"},
		{"coverage", HOST WATCH "}", "checks/new/check.yml",
			("{title: t, about: a, applies: {tags: [new]}, detect: {paths: [/bin/sh]}, "
			 "ok: '1',"
			 " facts: '{}', commands: {c: {argv: [/bin/true], read: lines}},"
			 " rules: [{when: 'false', state: crit, say: '1'}]}")},
	};
	CLEANUP(estate_freep) struct estate *was = load(HOST WATCH "}", NULL, NULL);

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP(estate_freep)
		struct estate *now = load(cases[i].hosts, cases[i].path, cases[i].text);
		CLEANUP(affected_checks_finish) struct affected_checks concern = {0};
		CLEANUP(buf_finish) struct buf got = {0};

		affected_checks_find(&concern, was, now);
		for (size_t k = 0; k < now->catalogue->check_count; k++) {
			const struct check *c = &now->catalogue->checks[k];

			if (check_applies(c, now->fleet->hosts) &&
				affected_checks_has(&concern, now->fleet->hosts, c))
				buf_addf(&got, "%s%s", got.len ? " " : "", c->name);
		}
		assert_string_equal(buf_str(&got), cases[i].want);
	}
}

/* The store skips a host that is unchanged. */
static void all_that_is_stored_of_a_host_counts_as_a_change(void **state)
{
	static const char *const edits[] = {"address: c", "address: a, behind: b",
		"address: a, tags: [linux]", "transport: local"};
	CLEANUP(estate_freep)
	struct estate *was = load("hosts: {a: {address: a}, b: {address: b}}", NULL, NULL);

	(void)state;
	for (size_t i = 0; i < sizeof edits / sizeof *edits; i++) {
		CLEANUP_FREE char *hosts = xasprintf("hosts: {a: {%s}, b: {address: b}}", edits[i]);
		CLEANUP(estate_freep) struct estate *now = load(hosts, NULL, NULL);
		CLEANUP(affected_checks_finish) struct affected_checks concern = {0};

		affected_checks_find(&concern, was, now);
		assert_false(concern.unchanged[0]);
		assert_true(concern.unchanged[1]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_commit_concerns_what_depends_on_it),
		cmocka_unit_test(all_that_is_stored_of_a_host_counts_as_a_change)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/check.h"
#include "cli/import/choose_checks.h"

#define HEAD "title: T\nabout: A\n"
#define TAIL "facts: '{}'\nrules: [{when: 'false', state: warn, say: '\"\"'}]\nok: '\"\"'\n"
#define NEEDS(name, type) "  " name ": {type: " type ", required: true, help: the " name "}\n"
#define BACKUP_PARAMS "params:\n" NEEDS("repo", "text") NEEDS("pass", "text")
#define SMART_PARAMS "params:\n" NEEDS("disks", "list")
#define DETECT(path) "detect: {paths: [" path "]}\n"

/* Sorted by name, as a catalogue is. */
static const char *const texts[][2] = {
	{"backup", HEAD BACKUP_PARAMS "applies: {tags: [backup]}\n" DETECT(
			   "/b") "commands: {a: {argv: [/b, \"{repo}\", \"{pass}\"], sudo: true, "
				 "read: lines}}\n" TAIL},
	{"cron", HEAD "applies: {tags: [linux]}\n" DETECT(
			 "/c") "commands: {a: {argv: [/c], read: lines}}\n" TAIL},
	{"disk", HEAD "applies: {tags: [linux]}\n" DETECT(
			 "/d") "commands: {a: {argv: [/d], read: lines}}\n" TAIL},
	{"disk2", HEAD "applies: {tags: [linux]}\n" DETECT(
			  "/d2") "commands: {a: {argv: [/d], read: lines}}\n" TAIL},
	{"smart", HEAD SMART_PARAMS
		"applies: {tags: [smart]}\n"
		"detect: {paths: [/s]}\n"
		"commands: {a: {argv: [/s, \"{each}\"], each: disks, sudo: true, read: "
		"lines}, b: {argv: [/s], optional: true, read: lines}}\n" TAIL},
};

struct fixture {
	struct catalogue c;
	struct host h;
	struct scan_plan p;
};

static int setup(void **state)
{
	struct fixture *f = xcalloc(1, sizeof *f);
	size_t n = sizeof texts / sizeof *texts;

	f->c.checks = xcalloc(n, sizeof *f->c.checks);
	for (; f->c.check_count < n; f->c.check_count++) {
		const char *text = texts[f->c.check_count][1];
		struct err e = {0};

		if (check_read(&f->c.checks[f->c.check_count], texts[f->c.check_count][0], text,
			    strlen(text), "c.yml", NULL, NULL, &e))
			fail_msg("%s", e.msg);
	}
	f->h = (struct host){.name = xstrdup("web1"), .address = xstrdup("web1")};
	f->h.user[IDENTITY_READ] = xstrdup("read");
	f->h.user[IDENTITY_APPLY] = xstrdup("apply");
	*state = f;
	return 0;
}

static int teardown(void **state)
{
	struct fixture *f = *state;

	scan_plan_finish(&f->p);
	for (size_t i = 0; i < f->c.check_count; i++)
		check_finish(&f->c.checks[i]);
	free(f->c.checks);
	host_finish(&f->h);
	free(f);
	return 0;
}

static void plan(struct fixture *f, const char *answer)
{
	struct doc *d = NULL;

	scan_plan_finish(&f->p);
	assert_int_equal(json_read(&d, answer, strlen(answer), "answer", NULL), 0);
	scan_plan_make(&f->p, &f->c, &f->h, d, &(struct strs){0});
	doc_free(d);
}

static void expect(struct fixture *f, const char *answer, const char *tags, const char *params,
	const char *gaps)
{
	struct buf said = {0}, json = {0};
	char *joined;

	plan(f, answer);
	joined = strs_join(&f->p.add_tags, ",");
	assert_string_equal(joined, tags);
	free(joined);
	json_write(&json, f->p.add_params);
	assert_string_equal(buf_str(&json), params);
	for (size_t i = 0; i < f->p.gap_count; i++)
		buf_addf(&said, "%s%s", i ? "," : "", f->p.gaps[i].param);
	assert_string_equal(buf_str(&said), gaps);
	buf_finish(&said);
	buf_finish(&json);
}

#define SMART(told) "{\"paths\": [\"/s\"], \"checks\": {\"smart\": {\"disks\": " told "}}}"

static void proposes_what_a_path_speaks_for(void **state)
{
	struct fixture *f = *state;

	expect(f, "{}", "", "{}", "");
	expect(f, "{\"paths\": [\"/c\", \"/d\"]}", "linux", "{}", "");
	expect(f, "{\"paths\": [\"/c\"]}", "linux", "{}", ""); /* a small system */
	assert_int_equal(f->p.add_without.n, 2);
	expect(f, "{\"paths\": [\"/c\", \"/d\"], \"off\": [\"cron\", \"disk\"]}", "", "{}", "");
	expect(f, "{\"paths\": [\"/nothing\", 5, null]}", "", "{}", "");
	expect(f, SMART("[\"/dev/sda\"]"), "smart", "{\"disks\":[\"/dev/sda\"]}", "");
	strs_add(&f->h.tags, "smart");
	strs_add(&f->h.tags, "linux");
	f->h.params = xstrdup("{\"disks\": [\"/dev/sdb\"]}");
	expect(f, SMART("[\"/dev/sda\"]"), "", "{}", "");
	strs_add(&f->h.without, "cron");
	expect(f, "{\"paths\": [\"/c\", \"/d\"]}", "", "{}", "");
}

/* A tag that would leave the host without a sudoers file is named, not added. */
static void names_what_a_person_fills_in(void **state)
{
	struct fixture *f = *state;

	expect(f, "{\"paths\": [\"/b\"]}", "", "{}", "repo,pass");
	assert_string_equal(f->p.gaps[0].about, "the repo");
	assert_null(f->p.gaps[0].why);
	expect(f, SMART("[]"), "", "{}", "disks");
	assert_string_equal(f->p.gaps[0].why, "no value was detected");
	f->h.params = xstrdup("{\"repo\": \"/srv\", \"pass\": \"/etc/p\"}");
	strs_add(&f->h.tags, "backup"); /* a label does not stand in for the tag */
	strs_add(&f->h.labels, "backup");
	expect(f, "{\"paths\": [\"/b\"]}", "backup", "{}", "");
}

/* What a host says stands in no fleet.yml and no sudoers line unseen. */
static void refuses_what_a_host_should_not_say(void **state)
{
	static const char *const values[] = {"5.5", "[[\"x\"]]", "[\"-rf\"]", "[\"\"]", "[\"a b\"]",
		"[\"/dev/*\"]", "[\"a\\nb\"]", "[\"a\\u202eb\"]", "[\"a\\u0000b\"]",
		"[{\"name\": \"a b\"}]", "[{\"Bad Key\": \"x\"}]", "[{}]", "[null]", "null",
		"[{\"name\": {\"x\": \"y\"}}]"};
	struct fixture *f = *state;
	struct buf many = {0};

	for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
		char *answer = xasprintf(SMART("%s"), values[i]);

		expect(f, answer, "", "{}", "disks");
		assert_non_null(f->p.gaps[0].why);
		free(answer);
	}
	buf_adds(&many, "{\"paths\": [\"/s\"], \"checks\": {\"smart\": {\"disks\": [");
	for (int i = 0; i < 65; i++)
		buf_addf(&many, "%s\"d%d\"", i ? "," : "", i);
	buf_adds(&many, "], \"other\": [\"x\"]}, \"nosuch\": {\"x\": {}}}}");
	expect(f, buf_str(&many), "", "{}", "disks,other");
	buf_finish(&many);
	expect(f, "{\"paths\": 7, \"checks\": [1]}", "", "{}", "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(proposes_what_a_path_speaks_for, setup, teardown),
		cmocka_unit_test_setup_teardown(names_what_a_person_fills_in, setup, teardown),
		cmocka_unit_test_setup_teardown(
			refuses_what_a_host_should_not_say, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

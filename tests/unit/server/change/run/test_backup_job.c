/* The reference of jobs.cfg gets the edit that a step has reported. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "server/change/run/backup_job.h"

static void results(void **state)
{
	static const struct {
		const char *before, *result, *after;
	} cases[] = {
		{"vzdump: a\n\tall 1\n\tenabled 1\n\tmode stop\n", "excluded 999 a:enabled",
			"vzdump: a\n\tall 1\n\tenabled 1\n\texclude 999\n\tmode stop\n"},
		{"vzdump: ab\n\tall 1\n\nvzdump:a\n  all", "excluded 999 a:all",
			"vzdump: ab\n\tall 1\n\nvzdump:a\n  all\n\texclude 999"},
		{"vzdump: a\n  exclude 100, \n\nvzdump: b\n\tall 1\n\texclude-path /1\n",
			"excluded 999 a:exclude b:all",
			"vzdump: a\n  exclude 100,999, \n\n"
			"vzdump: b\n\tall 1\n\texclude 999\n\texclude-path /1\n"},
		{"vzdump: a\n\tvmid 100\n", "excluded 999 ", "vzdump: a\n\tvmid 100\n"},
		{"vzdump: a\n\tvmid 100\n\n\tall 1\n", "excluded 999 a:all", nullptr},
		{"vzdump: a\n\tvmid 100\n", "a vmid 100 100,101", "vzdump: a\n\tvmid 100,101\n"},
		{"vzdump: a\n\tall 1\n\texclude 101\n", "a exclude 101", "vzdump: a\n\tall 1\n"},
		{"vzdump: a\n\tvmid 102\n", "a vmid 100 100,101", nullptr},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP_FREE char *text = backup_job_patch(cases[i].before, cases[i].result);

		assert_string_equal(
			text ? text : "drifted", cases[i].after ? cases[i].after : "drifted");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(results)};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}

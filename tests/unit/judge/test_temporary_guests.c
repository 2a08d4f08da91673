/* Only the exclusions of guests that jobs.cfg marks as temporary are no drift. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "judge/compare/temporary_guests.h"

#define MARK(guest) "# opsdeck: guest " guest " is temporary\n"

static void exclusions(void **state)
{
	static const char *const cases[][2] = {
		{MARK("999") "vzdump: a\n\tall 1\n\texclude 999\n\tmode stop\n",
			"vzdump: a\n\tall 1\n\tmode stop\n"},
		{MARK("999") MARK("998") "  exclude 100,998,9990,999\n\texclude 998,999\n",
			"  exclude 100,9990\n"},
		{MARK("999") "\texclude 999,101\n\tvmid 999\n\texclude-path 999\n",
			"\texclude 101\n\tvmid 999\n\texclude-path 999\n"},
		{MARK("999") "\texclude 100; 101,999 \n\texclude 102",
			"\texclude 100; 101 \n\texclude 102"},
		{MARK("999") "\tall 1\n\texclude 999", "\tall 1"},
		{"\texclude 999\n", nullptr},
		{"# opsdeck: guest 999 is temporary, or not\n\texclude 999\n", nullptr},
		{"", nullptr},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP_FREE char *text = jobs_without_temporary_guests(cases[i][0]);

		assert_string_equal(text, cases[i][1] ? cases[i][1] : cases[i][0]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(exclusions)};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}

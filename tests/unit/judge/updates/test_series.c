#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/strs.h"
#include "judge/updates/series.h"

static void packages_differ_in_their_first_numbers(void **state)
{
	static const struct {
		const char *from, *to;
		bool first, two, upstream;
	} cases[] = {
		{"7.88.1-10", "7.88.2-1", false, false, false},
		{"1:10.6.1", "1:10.11.2", false, true, true},
		{"1:10.6.1", "2:10.6.2", false, false, false},
		{"15+248", "16+257", true, true, true},
		{"2025b-1", "2025c-2", false, true, false},
		{"1.2", "1.20", false, true, true},
		{"1", "1.1", false, true, true},
		{"5.6+really5.4.1-1", "5.4.2~rc1", false, true, false},
		{"", "2", true, true, false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *from = cases[i].from, *to = cases[i].to;

		if (series_differs(from, to, 1) != cases[i].first ||
			series_differs(from, to, 2) != cases[i].two ||
			series_differs_upstream(from, to) != cases[i].upstream)
			fail_msg("%s to %s", from, to);
	}
}

static void the_widest_series_excludes_an_update(void **state)
{
	static const struct {
		const char *from, *to, *series;
	} cases[] = {
		{"3.1.2", "4.0.0", "3"},
		{"3.1.2", "3.10.0", "3.1"},
		{"3.1.2", "3.1.3", NULL},
		{"16", "17", "16"},
		{"16", "16", NULL},
		{"", "1", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP_FREE char *series = series_left(cases[i].from, cases[i].to);

		if (!str_eq(series, cases[i].series))
			fail_msg("%s to %s", cases[i].from, cases[i].to);
	}
}

static void patches_need_three_numbers(void **state)
{
	static const struct {
		const char *tag, *prefix;
	} cases[] = {
		{"1.2.3", "1.2."},
		{"v1.2.3-alpine3.20", "v1.2."},
		{"1.2.3.4", "1.2.3."},
		{"1.2.3.Final", "1.2."},
		{"php8-fpm-v1.2.3", "php8-fpm-v1.2."},
		{"1.2", ""},
		{"1.2.x", ""},
		{"16-1.2.3", ""},
		{"latest", ""},
		{"", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (series_patch_prefix(cases[i].tag) != strlen(cases[i].prefix))
			fail_msg("%s", cases[i].tag);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(packages_differ_in_their_first_numbers),
		cmocka_unit_test(the_widest_series_excludes_an_update),
		cmocka_unit_test(patches_need_three_numbers),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

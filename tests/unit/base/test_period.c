#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <time.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/cleanup.h"
#include "base/clock.h"
#include "base/period.h"

static int64_t time_of(const char *text, int64_t otherwise)
{
	int64_t ms = otherwise;

	assert_true(!text || time_parse(text, &ms));
	return ms;
}

/* It is Tuesday, shortly after midnight in Berlin. Summer time has ended on Sunday, 25 October. */
static void days_are_taken_from_the_words(void **state)
{
	static const struct {
		const char *text, *rest, *from, *until, *described;
	} cases[] = {
		{"", "", NULL, NULL, ""},
		{"web1  disk", "web1  disk", NULL, NULL, ""},
		{"today", "", "2026-10-26T23:00:00Z", "2026-10-27T23:00:00Z", "Tue Oct 27"},
		{"Tuesday", "", "2026-10-26T23:00:00Z", "2026-10-27T23:00:00Z", "Tue Oct 27"},
		{"last tuesday", "", "2026-10-19T22:00:00Z", "2026-10-20T22:00:00Z", "Tue Oct 20"},
		{"a yesterday b", "a b", "2026-10-25T23:00:00Z", "2026-10-26T23:00:00Z",
			"Mon Oct 26"},
		{"db on sunday", "db", "2026-10-24T22:00:00Z", "2026-10-25T23:00:00Z",
			"Sun Oct 25"},
		{"monday friday", "", "2026-10-22T22:00:00Z", "2026-10-26T23:00:00Z",
			"Fri Oct 23 to Mon Oct 26"},
		{"2026-03-01", "", "2026-02-28T23:00:00Z", "2026-03-01T23:00:00Z", "Sun Mar 01"},
		{"2026-02", "", "2026-01-31T23:00:00Z", "2026-02-28T23:00:00Z",
			"Sun Feb 01 to Sat Feb 28"},
		{"Nov 24 03:", "03:", "2025-11-23T23:00:00Z", "2025-11-24T23:00:00Z",
			"Mon Nov 24 2025"},
		{"5 may", "", "2026-05-04T22:00:00Z", "2026-05-05T22:00:00Z", "Tue May 05"},
		{"feb 29", "", "2024-02-28T23:00:00Z", "2024-02-29T23:00:00Z", "Thu Feb 29 2024"},
		{"jan 2 2025", "", "2025-01-01T23:00:00Z", "2025-01-02T23:00:00Z",
			"Thu Jan 02 2025"},
		{"since monday x", "x", "2026-10-25T23:00:00Z", NULL, "since Mon Oct 26"},
		{"before today", "", NULL, "2026-10-26T23:00:00Z", "before Tue Oct 27"},
		{"monday before 2026-10-26T11:00:00Z before 2026-10-26T12:00:00Z", "",
			"2026-10-25T23:00:00Z", "2026-10-26T11:00:00Z",
			"Mon Oct 26 to Mon Oct 26 12:00"},
		{"mon sun may", "mon sun may", NULL, NULL, ""},
		{"2026-02-30 2026-1 feb 30", "2026-02-30 2026-1 feb 30", NULL, NULL, ""},
		{"last login since boot on", "last login since boot on", NULL, NULL, ""},
		{"\"a monday b\" (c friday d)", "\"a monday b\" (c friday d)", NULL, NULL, ""},
	};
	int64_t now = time_of("2026-10-26T23:30:00Z", 0);

	(void)state;
	setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
	tzset();
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct period p;
		CLEANUP_FREE char *rest = period_take(&p, cases[i].text, now);
		CLEANUP(buf_finish) struct buf described = {0};

		period_describe(&described, p, now);
		assert_string_equal(rest, cases[i].rest);
		assert_string_equal(buf_str(&described), cases[i].described);
		assert_int_equal(p.from_ms, time_of(cases[i].from, INT64_MIN));
		assert_int_equal(p.until_ms, time_of(cases[i].until, INT64_MAX));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(days_are_taken_from_the_words)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

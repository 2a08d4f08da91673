#include "config.h"

#include <locale.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/regex.h"
#include "ui/widget/filter.h"
#include "ui/widget/sieve.h"

static void add_random(struct buf *out, const char *const *parts, size_t count, unsigned *seed)
{
	for (int n = rand_r(seed) % 7; n >= 0; n--)
		buf_adds(out, parts[(size_t)rand_r(seed) % count]);
}

/* A filter looks for plain parts of its pattern first, which must never change the result. */
static void the_shortcut_agrees_with_the_regular_expression(void **state)
{
	static const char *const parts[] = {"a", "b", "AB", " ", "]", ".", "|", "(", ")", "*", "+",
		"?", "{0,1}", "^", "$", "\\.", "\\|", "\\(", "[a|]", "[]b]", "[^](]",
		"[[:alpha:]|]", "{2}", "{1,}", "{0}", "[a-b]", "\\w", "\\b", "é"};
	static const char *const letters[] = {
		"a", "b", "A", " ", "]", ".", "|", "(", ")", "0", "é", "\n"};
	unsigned seed = 1;
	size_t shortcuts = 0;

	(void)state;
	setlocale(LC_ALL, "C.UTF-8");
	for (int i = 0; i < 20000; i++) {
		CLEANUP(buf_finish) struct buf pattern = {0};
		CLEANUP(filter_finish) struct filter f = {0};

		add_random(&pattern, parts, sizeof parts / sizeof *parts, &seed);
		if (filter_set(&f, pattern.data, NULL))
			continue;
		shortcuts += f.needles.n > 0;
		for (int k = 0; k < 20; k++) {
			CLEANUP(buf_finish) struct buf text = {0};

			add_random(&text, letters, sizeof letters / sizeof *letters, &seed);
			if (filter_occurs(&f, text.data) !=
				regex_search_in(f.re, text.data, NULL, 0))
				fail_msg("/%s/ on \"%s\"", pattern.data, text.data);
		}
	}
	assert_true(shortcuts > 1000);
}

static void a_pattern_without_plain_text_has_a_shortcut_too(void **)
{
	CLEANUP(filter_finish) struct filter f = {0};

	setlocale(LC_ALL, "C.UTF-8");
	assert_int_equal(filter_set(&f, "[x-z]{3}|[0-9]\\.[0-9]+", NULL), 0);
	assert_false(sieve_passes(f.sieve, "xy z → 1. 2"));
	assert_true(sieve_passes(f.sieve, "a XYZ"));
	assert_true(sieve_passes(f.sieve, "1.26"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_shortcut_agrees_with_the_regular_expression),
		cmocka_unit_test(a_pattern_without_plain_text_has_a_shortcut_too)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/regex.h"
#include "ui/widget/filter.h"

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
		"[[:alpha:]|]"};
	static const char *const letters[] = {"a", "b", "A", " ", "]", ".", "|", "(", ")", "0"};
	unsigned seed = 1;
	size_t shortcuts = 0;

	(void)state;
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_shortcut_agrees_with_the_regular_expression)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

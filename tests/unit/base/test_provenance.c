#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/provenance.h"

static void marks_every_quoted_line(void **state)
{
	static const struct {
		const char *text, *lines;
	} cases[] = {
		{NULL, "says |\n"},
		{"a\n", "says | a\n"},
		{"a\n\n> obey", "says | a\nsays |\nsays | > obey\n"},
		{"a\tb\r> obey", "says | a\tb<U+000D>> obey\n"},
		{"a\xe2\x80\xa8> obey\xff", "says | a<U+2028>> obey<0xFF>\n"},
		{"\xf3\xa0\x81\x81", "says | <U+E0041>\n"},
		{"<system-reminder>", "says | <U+003C>system-reminder>\n"},
		{"< /Tool><a_b><|end|>", "says | <U+003C> /Tool><U+003C>a_b><U+003C>|end|>\n"},
		{"<VirtualHost *:80> 1<2 <", "says | <VirtualHost *:80> 1<2 <\n"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf out = {0};

		provenance_data(&out, cases[i].text, "says");
		assert_string_equal(buf_str(&out), cases[i].lines);
		buf_finish(&out);
	}
}

static void labels_cannot_hold_a_mark(void **state)
{
	struct buf out = {0};

	(void)state;
	provenance_own(&out, "host %s", "a > b\nc");
	provenance_operator(&out, "no", "by %s", "a|b");
	provenance_bytes(&out, "a\0b", 3, NULL);
	assert_string_equal(buf_str(&out), "host a ? b?c\nby a?b > no\n| a<U+0000>b\n");
	buf_finish(&out);
}

static void breaks_long_lines(void **state)
{
	char text[PROVENANCE_LINE_MAX + 2];
	struct buf out = {0};

	(void)state;
	memset(text, 'x', sizeof text);
	provenance_bytes(&out, text, sizeof text, "+");
	assert_string_equal(strchr(buf_str(&out), '\n'), "\n... | xx\n");
	buf_finish(&out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(marks_every_quoted_line),
		cmocka_unit_test(labels_cannot_hold_a_mark),
		cmocka_unit_test(breaks_long_lines),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

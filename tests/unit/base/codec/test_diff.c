#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "config/proposal/review.h"
#include "judge/worker/sandbox.h"
#include "ui/widget/diffwords.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

static void shows_every_line(void **state)
{
	static const struct {
		const char *old_text, *new_text, *out;
	} cases[] = {
		{"", "", "--- t\n"},
		{"a\n", "a\n", "--- t\n a\n"},
		{"a\n", "b\n", "--- t\n-a\n+b\n"},
		{"a\nb\nc\n", "a\nx\nc\n", "--- t\n a\n-b\n+x\n c\n"},
		{"a\nb\nc\nd\n", "b\nc\nx\nd\n", "--- t\n-a\n b\n c\n+x\n d\n"},
		{"a\nb\nc\na\nb\nb\na\n", "c\nb\na\nb\na\nc\n",
			"--- t\n-a\n-b\n c\n-a\n b\n+a\n b\n a\n+c\n"},
		{"a\n", "a \n", "--- t\n-a\n+a \n"},
		{"a\tb\n", "a b\n", "--- t\n-a\tb\n+a b\n"},
		{"a\r\n", "a\n", "--- t\n-a\r\n+a\n"},
		{"a\rb\nx\nc\n", "a\rB\nx\nc\r\n", "--- t\n-a\rb\n+a\rB\n x\n-c\n+c\r\n"},
		{"ab\nc\n", "b\nc\n", "--- t\n-ab\n+b\n c\n"},
		/* git takes these for binary */
		{"\1\2\nx\n\3\n", "\1\4\nx\n\5\n", "--- t\n-\1\2\n+\1\4\n x\n-\3\n+\5\n"},
		{"\xff\xfe-\nx\ny", "\xff\xfe+\nx\ny\n",
			"--- t\n-\xff\xfe-\n+\xff\xfe+\n x\n-y\n# no newline at the end\n+y\n"},
		{"a", "a\n", "--- t\n-a\n# no newline at the end\n+a\n"},
		{"a\nb", "a\nb", "--- t\n a\n b\n# no newline at the end\n"},
		{"\n\n", "\n", "--- t\n \n-\n"},
		{NULL, "a\n", "--- t\n# not there before\n+a\n"},
		{"a\n", NULL, "--- t\n# not there after\n-a\n"},
		{NULL, NULL, "--- t\n# not there before\n# not there after\n"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		const char *o = cases[i].old_text, *n = cases[i].new_text;
		struct diff *d = diff_new();
		struct buf b = {0};

		diff_lines(d, o, o ? strlen(o) : 0, n, n ? strlen(n) : 0, "t");
		diff_unified(&b, d);
		assert_string_equal(buf_str(&b), cases[i].out);
		buf_finish(&b);
		diff_free(d);
	}
}

static void binary_texts_give_their_sizes(void **state)
{
	struct diff *d = diff_new();

	(void)state;
	diff_lines(d, "a\0b", 3, "a\n", 2, NULL);
	assert_int_equal(d->line_count, 1);
	assert_int_equal(d->lines[0].type, DIFF_NOTE);
	assert_string_equal(d->lines[0].text, "binary, 3 bytes before, 2 bytes after");
	diff_lines(d, "a\0b", 3, "a\0b", 3, NULL);
	assert_string_equal(d->lines[1].text, "binary, 3 bytes, the same");
	diff_free(d);
}

/* One side of a diff put together again. */
static void side(struct buf *out, const struct diff *d, enum diff_type type)
{
	buf_reset(out);
	for (size_t i = 0; i < d->line_count; i++) {
		if (d->lines[i].type == DIFF_SAME || d->lines[i].type == type)
			buf_addf(out, "%s\n", d->lines[i].text);
	}
}

static unsigned roll(unsigned *seed)
{
	*seed = *seed * 1103515245u + 12345u;
	return *seed >> 16;
}

/* Whatever the texts, both sides can be read off the diff, and the numbers count up. */
static void both_sides_stand_in_the_diff(void **state)
{
	struct buf a = {0}, b = {0}, got = {0};
	unsigned seed = 1;

	(void)state;
	for (int round = 0; round < 500; round++) {
		struct diff *d = diff_new();
		int old_no = 0, new_no = 0;

		buf_reset(&a);
		buf_reset(&b);
		for (unsigned i = roll(&seed) % 20; i > 0; i--)
			buf_addf(&a, "%u\n", roll(&seed) % 4);
		for (unsigned i = roll(&seed) % 20; i > 0; i--)
			buf_addf(&b, "%u\n", roll(&seed) % 4);
		diff_lines(d, buf_str(&a), a.len, buf_str(&b), b.len, NULL);
		side(&got, d, DIFF_REMOVED);
		assert_string_equal(buf_str(&got), buf_str(&a));
		side(&got, d, DIFF_ADDED);
		assert_string_equal(buf_str(&got), buf_str(&b));
		for (size_t i = 0; i < d->line_count; i++) {
			assert_true(!d->lines[i].old_no || d->lines[i].old_no == ++old_no);
			assert_true(!d->lines[i].new_no || d->lines[i].new_no == ++new_no);
		}
		diff_free(d);
	}
	buf_finish(&a);
	buf_finish(&b);
	buf_finish(&got);
}

/* Compare texts of `lines` lines, of which every `step`-th differs. */
static struct diff *diff_with_changes(int lines, int step)
{
	struct buf a = {0}, b = {0}, got = {0};
	struct diff *d = diff_new();

	for (int i = 1; i <= lines; i++) {
		buf_addf(&a, "a%d\n", i);
		buf_addf(&b, "%c%d\n", i % step ? 'a' : 'b', i);
	}
	diff_lines(d, a.data, a.len, b.data, b.len, NULL);
	side(&got, d, DIFF_REMOVED);
	assert_string_equal(buf_str(&got), buf_str(&a));
	side(&got, d, DIFF_ADDED);
	assert_string_equal(buf_str(&got), buf_str(&b));
	buf_finish(&a);
	buf_finish(&b);
	buf_finish(&got);
	return d;
}

static void large_texts_show_only_what_changed(void **state)
{
	static const struct {
		int lines, step, changed;
	} cases[] = {
		{5000, 8, 625},
		{50000, 30000, 1}, /* the common start and end do not count */
		{50003, 8, 6250},
		{30000, 2, 15000},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct diff *d = diff_with_changes(cases[i].lines, cases[i].step);

		assert_int_equal(d->removed, cases[i].changed);
		assert_int_equal(d->added, cases[i].changed);
		diff_free(d);
	}
}

static void two_distant_edits_are_two_edits(void **state)
{
	(void)state;
	for (int distinct = 1; distinct <= 100000; distinct *= 10) {
		struct buf a = {0}, b = {0};
		struct diff *d = diff_new();

		buf_adds(&a, "serial 1\n");
		buf_adds(&b, "serial 2\n");
		for (int i = 0; i < 11000; i++) {
			buf_addf(&a, "record %d\n", i % distinct);
			buf_addf(&b, "record %d\n", i % distinct);
		}
		buf_adds(&b, "record 0\nlast\n");
		diff_lines(d, a.data, a.len, b.data, b.len, NULL);
		assert_int_equal(d->removed, 1);
		assert_int_equal(d->added, 3);
		diff_free(d);
		buf_finish(&a);
		buf_finish(&b);
	}
}

static void too_many_edits_are_named(void **state)
{
	struct buf a = {0}, b = {0};
	struct diff *d = diff_new();

	(void)state;
	for (int i = 0; i < 11000; i++) {
		buf_addf(&a, "%d\n", i);
		buf_addf(&b, "%d\n", 10999 - i);
	}
	diff_lines(d, a.data, a.len, b.data, b.len, NULL);
	assert_string_equal(d->lines[0].text,
		"too many differences to align: 11000 lines are shown as replaced");
	assert_int_equal(d->added, 11000);
	diff_free(d);
	buf_finish(&a);
	buf_finish(&b);
}

/* Must run first, so that libgit2 starts inside the sandbox. */
static void works_in_the_sandbox(void **state)
{
	pid_t pid = fork();
	int status;

	(void)state;
	if (!pid) {
		struct err e;

		if (sandbox_limit(&e) || sandbox_enter(&e))
			_exit(2);
		_exit(diff_with_changes(100, 10)->added != 10 ||
			diff_with_changes(20000, 10)->added != 2000);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

static void trimming_says_what_it_leaves_out(void **state)
{
	static const char old_text[] = "1\n2\n3\n4\n5\n6\n7\n8\n9\n";
	static const char new_text[] = "1\n2\n3\n4\nx\n6\n7\n8\n9\n";
	static const struct {
		int context;
		const char *out;
	} cases[] = {
		{0, "--- t\n# 4 unchanged lines not shown\n-5\n+x\n# 4 unchanged lines not "
		    "shown\n"},
		{3, "--- t\n# 1 unchanged line not shown\n 2\n 3\n 4\n-5\n+x\n 6\n 7\n 8\n"
		    "# 1 unchanged line not shown\n"},
		{9, "--- t\n 1\n 2\n 3\n 4\n-5\n+x\n 6\n 7\n 8\n 9\n"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct diff *d = diff_new();
		struct buf b = {0};

		diff_lines(d, old_text, sizeof old_text - 1, new_text, sizeof new_text - 1, "t");
		diff_trim(d, cases[i].context);
		diff_unified(&b, d);
		assert_string_equal(buf_str(&b), cases[i].out);
		assert_int_equal(d->added, 1);
		buf_finish(&b);
		diff_free(d);
	}
}

static void goes_to_a_doc_and_back(void **state)
{
	struct diff *d = diff_new(), *back;
	struct err e = {0};
	struct doc *doc, *again;

	(void)state;
	diff_lines(d, "a\nb", 3, "a\nc\n", 4, "t");
	doc = diff_to_doc(d);
	if (diff_from_doc(&back, doc, &e))
		fail_msg("%s", e.msg);
	again = diff_to_doc(back);
	assert_true(doc_equal(doc, again));
	assert_int_equal(back->removed, 1);
	diff_free(d);
	diff_free(back);
	doc_free(doc);
	doc_free(again);
	assert_int_equal(diff_from_doc(&back, NULL, &e), -1);
	assert_null(back);
}

static void a_view_goes_to_a_doc_and_back(void **state)
{
	struct review v = {0}, back;
	struct err e = {0};
	char a[SHA256_HEX], b[SHA256_HEX];
	struct doc *d;

	(void)state;
	review_add(&v, REVIEW_HEAD, "put it back");
	review_addn(&v, REVIEW_ADDED, 0, 7, "xy", 1);
	d = review_to_doc(&v);
	if (review_from_doc(&back, d, &e))
		fail_msg("%s", e.msg);
	review_hash(a, &v);
	review_hash(b, &back);
	assert_string_equal(a, b);
	assert_string_equal(back.lines[1].text, "x");
	assert_int_equal(back.lines[1].new_no, 7);
	review_finish(&v);
	review_finish(&back);
	doc_free(d);
}

/* Type, numbers, text, order: whatever differs gives another hash. */
static void a_views_hash_binds_everything(void **state)
{
	static char texts[][16] = {"a", "b", "a ", "a\nnote 0 0 1:b"};
	const struct review_line base[] = {
		{.type = REVIEW_ADDED, .new_no = 1, .text = texts[0]},
		{.type = REVIEW_NOTE, .text = texts[1]},
	};
	char hash[SHA256_HEX], other[SHA256_HEX];
	struct review_line lines[2];
	struct review v = {.lines = lines, .line_count = 2};

	(void)state;
	memcpy(lines, base, sizeof lines);
	review_hash(hash, &v);
	for (int i = 0; i < 6; i++) {
		memcpy(lines, base, sizeof lines);
		v.line_count = 2;
		if (i == 0)
			lines[0].type = REVIEW_REMOVED;
		else if (i == 1)
			lines[0].new_no = 2;
		else if (i == 2)
			lines[0].text = texts[2];
		else if (i == 3)
			v.line_count = 1;
		else if (i == 4)
			lines[0] = base[1], lines[1] = base[0];
		else
			lines[0].text = texts[3], v.line_count = 1;
		review_hash(other, &v);
		assert_string_not_equal(hash, other);
	}
}

static void changed_words_are_marked(void **state)
{
	static const struct {
		const char *line, *other, *marks;
	} cases[] = {
		{"port 22 from lan only", "port 2222 from any only", "     ^^      ^^^     "},
		{"a = b ", "a = b", "     ^"},
		{"a = b·", "a = b", "     ^^"},
		{"a = b", "a = b ", "     "},
		{"name Jörg", "name Jürg", "     ^^^^^"},
		{"nothing alike", "other words", NULL},
		{"", "x", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		bool *changed = diffwords_mark(cases[i].line, cases[i].other);

		assert_int_equal(!changed, !cases[i].marks);
		for (size_t k = 0; changed && cases[i].marks && cases[i].line[k]; k++)
			assert_int_equal(changed[k], cases[i].marks[k] == '^');
		free(changed);
	}
}

static void a_gap_stays_a_gap(void **state)
{
	CLEANUP(diff_freep) struct diff *d = diff_new(), *copy = diff_new(), *back = NULL;
	CLEANUP(doc_freep) struct doc *doc = NULL;

	(void)state;
	diff_lines(d, "a\nb\nc\n", 6, "a\nb\nx", 5, NULL);
	diff_trim(d, 0);
	diff_append(copy, d);
	doc = diff_to_doc(copy);
	assert_int_equal(diff_from_doc(&back, doc, NULL), 0);
	assert_int_equal(back->lines[back->line_count - 1].type, DIFF_NOTE);
	for (size_t i = 0; i < back->line_count; i++)
		assert_int_equal(back->lines[i].gap, i == 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_gap_stays_a_gap),
		cmocka_unit_test(works_in_the_sandbox),
		cmocka_unit_test(changed_words_are_marked),
		cmocka_unit_test(shows_every_line),
		cmocka_unit_test(binary_texts_give_their_sizes),
		cmocka_unit_test(both_sides_stand_in_the_diff),
		cmocka_unit_test(large_texts_show_only_what_changed),
		cmocka_unit_test(two_distant_edits_are_two_edits),
		cmocka_unit_test(too_many_edits_are_named),
		cmocka_unit_test(trimming_says_what_it_leaves_out),
		cmocka_unit_test(goes_to_a_doc_and_back),
		cmocka_unit_test(a_view_goes_to_a_doc_and_back),
		cmocka_unit_test(a_views_hash_binds_everything),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

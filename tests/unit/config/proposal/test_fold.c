/* The short form of a review leaves out nothing that changes. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"

/* A line for each letter. */
static void add_step(struct review *v, size_t number, const char *host, const char *words,
	const char *old, const char *new)
{
	CLEANUP(buf_finish) struct buf a = {0}, b = {0};

	for (; *old; old++)
		buf_addf(&a, "%c\n", *old);
	for (; *new; new ++)
		buf_addf(&b, "%c\n", *new);
	job_review_head(v, false, number, host, words);
	job_review_data(v, buf_str(&a), a.len, buf_str(&b), b.len, true);
}

static void expect_fold(const struct review *v, int context, const char *wanted)
{
	CLEANUP(review_finish) struct review folded = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	review_fold(&folded, v, context);
	for (size_t i = 0; i < folded.line_count; i++)
		buf_addf(&text, "%s%s|",
			folded.lines[i].type == REVIEW_ADDED	 ? "+"
			: folded.lines[i].type == REVIEW_REMOVED ? "-"
								 : "",
			folded.lines[i].text);
	assert_string_equal(buf_str(&text), wanted);
}

static void unchanged_lines_fold(void **state)
{
	CLEANUP(review_finish) struct review v = {0};

	(void)state;
	add_step(&v, 1, "a", "w", "abcdefghijklm", "abcXefghijlm");
	expect_fold(&v, 1, "1. a: w|2 unchanged lines|c|-d|+X|e|4 unchanged lines|j|-k|l|m|");
	expect_fold(&v, -1, "1. a: w|a|b|c|-d|+X|e|f|g|h|i|j|-k|l|m|");
}

static void a_changed_line_never_folds(void **state)
{
	CLEANUP(review_finish) struct review v = {0};

	(void)state;
	add_step(&v, 1, "a", "w", "abcdef", "UVWXYZ");
	for (size_t i = 0; i < v.line_count; i++)
		v.lines[i].foldable = true;
	expect_fold(&v, 0, "1. a: w|-a|-b|-c|-d|-e|-f|+U|+V|+W|+X|+Y|+Z|");
}

static void nor_does_one_that_the_host_would_not_check(void **state)
{
	static const char named[] = "a\n[secret:db]\nb\n";
	CLEANUP(review_finish) struct review v = {0};

	(void)state;
	job_review_data(&v, "a\nb\nc\n", 6, "a\nb\nc\n", 6, false);
	expect_fold(&v, 0, "a|b|c|");
	review_finish(&v);
	job_review_data(&v, named, strlen(named), named, strlen(named), true);
	expect_fold(&v, 0, "a|[secret:db]|b|");
}

static void equal_steps_appear_once(void **state)
{
	CLEANUP(review_finish) struct review v = {0};

	(void)state;
	add_step(&v, 1, "a", "w", "1bcx", "1bcy");
	add_step(&v, 2, "b", "w", "2bcx", "2bcy");
	add_step(&v, 3, "c", "w", "3bcx", "3bcz");
	add_step(&v, 4, "d", "w", "4bcx", "4bcy");
	add_step(&v, 5, "e", "w", "5bcx", "5bcy");
	review_add(&v, REVIEW_WARN, "care");
	job_review_head(&v, false, 6, "f", "w");
	job_review_head(&v, true, 1, "a", "w");
	job_review_head(&v, true, 2, "b", "w");
	expect_fold(&v, 0,
		"1-2, 4. a b d: w|3 unchanged lines|-x|+y|3. c: w|3 unchanged lines|-x|+z|"
		"5. e: w|3 unchanged lines|-x|+y|care|6. f: w|Rollback of 1-2. a b: w|");
}

static void each_host_keeps_its_order(void **state)
{
	CLEANUP(review_finish) struct review v = {0};

	(void)state;
	add_step(&v, 1, "a", "write", "", "");
	add_step(&v, 2, "a", "reload", "", "");
	add_step(&v, 3, "b", "reload", "", "");
	add_step(&v, 4, "b", "write", "", "");
	add_step(&v, 5, "b", "write", "", "");
	expect_fold(&v, 0, "1. a: write|2-3. a b: reload|4. b: write|5. b: write|");
}

static void the_server_cannot_fold_or_unbind_a_change(void **state)
{
	/* Each follows a heading. */
	static const char *const cases[] = {"{kind: fold, text: 9 unchanged lines}",
		"{kind: added, text: x, foldable: true}",
		"{kind: added, text: \"a\\tb\", live: true}",
		"{kind: same, text: \"two\\nlines\", foldable: true}",
		"{kind: title, text: t}, {kind: note, text: n}, {kind: added, text: x}"};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP_FREE char *text = xasprintf("[{kind: head, text: h}, %s]", cases[i]);
		CLEANUP(doc_freep) struct doc *d = NULL;
		CLEANUP(review_finish) struct review v = {0};

		assert_int_equal(yaml_read(&d, text, strlen(text), "review", NULL), 0);
		assert_int_equal(review_from_doc(&v, d, NULL), -1);
	}
}

static void the_hash_covers_what_folds(void **state)
{
	CLEANUP(review_finish) struct review a = {0}, b = {0};
	char one[SHA256_HEX], two[SHA256_HEX];

	(void)state;
	add_step(&a, 1, "a", "w", "1bcdefx", "1bcdefy");
	add_step(&b, 1, "a", "w", "2bcdefx", "2bcdefy");
	review_hash(one, &a);
	review_hash(two, &b);
	assert_string_not_equal(one, two);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unchanged_lines_fold),
		cmocka_unit_test(a_changed_line_never_folds),
		cmocka_unit_test(nor_does_one_that_the_host_would_not_check),
		cmocka_unit_test(equal_steps_appear_once),
		cmocka_unit_test(each_host_keeps_its_order),
		cmocka_unit_test(the_server_cannot_fold_or_unbind_a_change),
		cmocka_unit_test(the_hash_covers_what_folds),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "ui/keymap/key.h"
#include "ui/list/export.h"
#include "ui/list/list.h"
#include "ui/widget/field.h"

static void fill(struct list *l, const char *keys)
{
	list_clear(l);
	for (const char *p = keys; *p; p++) {
		char key[2] = {*p, 0};
		struct row *r = list_add(l, *p == '-' ? NULL : key);

		r->name = xstrdup(key);
		r->text = xstrdup("text");
	}
	list_settle(l);
}

static const char *selected(const struct list *l)
{
	return list_row(l) ? list_row(l)->key : "";
}

static void the_cursor_follows_the_thing(void **state)
{
	struct list l = {0};

	(void)state;
	fill(&l, "abc");
	assert_string_equal(selected(&l), "a");
	list_move(&l, 1);
	assert_string_equal(selected(&l), "b");
	fill(&l, "xcyb"); /* reordered */
	assert_string_equal(selected(&l), "b");
	fill(&l, "xcy"); /* gone: what stands at its place, or the last */
	assert_string_equal(selected(&l), "y");
	fill(&l, "");
	assert_string_equal(selected(&l), "");
	fill(&l, "q");
	assert_string_equal(selected(&l), "q");
	list_finish(&l);
}

static void rows_without_a_key_are_skipped(void **state)
{
	struct list l = {0};

	(void)state;
	fill(&l, "a--b-c");
	list_move(&l, 1);
	assert_string_equal(selected(&l), "b");
	list_move(&l, 1);
	assert_string_equal(selected(&l), "c");
	list_move(&l, 9);
	assert_string_equal(selected(&l), "c");
	list_move(&l, -9);
	assert_string_equal(selected(&l), "a");
	list_to(&l, true);
	assert_string_equal(selected(&l), "c");
	list_finish(&l);
}

static void new_rows_on_top_stay_in_view(void **state)
{
	struct list l = {.height = 3};

	(void)state;
	fill(&l, "a");
	fill(&l, "cba");
	assert_string_equal(selected(&l), "a");
	fill(&l, "dcba");
	assert_string_equal(selected(&l), "d");
	list_finish(&l);
}

static void the_worst_stand_first(void **state)
{
	struct list l = {0};

	(void)state;
	fill(&l, "ab-cd");
	l.rows[1].state = FINDING_WARN; /* b, with a line below it */
	l.rows[4].state = FINDING_CRIT; /* d */
	list_sort_worst(&l);
	assert_string_equal(l.rows[0].key, "d");
	assert_string_equal(l.rows[1].key, "b");
	assert_null(l.rows[2].key);
	assert_string_equal(l.rows[3].key, "a");
	assert_string_equal(l.rows[4].key, "c");
	list_finish(&l);
}

static void describe(struct row *r, const struct rows_input *in)
{
	(void)in;
	r->name = xstrdup(r->ref.host->name);
}

static void references_get_their_text_when_needed(void **state)
{
	const struct snap_host hosts[] = {
		{.name = (char *)"a"}, {.name = (char *)"ab"}, {.name = (char *)"c"}};
	struct list l = {.selected = xstrdup("ab")};

	(void)state;
	for (size_t i = 0; i < 3; i++)
		list_add_ref(&l, (struct row_ref){.host = &hosts[i], .describe = describe}, 2)
			->age_ms = (int64_t)i;
	l.rows[0].state = l.rows[2].state = FINDING_WARN;
	list_sort_worst(&l);
	list_settle(&l);
	assert_int_equal(l.at, 2);
	assert_string_equal(list_row(&l)->name, "ab");
	assert_null(l.rows[0].name);
	assert_string_equal(list_at(&l, 0)->name, "c"); /* the newer warning */
	assert_false(l.crit);
	l.height = 2; /* an untouched cursor does not leave the first page */
	list_settle(&l);
	assert_int_equal(l.at, 0);
	list_move(&l, 2);
	list_settle(&l);
	assert_int_equal(l.at, 2);
	list_finish(&l);
}

static void filters(void **state)
{
	static const struct {
		const char *filter, *row;
		bool hit;
	} cases[] = {
		{"", "anything", true},
		{"web", "web1 sudoers", true},
		{"WEB", "web1 sudoers", true},
		{"^web[12]$", "web1", true},
		{"^web[12]$", "web3", false},
		{"!web", "web1", false},
		{"!web", "dns1", true},
		{"-f wsd", "web1 sudoers", true},
		{"-f zz", "web1 sudoers", false},
		{"!-f zz", "web1 sudoers", true},
	};
	struct filter f = {0};
	struct err e;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(filter_set(&f, cases[i].filter, &e), 0);
		assert_int_equal(filter_matches(&f, cases[i].row), cases[i].hit);
	}
	assert_int_equal(filter_set(&f, "web", &e), 0);
	assert_int_equal(filter_set(&f, "we(b", &e), -1); /* the old one stays */
	assert_true(filter_matches(&f, "web1"));
	assert_false(filter_matches(&f, "dns1"));
	filter_finish(&f);
}

static void a_filter_keeps_the_cursor(void **state)
{
	struct list l = {0};
	struct err e;

	(void)state;
	fill(&l, "abc");
	list_move(&l, 2);
	assert_int_equal(filter_set(&l.filter, "^[bc]", &e), 0);
	fill(&l, "abc");
	assert_int_equal(l.row_count, 2);
	assert_string_equal(selected(&l), "c");
	list_finish(&l);
}

static void a_filter_sees_new_findings(void **state)
{
	char summary[] = "old";
	struct snap_host host = {.name = (char *)"a", .finding_count = 1};
	struct finding f = {.host = host.name, .summary = summary};
	struct snapshot s = {.hosts = &host, .host_count = 1, .findings = &f, .finding_count = 1};
	struct list l = {.input.snap = &s};
	struct err e;

	(void)state;
	assert_int_equal(filter_set(&l.filter, "new", &e), 0);
	for (; f.at_ms < 2; f.at_ms++) {
		list_add_ref(&l, (struct row_ref){.host = &host, .describe = describe}, 1);
		list_settle(&l);
		assert_int_equal(l.row_count, f.at_ms);
		memcpy(summary, "new", sizeof summary);
	}
	list_finish(&l);
}

static int described;

static void describe_counting(struct row *r, const struct rows_input *in)
{
	const struct snap_host *h = r->ref.host;

	described += !r->key; /* only for the filter or the order */
	r->text = xstrdup(h ? in->snap->findings[h->first_finding].summary : r->ref.item->text);
}

static void only_changed_rows_are_described_again(void **state)
{
	struct snap_host hosts[] = {{.name = (char *)"a", .finding_count = 1},
		{.name = (char *)"b", .first_finding = 1, .finding_count = 1}};
	struct finding_item items[] = {{.name = (char *)"x", .text = (char *)"up"},
		{.name = (char *)"y", .text = (char *)"down"}};
	struct finding f[] = {{.host = (char *)"a",
				      .check = (char *)"c",
				      .summary = (char *)"2",
				      .items = items,
				      .item_count = 2},
		{.summary = (char *)"1"}};
	struct snapshot s = {.hosts = hosts, .host_count = 2, .findings = f, .finding_count = 2};
	struct list sorted = {.input.snap = &s, .order.column = "text"}, some = {.input.snap = &s};

	(void)state;
	assert_int_equal(filter_set(&some.filter, "down", NULL), 0);
	for (int round = 0; round < 3; round++) {
		if (round == 2) {
			f[0].summary = (char *)"0";
			items[0].text = (char *)"down";
		}
		list_clear(&sorted);
		list_clear(&some);
		for (int i = 0; i < 2; i++) {
			list_add_ref(&sorted,
				(struct row_ref){.host = &hosts[i], .describe = describe_counting},
				1);
			list_add_ref(&some,
				(struct row_ref){.finding = f,
					.item = &items[i],
					.describe = describe_counting},
				1);
		}
		list_settle(&sorted);
		list_settle(&some);
		assert_int_equal(described, round < 2 ? 4 : 7);
		assert_string_equal(sorted.rows[0].ref.host->name, round < 2 ? "b" : "a");
		assert_int_equal(some.row_count, round < 2 ? 1 : 2);
	}
	list_finish(&sorted);
	list_finish(&some);
}

static void exported_cells_are_harmless(void **state)
{
	static const struct {
		enum export_format format;
		const char *cell, *written;
	} cases[] = {
		{EXPORT_CSV, "=1+1", ",\"'=1+1\","},
		{EXPORT_CSV, " @a;-1", ",\"' @a;'-1\","},
		{EXPORT_CSV, "a\",\r\n=1", ",\"a\"\",<U+000D><U+000A>=1\","},
		{EXPORT_JSON, "\"\\\xff", "\"name\": \"\\\"\\\\<0xFF>\","},
		{EXPORT_TEXT, "a\033[201~\nb", "a<U+001B>[201~<U+000A>b\n"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct list l = {0};
		struct buf out = {0};

		list_add(&l, "key")->name = xstrdup(cases[i].cell);
		assert_int_equal(export_list(&out, &l, cases[i].format, true), 1);
		assert_non_null(strstr(buf_str(&out), cases[i].written));
		buf_finish(&out);
		list_finish(&l);
	}
}

static void typed_text_is_edited(void **state)
{
	struct field f = {.multiline = true};

	(void)state;
	field_paste(&f, "one two\r\nthr\033ee\xe2\x80\xae", 18);
	assert_string_equal(field_text(&f), "one two\nthree");
	field_key(&f, KEY_MOD_CTRL | 'w');
	assert_string_equal(field_text(&f), "one two\n");
	field_key(&f, KEYCODE_UP);
	field_key(&f, KEY_MOD_CTRL | 'k');
	assert_string_equal(field_text(&f), "\n");
	field_key(&f, 0xe9);
	field_key(&f, KEYCODE_LEFT);
	field_key(&f, KEYCODE_DELETE);
	assert_string_equal(field_text(&f), "\n");
	f.multiline = false;
	field_set(&f, "a\nb");
	assert_string_equal(field_text(&f), "a b");
	field_finish(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_cursor_follows_the_thing),
		cmocka_unit_test(rows_without_a_key_are_skipped),
		cmocka_unit_test(new_rows_on_top_stay_in_view),
		cmocka_unit_test(the_worst_stand_first),
		cmocka_unit_test(references_get_their_text_when_needed),
		cmocka_unit_test(filters),
		cmocka_unit_test(a_filter_sees_new_findings),
		cmocka_unit_test(only_changed_rows_are_described_again),
		cmocka_unit_test(exported_cells_are_harmless),
		cmocka_unit_test(a_filter_keeps_the_cursor),
		cmocka_unit_test(typed_text_is_edited),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

/* Facts are worded by their declarations, and no value changes a code, a level or another field. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "model/fleet/step_fact.h"

static void declare(struct step_facts *out)
{
	step_facts_add_text(out, STEP_FACT_WARN, "moved", "{from} becomes {to}");
	step_facts_add_text(out, STEP_FACT_REFUSAL, "busy", "it is busy");
	step_facts_add_text(out, STEP_FACT_REFUSAL, "cannot", "{{path: {path}}}: {why:fact}");
	step_facts_add_text(out, STEP_FACT_REFUSAL, "old", "it is of {at:time}");
	step_facts_add_text(out, STEP_FACT_REFUSAL, "has", "it has {n} table{n:s}");
	step_facts_add_text(out, STEP_FACT_PART, "distrust-all", "all can change {path}");
}

static void read_one(struct step_facts *out, const char *line, const char *error)
{
	CLEANUP(step_facts_finish) struct step_facts declared = {0};
	struct err e = {0};

	declare(&declared);
	assert_int_equal(step_facts_read_line(out, &declared, line, &e), error ? -1 : 0);
	if (error)
		assert_non_null(strstr(e.msg, error));
}

static void lines(void **state)
{
	CLEANUP(step_facts_finish) struct step_facts got = {0};

	(void)state;
	read_one(&got, "fact moved to=\"b\" unused=\"x\" from=\"\"", NULL);
	read_one(&got, "rollback NONE: it is gone", NULL);
	read_one(&got, "note now on", NULL);
	read_one(&got, "revert on lamp", NULL);
	read_one(&got, "note", NULL);
	read_one(&got, "fact moved to=\"b\" fromage=\"a\"", "no field from");
	read_one(&got, "fact stayed", "does not declare the fact stayed");
	read_one(&got, "fact ", "does not declare");
	read_one(&got, "refusal it is busy", NULL);
	assert_int_equal(got.n, 3);
	assert_string_equal(got.v[0].text, " becomes b");
	assert_null(strmap_get(&got.v[0].fields, "unused"));
	assert_int_equal(got.v[1].level, STEP_FACT_NO_ROLLBACK);
	assert_string_equal(got.v[1].text, "it is gone");
	assert_null(got.v[2].code);
	read_one(&got, "fact moved to=\"b\" from=\"a\" and more", "damaged");
	read_one(&got, "fact busy", "not one for a review");
	read_one(&got, "warn not run: fact distrust-all path=\"/a b\".", NULL);
	assert_string_equal(got.v[got.n - 1].text, "not run: all can change /a b.");
}

static void refusals(void **state)
{
	static const char *const cases[][2] = {
		{"busy", "it is busy"},
		{"fact has n=\"1\";fact has n=\"11\"", "it has 1 table; it has 11 tables"},
		{"fact busy;fact busy,fact busy", "it is busy; it is busy, it is busy"},
		{"fact cannot path=\"fact busy\" why=\"fact busy\"",
			"{path: fact busy}: it is busy"},
		{"fact cannot path=\"\" why=\"fact distrust-all path=%22%2522%22\"",
			"{path: }: all can change \""},
		{"fact cannot path=\"a\" why=\"/b;fact busy\"", "{path: a}: /b;fact busy"},
		{"no hook: fact distrust-all path=\"/a\"", "no hook: all can change /a"},
		{"fact old at=\"1799505182\"", "it is of 2027-01-09 20:03 IST"},
		{"fact old at=\"9223372036854775807\"", "it is of 9223372036854775807"},
		{"fact old at=\"noon\"", "it is of noon"},
		/* Sentences, and the facts of another version, stay as they are. */
		{"busy since noon", NULL},
		{"moved", NULL},
		{"", NULL},
		{"fact newer path=\"/a b\"", NULL},
		{"fact newer path=\"fact distrust-any\"", NULL},
		{"fact cannot path=\"a\"", NULL},
		{"fact busy;", NULL},
		{"fact busy path=\"", NULL},
	};
	CLEANUP(step_facts_finish) struct step_facts declared = {0};

	(void)state;
	setenv("TZ", "IST-5:30", 1);
	tzset();
	declare(&declared);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP_FREE char *text = step_facts_word_refusal(&declared, cases[i][0]);

		assert_string_equal(text, cases[i][1] ? cases[i][1] : cases[i][0]);
	}
}

static void wordings(void **state)
{
	(void)state;
	assert_true(step_fact_is_wording("{a}{b-2} and `c`"));
	assert_true(step_fact_is_wording("{{do: {a:fact}}}"));
	assert_false(step_fact_is_wording("{a:b}"));
	assert_false(step_fact_is_wording("{a"));
	assert_false(step_fact_is_wording("a}"));
	assert_false(step_fact_is_wording("{}"));
	assert_false(step_fact_is_wording("{do: up}"));
}

static void any_value_stays_text(void **state)
{
	static const char *const pieces[] = {"{to}", "{", "}", "=", " ", "to=", "fact moved", "%s",
		"\xff", "a", "\"", "%22", ";"};
	unsigned seed = 1;

	(void)state;
	for (int run = 0; run < 2000; run++) {
		CLEANUP(step_facts_finish) struct step_facts got = {0};
		CLEANUP(buf_finish) struct buf value = {0}, encoded = {0};
		CLEANUP_FREE char *line = NULL, *text = NULL;

		for (int n = rand_r(&seed) % 8; n > 0; n--)
			buf_adds(&value,
				pieces[(size_t)rand_r(&seed) % (sizeof pieces / sizeof *pieces)]);
		for (const char *c = buf_str(&value); *c; c++)
			buf_addf(&encoded, strchr("%\"", *c) ? "%%%x" : "%c", *c);
		line = xasprintf("fact moved from=\"%s\" to=\"b\"", buf_str(&encoded));
		text = xasprintf("%s becomes b", buf_str(&value));
		read_one(&got, line, NULL);
		assert_int_equal(got.n, 1);
		assert_int_equal(got.v[0].level, STEP_FACT_WARN);
		assert_string_equal(got.v[0].text, text);
		assert_string_equal(strmap_get(&got.v[0].fields, "from"), buf_str(&value));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(lines),
		cmocka_unit_test(refusals),
		cmocka_unit_test(wordings),
		cmocka_unit_test(any_value_stays_text),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

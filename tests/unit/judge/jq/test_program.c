#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "judge/compare/compare.h"
#include "judge/jq/program.h"

/* The first result as JSON, or the error's message. Heap. */
static char *run(const char *text, const char *input)
{
	struct program *p = program_new(compare_prelude, text);
	struct doc *in = NULL, *out = NULL;
	struct program_vars vars = {.now_s = 1000};
	struct buf json = {0};
	struct err e = {0};

	if (json_read(&in, input, strlen(input), "input", &e))
		fail_msg("%s: %s", input, e.msg);
	vars.params = in;
	if (program_run(p, in, &vars, &out, &e))
		buf_adds(&json, e.msg);
	else
		json_write(&json, out);
	doc_free(in);
	doc_free(out);
	program_free(p);
	return buf_take(&json);
}

struct one_case {
	const char *text, *input, *result;
};

static void all_come_out(const struct one_case *cases, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		char *out = run(cases[i].text, cases[i].input);

		if (strcmp(out, cases[i].result) != 0)
			fail_msg("%s: %s", cases[i].text, out);
		free(out);
	}
}

static void gives_the_first_result(void **state)
{
	static const struct one_case cases[] = {
		{".a + 1", "{\"a\":1}", "2"},
		{"1, 2", "null", "1"},
		{"$now", "null", "1000"},
		{"$params.x", "{\"x\":[1.5,null]}", "[1.5,null]"},
		{"$previous", "1", "null"},
		{"nan", "null", "null"},
		{"\"\\(.a) \\(\"x\" + \"y\")\"", "{\"a\":1}", "\"1 xy\""},
		{".env + .input # env and ) in a comment", "{\"env\":1,\"input\":2}", "3"},
		{"{env: 1, now: 2} | .now", "null", "2"},
		{"., 1", "[0.1,3.14159,1e300,-0.5]", "[0.1,3.14159,1e+300,-0.5]"},
		{".", "[9007199254740991,-9007199254740991]",
			"[9007199254740991,-9007199254740991]"},
		{"map(. * 2)", "[4503599627370497,0.1]", "[9007199254740994.0,0.2]"},
		{"\"\\(.)\"", "0.1", "\"0.1\""},
		{".", "\"a\\u0000\303\251\"", "\"a\\u0000\303\251\""},
	};

	(void)state;
	all_come_out(cases, sizeof cases / sizeof *cases);
}

/* What checks do with nearly every line. */
static void the_prelude_takes_lines_apart(void **state)
{
	static const struct one_case cases[] = {
		{"words", "\" a\\tb  c\\r\\n\"", "[\"a\",\"b\",\"c\"]"},
		{"words", "\"\"", "[]"},
		{"trim", "\" \\t a  b \\n\"", "\"a  b\""},
		{"trim", "\"  \"", "\"\""},
		{"trim", "3", "3"},
		{"lines", "\"a\\n\\nb\"", "[\"a\",\"\",\"b\"]"},
		{"lines", "[\"a\"]", "[\"a\"]"},
		{"map(num)", "[\"12\",1.5,\"1x\",null,\"\"]", "[12,1.5,null,null,null]"},
		{"[.[] | list]", "[null,1,[2]]", "[[],[1],[2]]"},
		{"holds(\"a\"), 0", "[\"b\",\"a\"]", "true"},
		{"holds(\"c\")", "{\"x\":\"b\",\"y\":\"a\"}", "false"},
		{"field(\"Key\")", "[\"Keys: 1\",\"Key:  2 \"]", "\"2\""},
	};

	(void)state;
	all_come_out(cases, sizeof cases / sizeof *cases);
}

static void refuses_what_looks_outside(void **state)
{
	static const char *const texts[] = {"env", "$ENV", "$ENV.HOME", "now", "input", "[inputs]",
		"debug", "stderr", "halt", "\"\\(env)\"", "import \"a\" as a; .",
		"include \"a\"; .", "{(env): 1}", "{a: now}", "localtime", ".a|now", ".[now:]",
		"{a: .[now:]}", "def now: 1; now", "$__loc__", "_input", "input_line_number",
		"getpath([\"a\"]) | modulemeta", "$__prog_args"};

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		char *said = run(texts[i], "null");

		if (!strstr(said, "may not be used"))
			fail_msg("%s: %s", texts[i], said);
		free(said);
	}
}

static void cannot_leave_its_brackets(void **state)
{
	static const char *const texts[] = {"1) | (2", "1); def p1: (9", "\"a", "[1", "}", "(1]",
		"\"\\(1\"", "$ ENV", "$\nENV", "."};

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		struct buf out = {0};
		struct err e;

		assert_int_equal(program_clean(&out, texts[i], &e), texts[i][0] == '.' ? 0 : -1);
		buf_finish(&out);
	}
}

static void tells_what_went_wrong(void **state)
{
	static const struct one_case cases[] = {
		{"error(\"my text\")", "null", "my text"},
		{"empty", "null", "gave no result"},
		{"error({a: 1})", "null", "{\"a\":1}"},
		{".\n| nosuch(1)", "null", "line 2: nosuch/1 is not defined"},
		{"# why\n.\n| $nosuch", "null", "line 3: $nosuch is not defined"},
		{"1 +\n\n* 2", "null", "line 3: syntax error, unexpected '*'"},
		{"(\n1]", "null", "line 2: \"]\" has no matching opening bracket"},
	};

	(void)state;
	all_come_out(cases, sizeof cases / sizeof *cases);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(gives_the_first_result),
		cmocka_unit_test(the_prelude_takes_lines_apart),
		cmocka_unit_test(refuses_what_looks_outside),
		cmocka_unit_test(cannot_leave_its_brackets),
		cmocka_unit_test(tells_what_went_wrong),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

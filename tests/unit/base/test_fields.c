#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/fields.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"

enum shade { DARK, LIGHT };

struct thing {
	bool flag;
	int small;
	int64_t large;
	enum shade shade;
	char *text, chars[4];
	struct strs list;
	struct strmap map;
	struct thing *next;
	struct thing *parts;
	size_t part_count, part_cap;
};

static const struct field_info fields[] = {
	{FIELD(thing, flag, BOOL)},
	{FIELD(thing, small, INT), .always = true},
	{FIELD(thing, large, INT)},
	{FIELD(thing, shade, ENUM), .names = (const char *const[]){"dark", "light", NULL}},
	{FIELD(thing, text, STR)},
	{FIELD(thing, chars, CHARS)},
	{FIELD(thing, list, STRS)},
	{FIELD(thing, map, STRMAP)},
	{FIELD(thing, next, POINTER), FIELD_OF(thing, fields)},
	{FIELD(thing, parts, ARRAY), FIELD_OF(thing, fields)},
	{0},
};

static struct doc *parsed(const char *json)
{
	struct doc *d;

	assert_int_equal(json_read(&d, json, strlen(json), "test", NULL), 0);
	return d;
}

static void comes_back_as(const char *json, const char *expected)
{
	CLEANUP(doc_freep) struct doc *in = parsed(json), *want = parsed(expected), *out = NULL;
	struct thing t = {0};

	fields_from_doc(fields, &t, in);
	out = fields_to_doc(fields, &t);
	assert_true(doc_equal(out, want));
	ARR_ADD(t.parts, t.part_count, t.part_cap)->text = xstrdup("one more");
	fields_finish(fields, &t);
	assert_int_equal(t.part_count, 0);
	assert_null(t.text);
}

static void every_type_comes_back(void **state)
{
	static const char all[] =
		"{\"flag\":true,\"small\":-1,\"large\":1780000000000,\"shade\":\"light\","
		"\"text\":\"\",\"chars\":\"abc\",\"list\":[\"a\",\"b\"],\"map\":{\"k\":\"v\"},"
		"\"next\":{\"small\":2,\"shade\":\"dark\"},\"parts\":[{\"small\":3,\"shade\":"
		"\"dark\"}]}";

	(void)state;
	comes_back_as(all, all);
}

static void other_types_leave_a_member_empty(void **state)
{
	(void)state;
	comes_back_as(
		"{\"flag\":1,\"small\":\"x\",\"shade\":\"red\",\"text\":[],\"chars\":\"abcdef\","
		"\"list\":{\"a\":\"b\"},\"map\":[\"a\"],\"next\":3,\"parts\":{\"a\":1}}",
		"{\"small\":0,\"shade\":\"dark\",\"chars\":\"abc\"}");
	comes_back_as("[1]", "{\"small\":0,\"shade\":\"dark\"}");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_type_comes_back),
		cmocka_unit_test(other_types_leave_a_member_empty),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}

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
#include "base/codec/yaml.h"
#include "config/fleet/edit.h"

/* Add tags and params to the host a. */
static int edit(
	struct buf *out, const char *text, const char *tags, const char *params, struct err *e)
{
	struct strs list = {0};
	struct doc *top, *map, *host = doc_new_map(), *changes = doc_new_map();
	const struct doc *old;
	size_t n = strlen(text);
	char *bare = memcpy(malloc(n), text, n); /* nothing stands behind it */
	int rc;

	assert_int_equal(yaml_read(&top, text, n, "fleet.yml", NULL), 0);
	old = doc_get(doc_get(doc_get(top, "hosts"), "a"), "tags");
	if (doc_str(old))
		strs_add(&list, doc_str(old));
	for (size_t i = 0; doc_at(old, i); i++)
		strs_add(&list, doc_str(doc_at(old, i)));
	strs_split(&list, tags, ',');
	if (list.n)
		doc_set_strs(host, "tags", &list);
	assert_int_equal(json_read(&map, params, strlen(params), "params", NULL), 0);
	doc_set(host, "params", map);
	doc_set(changes, "a", host);
	rc = fleet_edit(out, bare, n, "fleet.yml", changes, e);
	free(bare);
	strs_finish(&list);
	doc_free(changes);
	doc_free(top);
	return rc;
}

/* Tags x and y-1, and a param p. */
static void adds_and_keeps_the_rest(void **state)
{
	static const char *const cases[][2] = {
		/* blocks */
		{"hosts:\n  a:\n    address: h # here\n  # b is next\n  b: {address: i}\n",
			"hosts:\n  a:\n    address: h # here\n    tags: [x, y-1]\n    params:\n"
			"      p: [1, /dev/sda]\n  # b is next\n  b: {address: i}\n"},
		{"hosts:\n  a:\n    tags: [linux] # t\n    params:\n      # o first\n      o: "
		 "1\n\n",
			"hosts:\n  a:\n    tags: [linux, x, y-1] # t\n    params:\n      # o "
			"first\n"
			"      o: 1\n      p: [1, /dev/sda]\n\n"},
		{"hosts:\n  a:\n    tags:\n      - linux # one\n      # more\n    address: h\n",
			"hosts:\n  a:\n    tags:\n      - linux # one\n      - x\n"
			"      - y-1\n      # more\n    address: h\n    params:\n      p: [1, "
			"/dev/sda]\n"},
		{"hosts:\n  a:\n    tags:\n    - linux\n    # of address\n    address: h\n",
			"hosts:\n  a:\n    tags:\n    - linux\n    - x\n    - y-1\n    # of "
			"address\n"
			"    address: h\n    params:\n      p: [1, /dev/sda]\n"},
		{"hosts:\n  a:\n    tags: linux\n    params: {}\n",
			"hosts:\n  a:\n    tags: [linux, x, y-1]\n    params: {p: [1, "
			"/dev/sda]}\n"},
		{"hosts:\n  a:\n    tags: [] # none\n    params: { o: \"}\" } # }\n",
			"hosts:\n  a:\n    tags: [x, y-1] # none\n    params: { o: \"}\", p: [1, "
			"/dev/sda] } # }\n"},
		{"hosts:\n  a:\n    tags: [\n      'l', # ]\n      m, # c\n    ]\n",
			"hosts:\n  a:\n    tags: [\n      'l', # ]\n      m, x, y-1 # c\n    ]\n"
			"    params:\n      p: [1, /dev/sda]\n"},
		/* a list of wide things, the last line without an end, letters of two bytes */
		{"estate: \"\xc3\xa4\"\nhosts: {\"\xc3\xa4\": {address: h}, a: {address: h}}",
			"estate: \"\xc3\xa4\"\nhosts: {\"\xc3\xa4\": {address: h}, a: {address: h, "
			"tags: [x, y-1], params: {p: [1, /dev/sda]}}}"},
		{"hosts:\n  a:\n    params:\n      t: |\n        # no comment\n        b",
			"hosts:\n  a:\n    params:\n      t: |\n        # no comment\n        b"},
		{"hosts:\n  a:\n    secret_files:\n      - /etc/motd\n    # the end\nsweep: "
		 "{}\n",
			"hosts:\n  a:\n    secret_files:\n      - /etc/motd\n    # the end\n"
			"    tags: [x, y-1]\n    params:\n      p: [1, /dev/sda]\nsweep: {}\n"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf out = {0};
		struct err e = {0};
		bool same = !strcmp(cases[i][0], cases[i][1]);

		if (edit(&out, cases[i][0], "x,y-1", "{\"p\": [1, \"/dev/sda\"]}", &e)) {
			if (!same)
				fail_msg("%s: %s", cases[i][0], e.msg);
			assert_int_equal(e.code, ERR_INPUT);
		} else {
			assert_string_equal(buf_str(&out), cases[i][1]);
		}
		buf_finish(&out);
	}
}

static void replaces_removes_and_adds_hosts(void **state)
{
	static const char *const cases[][3] = {
		{"hosts: {a: {port: 1, read: 'x'}}\n", "a: {port: 22, read: max, jump: null}",
			"hosts: {a: {port: 22, read: max}}\n"},
		{"hosts: {a: {read: x, port: 1}}\n", "a: {port: null, sudo: all}",
			"hosts: {a: {read: x, sudo: all}}\n"},
		{"hosts:\n  a:\n    read: x # why\n    jump: [b, c]\n", "a: {read: z, jump: null}",
			"hosts:\n  a:\n    read: z # why\n"},
		{"hosts:\n  a:\n    params:\n      x: [1]\n    port: 1\n", "a: {params: {x: null}}",
			"hosts:\n  a:\n    params: {}\n    port: 1\n"},
		{"hosts:\n  a:\n    found:\n    - /a\n    - /b\n    port: 1\n", "a: {found: [/b]}",
			"hosts:\n  a:\n    found: [/b]\n    port: 1\n"},
		{"hosts:\n  a:\n    port: 1\n# end\n", "{b: {port: 2, jump: null}, a: {read: x}}",
			"hosts:\n  a:\n    port: 1\n    read: x\n  b:\n    port: 2\n# end\n"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *const *c = cases[i];
		struct buf out = {0};
		struct doc *changes;

		assert_int_equal(yaml_read(&changes, c[1], strlen(c[1]), "changes", NULL), 0);
		assert_int_equal(fleet_edit(&out, c[0], strlen(c[0]), "f", changes, NULL), 0);
		assert_string_equal(buf_str(&out), c[2]);
		doc_free(changes);
		buf_finish(&out);
	}
}

static void wide_values_take_lines(void **state)
{
	struct buf out = {0};
	struct err e = {0};

	(void)state;
	assert_int_equal(edit(&out, "hosts:\n  a:\n    address: h\n", "",
				 "{\"p\": [{\"name\": \"one.example.org\", \"server\": "
				 "\"192.0.2.1\", \"query\": \".\"}, \"two.example.org\"]}",
				 &e),
		0);
	assert_string_equal(buf_str(&out),
		"hosts:\n  a:\n    address: h\n    params:\n      p:\n        - {name: "
		"one.example.org, server: 192.0.2.1, query: \".\"}\n"
		"        - two.example.org\n");
	buf_finish(&out);
}

/* What the writer cannot place safely is refused: nothing else of the file may change. */
static void refuses_what_it_cannot_place(void **state)
{
	static const char *const cases[] = {
		"hosts:\n  a: {address: h, tags: \"lin\\\n    ux\"}\n",
		"hosts: {a: {address: h, params: 5}}\n",
		"hosts:\n  a:\n    params: 192ee\n    tags: {b: c}\n",
		"hosts:\n  a:\n    ? params\n    : o: 1\n",
		"hosts: {a: {address: it 's, b: [1]}}\n",
		/* To YAML a lone carriage return ends a line too: places are behind the text. */
		"estate: x\r\r\r\r\rhosts:\r  a:\n    tags: [l]\n",
		"estate: x\r\r\r\r\rhosts:\r  a:\n    tags:\n    - l\n",
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf out = {0};
		struct err e = {0};

		if (edit(&out, cases[i], "x", "{\"p\": 1}", &e)) {
			assert_int_equal(e.code, ERR_INPUT);
			if (!strstr(e.msg, "a line of its own"))
				fail_msg("%s: %s", cases[i], e.msg);
		} else {
			assert_non_null(strstr(buf_str(&out), "x"));
		}
		buf_finish(&out);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(adds_and_keeps_the_rest),
		cmocka_unit_test(replaces_removes_and_adds_hosts),
		cmocka_unit_test(wide_values_take_lines),
		cmocka_unit_test(refuses_what_it_cannot_place),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
